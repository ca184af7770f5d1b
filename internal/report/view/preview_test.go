package view

import (
	"strings"
	"testing"

	"github.com/kubectl-apl/kubectl-apl/internal/preview"
	"github.com/kubectl-apl/kubectl-apl/internal/report"
)

func TestPreviewStatesAssumptions(t *testing.T) {
	local := []preview.Assumption{{Kind: preview.AssumedClusters, Detail: "the only cluster is the local one", Flag: "-f with Secrets"}}
	result := &preview.Report{Apps: []preview.App{
		{Name: "shop", Result: preview.Same, Assumptions: local},
		{Name: "wiki", Result: preview.Same, Assumptions: local},
		{Name: "blog", Result: preview.Same, Assumptions: local, Untouched: true},
	}}
	r := View{}.Preview(result)
	if !result.Incomplete() || !r.Failed {
		t.Error("a result that rests on an assumption passes for a complete one")
	}
	page, err := report.HTML(r)
	if err != nil {
		t.Fatal(err)
	}
	for format, text := range map[string]string{"text": new(report.Text).Render(r), "Markdown": report.Markdown(r), "HTML": page} {
		text = strings.ReplaceAll(text, `\`, "")
		for _, want := range []string{
			"For 2 apps, that rests on an assumption.",
			"shop, wiki: the only cluster is the local one; to replace this assumption, pass -f with Secrets",
		} {
			if !strings.Contains(text, want) {
				t.Errorf("%s lacks %q:\n%s", format, want, text)
			}
		}
	}
}
