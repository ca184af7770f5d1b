package view

import (
	"fmt"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/check/decision"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/internal/model/config"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/result"
	"github.com/kubectl-apl/kubectl-apl/internal/report"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// Accepted returns a line for all that a change accepts in .apl.yaml. It then says what to add there for some findings that block it.
func Accepted(p *result.Report, blocking []finding.Finding) (g report.Group) {
	for _, a := range p.Apps {
		if a.AcceptedLoss != "" {
			objects := phrase.Printable(strings.Join(a.AcceptedObjects, ", "))
			g.Line("The change accepts that %s loses data, in %s: %s", a.UniqueName(), objects, phrase.Printable(a.AcceptedLoss))
		}
		for _, accepted := range a.Accepted {
			g.Line("The change accepts %s for %s: %s", accepted.Rule, a.UniqueName(), phrase.Printable(accepted.Reason))
		}
	}
	for _, same := range group.By(group.Where(blocking, isUnchecked), func(f finding.Finding) finding.Advice { return f.Next }) {
		g.Line("The change could not be checked for the %s. %s", phrase.AllNamed("app", appsOf(same), report.Few), sentenceOf(same[0].Next.String()))
	}
	if settings := SettingsToAccept(p, blocking); settings != "" {
		g.Line("To pass the check anyway, add this line to .apl.yaml in the same change:")
		g.Line("%s", settings)
	}
	return g
}

func isUnchecked(f finding.Finding) bool { return f.Rule == decision.RuleUnchecked && f.Next != "" }

func appsOf(found []finding.Finding) []string {
	return report.Distinct(found, func(f finding.Finding) string { return f.App })
}

// SettingsToAccept returns the line of .apl.yaml with which a change passes despite the warnings among some findings, or "" if there
// are none. It also takes each assumed app that never renders off the map, so that later changes need no entry.
func SettingsToAccept(p *result.Report, blocking []finding.Finding) string {
	var losses, accepted, ignored []string
	warnings := group.Where(blocking, func(f finding.Finding) bool { return f.Severity == finding.Warning })
	for _, same := range group.By(warnings, func(f finding.Finding) string { return f.Rule }) {
		rule, apps := same[0].Rule, appsOf(same)
		if rule == config.RuleDataLoss {
			losses = report.Distinct(same, func(f finding.Finding) string {
				return fmt.Sprintf(`{app: %s, object: %s, reason: "..."}`, phrase.JSON(f.App), phrase.JSON(f.Lost))
			})
			continue
		}
		if len(apps) > report.Few {
			apps = []string{config.AllApps}
		}
		for _, app := range apps {
			accepted = append(accepted, fmt.Sprintf(`{app: %s, rule: %s, reason: "..."}`, phrase.JSON(app), rule))
		}
	}
	unchecked := appsOf(group.Where(warnings, isUnchecked))
	for _, a := range p.Apps {
		if a.Rendering == result.FailsAlike && a.Guess != "" && a.Guess != "." && slices.Contains(unchecked, a.UniqueName()) {
			ignored = append(ignored, phrase.JSON("/"+a.Guess))
		}
	}
	fields := phrase.Join(", ", flowList("dataLoss", losses), flowList("accept", accepted), flowList("ignore", group.Once(ignored)))
	if fields == "" {
		return ""
	}
	return "preview: {" + fields + "}"
}

// flowList returns a field of a YAML map on one line, or "" if it has no items.
func flowList(key string, items []string) string {
	if len(items) == 0 {
		return ""
	}
	return key + ": [" + strings.Join(items, ", ") + "]"
}
