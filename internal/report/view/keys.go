package view

import (
	"fmt"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/edit/ideschema"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/report"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/origin"
)

// maxDescription limits the characters of a key's description without -o wide.
const maxDescription = 300

// Keys lists the keys that a search has found.
func (v View) Keys(list *ideschema.KeyList) *report.Report {
	apps := report.Distinct(list.Keys, func(k ideschema.Key) string { return k.App })
	if len(apps) == 0 {
		r := newReport(fmt.Sprintf("Found no key for %q.", list.Search), list.Findings)
		r.Next = []string{"search for fewer words, or for a part of one"}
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
	r.Next = []string{"kubectl apl values " + name + " --set KEY=VALUE"}
	return r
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
