package argocd_test

import (
	"testing"

	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

func TestNormalize(t *testing.T) {
	normalized := func(text string) map[string]any {
		spec, err := values.DecodeObject("spec", []byte(text))
		if err != nil {
			t.Fatal(err)
		}
		return argocd.NormalizeSpec(spec)
	}
	for reason, tc := range map[string]struct {
		a, b string
		same bool
	}{
		"false is the default":       {"syncPolicy: {automated: {allowEmpty: false}}", "syncPolicy: {automated: {}}", true},
		"defaults in lists":          {`sources: [{path: a, helm: {values: ""}}]`, "sources: [{path: a}]", true},
		"a tag in two spellings":     {"source: {targetRevision: refs/tags/v1}", "source: {targetRevision: v1}", true},
		"empty automated syncs":      {"syncPolicy: {automated: {}}", "syncPolicy: {}", false},
		"enabled defaults to true":   {"syncPolicy: {automated: {enabled: false}}", "syncPolicy: {automated: {}}", false},
		"the history defaults to 10": {"revisionHistoryLimit: 0", "{}", false},
		"false is a chart value":     {"source: {helm: {valuesObject: {a: false}}}", "source: {helm: {valuesObject: {}}}", false},
	} {
		if got := values.Equal(normalized(tc.a), normalized(tc.b)); got != tc.same {
			t.Errorf("%s: same is %t", reason, got)
		}
	}
}

func TestWatchValueFiles(t *testing.T) {
	const managed, custom = ";/env/values/a/b/values.managed.yaml", ";/env/values/a/b/values.custom.yaml"
	for paths, added := range map[string]string{
		"": "", "/": "", ".;/env/values": "", "/env/values/a/b/*.yaml": "",
		".": managed + custom, "env/values": managed + custom, ".;/env/val;": managed + custom, "." + managed: custom,
	} {
		if got := argocd.WatchValueFiles(paths, app.ID{Namespace: "a", Release: "b"}); got != paths+added {
			t.Errorf("%q becomes %q", paths, got)
		}
	}
}

// The rows follow GetSourceRefreshPaths and AppFilesHaveChanged of Argo CD 3.4.3.
func TestRefreshes(t *testing.T) {
	for paths, want := range map[string]bool{
		"": true, " ; ": true, ".": false, "../base": true, "../base/": true, "..": true, "/": true, "/shop/base": true, ". ; /shop/base": true,
		"/shop/bas": false, "base": false, "/shop/*/web.yaml": true, "/shop/*": false, "/shop/**": false, "../base/web.yaml": true, "/[": false,
	} {
		if got := argocd.Refreshes(paths, "shop/prod", []string{"README.md", "shop/base/web.yaml"}); got != want {
			t.Errorf("Refreshes(%q) is %t, want %t", paths, got, want)
		}
	}
}
