package plugin

import (
	"context"
	"fmt"
	"os"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
	"github.com/kubectl-apl/kubectl-apl/pkg/migrate"
	"github.com/kubectl-apl/kubectl-apl/pkg/release"
)

// platformFlags say what the platform computes: by its helmfile, or by helmfile's output.
type platformFlags struct {
	command                     *command
	helmfile, releases, managed string
}

func (p *platformFlags) add(f flags) {
	f.dir(&p.helmfile, "helmfile", "run helmfile in this checkout of apl-core, instead of --releases and --managed")
	f.releases(&p.releases)
	f.dir(&p.managed, "managed", "output of helmfile write-values")
	f.mark(fromInputs, "helmfile", "managed")
	p.command = f.command
}

// needsPlatform demands --helmfile, or else all of the named flags.
func (c *command) needsPlatform(names ...string) error {
	if missing := slices.DeleteFunc(names, c.has); len(missing) > 0 && !c.has("helmfile") {
		return fmt.Errorf("missing --%s, or --helmfile; pass the flags, or set inputs: in %s (see %s --help)",
			strings.Join(missing, " and --"), layout.ConfigFile, c.cmd.CommandPath())
	}
	return c.excludes("helmfile", "releases", "managed")
}

// read returns the releases and their managed values; either is nil if no flag names it.
func (p *platformFlags) read(ctx context.Context, streams Streams) (*release.Registry, migrate.Managed, error) {
	if p.helmfile != "" {
		return p.command.runHelmfile(ctx, p.helmfile, streams)
	}
	p.command.warnIfManagedIsStale(ctx)
	registry, err := readRegistry(p.releases)
	if err != nil || p.managed == "" {
		return registry, nil, err
	}
	return registry, release.NewManaged(os.DirFS(p.managed)), isFolder("managed", p.managed)
}

// readRegistry reads the file of --releases. It returns nil without one.
func readRegistry(file string) (*release.Registry, error) {
	if file == "" {
		return nil, nil
	}
	data, err := os.ReadFile(file)
	if err != nil {
		return nil, fmt.Errorf("--releases %s: %w", file, plainPathError(err))
	}
	return release.ParseRegistry(file, data)
}
