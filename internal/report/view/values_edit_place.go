package view

import (
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/edit/appedit"
	"github.com/kubectl-apl/kubectl-apl/internal/edit/argoapps"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/report"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// withoutPlace describes each edit that no layer can take: what a person has to write, and the places where that can go.
// Apps with the same edit and the same places share their groups.
func (v View) withoutPlace(edits *appedit.Edits) (groups []report.Group) {
	unplaced := group.Where(edits.Apps, func(a *appedit.EditResult) bool { return a.NoPlace != nil })
	for _, same := range group.By(unplaced, func(a *appedit.EditResult) string { return phrase.JSON(a.NoPlace) }) {
		noPlace := same[0].NoPlace
		wanted := report.Group{Title: "THE EDIT OF " + v.list(report.Distinct(same, func(a *appedit.EditResult) string { return a.App }))}
		if noPlace.Values != "" {
			wanted.Diff = strings.Split(strings.TrimSuffix(noPlace.Values, "\n"), "\n")
		}
		if noPlace.Remove != nil {
			wanted.Line("Remove %s.", strings.Join(noPlace.Remove, ", "))
		}
		places := report.Table("NOT WRITTEN: "+noPlace.Reason, "PLACE", "READ BY", "WHY NOT").With(report.Name, report.Name, report.Prose)
		for _, place := range noPlace.Places {
			places.Row(place.String(), v.list(place.Apps), whyNotWritten(place))
		}
		groups = append(groups, places, wanted)
	}
	return groups
}

func whyNotWritten(place argoapps.Place) string {
	switch {
	case place.Obstacle != "":
		return place.Obstacle
	case place.UnknownAppsOf != "":
		return "the ApplicationSet " + place.UnknownAppsOf + " reads it for each cluster; pass -f with the cluster Secrets to show which clusters exist"
	case place.IsShared():
		return phrase.Join("; ", "it is shared", place.IgnoreAdvice())
	case place.IsLower():
		return "it is not specific to this app, so apps outside git may read it [" + appedit.RuleNotOwn + "]"
	}
	return "this key cannot be set there"
}

// overridden returns a sentence that names the lines of lower files which an accepted edit overrides, if there are any.
func (v View) overridden(edits *appedit.Edits) []string {
	var places []string
	for _, a := range edits.Apps {
		for _, source := range a.Overridden {
			places = append(places, finding.Finding{File: source.File, Line: source.Line}.Place())
		}
	}
	if places == nil || edits.Refused() {
		return nil
	}
	return []string{"The edit overrides " + v.list(group.Once(places)) + "."}
}
