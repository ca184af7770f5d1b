package cli

import (
	"cmp"
	"context"
	"fmt"
	"os"
	"path/filepath"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/check/repotree"
	"github.com/kubectl-apl/kubectl-apl/internal/git/gitrepo"
	"github.com/kubectl-apl/kubectl-apl/internal/model/schema"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/source"
	"github.com/kubectl-apl/kubectl-apl/internal/render/chart"
	"github.com/kubectl-apl/kubectl-apl/internal/render/registry"
)

// ChartFlags select the sources of charts.
type ChartFlags struct {
	command          *Command
	Dir, cache       string
	Fetch, Offline   bool
	fetchesByDefault bool
	// hostsOf is --fetch-hosts-of, and hosts its result. That is nil unless it limits the fetching.
	hostsOf string
	Hosts   source.Hosts
	// registries is the result of Registries, which has one limit of time for the whole run.
	registries *registry.Images
}

// Add adds the chart flags. The fetches argument tells whether the command fetches charts by default.
func (c *ChartFlags) Add(f Flags, fetches bool) {
	c.command = f.Command
	c.command.openCharts = c.Store
	f.Dir(&c.Dir, "charts", "folder with charts, such as apl-core")
	f.Mark(FromInputs, "charts")
	c.AddCache(f)
	c.AddNetwork(f, fetches)
}

// AddNetwork adds --fetch, and adds --offline unless the command already has that flag. fetches tells whether the
// command fetches charts by default. The flag that only repeats the default is marked as rare, so that the help shows
// the other flag.
func (c *ChartFlags) AddNetwork(f Flags, fetches bool) {
	c.fetchesByDefault = fetches
	if f.Lookup("offline") == nil {
		f.BoolVar(&c.Offline, "offline", false, "do not fetch charts; use local ones and the cache")
	}
	f.BoolVar(&c.Fetch, "fetch", false, "fetch charts that are not found locally")
	if fetches {
		f.Lookup("fetch").Usage += " (the default)"
		f.Mark(Rare, "fetch")
	} else {
		f.Mark(Rare, "offline")
	}
}

// HostsOfFlag is the name of the flag that limits downloads to the hosts that a revision names.
const HostsOfFlag = "fetch-hosts-of"

// AddHostsOf adds HostsOfFlag.
func (c *ChartFlags) AddHostsOf(f Flags) {
	f.StringVar(&c.hostsOf, HostsOfFlag, "", "like --fetch, but only from hosts that are already used in this git revision")
	f.Mark(Rare, HostsOfFlag)
}

// Base returns the revision of --fetch-hosts-of, or "". The CI jobs pass the base of the change in it.
func (c *ChartFlags) Base() string { return c.hostsOf }

// ApplyHostsOf turns fetching on for --fetch-hosts-of. The CI jobs always pass that flag, so each other flag about fetching wins over it.
func (c *ChartFlags) ApplyHostsOf(ctx context.Context) (err error) {
	if c.hostsOf == "" || slices.ContainsFunc([]string{"fetch", "offline", "skip-charts"}, c.command.Has) {
		return nil
	}
	c.Hosts, err = source.HostsOf(ctx, cmp.Or(c.command.Repo.Dir, "."), c.hostsOf)
	if err != nil {
		return fmt.Errorf("--%s: %w", HostsOfFlag, err)
	}
	c.Fetch = true
	return nil
}

// AddCache adds --charts-cache.
func (c *ChartFlags) AddCache(f Flags) {
	f.Dir(&c.cache, "charts-cache", "folder for fetched charts (default: in the user's cache folder)")
	f.Mark(Rare, "charts-cache")
	f.addHelm()
}

// Store returns the chart store that the flags describe.
func (c *ChartFlags) Store() (*chart.Store, error) { return c.StoreWith() }

// StoreWith returns the store that the flags describe. Some further options win over them.
func (c *ChartFlags) StoreWith(more ...chart.Option) (*chart.Store, error) {
	options := []chart.Option{chart.WithGit(gitrepo.NewRemotes())}
	if c.Dir != "" {
		if err := repotree.CheckFolder("charts", c.Dir); err != nil {
			return nil, err
		}
		options = append(options, chart.WithFolder(c.Dir), chart.WithFolderAt(c.command.checkoutAt(c.Dir)))
	}
	options = append(options, chart.WithCache(c.CacheDir()))
	fetches := c.Fetch || c.fetchesByDefault
	if c.Offline || !fetches {
		options = append(options, chart.WithOffline())
	}
	if c.Hosts != nil {
		options = append(options, chart.WithHosts(c.Hosts.Has))
	}
	return chart.NewStore(append(options, more...)...), nil
}

// CacheDir returns the folder for fetched charts: --charts-cache, or else a folder in the user's cache. It returns ""
// if there is neither, which causes an error only when a chart is fetched.
func (c *ChartFlags) CacheDir() string {
	home, err := os.UserCacheDir()
	if err != nil {
		return c.cache
	}
	return cmp.Or(c.cache, filepath.Join(home, "kubectl-apl", "charts"))
}

// SchemaCache returns a cache for schemas. If --schema-dir is set, remote $refs resolve to the copies in that folder.
func SchemaCache(dir string) (*schema.Cache, error) {
	if dir == "" {
		return schema.NewCache(nil), nil
	}
	if err := repotree.CheckFolder("schema-dir", dir); err != nil {
		return nil, err
	}
	root, err := os.OpenRoot(dir) // stays open until the process exits; symlinks cannot escape it
	if err != nil {
		return nil, fmt.Errorf("--schema-dir %s: %w", dir, repotree.WithoutPath(err))
	}
	return schema.NewCache(root.FS()), nil
}
