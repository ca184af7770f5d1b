package view

import (
	"strings"
	"testing"

	"github.com/kubectl-apl/kubectl-apl/internal/preview/result"
	"github.com/kubectl-apl/kubectl-apl/internal/report"
)

func TestPreviewStatesAssumptions(t *testing.T) {
	local := []result.Assumption{{Kind: result.AssumedClusters, Detail: "the only cluster is the local one", Flag: "-f with Secrets"}}
	previewed := &result.Report{Apps: []result.App{
		{Name: "shop", Result: result.Same, Assumptions: local},
		{Name: "wiki", Result: result.Same, Assumptions: local},
		{Name: "blog", Result: result.Same, Assumptions: local, Reach: result.NotReached},
	}}
	r := View{}.Preview(previewed)
	if !previewed.Incomplete() || !r.Neutral {
		t.Error("a result that rests on an assumption passes for a complete one")
	}
	if r.Failed {
		t.Error("an assumption makes the heading red, though nothing breaks")
	}
	page, err := report.HTML(r)
	if err != nil {
		t.Fatal(err)
	}
	for format, text := range map[string]string{"text": new(report.Text).Render(r), "Markdown": report.Markdown(r), "HTML": page} {
		text = strings.ReplaceAll(text, `\`, "")
		for _, want := range []string{
			"The preview of 2 apps relies on assumptions, which are listed below.",
			"shop, wiki: the preview assumes that the only cluster is the local one; to avoid this guess, pass -f with Secrets",
		} {
			if !strings.Contains(text, want) {
				t.Errorf("%s lacks %q:\n%s", format, want, text)
			}
		}
	}
}

func TestAssumptionWithoutName(t *testing.T) {
	for detail, want := range map[string]string{
		`something deploys the chart in "web" with its default values`: "something deploys the chart in the app's folder with its default values",
		`the ApplicationSet "web" generates this app`:                  "the ApplicationSet generates this app",
		"something deploys the symbolic link web":                      "something deploys the symbolic link",
	} {
		if got := withoutName(detail, "web"); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}
