package release

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"time"
)

const (
	// helmfileTimeout limits one run of helmfile. A full platform takes about two minutes on a slow machine.
	helmfileTimeout = 30 * time.Minute
	// maxManaged limits the total size of the values files in bytes, and maxManagedFiles their number.
	maxManaged      = 256 << 20
	maxManagedFiles = 10_000
)

// Errors of Helmfile.Read, for use with errors.Is.
var (
	// ErrNoHelmfile means that there is no helmfile binary.
	ErrNoHelmfile = errors.New("helmfile not found on the PATH")
	// ErrHelmfile means that helmfile failed or produced unusable output.
	ErrHelmfile = errors.New("helmfile failed")
)

// Helmfile runs the helmfile binary in a folder. The folder and the environment determine its output: helmfile receives
// the whole environment, including HELMFILE_* variables.
type Helmfile struct {
	dir     string
	environ []string
	timeout time.Duration
	mask    func(string) string
	stage   func(ctx context.Context, name string) (over func())
}

// HelmfileOption changes how helmfile is run.
type HelmfileOption func(*Helmfile)

// WithEnviron sets helmfile's environment, whose PATH is used to find the binary. The default is os.Environ().
func WithEnviron(environ []string) HelmfileOption { return func(h *Helmfile) { h.environ = environ } }

// WithTimeout limits the duration of each helmfile command. The default is 30 minutes.
func WithTimeout(timeout time.Duration) HelmfileOption {
	return func(h *Helmfile) { h.timeout = timeout }
}

// WithMask sets the function that hides secrets in helmfile's stderr, which can quote a failed template with its
// values. Without a mask, errors omit stderr.
func WithMask(mask func(string) string) HelmfileOption { return func(h *Helmfile) { h.mask = mask } }

// WithStage sets a hook that runs before each helmfile command. The hook returns a function to call after the command.
func WithStage(stage func(ctx context.Context, name string) (over func())) HelmfileOption {
	return func(h *Helmfile) { h.stage = stage }
}

// NewHelmfile returns a Helmfile for dir, which must contain helmfile.yaml or helmfile.d.
func NewHelmfile(dir string, options ...HelmfileOption) *Helmfile {
	h := &Helmfile{
		dir: dir, environ: os.Environ(), timeout: helmfileTimeout,
		stage: func(context.Context, string) func() { return func() {} },
	}
	for _, option := range options {
		option(h)
	}
	return h
}

// Read runs `helmfile list` and `helmfile write-values` and returns their output. The values contain secrets, so
// helmfile writes them and its temporary files to a private folder. Read removes that folder before it returns. The
// error wraps ErrNoHelmfile, ErrHelmfile, ErrRegistry or ctx.Err().
func (h *Helmfile) Read(ctx context.Context) (registry *Registry, managed Managed, err error) {
	binary := h.find()
	if binary == "" {
		return nil, Managed{}, fmt.Errorf("%w; install helmfile and helm, or use --releases and --managed", ErrNoHelmfile)
	}
	temp, err := os.MkdirTemp("", "kubectl-apl-helmfile-") // created with mode 0700
	if err != nil {
		return nil, Managed{}, fmt.Errorf("create a temporary folder: %w", err)
	}
	defer func() { err = errors.Join(err, os.RemoveAll(temp)) }()
	values, scratch := filepath.Join(temp, "values"), filepath.Join(temp, "tmp")
	for _, dir := range []string{values, scratch} {
		if err := os.Mkdir(dir, 0o700); err != nil {
			return nil, Managed{}, fmt.Errorf("create a temporary folder: %w", err)
		}
	}
	out, err := h.run(ctx, binary, scratch, "list", "--output", "json")
	if err != nil {
		return nil, Managed{}, err
	}
	if len(out) == 0 {
		return nil, Managed{}, fmt.Errorf("%w: helmfile list in %s printed nothing; check that it is the platform's folder", ErrHelmfile, h.dir)
	}
	if registry, err = ParseRegistry("helmfile list in "+h.dir, out); err != nil {
		return nil, Managed{}, err
	}
	if _, err := h.run(ctx, binary, scratch, "write-values", "--output-file-template", filepath.Join(values, "{{ .Release.Namespace }}-{{ .Release.Name }}.yaml")); err != nil {
		return nil, Managed{}, err
	}
	files, err := readValues(values)
	if err != nil {
		return nil, Managed{}, err
	}
	if len(files) == 0 && h.wantsValues(registry) {
		return nil, Managed{}, fmt.Errorf("%w: helmfile write-values in %s wrote nothing; "+
			"check that it supports --output-file-template", ErrHelmfile, h.dir)
	}
	return registry, Managed{memory: files}, nil
}

func (h *Helmfile) wantsValues(registry *Registry) bool {
	for r := range registry.All() {
		if r.Present() {
			return true
		}
	}
	return false
}

// find returns helmfile's path, or "". It skips relative PATH entries: the working directory is not trusted.
func (h *Helmfile) find() string {
	for _, entry := range h.environ {
		list, ok := strings.CutPrefix(entry, "PATH=")
		if !ok {
			continue
		}
		for _, dir := range filepath.SplitList(list) {
			if path := executable(dir); path != "" {
				return path
			}
		}
	}
	return ""
}

// readValues reads the files that write-values wrote to dir.
func readValues(dir string) (map[string][]byte, error) {
	files, left := map[string][]byte{}, int64(maxManaged)
	err := fs.WalkDir(os.DirFS(dir), ".", func(path string, entry fs.DirEntry, err error) error {
		switch {
		case err != nil:
			return err
		case entry.IsDir():
			return nil
		case !entry.Type().IsRegular():
			return fmt.Errorf("%w: output %s is not a regular file", ErrHelmfile, path)
		case len(files) == maxManagedFiles:
			return fmt.Errorf("%w: it wrote more than %d values files", ErrHelmfile, maxManagedFiles)
		}
		info, err := entry.Info()
		if err != nil {
			return err
		}
		if left -= info.Size(); info.Size() > MaxSize || left < 0 {
			return fmt.Errorf("%w: generated values are too large (%s)", ErrHelmfile, path)
		}
		files[path], err = os.ReadFile(filepath.Join(dir, filepath.FromSlash(path)))
		return err
	})
	if err != nil {
		return nil, fmt.Errorf("read helmfile write-values output: %w", err)
	}
	return files, nil
}
