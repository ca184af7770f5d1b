package view

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/urlmask"
	"github.com/kubectl-apl/kubectl-apl/internal/model/hunks"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/result"
	"github.com/kubectl-apl/kubectl-apl/internal/report"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// In text without -o wide, these limit the values and the diff lines of a group, and the lines of one field and their length.
const maxValueLines, maxDiffLines, maxFieldLines, maxLineLength = 10, 40, 20, 200

// maxOpen is the number of groups of changes up to which a page shows all of them unfolded.
const maxOpen = 3

// change is one changed value, object or field of an app.
type change struct {
	app    int    // an index, because names can repeat
	key    string // equal for the same change in another app
	place  string // the file and line of a value, or the object of a field
	cause  string // describes a value
	effect []string
	// inAnyItem is the effect on a field, without the indexes in its path and without unchanged lines.
	inAnyItem []string
	// hasContext is true if the effect has unchanged lines, which can differ between two places of one change.
	hasContext bool
	// folded holds the lines of an added object or a changed CRD, which the effect names.
	folded []string
}

// changeSet holds the changes that exactly the same apps have.
type changeSet struct {
	apps    []int
	changes []change
}

// changeSets groups the changes by the exact set of apps that have them. For example, a change that apps A and B share
// goes into one set, and a change that only A has goes into another. The sets with the most apps come first.
func (v View) changeSets(apps []result.App) (sets []changeSet) {
	listed := map[string]bool{} // the Applications whose own entry in the report shows their change
	for _, a := range apps {
		if a.Result != result.NotCompared || len(a.Settings)+len(a.Values) > 0 {
			listed[a.Application] = true
		}
	}
	var all []change
	for i, a := range apps {
		for _, c := range v.changesOf(a, listed) {
			c.app = i
			all = append(all, c)
		}
	}
	owners := map[string][]int{} // the indexes of the apps that have each change
	for _, c := range all {
		owners[c.key] = slices.Compact(append(owners[c.key], c.app)) // An app can have the same change twice.
	}
	ownersText := map[string]string{} // the same as text, to group by
	for key, indexes := range owners {
		ownersText[key] = fmt.Sprint(indexes)
	}
	for _, same := range group.By(all, func(c change) string { return ownersText[c.key] }) {
		sets = append(sets, changeSet{apps: owners[same[0].key], changes: same})
	}
	slices.SortStableFunc(sets, func(a, b changeSet) int { return len(b.apps) - len(a.apps) })
	return sets
}

// changes returns the report's groups of changes. Changes that the same apps share form one group, so an app can appear in
// several groups. anchors maps each app's index to the anchor of its last group.
func (v View) changes(apps []result.App) (groups []report.Group, anchors map[int]string) {
	sets := v.changeSets(apps)
	anchorOf := func(set int) string { return fmt.Sprint("change-", set+1) }
	anchors = map[int]string{}
	groupCount := map[int]int{}
	for n, set := range sets {
		for _, i := range set.apps {
			anchors[i] = anchorOf(n)
			groupCount[i]++
		}
	}
	for n, set := range sets {
		g := v.changeGroup(set.changes)
		g.Anchor = anchorOf(n)
		g.Folded = true
		isFirstAndShort := n == 0 && len(g.Diff) <= maxDiffLines
		g.Open = len(sets) <= maxOpen || isFirstAndShort
		var members []result.App
		var files []result.ChangedFile
		for _, i := range set.apps {
			members = append(members, apps[i])
			if anchors[i] == g.Anchor { // An app's last group lists its remaining changed files.
				files = append(files, unexplainedFiles(apps[i])...)
			}
		}
		if g.Diff != nil {
			files = append(sharedFiles(members), files...)
		}
		g.Lines = append(g.Lines, v.fileLines(files)...)
		if v.Page && len(members) == 1 && groupCount[set.apps[0]] > 1 { // A reader can open this group alone.
			g.Line("The changes that this app shares with other apps are listed above.")
		}
		v.nameGroup(&g, members)
		groups = append(groups, g)
	}
	return groups, anchors
}

// nameGroup gives a group of changes the title of its apps.
func (v View) nameGroup(g *report.Group, apps []result.App) {
	if len(apps) == 1 {
		a := apps[0]
		g.Title = a.Name
		if a.File != a.Name { // An assumed app is named after its folder.
			g.Title += " (" + a.File + ")"
		}
		g.Badges = []string{stateOf(a)}
		return
	}
	var names []string
	for _, a := range apps {
		names = append(names, a.Name)
	}
	shown := v.list(names)
	if v.Page && v.Wide && len(names) > fewNames { // The title of a folded group stays short.
		g.Lines = slices.Insert(g.Lines, 0, "Apps: "+shown)
		shown = phrase.List(names, fewNames)
	}
	g.Title = finding.Count(len(names), "app") + ": " + shown
}

