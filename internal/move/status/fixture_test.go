package status_test

import (
	"io/fs"

	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/inventory"
)

const (
	inline = `{"apiVersion":"argoproj.io/v1alpha1","kind":"Application","metadata":{"name":"docs-wiki","namespace":"argocd","labels":{"otomi.io/app":"managed"}},
		"spec":{"project":"default","destination":{"namespace":"docs","server":"https://kubernetes.default.svc"},
		"source":{"repoURL":"https://git.example.test/charts.git","path":"charts/wiki","targetRevision":"v1","helm":{"releaseName":"wiki","values":"a: 1\nb: {c: 2}\n"}}}}`
	moved = `{"apiVersion":"argoproj.io/v1alpha1","kind":"Application","metadata":{"name":"docs-wiki","namespace":"argocd","labels":{"otomi.io/app":"managed"},
			"annotations":{"argocd.argoproj.io/tracking-id":"gitops-ns-argocd:argoproj.io/Application:argocd/docs-wiki"}},
		"spec":{"project":"default","destination":{"namespace":"docs","server":"https://kubernetes.default.svc"},
		"sources":[{"repoURL":"https://git.example.test/charts.git","path":"charts/wiki","targetRevision":"v1","helm":{"releaseName":"wiki",
			"valueFiles":["$values/env/values/docs/wiki/values.managed.yaml","$values/env/values/docs/wiki/values.custom.yaml"]}},
			{"repoURL":"https://git.example.test/values.git","targetRevision":"main","ref":"values"}]}}`
	root = `{"apiVersion":"argoproj.io/v1alpha1","kind":"Application","metadata":{"name":"gitops-ns-argocd","namespace":"argocd","labels":{"otomi.io/app":"generic-gitops"}},
		"spec":{"project":"default","destination":{"namespace":"argocd"},"sources":[{"repoURL":"https://git.example.test/values.git","path":"env/manifests/namespaces/argocd","directory":{"recurse":true}}]},
		"status":{"sync":{"status":"Synced","comparedTo":{"destination":{}}},"resources":[]}}`
	synced = `{"status":{"health":{"status":"Healthy"},"sync":{"status":"Synced","comparedTo":{"destination":{},
		"source":{"repoURL":"https://git.example.test/charts.git","path":"charts/wiki","helm":{"releaseName":"wiki","values":"a: 1\nb: {c: 2}\n"}}}}}}`
	found = `{"status":{"resources":[{"group":"argoproj.io","version":"v1alpha1","kind":"Application","namespace":"argocd","name":"docs-wiki"}]}}`
)

// files is a values repo.
type files map[string]string

func (f files) repo() *inventory.Repo {
	r := &inventory.Repo{Read: func(path string) ([]byte, error) {
		if text, ok := f[path]; ok {
			return []byte(text), nil
		}
		return nil, fs.ErrNotExist
	}}
	for path := range f {
		r.Files = append(r.Files, path)
	}
	return r
}

func written() files {
	return files{
		"env/values/docs/wiki/values.managed.yaml":                    "a: 1\n",
		"env/values/docs/wiki/values.custom.yaml":                     "b: {c: 2}\n",
		"env/manifests/namespaces/argocd/applications/docs-wiki.yaml": moved,
	}
}
