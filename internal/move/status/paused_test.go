package status_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/kubectl-apl/kubectl-apl/internal/check/compare"
	"github.com/kubectl-apl/kubectl-apl/internal/cluster"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/secret"
	"github.com/kubectl-apl/kubectl-apl/internal/move/status"
)

func TestAPausedOperator(t *testing.T) {
	const (
		source   = `"source":{"repoURL":"https://git.example.test/charts.git","path":"charts/wiki","targetRevision":"v1","helm":{"releaseName":"wiki","values":"a: 1"}},`
		manifest = `{apiVersion: v1, kind: ConfigMap, metadata: {name: links, namespace: docs, labels: {%s}}}`
		labels   = `app.kubernetes.io/managed-by: Helm, app.kubernetes.io/instance: wiki-artifacts, helm.sh/chart: raw-0.2.3`
	)
	wiki := strings.Replace(moved, `"sources":`, source+`"sources":`, 1)
	manualRoot := strings.Replace(root, `"resources":[]`, `"resources":[{"group":"argoproj.io","kind":"Application","namespace":"argocd","name":"docs-wiki"}]`, 1)
	syncingRoot := strings.Replace(manualRoot, `"project"`, `"syncPolicy":{"automated":{}},"project"`, 1)
	artifacts := strings.NewReplacer("docs-wiki", "docs-wiki-artifacts", `"wiki"`, `"wiki-artifacts"`).Replace(inline)
	folder := strings.ReplaceAll(root, "gitops-ns-argocd", "gitops-ns-docs")
	withManifest := func(labels string) files {
		repo := written()
		repo["env/manifests/namespaces/docs/configmap/links.yaml"] = fmt.Sprintf(manifest, labels)
		return repo
	}
	for name, test := range map[string]struct {
		live       []string
		repo       files
		stage      status.Stage
		handedOver bool
	}{
		"for maintenance":                  {[]string{syncingRoot, artifacts}, written(), status.HandedOff, false},
		"for maintenance, without a repo":  {[]string{syncingRoot, artifacts, folder}, nil, status.HandedOff, false},
		"nothing shows a handover":         {[]string{syncingRoot}, nil, status.HandedOff, false},
		"the manifests are the user's own": {[]string{syncingRoot, folder}, withManifest(""), status.HandedOff, false},
		"for a rollback":                   {[]string{manualRoot, artifacts}, written(), status.Adopted, false},
		"the handover has only begun":      {[]string{syncingRoot, artifacts, folder}, withManifest(labels), status.HandedOff, false},
		"after the handover":               {[]string{syncingRoot, folder}, withManifest(labels), status.Leftover, true},
		"after the handover, with no repo": {[]string{syncingRoot, folder}, nil, status.Leftover, true},
	} {
		t.Run(name, func(t *testing.T) {
			in := status.Input{Operator: cluster.Operator{Found: true}, Detector: secret.New(), RootApp: argocd.RootApp, Namespace: "argocd"}
			in.Applications = applications(t, append(test.live, wiki))
			if test.repo != nil {
				in.Repo = test.repo.repo()
				in.Comparer = &compare.Comparer{Detector: in.Detector}
			}
			report, err := status.New(t.Context(), in)
			if err != nil {
				t.Fatal(err)
			}
			if got := report.Apps[0].Stage; got != test.stage || report.Waiting == 0 {
				t.Errorf("got the stage %q, want %q; %d need action", got, test.stage, report.Waiting)
			}
			text := fmt.Sprint(report.Apps, report.Findings)
			if strings.Count(text, "apl-operator is paused") != 1 || !strings.Contains(text, "reconcile --helmfile") {
				t.Errorf("the pause is not told once, with the way to apply settings: %s", text)
			}
			offersHandoff := strings.Contains(text, "apl handoff")
			offersResume := strings.Contains(text, argocd.ResumeOperator().String())
			if offersHandoff != test.handedOver || offersResume == test.handedOver {
				t.Errorf("wrong advice: %s", text)
			}
		})
	}
}

func applications(t *testing.T, texts []string) (apps []*argocd.Application) {
	t.Helper()
	for _, text := range texts {
		_, err := argocd.Read("application", strings.NewReader(text), func(a *argocd.Application) error {
			apps = append(apps, a)
			return nil
		})
		if err != nil {
			t.Fatal(err)
		}
	}
	return apps
}
