package view

import (
	"strings"
	"testing"

	"github.com/kubectl-apl/kubectl-apl/internal/preview/result"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

func TestHeadingForAnAppThatAlreadyFails(t *testing.T) {
	failure := finding.Finding{Severity: finding.Error, Message: "bad YAML"}.WithRemark("the app also fails without this change")
	failed := func(name string, rendering result.Rendering, unproven ...string) result.App {
		return result.App{Name: name, Result: result.Failed, Rendering: rendering, Unproven: unproven, Findings: []finding.Finding{failure}}
	}
	for want, apps := range map[string][]result.App{
		`This change edits prod.yaml of the app "dev", which was already broken. Reason: bad YAML.`:         {failed("dev", result.FailsAlike, "prod.yaml")},
		`This change fixes one error of the app "dev", which is still broken. Reason: bad YAML.`:            {failed("dev", result.FailsLess)},
		`This change affects the app "dev", which was already broken (like 1 other app). Reason: bad YAML.`: {failed("dev", result.FailsAlike), failed("qa", result.FailsAlike)},
	} {
		if got := worstEffect(apps).line("It counts the apps."); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}

func TestHeadingHasTheWholeCause(t *testing.T) {
	const quoting = `it fails with the message "no host; set one"`
	failure := finding.Finding{Severity: finding.Error, Message: quoting, Next: "correct it"}
	warned := func(f finding.Finding) result.App {
		f.Severity = finding.Warning
		return result.App{Name: "dev", Result: result.Changed, Findings: []finding.Finding{f}}
	}
	for want, app := range map[string]result.App{
		`This change breaks the rendering of the app "dev". Reason: ` + quoting + ".": {Name: "dev", Result: result.Failed, Findings: []finding.Finding{failure}},
		`This change may break the rendering of the app "dev". Reason: ` + quoting + ".": {
			Name: "dev", Result: result.Failed, Findings: []finding.Finding{failure}, MayNotExist: true,
		},
		`The effect of the edits to the path "a" is unknown. Reason: nothing reads it.`: {
			Name: "a", Result: result.NotCompared, Cause: result.CauseUnowned, Reason: "nothing reads it; delete it", Next: "delete it",
		},
		`The effect of this change on the app "dev" is unknown. It counts the apps.`: {
			Name: "dev", Result: result.NotCompared, Reason: strings.Repeat("long ", maxCause),
		},
		`The app "dev" has a warning at the key "level". Reason: it is unused.`:          warned(finding.Finding{Path: "level", Message: "it is unused"}),
		`The app "dev" has a warning. Reason: it is unused.`:                             warned(finding.Finding{Path: "spec.level", NamesObject: true, Message: "it is unused"}),
		`The app "dev" has a warning. Reason: apl-operator keeps reverting an override.`: warned(finding.Finding{Rule: "override-reverted", Message: strings.Repeat("long ", maxCause)}),
	} {
		if got := worstEffect([]result.App{app}).line("It counts the apps."); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}

func TestImageWords(t *testing.T) {
	for change, want := range map[string]string{
		"example.test/team/web:1.0 → example.test/team/web:1.1": "updates the image web:1.0 → 1.1",
		"example.test/team/debug:1":                             `adds the image "debug:1"`,
	} {
		if got := imageWords(change); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}
