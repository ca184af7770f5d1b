// Package source reads the files and charts that a preview compares: a clone at a base revision, its work tree, and the
// repos that their Applications name. The files are untrusted. It needs the git binary, and is safe for concurrent use.
package source

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"

	"github.com/kubectl-apl/kubectl-apl/internal/git/gitcmd"
	"github.com/kubectl-apl/kubectl-apl/internal/git/gitrepo"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/concurrent"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/fetch"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/urlmask"
	"github.com/kubectl-apl/kubectl-apl/internal/render"
	"github.com/kubectl-apl/kubectl-apl/internal/render/chart"
	"github.com/kubectl-apl/kubectl-apl/internal/render/kustomize"
)

// ErrUnavailable means that a repo, revision, chart or dependency is not here or not allowed. Any other error of a Side
// or a Tree means that Argo CD would fail too.
var ErrUnavailable = render.ErrUnavailable

// ErrNotFetched is the ErrUnavailable of what is not cached, in a run that may not fetch it.
var ErrNotFetched = fmt.Errorf("%w", ErrUnavailable)

// nextCommit is the placeholder for the commit that a merge of the change will make.
const nextCommit = "ffffffffffffffffffffffffffffffffffffffff"

// Options configures Open.
type Options struct {
	Dir, Base     string            // any folder of a clone, and any revision that git takes
	MergeBase     bool              // compares with the common ancestor of Base and the work tree
	Map           map[string]string // folders of clones by URL; the repo's own folder makes the URL this repo
	Charts, Cache string            // --charts, and the chart cache if it is not the default one
	Fetch         bool              // allows the network
	Hosts         Hosts             // limits Fetch, unless it is nil
	Staged        bool              // reads what git commit would commit, in place of the work tree
	IndexFile     string            // the GIT_INDEX_FILE of a hook, or ""
	Kustomize     kustomize.Flags   // replaces the build options that the repo sets, unless From is empty
}

// Repo is a clone with the two sides of a change.
type Repo struct {
	Base, Work *Side
	Commit     string // of Base
	Root       string // the top of the work tree

	// Behind is nil unless Commit has commits that the work tree lacks.
	Behind *Behind

	options    Options
	target     *target
	baseCharts sync.Once // trusts the dependencies of the charts in Base
	// isPast is true for the result of At.
	isPast bool
	*clones
}

// clones holds the processes, the files and the charts that a Repo shares with those of earlier commits.
type clones struct {
	temp        string
	own, charts *clone            // charts is nil unless --charts is a clone
	mapped      map[string]*clone // by repoID
	store       *chart.Store

	trusted    sync.Map // by audience
	checkedOut concurrent.Cache[struct{}, string]
	folders    concurrent.Cache[string, *Tree]
	loaded     concurrent.Cache[string, *chart.Chart]
	downloads  concurrent.Cache[string, []byte]
}

// Open lists the files of the base and of the work tree. It changes nothing in the clone. The caller must call Close.
func Open(ctx context.Context, o Options) (*Repo, error) { return openWith(ctx, o, (*Repo).open) }

func openWith(ctx context.Context, o Options, open func(*Repo, context.Context) error) (*Repo, error) {
	temp, err := os.MkdirTemp("", "kubectl-apl-diff-")
	if err != nil {
		return nil, err
	}
	r := &Repo{options: o, clones: &clones{mapped: map[string]*clone{}}}
	r.temp, _ = filepath.Abs(temp) // git runs in another folder
	if err := open(r, ctx); err != nil {
		r.Close()
		return nil, err
	}
	return r, nil
}

func (r *Repo) open(ctx context.Context) error {
	dir := cmp.Or(r.options.Dir, ".")
	git := gitcmd.FindReader(dir).WithConfig("safe.bareRepository=explicit") // a folder of the repo can pose as a bare repo
	if !git.Found() {
		return errors.New("comparing with a revision needs git; install it, or add it to PATH")
	}
	out, err := git.Line(ctx, "rev-parse", "--show-toplevel", "--git-path", "objects")
	if err != nil {
		return fmt.Errorf("%s is not in a git work tree (%w); run the command in a clone, or pass --repo", dir, err)
	}
	root, objects, _ := strings.Cut(out, "\n")
	if !filepath.IsAbs(objects) { // git counts from the real folder; an error leaves a path that has no objects
		dir, _ = filepath.Abs(dir)
		dir, _ = filepath.EvalSymlinks(dir)
		objects = filepath.Join(dir, objects)
	}
	r.Root, git.Dir = filepath.FromSlash(root), root
	// Uncommitted files become blobs in the temporary folder, so that both sides are read in the same way.
	git = git.WithEnv("GIT_OBJECT_DIRECTORY="+r.temp, "GIT_ALTERNATE_OBJECT_DIRECTORIES="+quote(objects))
	if r.own, err = openClone(ctx, git); err != nil {
		return err
	}
	if r.own.work, err = os.OpenRoot(root); err != nil {
		return err
	}
	r.Base, r.Work = &Side{repo: r}, &Side{repo: r}
	var group concurrent.Group
	group.Go(func() (err error) {
		r.Work.Tree, err = r.own.workTree(ctx, r.temp, r.options)
		return err
	})
	if err := cmp.Or(r.openBase(ctx), group.Wait(), r.openOthers(ctx)); err != nil {
		return err
	}
	r.target = r.findTarget(ctx)
	r.Base.revision = r.Commit
	r.Work.revision = r.Commit
	if len(r.Changed()) > 0 {
		r.Work.revision = nextCommit
	}
	r.Trust(r.own.remotes...)
	r.store = r.newStore()
	return nil
}

