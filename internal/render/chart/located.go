package chart

import (
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"strings"

	"helm.sh/helm/v3/pkg/chart"

	"github.com/kubectl-apl/kubectl-apl/internal/model/helmversion"
)

// maxValueFile is the size limit of a value file in bytes.
const maxValueFile = 10 << 20

// Located is a chart that is available in a folder on disk. It is safe for concurrent use.
type Located struct {
	root   string // the folder of the checkout or package
	dir    string // the chart's folder, as a slash path relative to root
	origin string
	note   string

	opened bool                      // set by Store.Open; dependencies may be outside root
	build  *func(*chart.Chart) error // fetches dependencies; it is a pointer so that Located is comparable
}

// Origin describes where the chart came from: its folder, or its URL and the resolved commit or digest.
func (l *Located) Origin() string { return l.origin }

// Note returns a notice for the user, or "". It is set when an offline lookup used a cached result for a reference that
// can move, such as a branch or a range.
func (l *Located) Note() string { return l.note }

// Dir returns the chart's folder.
func (l *Located) Dir() string { return filepath.Join(l.root, filepath.FromSlash(l.dir)) }

// Load loads the chart with Helm's loader, which handles .helmignore, requirements.yaml and packaged subcharts. It
// returns Helm's error for an invalid chart. Dependencies that are not in charts/ are fetched; see Chart.Incomplete.
// The fetch uses the context that was passed to the Store when the chart was located.
func (l *Located) Load() (*Chart, error) { return l.LoadFor(helmversion.V3) }

// LoadFor calls Load and then Chart.For.
func (l *Located) LoadFor(major helmversion.Major) (*Chart, error) {
	c, err := load(l.Dir(), l.origin)
	if err != nil {
		return nil, err
	}
	c.note = l.note
	if l.build != nil && c.Incomplete() != nil {
		c.missing, c.caveat = (*l.build)(c.chart), lockCaveat(c.chart)
	}
	return c.For(major)
}

// ReadFile reads a file as Argo CD reads a value file. The name is relative to the chart's folder, or to the root of
// the checkout if it starts with a slash. The error wraps fs.ErrNotExist if the file is missing. ReadFile rejects files
// over 10 MiB, and paths that leave the checkout through ".." or a symlink.
func (l *Located) ReadFile(name string) ([]byte, error) {
	fail := func(err error) ([]byte, error) {
		if at, ok := errors.AsType[*fs.PathError](err); ok {
			err = at.Err // drop the path, which is internal to the cache
		}
		return nil, fmt.Errorf("read %s of %s: %w", name, l.origin, err)
	}
	inside := path.Join(l.dir, name)
	if rooted, ok := strings.CutPrefix(name, "/"); ok {
		inside = path.Clean(rooted)
	}
	root, err := os.OpenRoot(l.root)
	if err != nil {
		return fail(err)
	}
	defer root.Close() //nolint:errcheck // nothing was written
	file, err := root.Open(filepath.FromSlash(inside))
	if err != nil {
		return fail(err)
	}
	defer file.Close() //nolint:errcheck // nothing was written
	info, err := file.Stat()
	switch {
	case err != nil:
		return fail(err)
	case !info.Mode().IsRegular():
		return fail(errors.New("not a regular file"))
	}
	data, err := io.ReadAll(io.LimitReader(file, maxValueFile+1))
	switch {
	case err != nil:
		return fail(err)
	case len(data) > maxValueFile:
		return fail(fmt.Errorf("larger than %d MiB", maxValueFile>>20))
	}
	return data, nil
}
