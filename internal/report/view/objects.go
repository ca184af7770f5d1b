package view

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/edit/appedit"
	"github.com/kubectl-apl/kubectl-apl/internal/edit/objects"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/report"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// missedObjects returns a phrase about the objects that an edit cannot change, such as "2 of 5 objects cannot be
// changed". If the edit has only one target, the phrase names that target.
func missedObjects(c *appedit.ObjectChange) string {
	if staying := stayingImages(c); staying > 0 {
		return "the registry of " + finding.Count(staying, "image") + " cannot be changed"
	}
	missed := len(report.Distinct(c.Missed, func(m appedit.MissedField) string { return m.App + " " + m.Object }))
	wanted := missed + len(c.Changed) + len(c.Unchanged)
	if wanted == 1 {
		return cmp.Or(c.Missed[0].Object, c.Missed[0].App) + " cannot be changed"
	}
	return fmt.Sprintf("%d of %s cannot be changed", missed, finding.Count(wanted, "object"))
}

// stepsAfterMiss returns advice for an edit that was not made because some of its fields cannot be changed.
func stepsAfterMiss(c *appedit.ObjectChange) (steps []finding.Advice) {
	if len(c.Changed) > 0 && !c.IsWhole {
		steps = append(steps, finding.Prose("add --keep-going to change only the "+finding.Count(len(c.Changed), "object")+" that can be changed"))
	}
	next := report.Distinct(c.Missed, func(m appedit.MissedField) finding.Advice { return m.Next })
	return append(steps, next[:min(len(next), fewNames)]...)
}

// missedFields lists the fields that an edit cannot change. It returns one group for each reason, with a row for each
// field.
func (View) missedFields(missed []appedit.MissedField) (groups []report.Group) {
	for _, same := range group.By(missed, func(m appedit.MissedField) string { return m.Reason }) {
		g := report.Group{Title: "NOT CHANGED: " + same[0].Reason}
		for _, m := range same {
			if m.Images == nil {
				g.Row(m.App, orDash(m.Object), m.Field)
			}
			for _, image := range m.Images {
				g.Row(m.App, m.Object, image)
			}
		}
		groups = append(groups, g)
	}
	return groups
}

// furtherObjects returns notes about objects that may surprise the user: DaemonSets that the edit skips, other objects
// that the same keys change, and objects that already have the wanted value.
func (v View) furtherObjects(edits *appedit.Edits) (g report.Group) {
	c := edits.Objects
	if c == nil {
		return g
	}
	names := func(objects []appedit.ObjectName) string {
		return v.list(report.Distinct(objects, func(o appedit.ObjectName) string { return o.Object }))
	}
	if c.PassedOver != nil {
		g.Line("The edit skips %s, because a DaemonSet is meant to run on every node. To change a DaemonSet, name it as the target.", names(c.PassedOver))
	}
	if c.UnknownKinds != nil {
		g.Line("Skipped custom resources that have pod settings: %s. Change each with kubectl apl edit.", names(c.UnknownKinds))
	}
	g.Lines = append(g.Lines, c.Notes...)
	if edits.Refused() {
		return g
	}
	if c.Others != nil {
		g.Line("The edited values also change %s.", names(c.Others))
	}
	if len(c.Changed) == 0 && len(c.Unchanged) > 0 {
		g.Line("Already up to date: %s.", names(c.Unchanged))
	}
	return g
}

// maxFieldValue limits the characters of the field's value in the output of the why command. An image name fits.
const maxFieldValue = 120

