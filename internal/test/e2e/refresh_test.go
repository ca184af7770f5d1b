//go:build e2e && long

package e2e

import (
	"errors"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubectl-apl/kubectl-apl/internal/cluster"
	"github.com/kubectl-apl/kubectl-apl/internal/cluster/synced"
	"github.com/kubectl-apl/kubectl-apl/internal/git/gitrepo"
	"github.com/kubectl-apl/kubectl-apl/internal/test/fixture"
	"github.com/kubectl-apl/kubectl-apl/internal/test/testcluster"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
)

// gatedHelm is a helm that does not render while the file "closed" is beside it, and then leaves the file "waiting".
const gatedHelm = `#!/bin/sh
gate=$(dirname "$0")
while [ "$1" = template ] && [ -e "$gate/closed" ]; do touch "$gate/waiting"; sleep 0.1; done
PATH=${PATH#*:} exec helm "$@"
`

const gatedApp = `apiVersion: argoproj.io/v1alpha1
kind: Application
metadata: {name: web, namespace: argocd, annotations: {argocd.argoproj.io/compare-options: ServerSideDiff=true}}
spec:
  project: default
  destination: {server: "https://kubernetes.default.svc", namespace: default}
  syncPolicy: {automated: {selfHeal: true}}
  sources:
  - {repoURL: "file://DIR/charts", path: web, targetRevision: main, helm: {valueFiles: [$values/values.yaml]}}
  - {repoURL: "file://DIR/values", ref: values, targetRevision: main}
`

const gatedRoot = `apiVersion: argoproj.io/v1alpha1
kind: Application
metadata: {name: root, namespace: argocd}
spec:
  project: default
  destination: {server: "https://kubernetes.default.svc", namespace: argocd}
  syncPolicy: {automated: {}}
  source: {repoURL: "file://DIR/values", path: ` + layout.ApplicationsDir + `, targetRevision: main}
`

// TestPushDuringRender shows that Argo CD reports a commit whose values it has not rendered, that its polls do not
// correct this, and that the wait after a push does.
func TestPushDuringRender(t *testing.T) {
	inParallel(t)
	gate := t.TempDir()
	fixture.Check(t, os.WriteFile(filepath.Join(gate, "helm"), []byte(gatedHelm), 0o700))
	p := &platform{argoCD: startArgoCD(t, "PATH="+gate+":"+os.Getenv("ARGOCD_ASSETS")+":"+os.Getenv("PATH"))}
	p.apps = p.Dynamic.Resource(testcluster.Applications()).Namespace("argocd")
	for name, text := range map[string]string{
		"charts/web/Chart.yaml":            "{apiVersion: v2, name: web, version: 1.0.0}\n",
		"charts/web/templates/config.yaml": "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: web}\ndata:\n  color: {{ .Values.color }}\n",
		"values/values.yaml":               "color: red\n",
		"values/" + applicationFile("web"): strings.ReplaceAll(gatedApp, "DIR", p.dir),
	} {
		fixture.Check(t, os.MkdirAll(filepath.Dir(filepath.Join(p.dir, name)), 0o700))
		fixture.Check(t, os.WriteFile(filepath.Join(p.dir, name), []byte(text), 0o600))
	}
	p.run("for repo in charts values; do git init -q -b main $repo; git -C $repo add -A; git -C $repo commit -qm Start; done")
	p.Install(t, []byte(strings.ReplaceAll(gatedRoot, "DIR", p.dir)))
	hasColor := func(want string) error {
		config, err := p.Client.CoreV1().ConfigMaps("default").Get(t.Context(), "web", metav1.GetOptions{})
		if err != nil {
			return err
		}
		return contains(config.Data["color"], want)
	}
	p.eventually(func() error { return hasColor("red") })
	p.waitUntilSynced()

	p.run("touch " + gate + "/closed; git -C values commit -qm 'Change settings' --allow-empty")
	p.patch("web", `{"metadata":{"annotations":{"argocd.argoproj.io/refresh":"normal"}}}`)
	p.eventually(func() error {
		_, err := os.Stat(filepath.Join(gate, "waiting"))
		return err
	})
	commit := strings.TrimSpace(p.run("cd values; echo 'color: blue' >values.yaml; git commit -qam Recolor; git rev-parse HEAD; rm " + gate + "/closed"))
	p.eventually(func() error { return contains(field(p.app("web"), "status", "sync", "revisions"), commit) })
	compared := field(p.app("web"), "status", "reconciledAt")
	p.eventually(func() error {
		if field(p.app("web"), "status", "reconciledAt") == compared {
			return errors.New("there was no further poll")
		}
		return nil
	})
	p.waitUntilSynced()
	if err := hasColor("red"); err != nil {
		t.Fatalf("Argo CD has noticed the new values by itself, so the wait may not need its refresh: %v", err)
	}

	client, err := cluster.New(p.Config)
	fixture.Check(t, err)
	repo, err := gitrepo.Open(filepath.Join(p.dir, "values"), time.Now)
	fixture.Check(t, err)
	push := synced.Push{Cluster: client, Repo: repo, Namespace: "argocd", RootApp: "root", Commit: commit}
	fixture.Check(t, synced.AwaitApps(t.Context(), push, []string{"web"}, p.patience, nil))
	fixture.Check(t, hasColor("blue"))
}