// changeGroup lists each distinct change once, with the places at which it occurs.
func (v View) changeGroup(changes []change) (g report.Group) {
	lastHeading := ""
	for _, same := range group.By(changes, v.changeKey) {
		c := v.asOneChange(same)
		switch {
		case c.cause != "": // a one-line description, as of a changed value
			g.Lines = append(g.Lines, phrase.Join("  ", c.place, c.cause))
		case c.folded != nil: // an added object or a changed CRD, in a collapsed section
			g.Listings = append(g.Listings, report.Listing{Title: c.effect[0], Lines: c.folded})
		default:
			if c.place != "" && c.place != lastHeading {
				g.Diff = append(g.Diff, "@@ "+c.place)
			}
			lastHeading = c.place
			g.Diff = append(g.Diff, c.effect...)
		}
	}
	g.Lines = v.first(g.Lines, maxValueLines)
	g.Diff = v.first(g.Diff, maxDiffLines)
	return g
}

// changeKey is equal for the changes that the view shows as one.
func (v View) changeKey(c change) string {
	showsEachEffect := v.Wide || (v.Page && c.hasContext)
	if showsEachEffect {
		return c.key + c.effectText()
	}
	return c.key
}

// asOneChange merges changes that have the same changeKey into one change. The place of the result lists the places of
// all these changes, and may be shortened.
func (v View) asOneChange(same []change) change {
	summary := same[0]
	if len(report.Distinct(same, change.effectText)) > 1 {
		summary.effect = summary.inAnyItem // The texts differ, so show the form without list indexes and unchanged lines.
	}
	places := report.Distinct(same, func(c change) string { return c.place })
	summary.place = phrase.List(places, 1)
	if v.ShowsWholeChanges() || len(places) == 2 { // Name a second place rather than count it.
		summary.place = v.list(places)
	}
	return summary
}

func (c change) effectText() string { return strings.Join(c.effect, "\n") }

func asAdded(manifest []string) (lines []string) {
	for _, line := range manifest {
		lines = append(lines, "+   "+line)
	}
	return lines
}

// first shortens a list of lines to the limit, and adds a line that counts the rest. It cuts nothing with -o wide, or for a
// page (such as a comment on a pull request), which is shortened later.
func (v View) first(lines []string, limit int) []string {
	if more := len(lines) - limit; more > 1 && !v.ShowsWholeChanges() { // Cutting just one line would save nothing.
		return append(lines[:limit:limit], fmt.Sprintf("  … and %d more lines (-o wide)", more))
	}
	return lines
}

// changesOf lists the changes of an app in this order: the Application and its values, added and removed objects,
// fields, and CRDs. listed holds the names of the Applications whose own entry shows their change.
func (v View) changesOf(a result.App, listed map[string]bool) (out []change) {
	switch {
	case a.Result == result.Added || a.Result == result.Removed:
		cause := "The " + declaredKind(a) + " is " + string(a.Result) + "."
		if a.Kept != "" {
			cause = "The " + declaredKind(a) + " is removed from git, but it stays in the cluster, because " + a.Kept + "."
		}
		out = append(out, change{key: a.File + a.Name + cause, cause: cause})
	case a.Result == result.Same && len(a.Values) > 0:
		out = append(out, change{key: a.File + a.Name, cause: "These values change no object:"})
	}
	for _, f := range slices.Concat(a.Settings, a.Values) {
		text := valueChange(f)
		key := text + phrase.JSON(f.Lines)
		if a.Result == result.Same && len(a.Values) > 0 {
			key += a.Name
		}
		out = append(out, change{key: key, place: finding.Finding{File: f.File, Line: f.Line}.Place(), cause: text})
	}
	var fields, crds []change
	for _, o := range v.shownObjects(a) {
		name := objectLabel(o)
		switch {
		case len(o.Fields) == 0 && o.Change == manifest.Changed && !relabelledOnly(o):
			out = append(out, change{key: a.Name + name, effect: []string{"  " + name}})
		case o.Change == manifest.Added:
			out = append(out, change{key: a.Name + "+" + name, effect: []string{"+ " + name}, folded: asAdded(o.Manifest)})
		case o.Change == manifest.Removed:
			out = append(out, change{key: a.Name + name, effect: []string{"- " + phrase.Join(", but it stays in the cluster, because ", name, o.Kept)}})
		case o.Kind == "CustomResourceDefinition" && len(o.Fields) > 0 && !v.Wide:
			crds = append(crds, v.definitionChange(a, o))
		default:
			// An Application that this app renders may have its own entry, which shows its changes.
			isListedItself := o.Kind == "Application" && listed[o.Name] && o.Name != a.Application
			for _, f := range v.shownFields(o) {
				if isListedItself && !f.Ignored {
					continue
				}
				fields = append(fields, v.fieldChange(name, f))
			}
		}
	}
	return slices.Concat(out, fields, crds)
}