// FieldOrigin reports the keys that set a field.
func (v View) FieldOrigin(o *objects.FieldOrigin) *report.Report {
	subject := o.Field + " of " + o.Object
	set := group.Where(o.Keys, func(k objects.FieldKey) bool { return k.Set })
	unset := group.Where(o.Keys, func(k objects.FieldKey) bool { return !k.Set })
	names := func(keys []objects.FieldKey) string {
		return v.list(report.Distinct(keys, func(k objects.FieldKey) string { return k.Key }))
	}
	value := phrase.JSON(o.Value)
	summary := "It is " + v.pick(phrase.Cut(value, maxFieldValue), value) + ", in the app " + o.App + "."
	r := &report.Report{Doubtful: o.Incomplete, Summary: summary}
	switch {
	case o.Source != "" && len(set) > 0:
		r.Verdict = subject + " comes from " + v.list(report.Distinct(set, func(k objects.FieldKey) string { return v.Origin(*k.Origin) })) + "."
	case o.Source != "" && o.Value != nil:
		r.Verdict = "No line was found that sets " + subject + "; " + o.Place + "."
		r.Summary += " Its source is " + o.Source + "."
	case o.Source != "":
		r.Verdict = fmt.Sprintf("%s has no field %s%s", o.Object, o.Field, cmp.Or(o.Hint, "."))
		r.Summary = "It is in the app " + o.App + ", whose source is " + o.Source + "."
	case len(set) > 0:
		r.Verdict = subject + " comes from " + names(set) + "."
	case o.IsConstant:
		r.Verdict = "The template hard-codes " + subject + ", at " + o.Place + "."
	case o.Value != nil && len(unset) > 0:
		r.Verdict = subject + " has the template's default."
	case o.Value != nil:
		r.Verdict = "No key was found that sets " + subject + "; " + o.Place + "."
	case len(o.Keys) > 0:
		r.Verdict = subject + " is not set."
		r.Summary = "The app " + o.App + " has a key for it."
	default:
		r.Verdict = fmt.Sprintf("%s has no field %s, and no key was found that adds it%s", o.Object, o.Field, cmp.Or(o.Hint, "."))
		r.Summary = "It is in the app " + o.App + "; " + o.Place + "."
	}
	if o.Incomplete {
		r.Summary += " The search reached its limit; specify a more specific field."
	}
	r.Summary = strings.Join(append([]string{r.Summary}, o.Notes...), " ")
	shown := slices.Concat(set, unset)
	if more := len(shown) - maxRows; more > 0 && !v.Wide {
		shown = shown[:maxRows]
		r.Outcome = "-o wide lists " + finding.Count(more, "more key") + "."
	}
	for _, key := range shown {
		g := v.fieldKey(key, o.Field)
		if key.Command == "" && o.Next == "" {
			g.Line("No file can be edited automatically for this field, so change it by hand.")
		}
		r.Add(g)
	}
	if o.Next != "" {
		r.Next = append(r.Next, o.Next)
	}
	return r
}

// fieldKey describes one values key that sets the given field of an object, or could set it: the key's value, its
// origin and its last commit.
func (v View) fieldKey(key objects.FieldKey, field string) report.Group {
	g := report.Group{Title: key.Key + ": " + v.value(key.Value)}
	if !key.Set {
		g.Title = key.Key + " is empty, but controls this field"
	}
	lastSegment := field[strings.LastIndexAny(field, ".]")+1:]
	setsOtherFields := len(key.Fields) > 1 || !strings.HasSuffix(key.Fields[0], lastSegment)
	if setsOtherFields {
		g.Line("It sets %s.", v.list(key.Fields))
	}
	if key.Origin != nil {
		g.Line("%s", View{Wide: true}.Origin(*key.Origin))
	}
	switch {
	case key.Uncommitted:
		g.Line("It is not committed.")
	case key.LastChange != nil:
		g.Line("%s", phrase.Join(": ", commitTitle(*key.LastChange), subjectOf(*key.LastChange)))
	}
	for _, hidden := range key.Hides {
		g.Line("It overrides %s in %s.", v.value(hidden.Value), View{Wide: true}.Origin(hidden.Origin))
	}
	if key.NeedsFile {
		g.Line("The key cannot be set in a file that only this app uses. Other apps may read the file that this command edits.")
	}
	if key.Command != "" {
		g.Commands = []finding.Advice{key.Command}
	}
	return g
}