// openOthers opens the clones of --repo-map and --charts.
func (r *Repo) openOthers(ctx context.Context) error {
	for url, dir := range r.options.Map {
		if sameFolder(dir, r.Root) || sameFolder(dir, cmp.Or(r.options.Dir, ".")) {
			r.Alias(url)
			continue
		}
		git := gitcmd.FindReader(dir)
		if prefix, err := git.Line(ctx, "rev-parse", "--show-prefix"); err != nil || prefix != "" || dir == "" {
			return fmt.Errorf("--repo-map %s: %q is not a git clone; name the top folder of one", urlmask.URL(url), dir)
		}
		other, err := openClone(ctx, git)
		if err != nil {
			return err
		}
		r.mapped[repoID(url)] = other
		r.own.ids.Get(url, func() string { return repoID(url) }) // The flag wins over the likeness of an SSH address.
	}
	dir := r.options.Charts
	if dir == "" {
		return nil
	}
	if info, err := os.Stat(dir); err != nil || !info.IsDir() {
		return fmt.Errorf("--charts %s: not a folder", dir)
	}
	git := gitcmd.FindReader(dir)
	prefix, err := git.Line(ctx, "rev-parse", "--show-prefix")
	if err != nil || prefix != "" && prefix != "charts/" {
		return ctx.Err() // a plain folder
	}
	r.charts, err = openClone(ctx, git)
	if err != nil {
		return err
	}
	if prefix != "" {
		dir += "/.." // filepath.Join would not follow a link.
	}
	r.charts.work, _ = os.OpenRoot(dir) // Without a work tree, git reads each file.
	return nil
}

func sameFolder(a, b string) bool {
	first, errFirst := os.Stat(a)
	second, errSecond := os.Stat(b)
	return errFirst == nil && errSecond == nil && os.SameFile(first, second)
}

// newStore returns a store that takes the revision of a git source for the folder to read it from. It sends
// credentials only to the hosts that the base names.
func (r *Repo) newStore() *chart.Store {
	policy := fetch.TrustOnly(r.trusts)
	options := []chart.Option{
		chart.WithTrust(policy), chart.WithGit(gitrepo.NewRemotes(gitrepo.WithRemotesTrust(policy))), chart.WithCache(r.CacheDir()),
		chart.WithHosts(r.mayContact),
		chart.WithFolder(cmp.Or(r.options.Charts, filepath.Join(r.temp, "none"))),
		chart.WithFolderAt(func(_ context.Context, folder string) string { return folder }),
	}
	if !r.options.Fetch {
		options = append(options, chart.WithOffline())
	}
	return chart.NewStore(options...)
}

// CacheDir returns the folder of the chart cache.
func (r *Repo) CacheDir() string {
	home, err := os.UserCacheDir()
	if err != nil {
		return cmp.Or(r.options.Cache, filepath.Join(r.temp, "cache"))
	}
	return cmp.Or(r.options.Cache, filepath.Join(home, "kubectl-apl", "charts"))
}

// Close ends the git processes and removes the temporary files.
func (r *Repo) Close() {
	r.own.close()
	r.charts.close()
	for _, other := range r.mapped {
		other.close()
	}
	_ = os.RemoveAll(r.temp) // the system cleans up what is left
}

// Changed returns the files, links and submodules that differ between the sides, sorted. CI often puts the charts or
// their cache into the work tree, so it leaves out those folders unless the base has them.
func (r *Repo) Changed() (paths []string) {
	before, after := r.Base.Tree.files, r.Work.Tree.files
	for name := range before {
		was, _ := r.Base.Tree.file(name)
		if is, _ := r.Work.Tree.file(name); is != was {
			paths = append(paths, name)
		}
	}
	charts, cache := r.newFolder(r.options.Charts), r.newFolder(r.options.Cache)
	for name := range after {
		if _, ok := before[name]; !ok && !strings.HasPrefix(name+"/", charts+"/") && !strings.HasPrefix(name+"/", cache+"/") {
			paths = append(paths, name)
		}
	}
	slices.Sort(paths)
	return paths
}

// newFolder returns the path of a folder in the work tree if the base lacks it, and otherwise "".
func (r *Repo) newFolder(dir string) string {
	absolute, _ := filepath.Abs(dir) // After any error, the path is not found in the work tree.
	real, _ := filepath.EvalSymlinks(absolute)
	name, _ := filepath.Rel(r.Root, real)
	name = filepath.ToSlash(name)
	if _, inBase := r.Base.Tree.entry(name); dir == "" || inBase {
		return ""
	}
	return name
}

// Options returns the options with which the repo can be opened again.
func (r *Repo) Options() Options {
	options := r.options
	options.Dir = r.Root
	return options
}

// Alias makes a URL name this repo too.
func (r *Repo) Alias(url string) { r.own.names.Store(repoID(url), true) }
