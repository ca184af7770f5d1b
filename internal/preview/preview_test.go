//go:build unix

package preview

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/kubectl-apl/kubectl-apl/internal/kube/apicheck"
	"github.com/kubectl-apl/kubectl-apl/internal/model/secret"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/source"
)

func application(name string) string {
	return "apiVersion: argoproj.io/v1alpha1\nkind: Application\nmetadata: {name: " + name + "}\n" +
		"spec: {project: team, source: {repoURL: 'https://git.example.test/a', path: " + name + "}, destination: {name: in-cluster, namespace: shop}}\n---\n"
}

const pod = "{apiVersion: v1, kind: Pod, metadata: {name: web}, spec: {containers: [{name: c, image: 'web:1', envFrom: [{secretRef: {name: login}}]," +
	" resources: {limits: {memory: 1Gi}}}]}}"

// The other app has the project and the Secret. It is a kustomization, so rendering it starts the worker.
func TestOtherAppsAreRenderedOnlyForAnOpenQuestion(t *testing.T) {
	for edit, wantRender := range map[[2]string]bool{{"web:1", "web:2"}: false, {"1Gi", "2Gi"}: false, {"login", "other"}: true} {
		dir := t.TempDir()
		write := func(name, text string) {
			if err := os.MkdirAll(filepath.Dir(filepath.Join(dir, name)), 0o755); err != nil {
				t.Fatal(err)
			}
			if err := os.WriteFile(filepath.Join(dir, name), []byte(text), 0o755); err != nil {
				t.Fatal(err)
			}
		}
		write("worker", "#!/bin/sh\n: >\"$0.started\"\n")
		write("repo/apps.yaml", application("web")+application("other"))
		write("repo/web/pod.yaml", pod)
		write("repo/other/kustomization.yaml", "resources: [all.yaml]")
		write("repo/other/all.yaml", "apiVersion: v1\nkind: Secret\nmetadata: {name: login}\n---\napiVersion: argoproj.io/v1alpha1\nkind: AppProject\nmetadata: {name: team}\n")
		git := exec.CommandContext(t.Context(), "sh", "-ec",
			"git init -q; git remote add origin https://git.example.test/a; git add -A; git -c user.name=t -c user.email=t@example.test commit -qm base")
		git.Dir = filepath.Join(dir, "repo")
		git.Env = []string{"PATH=" + os.Getenv("PATH"), "HOME=" + dir, "GIT_CONFIG_NOSYSTEM=1"}
		if out, err := git.CombinedOutput(); err != nil {
			t.Fatalf("%v: %s", err, out)
		}
		write("repo/web/pod.yaml", strings.Replace(pod, edit[0], edit[1], 1))
		repo, err := source.Open(t.Context(), source.Options{Dir: git.Dir, Base: "HEAD"})
		if err != nil {
			t.Fatal(err)
		}
		report, err := Run(t.Context(), repo, Request{Detector: secret.New(), Server: &apicheck.Server{}, Worker: filepath.Join(dir, "worker")})
		repo.Close()
		if err != nil || !report.Differs() {
			t.Fatalf("%q: got %+v, %v", edit, report, err)
		}
		if _, err := os.Stat(filepath.Join(dir, "worker.started")); (err == nil) != wantRender {
			t.Errorf("%q: the other app was rendered: %t, want %t", edit, err == nil, wantRender)
		}
	}
}
