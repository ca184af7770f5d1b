package remove_test

import (
	"context"
	"encoding/json"
	"testing"
)

// wiki is an Application as migrate writes it, with what Argo CD tells of it.
const wiki = `{"apiVersion":"argoproj.io/v1alpha1","kind":"Application","metadata":{"name":"docs-wiki","namespace":"argocd",
	"labels":{"otomi.io/app":"managed"},
	"annotations":{"argocd.argoproj.io/sync-options":"ServerSideApply=true,Prune=false,Delete=false"}},
	"spec":{"project":"default","destination":{"namespace":"docs","server":"https://kubernetes.default.svc"},
	"sources":[{"repoURL":"https://charts.example.test","chart":"wiki","helm":{"releaseName":"wiki"}}]},
	"status":{"resources":[{"kind":"ConfigMap","version":"v1","namespace":"docs","name":"pages"},
		{"kind":"PersistentVolumeClaim","version":"v1","namespace":"docs","name":"uploads"},
		{"group":"example.test","kind":"Thing","version":"v1","namespace":"docs","name":"unknown"}]}}`

const wikiFile = "env/manifests/namespaces/argocd/applications/docs-wiki.yaml"

// repo is a values repo that has one file in some of its places.
type repo struct{ work, head, pushed, unknown bool }

func (r repo) ReadFile(string) ([]byte, bool, error) { return nil, r.work, nil }

func (r repo) HeadFile(string) ([]byte, bool, error) { return nil, r.head, nil }

func (r repo) TrackedFiles(context.Context, string) ([]string, bool, error) {
	if r.pushed {
		return []string{wikiFile}, true, nil
	}
	return nil, !r.unknown, nil
}

func object(t *testing.T, text string) map[string]any {
	t.Helper()
	var out map[string]any
	if err := json.Unmarshal([]byte(text), &out); err != nil {
		t.Fatal(err)
	}
	return out
}
