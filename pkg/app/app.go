// Package app defines the identity of a platform app and the names derived from it.
package app

import (
	"cmp"
	"errors"
	"fmt"
	"regexp"
	"strings"
)

// ID identifies an app by the namespace and name of its release. The result of Name cannot be split back into an ID,
// because both parts may contain hyphens.
type ID struct {
	Namespace string
	Release   string
}

// ErrInvalid is wrapped by the errors of Parse and Validate.
var ErrInvalid = errors.New("invalid app name")

// Namespaces are RFC 1123 labels. Release names follow Helm's chartutil.ValidateReleaseName.
var (
	namespacePattern = regexp.MustCompile(`^[a-z0-9]([-a-z0-9]*[a-z0-9])?$`)
	releasePattern   = regexp.MustCompile(`^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$`)
)

const (
	maxNamespace = 63 // Kubernetes: RFC 1123 label
	maxRelease   = 53 // Helm: maxReleaseNameLen
)

// Parse parses an ID of the form "namespace/releaseName". For any other text, the error wraps ErrInvalid.
func Parse(text string) (ID, error) {
	namespace, release, ok := strings.Cut(text, "/")
	if !ok {
		return ID{}, fmt.Errorf("%w: %q is not of the form namespace/releaseName", ErrInvalid, text)
	}
	id := ID{Namespace: namespace, Release: release}
	return id, id.Validate()
}

// Validate returns an error that wraps ErrInvalid unless Kubernetes accepts the namespace and Helm the release name.
func (id ID) Validate() error {
	switch {
	case len(id.Namespace) > maxNamespace || !namespacePattern.MatchString(id.Namespace):
		return fmt.Errorf("%w: %q is not a valid namespace", ErrInvalid, id.Namespace)
	case len(id.Release) > maxRelease || !releasePattern.MatchString(id.Release):
		return fmt.Errorf("%w: %q is not a valid Helm release name", ErrInvalid, id.Release)
	}
	return nil
}

// String returns "namespace/releaseName".
func (id ID) String() string { return id.Namespace + "/" + id.Release }

// Name returns the app name, "namespace-releaseName", which is also the name of the app's Application.
func (id ID) Name() string { return id.Namespace + "-" + id.Release }

// Compare orders IDs by namespace, then by release name.
func Compare(a, b ID) int {
	return cmp.Or(cmp.Compare(a.Namespace, b.Namespace), cmp.Compare(a.Release, b.Release))
}

// IsTeam reports whether namespace belongs to a team. kubectl apl does not manage team apps.
func IsTeam(namespace string) bool { return strings.HasPrefix(namespace, "team-") }
