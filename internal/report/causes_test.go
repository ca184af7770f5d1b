package report

import (
	"slices"
	"testing"

	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

func TestWhereThePathOfAFindingIsShown(t *testing.T) {
	for name, tc := range map[string]struct {
		path, message            string
		wantMessage, wantAtPlace string
	}{
		"before the message":               {"replicas", "must be <= 5", "replicas: must be <= 5", ""},
		"after the place, if with a colon": {"Secret/web/db:data.a", "password hash", "password hash", "Secret/web/db:data.a"},
		"nowhere, if the message has it":   {"db.size", "the chart does not read db.size; remove it", "the chart does not read db.size; remove it", ""},
		"a word that the message also has": {"chart", "the chart is unknown", "chart: the chart is unknown", ""},
		"nowhere, for the root":            {".", "missing required key", "missing required key", ""},
	} {
		t.Run(name, func(t *testing.T) {
			got := newCause([]finding.Finding{{File: "a.yaml", Line: 1, Path: tc.path, Message: tc.message}}, Few)
			if got.Message != tc.wantMessage || got.Places[0].What != tc.wantAtPlace {
				t.Errorf("got %q and %q, want %q and %q", got.Message, got.Places[0].What, tc.wantMessage, tc.wantAtPlace)
			}
		})
	}
}

func TestAPlaceThatAppsShareIsListedOnce(t *testing.T) {
	at := func(app string, line int) finding.Finding {
		return finding.Finding{App: app, File: "chart/templates/web.yaml", Line: line, Message: "a value is missing"}
	}
	var got []string
	for _, p := range newCause([]finding.Finding{at("dev", 3), at("prod", 3), at("prod", 7)}, Few).Places {
		got = append(got, p.Where)
	}
	if want := []string{"chart/templates/web.yaml:3", "chart/templates/web.yaml:7"}; !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestPathOfAFindingAboutAnObjectIsShownAtItsPlace(t *testing.T) {
	const message = `Deployment "web": unknown field`
	got := newCause([]finding.Finding{{File: "a.yaml", Line: 1, Path: "spec.a", Message: message, NamesObject: true}}, Few)
	if got.Message != message || got.Places[0].What != "spec.a" {
		t.Errorf("got %q and %q", got.Message, got.Places[0].What)
	}
}
