package view

import (
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/check/syncrisk"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/result"
	"github.com/kubectl-apl/kubectl-apl/internal/report"
)

// The anchors of the sections that tell what a preview does not know.
const (
	anchorNotCompared = "not-compared"
	anchorPaths       = "paths"
	anchorAssumed     = "assumed"
)

// gaps returns a link to each section that tells what the preview does not know, with the first names in it.
func gaps(apps []result.App) (links []report.Link) {
	for _, section := range []struct {
		anchor, label string
		has           func(result.App) bool
	}{
		{anchorNotCompared, "not compared", func(a result.App) bool { return a.Reason != "" && !a.IsFile() }},
		{anchorPaths, "effect unknown", result.App.IsFile},
		{anchorAssumed, "assumed", func(a result.App) bool { return a.Assumptions != nil }},
	} {
		if names := appNames(apps, func(a result.App) bool { return section.has(a) && a.MayBeAffected() }); names != nil {
			links = append(links, report.Link{Text: phrase.List(slices.Compact(names), fewNames), State: section.label, Anchor: section.anchor})
		}
	}
	return links
}

// addReason adds what some apps or paths have in common: as a sentence, or on a page as a row of a table.
func (v View) addReason(g *report.Group, names []string, reason string) {
	if slices.Equal(names, []string{"."}) { // A lone dot would look like punctuation.
		names = []string{"(top folder)"}
	}
	if !v.Page {
		g.Line("%s: %s", v.list(names), reason)
		return
	}
	g.Row(v.list(names), reason)
}

// appLinks returns a link for each app that has an anchor, which is that of a group with its changes.
func appLinks(apps []result.App, anchors map[int]string) (links []report.Link) {
	for i, a := range apps {
		if anchors[i] != "" {
			links = append(links, report.Link{Text: a.Name, State: stateOf(a), Anchor: anchors[i]})
		}
	}
	return links
}

// stateOf returns the worst that happens to an app, in a word or two.
func stateOf(a result.App) string {
	risks := slices.Clone(a.Risks)
	for _, o := range a.Objects {
		risks = append(risks, o.Risks...)
	}
	has := func(kinds ...syncrisk.RiskKind) bool {
		return slices.ContainsFunc(risks, func(r syncrisk.Risk) bool { return slices.Contains(kinds, r.Kind) })
	}
	switch {
	case has(syncrisk.DataLoss):
		return "data loss"
	case has(syncrisk.Refused, syncrisk.Immutable):
		return "refused"
	case has(syncrisk.BrokenReference, syncrisk.PodSecurity, syncrisk.LimitRange, syncrisk.Conflict, syncrisk.LeavesNodes),
		has(syncrisk.OlderDatabase, syncrisk.NewerDatabase):
		return "broken"
	case a.Result == result.NotCompared:
		return "not compared"
	}
	return string(a.Result)
}

// concernsChange reports whether the change touches an app, or the app has a finding.
func concernsChange(a result.App) bool { return a.MayBeAffected() || a.Findings != nil }

// withoutUntouched returns a report without the apps that the change cannot touch. A comment is about its change.
func withoutUntouched(p *result.Report) *result.Report {
	touched := *p
	touched.Apps = group.Where(p.Apps, concernsChange)
	return &touched
}

// withLongNames returns a report in which apps of one name, and their findings, have the names that tell them apart.
func withLongNames(p *result.Report) *result.Report {
	named := *p
	named.Apps = slices.Clone(p.Apps)
	for i, a := range named.Apps {
		if a.LongName == "" {
			continue
		}
		a.Name = a.LongName
		a.Findings = slices.Clone(a.Findings)
		for j := range a.Findings {
			a.Findings[j].App = a.LongName
		}
		named.Apps[i] = a
	}
	return &named
}
