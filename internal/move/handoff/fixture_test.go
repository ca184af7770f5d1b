package handoff_test

import (
	"encoding/json"
	"strings"
	"testing"
)

const (
	// rootApp is a root app that is synced by hand.
	rootApp = `{"apiVersion":"argoproj.io/v1alpha1","kind":"Application","metadata":{"name":"gitops-ns-argocd","namespace":"argocd","labels":{"otomi.io/app":"generic-gitops"}},
		"spec":{"project":"default","destination":{"namespace":"argocd","server":"https://kubernetes.default.svc"},"syncPolicy":{"syncOptions":["ServerSideApply=true"]},
		"sources":[{"repoURL":"https://git.example.test/values.git","path":"env/manifests/namespaces/argocd","directory":{"recurse":true}}]}}`
	// inline is an app as the operator makes it: what only JSON can write, and a secret.
	inline = `{"apiVersion":"argoproj.io/v1alpha1","kind":"Application","metadata":{"name":"docs-wiki","namespace":"argocd","labels":{"otomi.io/app":"managed"}},
		"spec":{"project":"default","destination":{"namespace":"docs","server":"https://kubernetes.default.svc"},
		"source":{"repoURL":"https://git.example.test/charts.git","path":"charts/wiki","targetRevision":"v1","helm":{"releaseName":"wiki",
			"values":"title: 'it''s ##[a] \"wiki\" é 🦦 <b>'\n","valuesObject":{"big":12345678901234567,"ratio":0.1,"none":null,"text":"a\tb\u2028c"}}}}}`
	moved = `{"apiVersion":"argoproj.io/v1alpha1","kind":"Application","metadata":{"name":"docs-wiki","namespace":"argocd","labels":{"otomi.io/app":"managed"}},
		"spec":{"project":"default","destination":{"namespace":"docs","server":"https://kubernetes.default.svc"},
		"sources":[{"repoURL":"https://git.example.test/charts.git","path":"charts/wiki","targetRevision":"v1","helm":{"releaseName":"wiki",
			"valueFiles":["$values/env/values/docs/wiki/values.managed.yaml","$values/env/values/docs/wiki/values.custom.yaml"]}},
			{"repoURL":"https://git.example.test/values.git","targetRevision":"main","ref":"values"}]}}`
	operator = `{"apiVersion":"apps/v1","kind":"Deployment","metadata":{"name":"apl-operator","namespace":"apl-operator"},"spec":{"replicas":1,
		"selector":{"matchLabels":{"app":"o"}},"template":{"metadata":{"labels":{"app":"o"}},"spec":{"containers":[{"name":"o","image":"example.test/o:v1"}]}}}}`
)

func tree(t *testing.T, text string) map[string]any {
	t.Helper()
	decoder := json.NewDecoder(strings.NewReader(text))
	decoder.UseNumber()
	var out map[string]any
	if err := decoder.Decode(&out); err != nil {
		t.Fatal(err)
	}
	return out
}
