package cli

import (
	"context"
	"fmt"
	"os"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/check/repotree"
	"github.com/kubectl-apl/kubectl-apl/internal/model/release"
	"github.com/kubectl-apl/kubectl-apl/internal/move/migrate"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
)

// PlatformFlags name the platform's helmfile, or its output. Without them, releases and managed values come from the
// Applications that apl-operator has applied.
type PlatformFlags struct {
	command                     *Command
	Helmfile, Releases, managed string
}

// Add adds the flags that say where the platform's values come from.
func (p *PlatformFlags) Add(f Flags) {
	f.Dir(&p.Helmfile, "helmfile", "take managed values from helmfile, run in this checkout of apl-core")
	f.Releases(&p.Releases)
	f.Dir(&p.managed, "managed", "output of helmfile write-values")
	f.Mark(FromInputs, "helmfile", "managed")
	p.command = f.Command
}

// Given reports whether --helmfile, --releases or --managed is set, directly or by .apl.yaml.
func (p *PlatformFlags) Given() bool { return p.Helmfile+p.Releases+p.managed != "" }

// CheckHelmfileFlags is like requirePlatform, but also succeeds if no helmfile flag is set. The command then reads the
// Applications instead.
func (c *Command) CheckHelmfileFlags(names ...string) error {
	if !slices.ContainsFunc([]string{"helmfile", "releases", "managed"}, c.Has) {
		return nil
	}
	return c.RequirePlatform(names...)
}

// Source returns a function that calls p.read, or nil if none of the flags is set. It takes the inputs of -f, which can have a recording.
func (p *PlatformFlags) Source(filenames ...string) func(context.Context) (*release.Registry, migrate.Managed, error) {
	if !p.Given() {
		return nil
	}
	return func(ctx context.Context) (*release.Registry, migrate.Managed, error) { return p.read(ctx, filenames) }
}

// RequirePlatform returns an error unless either --helmfile or all of the named flags are set.
func (c *Command) RequirePlatform(names ...string) error {
	if missing := slices.DeleteFunc(names, c.Has); len(missing) > 0 && !c.Has("helmfile") {
		return fmt.Errorf("missing --%s, or --helmfile; pass the flags, or set inputs: in %s (see %s --help)",
			strings.Join(missing, " and --"), layout.ConfigFile, c.Cmd.CommandPath())
	}
	return c.Excludes("helmfile", "releases", "managed")
}

// read returns the releases and their managed values. Without --helmfile, they come from --releases and --managed. Each
// result is then nil if its flag is not set.
func (p *PlatformFlags) read(ctx context.Context, filenames []string) (*release.Registry, migrate.Managed, error) {
	if p.Helmfile != "" {
		return p.command.runHelmfile(ctx, p.Helmfile, filenames)
	}
	p.command.warnIfManagedIsStale(ctx)
	registry, err := ReadRegistry(p.Releases)
	if err != nil || p.managed == "" {
		return registry, nil, err
	}
	return registry, release.NewManaged(os.DirFS(p.managed)), repotree.CheckFolder("managed", p.managed)
}

// ReadRegistry reads the file of --releases. It returns nil for an empty file name.
func ReadRegistry(file string) (*release.Registry, error) {
	if file == "" {
		return nil, nil
	}
	data, err := os.ReadFile(file)
	if err != nil {
		return nil, fmt.Errorf("--releases %s: %w", file, repotree.WithoutPath(err))
	}
	return release.ParseRegistry(file, data)
}
