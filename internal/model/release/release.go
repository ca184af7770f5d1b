package release

import (
	"encoding/json"
	"errors"
	"path"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/pkg/app"
)

// Release is one entry of the registry.
type Release struct {
	ID app.ID
	// Chart is the chart reference in the helmfile. A path is relative to the helmfile: "../charts/gitea".
	Chart string
	// Version is the chart version in the helmfile. It is empty for a chart in a folder.
	Version string
	// Installed and Enabled are helmfile's flags. A release is deployed only if both are true.
	Installed, Enabled bool
	Labels             map[string]string
}

// A release that holds only extra objects uses this chart, and its name has this suffix.
const (
	artifactsChart  = "raw"
	artifactsSuffix = "-artifacts"
)

// Present reports whether the release is both installed and enabled. Helmfile removes a release that is not installed,
// and skips a release that its condition disables.
func (r Release) Present() bool { return r.Installed && r.Enabled }

// Artifacts reports whether the release holds only extra objects: its name ends in "-artifacts" and its chart is "raw".
// Both are required, because ordinary apps such as team-secrets-* also use the raw chart.
func (r Release) Artifacts() bool {
	return strings.HasSuffix(r.ID.Release, artifactsSuffix) && r.ChartName() == artifactsChart
}

// ChartName returns the last element of Chart, such as "gitea" for "../charts/gitea".
func (r Release) ChartName() string { return path.Base(r.Chart) }

// Entry returns the release encoded as JSON. Two releases are equal if their entries are equal.
func (r Release) Entry() []byte {
	text, _ := json.Marshal(r) // strings and booleans always encode
	return text
}

// entry is a release as helmfile writes it.
type entry struct {
	Name      string `json:"name"`
	Namespace string `json:"namespace"`
	Enabled   *bool  `json:"enabled"`
	Installed *bool  `json:"installed"`
	Labels    string `json:"labels"`
	Chart     string `json:"chart"`
	Version   string `json:"version"`
}

func (e entry) release() (Release, error) {
	switch {
	case e.Name == "":
		return Release{}, errors.New("a release has no name")
	case e.Namespace == "":
		return Release{}, errors.New("release " + e.Name + " has no namespace")
	case e.Installed == nil || e.Enabled == nil:
		// Require both fields: a default would silently include or drop a release.
		return Release{}, errors.New("release " + e.Name + " is missing the installed or enabled field")
	}
	id := app.ID{Namespace: e.Namespace, Release: e.Name}
	if err := id.Validate(); err != nil {
		return Release{}, err
	}
	return Release{
		ID:        id,
		Chart:     e.Chart,
		Version:   e.Version,
		Installed: *e.Installed,
		Enabled:   *e.Enabled,
		Labels:    labels(e.Labels),
	}, nil
}

// labels parses "k:v,k:v". A label without a colon gets an empty value.
func labels(text string) map[string]string {
	out := map[string]string{}
	for pair := range strings.SplitSeq(text, ",") {
		if key, value, _ := strings.Cut(strings.TrimSpace(pair), ":"); key != "" {
			out[key] = value
		}
	}
	return out
}
