package chart

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"sync/atomic"

	"helm.sh/helm/v3/pkg/chart"
	"helm.sh/helm/v3/pkg/chartutil"

	"github.com/kubectl-apl/kubectl-apl/internal/model/helmversion"
)

// HelmVersion is the version of the Helm 3 library, which is used unless Chart.For selects Helm 4.
const HelmVersion = "v3.22.2"

// ErrNotFound means that there is no chart at the given location.
var ErrNotFound = errors.New("no chart")

// Chart is a loaded chart with its subcharts. It is immutable, so it can be reused.
type Chart struct {
	chart   *chart.Chart
	major   helmversion.Major
	missing error // the error from fetching dependencies that are not in charts/
	caveat  error // why Argo CD cannot fetch them
	note    string

	other struct { // the same chart for the other Helm major version
		sync.Once
		chart *Chart
		err   error
	}

	asked struct { // the result of APIVersions
		sync.Once
		versions *[]string // a pointer, since Chart was released as a comparable type
	}

	validDocuments atomic.Pointer[digests] // the large documents of an earlier render that succeeded

	once    sync.Once // initializes the pruning field
	pruning *pruner
}

// Name returns the chart's name and version: web-1.2.3.
func (c *Chart) Name() string { return c.chart.Name() + "-" + c.chart.Metadata.Version }

// Version returns the chart's version.
func (c *Chart) Version() string { return c.chart.Metadata.Version }

// AppVersionOf returns the appVersion of the chart or subchart with a name, or "".
func (c *Chart) AppVersionOf(name string) (version string) {
	eachChart(c.chart, func(part *chart.Chart) {
		if part.Name() == name {
			version = part.AppVersion()
		}
	})
	return version
}

// Note returns the Note of the Located that the chart was loaded from.
func (c *Chart) Note() string { return c.note }

// Folder is a local checkout, such as apl-core, that an Application's source.path is relative to. The zero Folder has
// no charts.
type Folder struct {
	dir string
}

// NewFolder returns the Folder for dir.
func NewFolder(dir string) Folder { return Folder{dir: dir} }

// Find returns the directory of the chart at path. If the path begins with the Folder's base name, Find also tries the
// path without that name. For example, charts/gitea is found with --charts .../charts. The error wraps ErrNotFound if
// there is no Chart.yaml, or if the path leads outside the Folder.
func (f Folder) Find(path string) (string, error) {
	local := filepath.FromSlash(strings.TrimPrefix(path, "./"))
	if f.dir == "" || !filepath.IsLocal(local) {
		return "", fmt.Errorf("%w folder %q", ErrNotFound, path)
	}
	candidates := []string{filepath.Join(f.dir, local)}
	if first, rest, ok := strings.Cut(local, string(filepath.Separator)); ok && f.parent(first) != "" {
		candidates = append(candidates, filepath.Join(f.dir, rest))
	}
	for _, dir := range candidates {
		_, err := os.Stat(filepath.Join(dir, chartutil.ChartfileName))
		if err == nil {
			return dir, nil
		}
		if !errors.Is(err, fs.ErrNotExist) {
			return "", fmt.Errorf("find chart %q: %w", path, err)
		}
	}
	return "", fmt.Errorf("%w folder %s", ErrNotFound, candidates[0])
}

// parent returns the parent directory if f, or its symlink target, has the given base name. Otherwise it returns "".
func (f Folder) parent(name string) string {
	absolute, _ := filepath.Abs(f.dir) // an error in either call leaves "", which matches no name
	target, _ := filepath.EvalSymlinks(absolute)
	for _, dir := range []string{target, absolute} {
		if filepath.Base(dir) == name {
			return filepath.Dir(dir)
		}
	}
	return ""
}

// Load finds the chart at path and loads it with Helm's loader, which handles .helmignore, requirements.yaml and
// packaged subcharts. It returns the errors of Find, or Helm's error for an invalid chart.
func (f Folder) Load(path string) (*Chart, error) {
	dir, err := f.Find(path)
	if err != nil {
		return nil, err
	}
	return load(dir, dir)
}

// clone copies the parts that ProcessDependencies modifies: the subchart list and the dependency metadata. Values are
// shared, because Helm copies them before modifying them.
func clone(c *chart.Chart) *chart.Chart {
	out := *c
	if c.Metadata != nil {
		metadata := *c.Metadata
		metadata.Dependencies = slices.Clone(c.Metadata.Dependencies) // to Helm, nil differs from an empty list
		for i, d := range metadata.Dependencies {
			if d != nil {
				dependency := *d
				metadata.Dependencies[i] = &dependency
			}
		}
		out.Metadata = &metadata
	}
	subcharts := make([]*chart.Chart, 0, len(c.Dependencies()))
	for _, s := range c.Dependencies() {
		subcharts = append(subcharts, clone(s))
	}
	out.SetDependencies(subcharts...)
	return &out
}
