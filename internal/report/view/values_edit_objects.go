package view

import (
	"cmp"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/check/syncrisk"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/result"
	"github.com/kubectl-apl/kubectl-apl/internal/report"
)

// maxObjectGroups limits the distinct changes of objects that an edit shows without -o wide. The other objects are named.
const maxObjectGroups = 10

// podSpec is the start of most paths in a workload. An edit shows it only with -o wide.
const podSpec = "spec.template.spec."

// editedObject is an object that an edit changes, with its lines in the report.
type editedObject struct {
	name string
	// fate is what the sync does to the object, such as "restarts", or "".
	fate  string
	lines []string
}

// editedObjects lists the added and the removed objects, and then the fields of the others. Objects with the same change
// share a group.
func (v View) editedObjects(apps []result.App) []report.Group {
	var addedOrRemoved report.Group
	var changed []editedObject
	for _, a := range apps {
		for _, o := range v.shownObjects(a) {
			switch {
			case o.Change == manifest.Added:
				addedOrRemoved.Diff = append(addedOrRemoved.Diff, "+ "+phrase.Join(", ", objectLabel(o), fateOf(o)))
				addedOrRemoved.Diff = append(addedOrRemoved.Diff, asAdded(o.Manifest)...)
			case o.Change == manifest.Removed:
				addedOrRemoved.Diff = append(addedOrRemoved.Diff, "- "+phrase.Join(", ", objectLabel(o), fateOf(o)))
			case !relabelledOnly(o):
				changed = append(changed, editedObject{name: objectLabel(o), fate: fateOf(o), lines: v.editedFields(o)})
			}
		}
	}
	addedOrRemoved.Diff = v.first(addedOrRemoved.Diff, maxDiffLines)
	return slices.Concat(v.editedApplications(apps), report.NonEmpty(addedOrRemoved), v.groupObjects(changed))
}

// editedApplications lists the changes of the Applications themselves, without their objects, values and files. An edit
// of values makes no such change, but an earlier commit that is pushed with the edit can.
func (v View) editedApplications(apps []result.App) []report.Group {
	apps = slices.Clone(apps)
	for i := range apps {
		apps[i].Objects = nil
		apps[i].Values = nil
		apps[i].Files = nil
	}
	groups, _ := v.changes(apps)
	return report.NonEmpty(groups...)
}

// groupObjects returns a group for each distinct change. The title names the objects with that change, and says what
// the sync does to them, such as "restarts". Without Wide, the objects beyond maxObjectGroups groups are only named.
func (v View) groupObjects(objects []editedObject) (groups []report.Group) {
	nameOf := func(o editedObject) string { return o.name }
	changeOf := func(o editedObject) string { return o.fate + "\n" + strings.Join(o.lines, "\n") }
	sameChanges := group.By(objects, changeOf)
	for i, same := range sameChanges {
		if i == maxObjectGroups && !v.Wide {
			others := report.Distinct(slices.Concat(sameChanges[i:]...), nameOf)
			return append(groups, report.Group{Lines: []string{"Also changed (-o wide): " + v.list(others) + "."}})
		}
		fate := same[0].fate
		names := v.list(report.Distinct(same, nameOf))
		title := phrase.Join(", ", names, fate)
		if len(same) > 1 && fate != "" {
			title = names + " (each " + fate + ")"
		}
		groups = append(groups, report.Group{Title: title, Diff: v.first(same[0].lines, maxDiffLines)})
	}
	return groups
}

// editedFields returns the lines for the changed fields of an object.
func (v View) editedFields(o result.Object) (lines []string) {
	if o.Kind == "CustomResourceDefinition" && !v.Wide {
		return []string{"the definition changes (-o wide)"}
	}
	for _, f := range v.shownFields(o) {
		f.Path = cmp.Or(f.NamedPath, f.Path)
		if !v.Wide {
			f.Path = strings.TrimPrefix(f.Path, podSpec)
		}
		lines = append(lines, v.fieldLines(f, f.Diff)...)
		lines = append(lines, ignoredNote(f)...)
	}
	return lines
}

// fateOf says whether an object restarts, is pruned or stays, with the details and conditions of that.
func fateOf(o result.Object) string {
	var fates []string
	for _, r := range o.Risks {
		details := phrase.Join("; ", r.Detail, r.Condition, r.Reason, r.Next.String())
		switch r.Kind {
		case syncrisk.Restart:
			fates = append(fates, phrase.Join(": ", "restarts", details))
		case syncrisk.Prune:
			fates = append(fates, phrase.Join(": ", "is pruned", details))
		}
	}
	if o.Kept != "" {
		fates = append(fates, "but it stays in the cluster, because "+o.Kept)
	}
	return strings.Join(fates, ", ")
}

// withoutObjectRisks returns a copy of apps without the risks that the list of objects already shows. These are
// restarts, prunes and changed images.
func (v View) withoutObjectRisks(apps []result.App) []result.App {
	isListed := func(r syncrisk.Risk) bool {
		isFate := r.Kind == syncrisk.Restart || r.Kind == syncrisk.Prune
		return isFate || (r.Kind == syncrisk.Image && !v.Wide) // With Wide, the images get a table.
	}
	apps = slices.Clone(apps)
	for i, a := range apps {
		isShown := map[manifest.ID]bool{}
		for _, o := range v.shownObjects(a) {
			isShown[o.ID] = true
		}
		apps[i].Objects = slices.Clone(a.Objects)
		for j, o := range a.Objects {
			if isShown[o.ID] { // An object that preview.hide hides keeps all its risks.
				apps[i].Objects[j].Risks = slices.DeleteFunc(slices.Clone(o.Risks), isListed)
			}
		}
	}
	return apps
}
