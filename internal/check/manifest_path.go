package check

import (
	"fmt"
	"path"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/model/artifact"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/inventory"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
)

// placer checks that objects are in the right files. It needs the scopes of all CRDs in the repo.
type placer struct {
	*run
	scopes *artifact.Scopes
}

// place reports the misplaced objects of a file. The finding is an error if the layout reserves the file's path for
// another object. Any other wrong path, or several objects in one file, is only a warning, because Argo CD still
// applies the file. Duplicates, already reported, are skipped: the objects in the map, and duplicate Applications.
func (p *placer) place(m *manifest, again map[*object]bool) []finding.Finding {
	if !slices.ContainsFunc(m.objects, func(o *object) bool {
		id := o.ID
		id.Namespace = o.home()
		return o.platformApp || !inventory.InPlatformFolder(m.path, id)
	}) {
		return nil
	}
	severity := finding.Warning
	if _, laid := layout.Parse(m.path); laid || strings.HasPrefix(m.path, layout.ApplicationsDir+"/") {
		severity = finding.Error
	}
	var out []finding.Finding
	for _, o := range m.objects {
		if _, excluded := p.in.Config.Excluded(o.release); excluded || again[o] || o.platformApp && p.duplicated[m.path] {
			continue
		}
		w, ok := p.misplaced(o)
		switch {
		case !ok, len(m.objects) > 1 && !o.platformApp:
			continue
		case o.platformApp:
			severity = finding.Error
		}
		out = append(out, finding.Finding{Rule: RulePath, Severity: severity, App: name(o.release), File: o.path, Line: w.at.line, Column: w.at.column, Path: w.key,
			Message: o.place() + " is misplaced: " + w.why, Next: w.next})
	}
	if len(m.objects) < 2 || len(out) > 0 || slices.ContainsFunc(m.objects, func(o *object) bool { return again[o] }) {
		return out
	}
	second := m.objects[1]
	return []finding.Finding{{Rule: RulePath, Severity: finding.Warning, File: m.path, Line: second.begin.line, Column: second.begin.column,
		Message: fmt.Sprintf("%d objects in one file: kubectl apl cannot update it", len(m.objects)),
		Next:    "split it with kubectl apl artifacts -f, then remove it"}}
}

type misplaced struct {
	at   position
	key  string // the field that determines the correct path
	why  string
	next finding.Advice
}

// misplaced reports whether an object is in the wrong file. An object of unknown scope counts as namespaced if it has a
// namespace or is in a namespace's folder.
func (p *placer) misplaced(o *object) (misplaced, bool) {
	kind, id := o.groupKind(), o.ID
	namespaced, known := p.scopes.Namespaced(kind)
	id.Namespace = o.home()
	switch {
	case o.isGuard:
		return misplaced{o.kind, "kind", "only one file is updated for a new cluster", p.move(o, layout.GuardFile)}, o.path != layout.GuardFile
	case o.platformApp:
		want := layout.Application{Name: id.Name}.Path()
		return misplaced{o.kind, "kind", "platform Applications have their own folder", p.move(o, want)}, true
	case known && !namespaced:
		id.Namespace = ""
	case app.IsTeam(id.Namespace): // An Application for this folder would prune the team's own resources.
		return misplaced{o.namespace, "metadata.namespace", "its namespace belongs to a team",
			"remove it, and deploy it with the team's own Applications"}, true
	case known && id.Namespace == "":
		return misplaced{o.kind, "kind", fmt.Sprintf("kind %s needs a namespace", kind),
			finding.Advicef("set metadata.namespace, and move it to %s/<namespace>/%s/", layout.NamespacesDir, id.Files()[0].Folder)}, true
	}
	return p.wrongPath(o, id)
}

// wrongPath compares the path of an object's file with the paths that the layout allows for it.
func (p *placer) wrongPath(o *object, id layout.ObjectID) (misplaced, bool) {
	want, folders, stem := "", []string{}, path.Base(o.path)
	for _, f := range id.Files() {
		own := f.Path()
		if o.Generated { // with generateName, any file name is allowed
			own = path.Dir(own) + "/" + stem
		}
		if own == o.path {
			return misplaced{}, false
		}
		if folders = append(folders, path.Dir(own)); want == "" || p.has(want) {
			want = own
		}
	}
	m := misplaced{o.name, "metadata.name", "the file must be named " + path.Base(want), p.move(o, want)}
	switch in := o.folder; {
	case in != "" && id.Namespace == "":
		m.at, m.key, m.why = o.kind, "kind", fmt.Sprintf("kind %s is cluster-scoped", o.groupKind())
	case in != id.Namespace:
		m.at, m.key, m.why = o.namespace, "metadata.namespace", fmt.Sprintf("it belongs in the folder of namespace %s", id.Namespace)
	case !slices.Contains(folders, path.Dir(o.path)):
		m.at, m.key, m.why = o.kind, "kind", "its kind belongs in "+folders[0]
	}
	return m, true
}

// move returns the advice for moving an object's file to the given path.
func (p *placer) move(o *object, want string) finding.Advice {
	if p.has(want) {
		return finding.Prose(want + " already exists: keep one of the two files")
	}
	return gitMove(o.path, want)
}

// gitMove returns a git mv command for the user. It quotes the names, which may come from an untrusted pull request.
func gitMove(from, to string) finding.Advice {
	return finding.Command("git mv", from, to)
}