// shownObjects returns the objects of an app. Without Wide, it leaves out what preview.hide in .apl.yaml hides.
func (v View) shownObjects(a result.App) []result.Object {
	if v.Wide {
		return a.Objects
	}
	objects, _, _ := a.WithoutHidden()
	return objects
}

// objectLabel names an object, and says whether it is a hook or is created again.
func objectLabel(o result.Object) string {
	name := objectName(o)
	switch {
	case o.RunsOnDeletion:
		name += " (a hook that runs when the Application is deleted)"
	case o.Hook:
		name += " (hook)"
	}
	if o.Recreated {
		name += " (deleted and created again)"
	}
	return name
}

// definitionChange describes a changed CRD. Its fields are many and rarely matter, so a terminal gets only one line.
// A page, such as a comment on a pull request, gets the fields in a collapsed section.
func (v View) definitionChange(a result.App, o result.Object) change {
	if !v.Page {
		return change{key: a.Name + o.Kind, place: objectName(o), effect: []string{"  the definition changes (-o wide)"}}
	}
	c := change{key: a.Name + objectName(o), effect: []string{"@@ " + objectName(o)}}
	for _, f := range o.Fields {
		c.folded = append(c.folded, v.fieldLines(f, f.Diff)...)
	}
	return c
}

// valueChange describes a changed value, as in "replicas: 1 → 2". The values of an -artifacts release are a list of
// Kubernetes objects. For those, it shows the object's name instead of its index.
func valueChange(f result.Field) string {
	change := orUnset(f.Before) + " → " + orUnset(f.After)
	if f.Object == "" {
		return f.Path + ": " + change
	}
	_, inObject, _ := strings.Cut(f.Path, "]") // the path after the index; empty if the whole object comes or goes
	switch {
	case inObject != "":
		return f.Object + ": " + strings.TrimPrefix(inObject, ".") + ": " + change
	case f.Before == "":
		return f.Object + " (added)"
	}
	return f.Object + " (removed)"
}

// anyItem matches a list item that goes by its index, and a container.
var anyItem = regexp.MustCompile(`([cC]ontainers)\[name=[^\]]*\]|\[\d+\]`)

// fieldChange describes a changed field of an object. The key of the result ignores container names and list indexes,
// so that the same edit in two containers is shown once.
func (v View) fieldChange(object string, f result.Field) change {
	f.Path = cmp.Or(f.NamedPath, f.Path)
	isLongValue := f.Lines != nil // Its diff includes unchanged lines.
	c := change{place: object, effect: append(v.fieldLines(f, f.Diff), ignoredNote(f)...), hasContext: isLongValue}
	hasSecret := strings.Contains(f.Before+f.After, urlmask.Mask)
	if !hasSecret { // Masked secrets look alike even if they differ, so their paths stay exact.
		f.Path = anyItem.ReplaceAllString(f.Path, "${1}[*]")
	}
	// The key is the same text again, but with "[*]" in the path and with only the changed lines.
	c.inAnyItem = append(v.fieldLines(f, hunks.Changed(f.Diff)), ignoredNote(f)...)
	c.key = strings.Join(c.inAnyItem, "\n")
	return c
}

// declaredKind returns the kind of the object that declares an app: "Application" or "ApplicationSet".
func declaredKind(a result.App) string {
	if a.Application == "" && a.Set != "" {
		return "ApplicationSet"
	}
	return "Application"
}

// fieldLines returns the lines that show a changed field: either the given diff, or the old and the new value. The given
// diff is all or part of f.Diff.
func (v View) fieldLines(f result.Field, diff []string) (lines []string) {
	isLongValue := f.Lines != nil
	if len(diff) > 0 && (isLongValue || v.ShowsWholeChanges()) {
		for _, line := range diff {
			if !v.ShowsWholeChanges() {
				line = phrase.Cut(line, maxLineLength)
			}
			lines = append(lines, line[:1]+"   "+line[1:])
		}
		return append([]string{"  " + f.Path + ":"}, v.first(lines, maxFieldLines)...)
	}
	if f.Before != "" {
		lines = append(lines, "- "+f.Path+": "+f.Before)
	}
	if f.After != "" {
		lines = append(lines, "+ "+f.Path+": "+f.After)
	}
	return lines
}

func ignoredNote(f result.Field) []string {
	switch {
	case f.NotSynced:
		return []string{"  (in ignoreDifferences: a sync keeps the live value)"}
	case f.Ignored:
		return []string{"  (in ignoreDifferences: it does not trigger a sync, but the next sync applies it)"}
	}
	return nil
}

func orUnset(value string) string {
	if value == "" {
		return "(unset)"
	}
	return value
}

// relabelledOnly reports whether only the version labels of an object change. Such an object counts as changed, but has
// no changed fields and no risks.
func relabelledOnly(o result.Object) bool {
	return o.Change == manifest.Changed && len(o.Fields) == 0 && !o.Recreated && o.Risks == nil
}
