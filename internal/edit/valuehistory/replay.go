package valuehistory

import (
	"cmp"
	"context"
	"maps"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/edit/gitlog"
	"github.com/kubectl-apl/kubectl-apl/internal/git/gitcmd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/rawvalues"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
	"github.com/kubectl-apl/kubectl-apl/pkg/treediff"
)

// node is a commit, with what it does to the app. For a merge, that is what none of its parents has, and the changes of
// a parent that it discards.
type node struct {
	*commit
	index   int      // the place in the log, which starts with the newest commit
	parents []parent // never empty
	state   *state   // nil once all children are replayed, except for the newest commit
	// mainline is the number of the parent that git revert needs for a merge, and 0 for another commit.
	mainline int

	event      Event
	chart      []Change
	changes    []change // sorted by path
	unreadable []string
	follows    []Setting
	// written holds the changed values with their neighbours, for the search for secrets.
	written map[string]any
	// pairs caches the pairs of the items of each changed list, by its key.
	pairs map[string]treediff.Pairs
}

// parent is a parent of a node, and the paths at which the two differ. The first commit has a parent without a node.
type parent struct {
	node    *node
	number  int // its place among the parents of the commit, from 1
	differs pathSet
	// hasOtherVersion is true if the node sets another version of the platform than this parent has.
	hasOtherVersion bool
}

func (p parent) state() *state {
	if p.node == nil {
		return &state{versions: map[string]*version{}}
	}
	return p.node.state
}

// state is the app after a commit. The values and the chart outlast their files, for the comparison with a second move.
type state struct {
	snapshot
	chart                     *argocd.Source
	chartSetBy                *node
	versions                  map[string]*version // the last readable version of each file that exists
	hasValues, hasApplication bool
	removal                   *node          // the last commit that removed the value files
	movedWith                 map[string]any // the custom values of the last move, which were inline before it
	settingsEdits             []*node        // newest first
	version                   string         // the platform's, as the settings name it
	versionSetBy              *node
}

// player replays the commits of an app, oldest first.
type player struct {
	Request
	blobs                   *gitcmd.Blobs
	appFiles, settingsFiles []string
	// followed holds the commits of the settings that came before an update of the app.
	followed map[string]bool
	// updateWithoutName is the app's last update if its message names no commit of the settings, and otherwise "".
	updateWithoutName string
}

func newPlayer(r *Repo, request Request) *player {
	return &player{
		Request: request, blobs: r.Blobs(), followed: map[string]bool{},
		appFiles: request.Files(), settingsFiles: rawvalues.Files(request.App),
	}
}

// Files returns the app's value files and Application files.
func (r Request) Files() []string {
	application := layout.ApplicationFile(r.App)
	return slices.Compact([]string{layout.ManagedFile(r.App), layout.CustomFile(r.App), application, cmp.Or(r.ApplicationFile, application)})
}

func (p *player) paths() []string {
	return slices.Concat(p.appFiles, p.settingsFiles, []string{layout.SettingsFile})
}

// replay returns a node for each commit that concerns the app. In both lists, a commit comes before its parents.
func (p *player) replay(ctx context.Context, commits []*commit) ([]*node, error) {
	nodes := link(commits)
	children := map[*node]int{}
	for _, n := range nodes {
		for _, parent := range n.parents {
			children[parent.node]++
		}
	}
	for left := len(nodes); left > 0; {
		versions, covered, err := p.load(ctx, nodes[:left])
		if err != nil {
			return nil, err
		}
		for _, n := range slices.Backward(nodes[left-covered : left]) {
			p.apply(n, versions)
			n.compare()
			n.noteChart()
			n.findDiscarded()
			p.noteSettings(n)
			p.noteVersion(ctx, n)
			p.findConsoleUsers(ctx, n)
			for _, parent := range n.parents {
				children[parent.node]--
				if parent.node != nil && children[parent.node] == 0 {
					parent.node.state = nil
				}
			}
		}
		left -= covered
	}
	return nodes, ctx.Err()
}

// apply computes the state of a node from that of its first parent.
func (p *player) apply(n *node, versions map[gitlog.ChangedFile]*version) {
	s := *n.parents[0].state()
	s.versions = maps.Clone(s.versions)
	for _, file := range n.Files {
		switch v := versions[file]; {
		case v == nil:
			delete(s.versions, file.Path)
		case v.err == nil:
			s.versions[file.Path] = v
		case !slices.Contains(n.unreadable, v.err.Error()):
			n.unreadable = append(n.unreadable, v.err.Error())
		}
	}
	s.hasApplication = false
	for _, file := range p.appFiles {
		if v := s.versions[file]; v != nil && v.chart != nil {
			s.hasApplication = true
			s.chart = v.chart
		}
	}
	managed := s.versions[layout.ManagedFile(p.App)]
	custom := s.versions[layout.CustomFile(p.App)]
	s.hasValues = managed != nil || custom != nil
	if s.hasValues {
		s.snapshot = snapshotOf(*cmp.Or(managed, &version{}), *cmp.Or(custom, &version{}))
	}
	n.state = &s
}

// compare finds what a commit does that none of its parents has.
func (n *node) compare() {
	first := n.parents[0].state()
	n.event = eventBetween(first, n.state)
	n.chart = chartChanges(first.chart, n.state.chart)
	for i := 1; i < len(n.parents); i++ {
		other := n.parents[i].state()
		n.parents[i].differs = changedPaths(other.snapshot, n.state.snapshot)
		n.state.removal = cmp.Or(other.removal, n.state.removal)
		if eventBetween(other, n.state) == "" {
			n.event = ""
		}
		if chartChanges(other.chart, n.state.chart) == nil {
			n.chart = nil
		}
	}
	before := first.snapshot
	switch n.event {
	case Added:
		n.state.movedWith = n.state.custom
	case Removed:
		n.state.removal = n
	case Returned:
		// A rollback ends an override unless the console has it as a raw value. Only the next move shows which did end.
		before = newSnapshot(before.managed, afterRollback(before.custom, first.movedWith, n.state.custom))
		n.state.movedWith = n.state.custom
		first.removal.record(first.snapshot, before)
	}
	n.record(before, n.state.snapshot)
}

// record stores the changes from the values of the first parent to those of the node.
func (n *node) record(before, after snapshot) {
	n.parents[0].differs = changedPaths(before, after)
	n.changes = nil
	for _, path := range n.parents[0].differs {
		if !slices.ContainsFunc(n.parents[1:], func(p parent) bool { return !p.differs.overlaps(path) }) {
			n.changes = append(n.changes, newChange(path, before, after))
		}
	}
	n.written = withNeighbours(after.merged, n.parents[0].differs)
}

func eventBetween(before, after *state) Event {
	switch {
	case !before.hasValues && after.hasValues && before.removal == nil:
		return Added
	case !before.hasValues && after.hasValues:
		return Returned
	case before.hasValues && !after.hasValues:
		return Removed
	case before.hasApplication && !after.hasApplication:
		return Disabled
	case !before.hasApplication && after.hasApplication:
		return Enabled
	}
	return ""
}
