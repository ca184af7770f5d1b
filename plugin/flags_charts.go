package plugin

import (
	"cmp"
	"fmt"
	"os"
	"path/filepath"

	"github.com/kubectl-apl/kubectl-apl/internal/check/repotree"
	"github.com/kubectl-apl/kubectl-apl/pkg/chart"
	"github.com/kubectl-apl/kubectl-apl/pkg/gitrepo"
	"github.com/kubectl-apl/kubectl-apl/pkg/schema"
)

// chartFlags select the sources of charts.
type chartFlags struct {
	command          *command
	dir, cache       string
	fetch, offline   bool
	fetchesByDefault bool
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

func (c *chartFlags) addCache(f flags) {
	f.dir(&c.cache, "charts-cache", "folder for fetched charts (default: in the user's cache folder)")
	f.mark(rare, "charts-cache")
	f.addHelm()
}

func (c *chartFlags) store() (*chart.Store, error) {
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
	return chart.NewStore(options...), nil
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
