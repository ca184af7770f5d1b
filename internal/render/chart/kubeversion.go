package chart

import (
	"fmt"
	"slices"
	"strings"

	"helm.sh/helm/v3/pkg/chartutil"
)

// KubeVersion returns the range of Kubernetes versions that the chart supports, or "" for all.
func (c *Chart) KubeVersion() string { return c.chart.Metadata.KubeVersion }

// Takes reports whether Helm would install the chart on a Kubernetes version. It fails if the version is invalid.
func (c *Chart) Takes(kubeVersion string) (bool, error) {
	version, err := chartutil.ParseKubeVersion(kubeVersion)
	if err != nil {
		return false, fmt.Errorf("invalid Kubernetes version %q", kubeVersion)
	}
	return c.takes(version.String()), nil
}

func (c *Chart) takes(version string) bool {
	return c.KubeVersion() == "" || chartutil.IsCompatibleRange(c.KubeVersion(), version)
}

// Refused compares two version ranges by trying every version up to these limits, as a range can be arbitrarily
// complex.
const (
	lastMinor = 99
	lastPatch = 40
	suffix    = "-gke.1" // a version suffix of managed clusters; only a range with "-0" accepts it
)

// Refused describes the Kubernetes versions that c supports and the other chart does not, such as "1.25 to 1.28". It
// returns "" if there are none.
func (c *Chart) Refused(other *Chart) string {
	var lost []int
	suffixes := false
	for minor := range lastMinor + 1 {
		for patch := range lastPatch + 1 {
			version := fmt.Sprintf("v1.%d.%d", minor, patch)
			plain := c.takes(version) && !other.takes(version)
			suffixes = suffixes || other.takes(version) && c.takes(version+suffix) && !other.takes(version+suffix)
			if plain && (len(lost) == 0 || lost[len(lost)-1] != minor) {
				lost = append(lost, minor)
			}
		}
	}
	var words []string
	for len(lost) > 0 {
		n := 1
		for n < len(lost) && lost[n] == lost[0]+n {
			n++
		}
		words = append(words, minors(lost[0], lost[n-1]))
		lost = lost[n:]
	}
	if suffixes {
		words = append(words, "versions with a suffix, such as 1.30.1"+suffix)
	}
	return strings.Join(slices.Clip(words), ", ")
}

func minors(first, last int) string {
	switch {
	case first == 0 && last == lastMinor:
		return "all 1.x versions"
	case first == 0:
		return fmt.Sprintf("up to 1.%d", last)
	case last == lastMinor:
		return fmt.Sprintf("1.%d and later", first)
	case first == last:
		return fmt.Sprintf("1.%d", first)
	}
	return fmt.Sprintf("1.%d to 1.%d", first, last)
}
