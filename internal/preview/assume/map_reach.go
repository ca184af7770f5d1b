package assume

import (
	"path"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/changeset"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/graph"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/result"
	"github.com/kubectl-apl/kubectl-apl/internal/render"
)

// This file answers whether a change reaches an app, and through which files. It renders nothing, so the answer is the same for an
// app that does not render.

// Reach says whether the change reaches a loaded app or ApplicationSet.
func (m *Map) Reach(p *graph.Pair) result.Reach {
	m.lock.Lock()
	defer m.lock.Unlock()
	if !p.SameSpec() || p.Recreated || !p.SameOptions() {
		return result.Reached
	}
	n := p.After
	read, loadable := m.changedFilesOf(p)
	readsChange := len(read) > 0 || p.ReadsOperatorOutput()
	if readsChange || n.HasChangeInScope() || n.ChangedElsewhere() != "" {
		return result.Reached
	}
	mayOwnReader := n.MayHideApps() && m.Changes.AnyDeployable()
	if len(loadable) > 0 || n.MayBeReached() || mayOwnReader {
		return result.MayBeReached
	}
	return result.NotReached
}

// ReachOfUnknownChart is like Map.Reach for a chart that renders Applications only with values that git does not show.
func ReachOfUnknownChart(changes *changeset.Changes, dir string) result.Reach {
	switch {
	case !changes.AnyDeployable():
		return result.NotReached
	case changes.Touch(dir):
		return result.Reached
	}
	return result.MayBeReached
}

// ChangedFiles returns the changed files from which an app takes objects or values, on either side.
func (m *Map) ChangedFiles(p *graph.Pair) []string {
	m.lock.Lock()
	defer m.lock.Unlock()
	read, _ := m.changedFilesOf(p)
	return read
}

// changedFilesOf returns the changed files that an app reads. It returns apart the value files of other apps that lie in the folder of
// its chart, and that a template may load.
func (m *Map) changedFilesOf(p *graph.Pair) (read, loadable []string) {
	opened := p.ReadPaths()
	for _, name := range p.UsedAmong(m.Changes.Paths) {
		switch {
		case opened[name]:
			read = append(read, name)
		case changeset.IsDocumentation(name):
		case m.isValueFileOfAnyApp(name):
			loadable = append(loadable, name)
		default:
			read = append(read, name)
		}
	}
	return read, loadable
}

// isValueFileOfAnyApp reports whether an app of the map lists a file among its value files, apart from the values.yaml of a chart.
func (m *Map) isValueFileOfAnyApp(name string) bool {
	isDefaults := path.Base(name) == render.DefaultsFile && changeset.Has(m.Work.Tree, path.Join(path.Dir(name), render.ChartFile))
	if isDefaults || !changeset.IsData(name) || changeset.TemplatesOf(m.Work.Tree, name) != "" {
		return false
	}
	m.findGuesses()
	return m.naming[name] != nil
}

// Causes returns the changed files through which the change can alter the objects of an app. Those are the files that it reads, and the
// files that give its Application other sources or values. For an ApplicationSet, they include the files that its apps may read.
func (m *Map) Causes(p *graph.Pair) []string {
	files := m.ChangedFiles(p)
	if p.IsSet() {
		files = append(files, p.Node().ChangedInScope()...)
	}
	if p.SameSources() {
		return group.Once(files)
	}
	manifest := p.Node().File
	_, isManifestChanged := slices.BinarySearch(m.Changes.Paths, manifest)
	hasOwnManifest := isManifestChanged && (p.Owner == nil || manifest != p.Owner.Node().File)
	if hasOwnManifest || p.Owner == nil {
		return group.Once(append(files, manifest))
	}
	return group.Once(append(files, m.Causes(p.Owner)...))
}

// Witnesses says which of some apps show the change of each file.
type Witnesses struct {
	m      *Map
	byFile map[string][]*graph.Pair
}

// Witnesses indexes some apps by their Causes. An ApplicationSet has no objects, so it shows no file.
func (m *Map) Witnesses(pairs []*graph.Pair) Witnesses {
	w := Witnesses{m: m, byFile: map[string][]*graph.Pair{}}
	for _, p := range pairs {
		if p.IsSet() {
			continue
		}
		for _, name := range m.Causes(p) {
			w.byFile[name] = append(w.byFile[name], p)
		}
	}
	return w
}

// Missing returns those Causes of an app that no other witness shows. The app's owners do not count, because a parent only passes
// the values on.
func (w Witnesses) Missing(p *graph.Pair) []string {
	isOtherApp := func(witness *graph.Pair) bool {
		return !p.IsAtOrBelow(func(above *graph.Pair) bool { return above == witness })
	}
	return group.Where(w.m.Causes(p), func(name string) bool { return !slices.ContainsFunc(w.byFile[name], isOtherApp) })
}
