package plugin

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

// platformFlags name the platform's helmfile, or its output. Without them, releases and managed values come from the
// Applications that apl-operator has applied.
type platformFlags struct {
	command                     *command
	helmfile, releases, managed string
}

func (p *platformFlags) add(f flags) {
	f.dir(&p.helmfile, "helmfile", "take managed values from helmfile, run in this checkout of apl-core")
	f.releases(&p.releases)
	f.dir(&p.managed, "managed", "output of helmfile write-values")
	f.mark(fromInputs, "helmfile", "managed")
	p.command = f.command
}

// given reports whether --helmfile, --releases or --managed is set, directly or by .apl.yaml.
func (p *platformFlags) given() bool { return p.helmfile+p.releases+p.managed != "" }

// checkHelmfileFlags is like requirePlatform, but also succeeds if no helmfile flag is set. The command then reads the
// Applications instead.
func (c *command) checkHelmfileFlags(names ...string) error {
	if !slices.ContainsFunc([]string{"helmfile", "releases", "managed"}, c.has) {
		return nil
	}
	return c.requirePlatform(names...)
}

// source returns p.read, or nil if none of the flags is set.
func (p *platformFlags) source() func(context.Context) (*release.Registry, migrate.Managed, error) {
	if !p.given() {
		return nil
	}
	return p.read
}

// requirePlatform returns an error unless either --helmfile or all of the named flags are set.
func (c *command) requirePlatform(names ...string) error {
	if missing := slices.DeleteFunc(names, c.has); len(missing) > 0 && !c.has("helmfile") {
		return fmt.Errorf("missing --%s, or --helmfile; pass the flags, or set inputs: in %s (see %s --help)",
			strings.Join(missing, " and --"), layout.ConfigFile, c.cmd.CommandPath())
	}
	return c.excludes("helmfile", "releases", "managed")
}

// read returns the releases and their managed values. Without --helmfile, they come from --releases and --managed. Each
// result is then nil if its flag is not set.
func (p *platformFlags) read(ctx context.Context) (*release.Registry, migrate.Managed, error) {
	if p.helmfile != "" {
		return p.command.runHelmfile(ctx, p.helmfile)
	}
	p.command.warnIfManagedIsStale(ctx)
	registry, err := readRegistry(p.releases)
	if err != nil || p.managed == "" {
		return registry, nil, err
	}
	return registry, release.NewManaged(os.DirFS(p.managed)), repotree.CheckFolder("managed", p.managed)
}

// readRegistry reads the file of --releases. It returns nil for an empty file name.
func readRegistry(file string) (*release.Registry, error) {
	if file == "" {
		return nil, nil
	}
	data, err := os.ReadFile(file)
	if err != nil {
		return nil, fmt.Errorf("--releases %s: %w", file, repotree.WithoutPath(err))
	}
	return release.ParseRegistry(file, data)
}
