package source

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/kubectl-apl/kubectl-apl/internal/git/gitcmd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/release"
)

// helmfileTimeout limits each command of helmfile, whose input is untrusted.
const helmfileTimeout = 10 * time.Minute

// Core is a clone of apl-core, in whose commits helmfile can run. Its work tree is not used.
type Core struct {
	dir     string
	clone   *clone
	server  release.APIServer
	options []release.HelmfileOption
}

// OpenCore opens the clone that --helmfile names, for a cluster whose API server can be unknown. The caller must call Close.
func OpenCore(ctx context.Context, dir string, server release.APIServer, options ...release.HelmfileOption) (*Core, error) {
	git := gitcmd.FindReader(dir).WithConfig("safe.bareRepository=explicit")
	prefix, err := git.Line(ctx, "rev-parse", "--show-prefix")
	if err != nil || prefix != "" {
		return nil, fmt.Errorf("--helmfile %s: not a git clone; name the top folder of a clone of apl-core", dir)
	}
	opened, err := openClone(ctx, git)
	if err != nil {
		return nil, err
	}
	return &Core{dir: dir, clone: opened, server: server, options: options}, nil
}

// APIServer returns the addresses that helmfile is to get. They can be zero.
func (c *Core) APIServer() release.APIServer { return c.server }

// Close ends the git processes.
func (c *Core) Close() { c.clone.close() }

// Files returns the files of a revision. With tagOnly it refuses a branch or commit, which anyone may have written.
func (c *Core) Files(ctx context.Context, revision string, tagOnly bool) (fs.FS, error) {
	if tagOnly && !c.clone.refs()["refs/tags/"+revision] {
		return nil, fmt.Errorf("--helmfile %s: env/settings/versions.yaml asks for the version %q, but the clone has no such tag; "+
			"run git fetch --tags there, or correct spec.version", c.dir, revision)
	}
	tree, err := c.clone.at(ctx, revision)
	if err != nil {
		return nil, fmt.Errorf("--helmfile %s: %w", c.dir, err)
	}
	if tree == nil {
		return nil, fmt.Errorf("--helmfile %s: the clone lacks the platform's version %q; run git fetch --tags there", c.dir, revision)
	}
	return tree, nil
}

// Helmfile runs helmfile in a temporary copy of the files of apl-core, with an ENV_DIR that holds envFiles.
func (c *Core) Helmfile(ctx context.Context, core fs.FS, envFiles map[string][]byte) (_ *release.Registry, _ release.Managed, err error) {
	temp, err := os.MkdirTemp("", "kubectl-apl-core-") // It has mode 0700.
	if err != nil {
		return nil, release.Managed{}, fmt.Errorf("create a temporary folder: %w", err)
	}
	defer func() { err = errors.Join(err, os.RemoveAll(temp)) }()
	absolute, err := filepath.Abs(temp)
	if err != nil {
		return nil, release.Managed{}, err
	}
	coreDir := filepath.Join(absolute, "apl-core")
	envDir := filepath.Join(absolute, "values")
	templates, err := readTemplates(core)
	if err != nil {
		return nil, release.Managed{}, fmt.Errorf("--helmfile %s: %w", c.dir, err)
	}
	if err := errors.Join(writeFiles(coreDir, templates), writeFiles(envDir, envFiles)); err != nil {
		return nil, release.Managed{}, err
	}
	environ := append(plainEnviron(), "ENV_DIR="+envDir, "HELMFILE_CACHE_HOME="+filepath.Join(absolute, "cache"))
	options := append(slices.Clone(c.options), release.WithEnviron(environ), release.WithTimeout(helmfileTimeout), release.WithMask(lastPlace))
	registry, managed, err := release.NewHelmfile(coreDir, options...).Read(ctx)
	if errors.Is(err, release.ErrHelmfile) {
		err = helmfileError(strings.ReplaceAll(err.Error(), absolute+string(filepath.Separator), ""))
	}
	return registry, managed, err
}

var (
	templateFile = regexp.MustCompile(`[\w-]+\.gotmpl\b`)
	expression   = regexp.MustCompile(`executing "\w+" at <[^<>\n]{1,100}>`)
)

// lastPlace reduces the output of a failed helmfile to the template and expression that it names last. The rest can
// quote any setting, and a preview is often published.
func lastPlace(output string) string {
	files := templateFile.FindAllString(output, -1)
	if len(files) == 0 {
		return "its output does not mention a template"
	}
	place := "in " + files[len(files)-1]
	if expressions := expression.FindAllString(output, -1); len(expressions) > 0 {
		_, code, _ := strings.Cut(expressions[len(expressions)-1], " at ")
		place += ", at " + code
	}
	return place
}

// helmfileError is a failure of helmfile whose text does not name the temporary folder.
type helmfileError string

func (e helmfileError) Error() string { return string(e) }
func (e helmfileError) Unwrap() error { return release.ErrHelmfile }

// readTemplates returns the files that helmfile needs to list the releases and to write their values: those at the top,
// in helmfile.d and in values. That leaves out the charts, and the scripts that hooks would run.
func readTemplates(core fs.FS) (map[string][]byte, error) {
	files := map[string][]byte{}
	err := fs.WalkDir(core, ".", func(name string, d fs.DirEntry, err error) error {
		top, _, _ := strings.Cut(name, "/")
		needed := top == "." || top == "helmfile.d" || top == "values"
		switch {
		case err != nil:
			return err
		case d.IsDir() && !needed:
			return fs.SkipDir
		case d.IsDir(), !needed && !d.Type().IsRegular():
			return nil
		}
		files[name], err = fs.ReadFile(core, name)
		return err
	})
	return files, err
}

// writeFiles creates a folder with files in it. No name can lead out of the folder.
func writeFiles(dir string, files map[string][]byte) error {
	if err := os.Mkdir(dir, 0o700); err != nil {
		return err
	}
	root, err := os.OpenRoot(dir)
	if err != nil {
		return err
	}
	defer root.Close() //nolint:errcheck // each file reports its own error
	for name, data := range files {
		if err := root.MkdirAll(filepath.Dir(name), 0o700); err != nil {
			return err
		}
		if err := root.WriteFile(name, data, 0o600); err != nil {
			return err
		}
	}
	return nil
}

// plainEnviron returns the variables that a program needs to start. The others can hold credentials, or options of
// helmfile that the operator does not set.
func plainEnviron() []string {
	var environ []string
	for _, name := range []string{"PATH", "HOME", "USERPROFILE", "SYSTEMROOT", "PATHEXT"} {
		if value, ok := os.LookupEnv(name); ok {
			environ = append(environ, name+"="+value)
		}
	}
	return environ
}
