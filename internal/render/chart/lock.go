package chart

import (
	"encoding/json"
	"errors"
	"fmt"
	"strings"

	"helm.sh/helm/v3/pkg/chart"

	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// wantedVersions returns the version or range to fetch for each dependency. Like Helm, it refuses a lock file that was
// written before the last edit of the dependencies, even if its versions still fit.
func wantedVersions(c *chart.Chart) (versions []string, err error) {
	from := c.Metadata.Dependencies
	if c.Lock != nil {
		if from = c.Lock.Dependencies; !inSync(c) {
			return nil, finding.WithNext(fmt.Errorf("%w: the lock file is out of sync with the dependencies", ErrUnfit), "run helm dependency update")
		}
	}
	for _, d := range from {
		versions = append(versions, d.Version)
	}
	return versions, nil
}

// inSync checks the lock file's digest as Helm's HashReq and HashV2Req do, which are internal.
func inSync(c *chart.Chart) bool {
	matches := func(content any) bool {
		data, err := json.Marshal(content)
		return err == nil && c.Lock.Digest == "sha256:"+digestOf(data)
	}
	declared, locked := clone(c).Metadata.Dependencies, c.Lock.Dependencies
	if len(declared) != len(locked) {
		return false
	}
	for i, d := range declared {
		if locked[i] == nil || locked[i].Name != d.Name {
			return false
		}
		if !strings.Contains(d.Repository, "://") { // the digest has the URL of @NAME
			d.Repository = locked[i].Repository
		}
	}
	return matches([][]*chart.Dependency{declared, locked}) ||
		c.Metadata.APIVersion == chart.APIVersionV1 && matches(map[string]any{"dependencies": c.Metadata.Dependencies})
}

// lockCaveat explains why Argo CD cannot build from the chart's lock file, or returns nil. With a lock file, Helm needs
// helm repo add for each repository. Argo CD runs that only for the https:// URLs in Chart.yaml.
func lockCaveat(c *chart.Chart) error {
	for _, d := range c.Metadata.Dependencies {
		unlisted := strings.HasPrefix(d.Repository, "https://") && raw(c, "requirements.yaml") != nil
		if c.Lock != nil && (unlisted || strings.HasPrefix(d.Repository, "http://")) {
			cause := errors.New("with a lock file, Argo CD cannot fetch " + d.Name)
			return finding.WithNext(cause, "use an https:// repository in Chart.yaml, or delete the lock file")
		}
	}
	return nil
}
