package check

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// declared is an Application defined in a file of the repo.
type declared struct {
	*argocd.Application

	file      string
	position  func(values.Path) (line, column int)
	bound     bool // a platform app's Application, defined in layout.ApplicationsDir
	id        app.ID
	duplicate bool // already reported as a duplicate
}

// checkOwners checks that nothing in the repo is applied twice. It reports Applications that share a name or a release,
// and Applications that apply a folder which the platform already applies.
func (r *run) checkOwners(context.Context) error {
	all := r.declared()
	r.duplicated, r.valuesRepo = map[string]bool{}, r.commonValuesRepo()
	byName, byRelease := map[string][]*declared{}, map[app.ID][]*declared{}
	for _, d := range all {
		// Without a namespace, Argo CD creates the Application in its folder's namespace.
		if _, folder := argocd.FolderAppOf(d.file); cmp.Or(d.Namespace(), folder) == argocd.Namespace {
			byName[d.Name()] = append(byName[d.Name()], d)
		}
	}
	for _, group := range byName {
		r.reportDuplicates(group, func(first, d *declared) string {
			if first.bound && d.bound && first.id != d.id {
				return fmt.Sprintf("%s and %s (%s) map to the same Application name", d.id, first.id, first.file)
			}
			return fmt.Sprintf("duplicate Application %s, also defined in %s", d.Name(), first.file)
		})
	}
	for _, d := range all {
		if id, err := d.ID(); err == nil && !d.duplicate && d.deploys(id) {
			byRelease[id] = append(byRelease[id], d)
		}
	}
	for id, group := range byRelease {
		if slices.ContainsFunc(group, func(d *declared) bool { return d.bound }) { // check only platform apps
			r.reportDuplicates(group, func(first, _ *declared) string {
				return fmt.Sprintf("Application %s in %s also deploys release %s", first.Name(), first.file, id)
			})
		}
	}
	r.sharedNames()
	r.checkFolders(all)
	return nil
}

// deploys reports whether the Application deploys a chart as the given release. It returns false if the release is in a
// team's namespace, or if the Application is meant for another app.
func (d *declared) deploys(id app.ID) bool {
	return newSubject(d.Application).chart >= 0 && (!d.bound || d.id == id) && !app.IsTeam(id.Namespace)
}

// reportDuplicates reports every Application of a group except the one to keep: the one in the correct file, or else
// the first.
func (r *run) reportDuplicates(group []*declared, message func(first, d *declared) string) {
	atHome := func(d *declared) bool { return d.bound && d.file == layout.ApplicationFile(d.id) }
	keep := group[max(slices.IndexFunc(group, atHome), 0)]
	for _, d := range group {
		if d != keep {
			d.duplicate, r.duplicated[d.file] = true, true
			r.ownedTwice(d, values.PathOf("metadata", "name"), message(keep, d), "remove one of them from git", keep.file)
		}
	}
}

// ownedTwice adds a path-owned-twice error for d, but only if d's file or one of the other given files is selected.
func (r *run) ownedTwice(d *declared, at values.Path, message string, next finding.Advice, others ...string) {
	if _, excluded := r.in.Config.Excluded(d.id); excluded || !r.selected.touches(append(others, d.file)...) {
		return
	}
	f := finding.Finding{Rule: RuleOwnedTwice, Severity: finding.Error, App: cmp.Or(name(d.id), d.Name()), File: d.file, Path: at.String(), Message: message, Next: next}
	f.Line, f.Column = d.position(at)
	f.OtherFile = cmp.Or(others...)
	r.found = append(r.found, f)
}

// declared returns all Applications of the repo, sorted by file.
func (r *run) declared() (out []*declared) {
	for _, a := range r.applications {
		if a.app != nil {
			out = append(out, &declared{Application: a.app, file: a.path, position: a.position, bound: a.bound, id: a.id})
		}
	}
	for _, m := range r.parsed[:len(r.manifests)] {
		out = append(out, m.declares...)
	}
	slices.SortStableFunc(out, func(a, b *declared) int { return cmp.Compare(a.file, b.file) })
	return out
}

// sharedNames reports each app that cannot have an Application, because another app has taken its namespace-release
// name.
func (r *run) sharedNames() {
	ids := make([]app.ID, 0, len(r.units))
	for _, u := range r.units {
		ids = append(ids, u.id)
	}
	for _, group := range layout.SharedApplications(ids) {
		first := slices.IndexFunc(group, func(id app.ID) bool { return r.unitOf(id).application != nil })
		if first < 0 {
			continue
		}
		for _, id := range group {
			u := r.unitOf(id)
			if u.application != nil || !r.selected.touches(append(u.files(), r.unitOf(group[first]).files()...)...) {
				continue
			}
			r.found = append(r.found, finding.Finding{Rule: RuleOwnedTwice, Severity: finding.Error, App: id.String(), File: u.valueFile(),
				Message: fmt.Sprintf("%s maps to the same Application name as %s", id, group[first]),
				Next:    "rename one release, or remove the values of the unused one"})
		}
	}
}
