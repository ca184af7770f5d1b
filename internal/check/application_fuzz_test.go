package check_test

import (
	"context"
	"strings"
	"testing"

	"github.com/kubectl-apl/kubectl-apl/internal/check"
)

// FuzzApplications holds that no text of an Application file, or of a manifest beside it, makes a run panic or say nothing useful.
func FuzzApplications(f *testing.F) {
	base := platform()
	f.Add(base[site])
	f.Add(base[site] + "---\n" + base[site])
	for _, pair := range [][2]string{
		{"v1alpha1", "v1"}, {"name: web-site", "name: {}"}, {"sources:", "source:"}, {"- ref: values", "- ref: [a]"}, {"valueFiles:", "valueFiles: 5\n      x:"},
		{"$values/env/values/web/site/values.managed.yaml", "$$values/$(x)/*[/../${ARGOCD_APP_REVISION"}, {"https://git.example.test/values.git", "oci://x"},
		{"  finalizers:\n", "  finalizers: &a [*a]\n  x:\n"},
	} {
		f.Add(strings.Replace(base[site], pair[0], pair[1], 1))
	}
	f.Add("apiVersion: v1\nkind: List\nitems: [{kind: Application}]\n")
	f.Add(`{"kind":"Application","apiVersion":"argoproj.io/v1alpha1","metadata":null,"spec":null}`)
	f.Fuzz(func(t *testing.T, text string) {
		if len(text) > 64<<10 {
			return // a longer one takes long, and finds no more
		}
		repo := base.add(site, text).add("env/manifests/namespaces/argocd/application/x.yaml", text)
		result, err := check.Run(context.Background(), repo.input(), check.Options{})
		if err != nil {
			t.Fatal(err)
		}
		for _, f := range result.Findings {
			if f.Rule == "" || f.Message == "" || f.Severity == "" || f.File == "" || f.Line < 0 {
				t.Errorf("%+v", f)
			}
		}
	})
}
