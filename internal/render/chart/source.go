package chart

import (
	"cmp"
	"errors"
	"fmt"
	"net/url"
	"path"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/lib/fetch"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/urlmask"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
)

// Errors of Locate, in addition to ErrNotFound. After any of them, callers must not report the chart as checked.
var (
	// ErrOffline means that the Store is offline and the chart is not cached.
	ErrOffline = errors.New("not downloaded yet")
	// ErrUnreachable means that the repository or registry could not be reached, or denied access.
	ErrUnreachable = errors.New("unreachable")
	// ErrUnfit means that the chart is invalid, is too large, or has paths that lead outside its folder.
	ErrUnfit = errors.New("invalid chart")
)

// Source is the location of an Application's chart: a path in a git repo, or a chart in a Helm repository or registry.
type Source struct {
	// RepoURL can contain credentials. Use String for display.
	RepoURL string
	// Path is the chart's folder in a git repo or OCI artifact. Chart is its name in a Helm repository or in a
	// registry without a scheme. As in Argo CD, an oci:// URL names the artifact itself, and Chart is then ignored.
	Path, Chart string
	// Revision is a branch, tag, commit, version or range of versions.
	Revision string
}

// String describes the source without credentials.
func (s Source) String() string {
	location := redacted(s.RepoURL) + " at " + cmp.Or(s.Revision, "HEAD")
	if s.name() == "" {
		return location
	}
	return phrase.Named("chart", s.name()) + " of " + location
}

// name returns the chart's name or folder, or "" for the top of a repository.
func (s Source) name() string {
	if name := cmp.Or(s.Chart, s.Path); name != "." {
		return name
	}
	return ""
}

// explain returns an error of Locate with the source as its subject.
func (s Source) explain(err error) error {
	_, hasOnlyCause := errors.AsType[notFoundError](err)
	subject := phrase.Named("revision", cmp.Or(s.Revision, "HEAD")) + " of " + redacted(s.RepoURL)
	if name := s.name(); name != "" {
		subject = phrase.Named("the chart", name) + " (" + subject + ")"
	}
	switch {
	case errors.Is(err, ErrOffline):
		return fmt.Errorf("%s is %w", subject, err)
	case hasOnlyCause:
		return fmt.Errorf("%s was not found: %w", subject, err)
	}
	return fmt.Errorf("%s: %w", s, err)
}

// notFoundError is an ErrNotFound whose message has only the cause.
type notFoundError struct{ cause error }

func notFound(format string, args ...any) error { return notFoundError{fmt.Errorf(format, args...)} }

func (e notFoundError) Error() string   { return e.cause.Error() }
func (e notFoundError) Unwrap() []error { return []error{ErrNotFound, e.cause} }

// kind is the type of server that hosts a chart.
type kind int

const (
	kindGit      kind = iota
	kindHelm          // a Helm repository: an index over HTTP
	kindOCI           // a chart in an OCI registry
	kindArtifact      // a folder in an OCI artifact: in Argo CD, any oci:// URL
)

const ociScheme = "oci://"

// kind classifies the source like Argo CD's repo server, which tests for oci:// before it looks at the chart field.
func (s Source) kind() kind {
	switch {
	case strings.HasPrefix(s.RepoURL, ociScheme):
		return kindArtifact
	case s.Chart == "":
		return kindGit
	case strings.Contains(s.RepoURL, "://"):
		return kindHelm
	}
	return kindOCI
}

// isPinned reports whether the source names one package for good. A git tag does not, since Argo CD follows it when it moves.
func (s Source) isPinned() bool {
	isDigest := strings.HasPrefix(s.Revision, "sha256:")
	return s.kind() != kindGit && (isDigest || fetch.IsExactVersion(s.Revision))
}

// server identifies what answers for the source: a registry, or one of the repositories of a host.
func (s Source) server() string {
	if s.kind() == kindGit || s.kind() == kindHelm {
		return strings.TrimSuffix(s.RepoURL, "/")
	}
	host, _, _ := strings.Cut(strings.TrimPrefix(s.RepoURL, ociScheme), "/")
	return ociScheme + host
}

// misnamed reports whether the source has a chart name that its oci:// URL does not end in.
func (s Source) misnamed() bool {
	return s.kind() == kindArtifact && s.Chart != "" && path.Base(s.RepoURL) != path.Base(s.Chart)
}

// reference is a source and who resolves it.
type reference struct {
	Source
	byHelm bool // a dependency or a URL of an index, which Argo CD leaves to Helm
	trust  fetch.Trust
}

// kind classifies the reference. To Helm, an oci:// URL is a registry, and the chart's name is appended to it.
func (r reference) kind() kind {
	if r.byHelm && r.Source.kind() == kindArtifact {
		return kindOCI
	}
	return r.Source.kind()
}

// redacted removes the user, password, query and fragment from a URL. If the URL does not parse, it masks them.
func redacted(text string) string {
	u, err := url.Parse(text)
	if err == nil && (u.Host != "" || u.Scheme == "file") {
		user := u.User
		u.User, u.RawQuery, u.Fragment = nil, "", ""
		if _, secret := user.Password(); u.Scheme == "ssh" && user != nil && !secret {
			u.User = user // an SSH login name is not a secret
		}
		return u.String()
	}
	return urlmask.URL(text)
}
