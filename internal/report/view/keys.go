package view

import (
	"fmt"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/edit/ideschema"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/report"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/origin"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// maxDescription limits the characters of a key's description without -o wide.
const maxDescription = 300

// Keys lists the keys that a search has found.
func (v View) Keys(list *ideschema.KeyList) *report.Report {
	apps := report.Distinct(list.Keys, func(k ideschema.Key) string { return k.App })
	if len(apps) == 0 {
		r := newReport(fmt.Sprintf("Found no key for %q.", list.Search), list.Findings)
		r.Summary = v.notSearched(list.NotSearched)
		r.Next = stepsWithoutKeys(list)
		return r
	}
	where := finding.Count(len(apps), "app")
	name := "APP"
	if len(apps) == 1 {
		where = apps[0]
		name = apps[0]
	}
	var groups []report.Group
	for _, key := range list.Keys {
		g := v.key(key)
		if len(apps) > 1 {
			g.Title = key.App + ": " + g.Title
		}
		groups = append(groups, g)
	}
	r := newReport(fmt.Sprintf("Found %s for %q in %s.", finding.Count(len(list.Keys), "key"), list.Search, where), list.Findings, groups...)
	r.Next = []finding.Advice{finding.Command("kubectl apl values", name, "--set", "KEY=VALUE")}
	r.Summary = v.notSearched(list.NotSearched)
	return r
}

// notSearched returns a sentence with the apps that a search has left out, or "".
func (v View) notSearched(leftOut []ideschema.LeftOut) string {
	if len(leftOut) == 0 {
		return ""
	}
	which := map[string]string{
		ideschema.NoChart: "without a chart", ideschema.NotLoaded: "whose source does not load", ideschema.Assumed: "that no known Application deploys",
	}
	var parts []string
	for _, same := range group.By(leftOut, func(app ideschema.LeftOut) string { return app.Reason }) {
		names := report.Distinct(same, func(app ideschema.LeftOut) string { return app.App })
		parts = append(parts, fmt.Sprintf("%s %s (%s)", finding.Count(len(names), "app"), which[same[0].Reason], v.list(names)))
	}
	return "Not searched: " + strings.Join(parts, ", and ") + "."
}

// stepsWithoutKeys returns the advice after a search that has found nothing.
func stepsWithoutKeys(list *ideschema.KeyList) (steps []finding.Advice) {
	if list.Searched > 0 || len(list.NotSearched) == 0 {
		steps = append(steps, "search for fewer words, or for a part of one")
	}
	for _, reason := range report.Distinct(list.NotSearched, func(app ideschema.LeftOut) string { return app.Reason }) {
		switch reason {
		case ideschema.NoChart:
			steps = append(steps, "to find an image in any app, run: "+finding.Command("kubectl apl get --images"),
				"to find the line that sets a field, run: "+finding.Command("kubectl apl why KIND/NAME FIELD"))
		case ideschema.NotLoaded:
			steps = append(steps, "to see why a source does not load, run: "+finding.Command("kubectl apl validate"))
		case ideschema.Assumed:
			steps = append(steps, "to search a chart that no known Application deploys, name it as the app")
		}
	}
	return steps
}

// key returns the group for one key: its type, its value in each layer that sets it, its allowed values and its
// description.
func (v View) key(key ideschema.Key) report.Group {
	facts := []string{key.Type}
	byLayer := []*any{key.Default, key.Managed, key.Custom} // in the order of origin.Layers
	for i, value := range byLayer {
		if value == nil {
			continue
		}
		shown := v.value(*value)
		keys, _ := (*value).(map[string]any)
		if len(keys) > 0 && !v.Wide {
			shown = "{" + finding.Count(len(keys), "key") + "}"
		}
		facts = append(facts, origin.Layers()[i]+" "+shown)
	}
	g := report.Group{Title: key.Path, Lines: []string{strings.Join(facts, ", ")}}
	if len(key.Enum) > 0 {
		g.Line("one of %s", strings.Join(report.Distinct(key.Enum, phrase.JSON), ", "))
	}
	if description := finding.OneLine(key.Description); description != "" {
		g.Line("%s", v.pick(phrase.Cut(description, maxDescription), description))
	}
	return g
}
