package view

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/overrides"
	"github.com/kubectl-apl/kubectl-apl/internal/report"
	"github.com/kubectl-apl/kubectl-apl/internal/text/phrase"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// missedObjects reports a change of objects for which no edit was checked.
func (v View) missedObjects(c *overrides.ObjectChange) *report.Report {
	missed := report.Distinct(c.Missed, func(m overrides.MissedField) string { return m.App + " " + m.Object })
	r := &report.Report{Failed: true, Verdict: cmp.Or(c.Missed[0].Object, c.Missed[0].App) + " cannot be changed."}
	if others := len(c.Changed) + len(c.Unchanged); others+len(missed) > 1 {
		r.Verdict = fmt.Sprintf("%d of %s cannot be changed.", len(missed), finding.Count(others+len(missed), "object"))
	}
	r.Add(v.missedFields(c.Missed)...)
	r.Add(v.passedOver(c), v.platformSettings(c))
	if len(c.Changed) > 0 {
		r.Next = []string{"add --keep-going to change " + finding.Count(len(c.Changed), "other object")}
	}
	next := report.Distinct(c.Missed, func(m overrides.MissedField) string { return m.Next })
	r.Next = append(r.Next, next[:min(len(next), fewNames)]...)
	return r
}

// missedFields has a group for each cause, which names all its objects.
func (View) missedFields(missed []overrides.MissedField) (groups []report.Group) {
	for _, same := range report.GroupBy(missed, func(m overrides.MissedField) string { return m.Reason }) {
		g := report.Group{Title: "NOT CHANGED: " + same[0].Reason}
		for _, m := range same {
			g.Row(m.App, orDash(m.Object), m.Field)
		}
		groups = append(groups, g)
	}
	return groups
}

func (v View) passedOver(c *overrides.ObjectChange) (g report.Group) {
	if c.PassedOver != nil {
		names := report.Distinct(c.PassedOver, func(o overrides.ObjectName) string { return o.Object })
		g.Line("Passed over, because a DaemonSet belongs on every node: %s. To change one, name it as the target.", v.list(names))
	}
	return g
}

func (v View) platformSettings(c *overrides.ObjectChange) (g report.Group) {
	if c.Settings != nil {
		g.Line("The platform has a setting for this too: %s.", v.list(c.Settings))
	}
	return g
}

// withObjects adds to the report of an edit which objects it was made for, and the commands that make it by its keys.
func (v View) withObjects(r *report.Report, c *overrides.ObjectChange, isRefused bool) *report.Report {
	names := func(objects []overrides.ObjectName) string {
		return v.list(report.Distinct(objects, func(o overrides.ObjectName) string { return o.Object }))
	}
	switch {
	case isRefused:
		return r
	case len(c.Changed) == 0:
		return &report.Report{Verdict: "Already as wanted: " + names(c.Unchanged) + ".", Groups: report.NonEmpty(v.passedOver(c))}
	case c.Missed != nil:
		missed := v.missedObjects(c)
		r.Verdict = missed.Verdict + " " + r.Verdict
	}
	var remarks report.Group
	if c.Others != nil {
		remarks.Line("The same keys also change %s.", names(c.Others))
	}
	r.Groups = slices.Concat(v.missedFields(c.Missed), report.NonEmpty(v.passedOver(c), remarks), r.Groups)
	r.Add(report.Group{Title: "THE SAME EDIT BY ITS KEYS", Commands: c.Commands}, v.platformSettings(c))
	return r
}

// maxFieldValue limits the characters of the value that why is asked about. It has room for an image.
const maxFieldValue = 120

// FieldOrigin reports the keys that set a field.
func (v View) FieldOrigin(o *overrides.FieldOrigin) *report.Report {
	subject := o.Field + " of " + o.Object
	set := slices.DeleteFunc(slices.Clone(o.Keys), func(k overrides.FieldKey) bool { return !k.Set })
	names := func(keys []overrides.FieldKey) string {
		return v.list(report.Distinct(keys, func(k overrides.FieldKey) string { return k.Key }))
	}
	r := &report.Report{Doubtful: o.Incomplete, Summary: "It is " + v.pick(phrase.Cut(phrase.JSON(o.Value), maxFieldValue), phrase.JSON(o.Value)) + ", in the app " + o.App + "."}
	switch {
	case len(set) > 0:
		r.Verdict = subject + " comes from " + names(set) + "."
	case o.Value != nil:
		r.Verdict = "No key was found that sets " + subject + ". The template " + o.Template + " writes it."
	case len(o.Keys) > 0:
		r.Verdict = subject + " is not set."
		r.Summary = "The app " + o.App + " has a key for it."
	default:
		r.Verdict = fmt.Sprintf("%s has no field %s, and no key adds it%s", o.Object, o.Field, cmp.Or(o.Hint, "."))
		r.Summary = "Its template is " + o.Template + ", in the app " + o.App + "."
	}
	if o.Incomplete {
		r.Summary += " The search stopped at a limit, so name a smaller field."
	}
	shown := slices.Concat(set, slices.DeleteFunc(slices.Clone(o.Keys), func(k overrides.FieldKey) bool { return k.Set }))
	if more := len(shown) - maxRows; more > 0 && !v.Wide {
		shown = shown[:maxRows]
		r.Outcome = "-o wide lists " + finding.Count(more, "more key") + "."
	}
	for _, key := range shown {
		r.Add(v.fieldKey(key, o.Field))
	}
	return r
}

func (v View) fieldKey(key overrides.FieldKey, field string) report.Group {
	g := report.Group{Title: key.Key + ": " + v.value(key.Value), Commands: []string{key.Command}}
	if !key.Set {
		g.Title = key.Key + " is empty, and would set it"
	}
	if len(key.Fields) > 1 || !strings.HasSuffix(key.Fields[0], field[strings.LastIndexAny(field, ".]")+1:]) {
		g.Line("It sets %s.", v.list(key.Fields))
	}
	if key.Origin != nil {
		g.Line("%s", View{Wide: true}.Origin(*key.Origin))
	}
	switch {
	case key.Uncommitted:
		g.Line("It is not committed.")
	case key.LastChange != nil:
		g.Line("%s", phrase.Join(": ", commitTitle(*key.LastChange), strings.TrimSuffix(key.LastChange.Subject, " [ci skip]")))
	}
	return g
}
