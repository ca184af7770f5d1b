package plugin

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
)

// chartFlags select the sources of charts.
type chartFlags struct {
	command          *command
	dir, cache       string
	fetch, offline   bool
	fetchesByDefault bool
	// hostsOf is --fetch-hosts-of, and hosts its result. That is nil unless it limits the fetching.
	hostsOf string
	hosts   source.Hosts
}

// add adds the chart flags. The fetches argument tells whether the command fetches charts by default.
func (c *chartFlags) add(f flags, fetches bool) {
	c.command = f.command
	f.dir(&c.dir, "charts", "folder with charts, such as apl-core")
	f.mark(fromInputs, "charts")
	c.addCache(f)
	c.addNetwork(f, fetches)
}

// addNetwork adds --fetch, and adds --offline unless the command already has that flag. fetches tells whether the
// command fetches charts by default. The flag that only repeats the default is marked as rare, so that the help shows
// the other flag.
func (c *chartFlags) addNetwork(f flags, fetches bool) {
	c.fetchesByDefault = fetches
	if f.Lookup("offline") == nil {
		f.BoolVar(&c.offline, "offline", false, "do not fetch charts; use local ones and the cache")
	}
	f.BoolVar(&c.fetch, "fetch", false, "fetch charts that are not found locally")
	if fetches {
		f.Lookup("fetch").Usage += " (the default)"
		f.mark(rare, "fetch")
	} else {
		f.mark(rare, "offline")
	}
}

const hostsOfFlag = "fetch-hosts-of"

func (c *chartFlags) addHostsOf(f flags) {
	f.StringVar(&c.hostsOf, hostsOfFlag, "", "like --fetch, but only from the hosts that this git revision names")
	f.mark(rare, hostsOfFlag)
}

// applyHostsOf turns fetching on for --fetch-hosts-of. The CI jobs always pass that flag, so each other flag about fetching wins over it.
func (c *chartFlags) applyHostsOf(ctx context.Context) (err error) {
	if c.hostsOf == "" || slices.ContainsFunc([]string{"fetch", "offline", "skip-charts"}, c.command.has) {
		return nil
	}
	c.hosts, err = source.HostsOf(ctx, cmp.Or(c.command.repo.dir, "."), c.hostsOf)
	if err != nil {
		return fmt.Errorf("--%s: %w", hostsOfFlag, err)
	}
	c.fetch = true
	return nil
}

func (c *chartFlags) addCache(f flags) {
	f.dir(&c.cache, "charts-cache", "folder for fetched charts (default: in the user's cache folder)")
	f.mark(rare, "charts-cache")
	f.addHelm()
}

func (c *chartFlags) store() (*chart.Store, error) { return c.storeWith() }

// storeWith returns the store that the flags describe. Some further options win over them.
func (c *chartFlags) storeWith(more ...chart.Option) (*chart.Store, error) {
	options := []chart.Option{chart.WithGit(gitrepo.NewRemotes())}
	if c.dir != "" {
		if err := repotree.CheckFolder("charts", c.dir); err != nil {
			return nil, err
		}
		options = append(options, chart.WithFolder(c.dir), chart.WithFolderAt(c.command.checkoutAt(c.dir)))
	}
	options = append(options, chart.WithCache(c.cacheDir()))
	fetches := c.fetch || c.fetchesByDefault
	if c.offline || !fetches {
		options = append(options, chart.WithOffline())
	}
	if c.hosts != nil {
		options = append(options, chart.WithHosts(c.hosts.Has))
	}
	return chart.NewStore(append(options, more...)...), nil
}

// cacheDir returns the folder for fetched charts: --charts-cache, or else a folder in the user's cache. It returns ""
// if there is neither, which causes an error only when a chart is fetched.
func (c *chartFlags) cacheDir() string {
	home, err := os.UserCacheDir()
	if err != nil {
		return c.cache
	}
	return cmp.Or(c.cache, filepath.Join(home, "kubectl-apl", "charts"))
}

// schemaCache returns a cache for schemas. If --schema-dir is set, remote $refs resolve to the copies in that folder.
func schemaCache(dir string) (*schema.Cache, error) {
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
