//go:build e2e

package e2e

import (
	"fmt"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
)

// TestStepsAfterAnEdit pushes an edit for each sign that no sync or no rollout follows. None arrives by itself, and each does
// after the step of its report.
func TestStepsAfterAnEdit(t *testing.T) {
	inParallel(t)
	f := startSets(t, "ARGOCD_APPLICATIONSET_CONTROLLER_ENABLE_PROGRESSIVE_SYNCS=true")
	f.serveAPI()
	f.serve(`kube-controller-manager --kubeconfig "$KUBECONFIG" --leader-elect=false --secure-port 0` +
		" --controllers deployment-controller,statefulset-controller,serviceaccount-controller")
	url := "file://" + filepath.Join(f.dir, "deploy.git")
	dir := f.extract("no_sync.txtar", "deploy", "$URL", url)
	f.run("git init -q --bare -b main deploy.git; cd deploy; git init -q -b main; git add -A; git commit -qm Start; " +
		"git remote add origin " + url + "; git push -qu origin main")
	f.Install(t, f.read(filepath.Join(dir, "repository.txt")))
	f.Install(t, f.read(filepath.Join(dir, "root.txt")))

	// A Deployment counts as rolled out once it has a ReplicaSet for the image.
	arrived := map[string]func(image string) error{
		"manual": f.hasImage("apps", "replicasets", "manual"), "skipped": f.hasImage("apps", "replicasets", "skipped"),
		"unwatched": f.hasImage("apps", "replicasets", "unwatched"), "hook": f.hasImage("", "configmaps", "hook"),
		"paused": f.hasImage("apps", "replicasets", "paused"), "vault": f.hasImage("", "pods", "vault"),
		"staged": f.hasImage("apps", "replicasets", "staged"), "queue": f.hasImage("", "pods", "queue"),
	}
	for _, name := range []string{"unwatched", "hook", "vault", "queue"} {
		f.eventually(func() error { return arrived[name]("web:1") })
	}
	reports := map[string]string{}
	for name, verdict := range map[string]string{
		"manual": "OK", "staged": "OK", "skipped": "Warning", "unwatched": "Warning", "paused": "Warning", "vault": "Warning", "queue": "Warning",
	} {
		command := "cd deploy; kubectl-apl set image " + name + " web=web:2 -f root.txt --write"
		if name == "unwatched" { // Its manifest-generate-paths has the overlay, which would take the edit.
			command += " --file base/web.yaml"
		}
		reports[name] = f.run(command)
		f.check(contains(reports[name][:len(verdict)], verdict))
	}
	reports["hook"] = f.run("cd deploy; KUBE_EDITOR='sed -i s/web:1/web:2/' kubectl-apl edit configmap/hook -f root.txt --push")
	f.awaitComparison("manual", "staged", "unwatched", "hooks", "held")
	for _, name := range []string{"vault", "queue"} {
		f.eventually(func() error { return f.hasImage("apps", "statefulsets", name)("web:2") })
	}
	for name, has := range arrived {
		if has("web:2") == nil {
			t.Errorf("the edit of %s has arrived by itself", name)
		}
	}

	step := func(name, pattern string) string {
		found := regexp.MustCompile(pattern).FindString(reports[name])
		if found == "" {
			t.Fatalf("the report of %s lacks the step %s", name, pattern)
		}
		return found
	}
	for _, name := range []string{"manual", "staged", "unwatched", "hook"} {
		f.run(step(name, "argocd app .*"))
	}
	step("vault", "delete its pods")
	f.check(f.Dynamic.Resource(schema.GroupVersionResource{Version: "v1", Resource: "pods"}).Namespace("default").
		Delete(t.Context(), "vault-0", metav1.DeleteOptions{}))
	step("skipped", "remove that annotation")
	f.run("cd deploy; sed -i 's/, annotations: {.*}}/}/' apps/skipped.yaml; git commit -qam Resume")
	for name, setting := range map[string]string{"paused": "paused:.true", "queue": "partition:"} {
		resume := strings.Replace(step(name, "kubectl apl edit .*"), "kubectl apl", "kubectl-apl", 1)
		f.run("cd deploy; KUBE_EDITOR='sed -i /" + setting + "/d' " + resume)
	}
	f.run("cd deploy; git push -q")
	for _, has := range arrived {
		f.eventually(func() error { return has("web:2") })
	}
}

// serveAPI starts Argo CD's API server without a login, and points the program argocd to it.
func (a *argoCD) serveAPI() {
	port := a.freePort()
	a.serve("env ARGOCD_BINARY_NAME=argocd-server argocd --namespace argocd --insecure --disable-auth --repo-server-plaintext" +
		" --address 127.0.0.1 --port " + port + " --metrics-address 127.0.0.1 --metrics-port " + a.freePort() +
		" --repo-server " + a.repoServer + " --redis " + a.redis)
	a.waitForPort(port)
	a.env = append(a.env, "ARGOCD_OPTS=--plaintext --server 127.0.0.1:"+port)
}

// hasImage returns a function that fails unless an object in the namespace default has an image. Its name starts with a prefix.
func (a *argoCD) hasImage(group, resource, prefix string) func(image string) error {
	return func(image string) error {
		objects := a.Dynamic.Resource(schema.GroupVersionResource{Group: group, Version: "v1", Resource: resource}).Namespace("default")
		list, err := objects.List(a.t.Context(), metav1.ListOptions{})
		a.check(err)
		for _, o := range list.Items {
			if strings.HasPrefix(o.GetName(), prefix) && strings.Contains(phrase.JSON([]any{o.Object["spec"], o.Object["data"]}), image) {
				return nil
			}
		}
		return fmt.Errorf("none of the %s of %s has %s", resource, prefix, image)
	}
}

// awaitComparison waits until Argo CD has compared some apps with the last commit of deploy.git.
func (f *fleet) awaitComparison(names ...string) {
	last := strings.TrimSpace(f.run("git -C deploy.git rev-parse main"))
	for _, name := range names {
		f.eventually(func() error {
			app, err := f.apps.Get(f.t.Context(), name, metav1.GetOptions{})
			f.check(err)
			return contains(field(app, "status", "sync", "revision"), last)
		})
	}
}
