package preview

import (
	"fmt"
	"path"
	"regexp"
	"slices"
	"strings"
	"sync"

	"github.com/kubectl-apl/kubectl-apl/internal/argo/render"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/source"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// changes is the files that differ between the sides.
type changes struct {
	paths []string // sorted
	// deployable returns those of them that an app could deploy.
	deployable func() map[string]bool
	// clusters reports whether one of them seems to hold the Secret of a cluster.
	clusters func() bool
}

var clusterSecret = regexp.MustCompile(`argocd\.argoproj\.io/secret-type["']?\s*:\s*["']?cluster`)

func newChanges(repo *source.Repo) *changes {
	c := &changes{paths: repo.Changed()}
	c.deployable = sync.OnceValue(func() map[string]bool {
		found := map[string]bool{}
		for _, name := range c.paths {
			if isDeployable(repo.Base.Tree, name) || isDeployable(repo.Work.Tree, name) {
				found[name] = true
			}
		}
		return found
	})
	c.clusters = sync.OnceValue(func() bool {
		for name := range c.deployable() {
			before, _ := repo.Base.Tree.ReadFile(name) // One side can lack the file.
			after, _ := repo.Work.Tree.ReadFile(name)
			if clusterSecret.Match(before) || clusterSecret.Match(after) {
				return true
			}
		}
		return false
	})
	return c
}

func (c *changes) anyDeployable() bool { return len(c.deployable()) > 0 }

// touch reports whether a file changed at or below a path, documentation aside. At the root, it must be deployable.
func (c *changes) touch(name string) bool {
	if name == "." {
		return c.anyDeployable()
	}
	if _, found := slices.BinarySearch(c.paths, name); found {
		return true
	}
	from, _ := slices.BinarySearch(c.paths, name+"/")
	for _, changed := range c.paths[from:] {
		if !strings.HasPrefix(changed, name+"/") {
			break
		}
		if !isDocumentation(changed) {
			return true
		}
	}
	return false
}

// mayReach reports whether the change can affect a node through files that loading it does not read.
func (c *changes) mayReach(n *node) bool {
	readsAnything := slices.ContainsFunc(n.inputs, func(in *input) bool { return in.ReadsAnything })
	readsClusters := n.isSet() && n.broken != nil && strings.Contains(n.spec(), `"clusters":`)
	return readsAnything && c.anyDeployable() || readsClusters && c.clusters() || slices.ContainsFunc(n.scope, c.touch)
}

// elsewhere returns the URL of another repo, if files changed here at a path that the node reads there. That repo may
// be this one after all.
func (c *changes) elsewhere(n *node) string {
	for _, reader := range n.readers() {
		for _, place := range reader.Elsewhere {
			if c.touch(place.Path) {
				return place.URL
			}
		}
	}
	return ""
}

// pathSet holds files, and folders that stand for all their files.
type pathSet map[string]bool

func (s pathSet) add(names ...string) {
	for _, name := range names {
		s[name] = true
	}
}

func (s pathSet) covers(name string) bool {
	for ; !s[name]; name = path.Dir(name) {
		if name == "." {
			return false
		}
	}
	return true
}

// ledger holds what the known apps account for.
type ledger struct {
	// read holds what they read, and onOtherBranch the folders of their sources that follow another branch.
	read, onOtherBranch pathSet
	// listed holds the folders in which they look for manifests.
	listed pathSet
	// declarations holds the declarations that were compared, by side.
	declarations map[*side]map[*declared]bool
}

func (r *run) newLedger(pairs []*pair) ledger {
	l := ledger{pathSet{}, pathSet{}, pathSet{}, map[*side]map[*declared]bool{r.base: {}, r.work: {}}}
	for _, p := range pairs {
		for _, n := range []*node{p.before, p.after} {
			if n != nil {
				l.add(n)
			}
		}
		if p.unplaced {
			delete(l.declarations[r.work], p.after.declared)
		}
	}
	return l
}

func (l ledger) add(n *node) {
	l.declarations[n.side][n.declared] = true
	for _, reader := range n.readers() {
		l.read.add(reader.Paths...)
	}
	l.read.add(n.scopedPaths()...)
	l.onOtherBranch.add(n.foldersOnOtherBranches()...)
	for _, in := range n.inputs {
		if n.side.Own(in.RepoURL, in.TargetRevision) {
			l.listed.add(in.Folders...)
		}
	}
}

// scopedPaths returns the paths that a set accounts for without reading them. It never accounts for the whole repo.
func (n *node) scopedPaths() []string {
	return slices.DeleteFunc(slices.Clone(n.scope), func(name string) bool { return name == "." })
}

func (n *node) foldersOnOtherBranches() (dirs []string) {
	for _, in := range n.inputs {
		if len(in.reads.OtherBranches) > 0 && in.Path != "" {
			dirs = append(dirs, path.Clean(in.Path))
		}
	}
	return dirs
}

func (r *run) ignores(name string) bool { return r.Ignored != nil && r.Ignored(name) }

// isUnowned reports whether an app could deploy a changed file, and none of those in the ledger reads it.
func (r *run) isUnowned(name string, l ledger) bool {
	return !r.platform.inputs[name] && !l.read.covers(name) && r.changes.deployable()[name] && !r.ignores(name) && !r.onlyRootsChange(name, l)
}

// accountForFiles returns an entry for each changed file that an app could deploy, but that no app reads. It adds the
// charts whose Applications are unknown, and the links that Argo CD refuses.
func (r *run) accountForFiles(pairs []*pair) (entries []App) {
	const advice = "no known Application reads it; if one that is not in git does, pass that with -f, or else add the path to preview.ignore in .apl.yaml"
	l := r.newLedger(pairs)
	for _, name := range r.changes.paths {
		switch {
		case r.work.Tree.Escapes(name) && !r.base.Tree.Escapes(name):
			entries = append(entries, escapingLink(name))
		case r.failedGuesses[name] != nil:
			entries = append(entries, unowned(name, fmt.Sprintf("%s (%v)", advice, r.failedGuesses[name])))
		case !r.isUnowned(name, l):
		case l.onOtherBranch.covers(name):
			entries = append(entries, unowned(name, "only apps that follow another branch are known to read it"))
		default:
			entries = append(entries, unowned(name, advice))
		}
	}
	for _, dir := range r.work.topCharts() {
		if chart := path.Join(dir, render.ChartFile); !l.read.covers(chart) && !r.ignores(chart) && render.DeclaresApps(r.work.Tree, dir) {
			entry := unowned(dir, "the chart renders Applications, but not with its default values, and its own Application is not in git; pass that with -f")
			entry.Untouched = !r.changes.anyDeployable()
			entries = append(entries, entry)
		}
	}
	return entries
}

func unowned(name, reason string) App {
	return App{Name: name, File: name, Result: NotCompared, Cause: CauseUnowned, Reason: reason}
}

func escapingLink(name string) App {
	f := finding.Finding{Rule: ruleFailed, Severity: finding.Error, App: name, File: name,
		Message: "the symbolic link leads out of the repo, so Argo CD renders no app from it", Next: "remove the link"}
	return App{Name: name, File: name, Result: Failed, Findings: []finding.Finding{f}}
}

// onlyRootsChange reports whether all that differs in a file are Applications and sets that were compared.
func (r *run) onlyRootsChange(name string, l ledger) bool {
	if !isData(name) || templatesOf(r.base.Tree, name) != "" {
		return false
	}
	var others []string
	for _, s := range []*side{r.base, r.work} {
		parsed := s.parseFile(name)
		if _, err := s.Tree.Stat(name); err == nil && len(parsed.declared) == 0 {
			return false
		}
		for _, d := range parsed.declared {
			switch compared := l.declarations[s][d]; {
			case compared && d.tree == nil: // The file has an entry of its own.
				return true
			case !compared && (d.tree != nil || s == r.work):
				return false
			}
		}
		others = append(others, parsed.others)
	}
	return others[0] == others[1]
}

// topCharts returns the folders of the charts that are no subcharts.
func (s *side) topCharts() (dirs []string) {
	for _, name := range s.Tree.Paths() {
		if path.Base(name) == render.ChartFile && s.isTopChart(path.Dir(name)) {
			dirs = append(dirs, path.Dir(name))
		}
	}
	return dirs
}

func (s *side) isTopChart(dir string) bool {
	isSubchart := path.Base(path.Dir(dir)) == "charts" && has(s.Tree, path.Join(dir, "../..", render.ChartFile))
	return !isSubchart && has(s.Tree, path.Join(dir, render.ChartFile))
}
