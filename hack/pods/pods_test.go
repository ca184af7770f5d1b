//go:build e2e && long

// Package pods tests the image, the chart and the manifests on a cluster whose pods run. make test-pods starts it.
package pods

import (
	"cmp"
	"context"
	"fmt"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/kubectl-apl/kubectl-apl/internal/test/gitserver"
)

const (
	operatorApply  = "kubectl apply --server-side --force-conflicts --field-manager apl-operator -f -"
	controllerLogs = "kubectl logs -n apl-controller -l app.kubernetes.io/name=apl-controller --tail=-1"

	password = "warm-kettle-19"
	schema   = `{"type": "object", "properties": {"replicas": {"type": "integer"}}}`
	settings = "kind: AplCapabilitySet\nmetadata: {name: otomi}\nspec: {version: v1.0.0, git: {branch: main, repoUrl: %q}}\n"
	inline   = `apiVersion: argoproj.io/v1alpha1
kind: Application
metadata: {name: shop-%[1]s, namespace: argocd, labels: {otomi.io/app: managed}}
spec:
  project: default
  destination: {namespace: shop, name: in-cluster}
  source: {repoURL: %[2]q, path: charts/web, targetRevision: v1.0.0, helm: {releaseName: %[1]s, values: %[3]q}}
`
	rootApp = `apiVersion: argoproj.io/v1alpha1
kind: Application
metadata: {name: gitops-ns-argocd, namespace: argocd}
spec:
  project: default
  destination: {namespace: argocd, name: in-cluster}
  source: {repoURL: %q, path: env/manifests/namespaces/argocd, targetRevision: main, directory: {recurse: true}}
---
apiVersion: argoproj.io/v1alpha1
kind: AppProject
metadata: {name: default, namespace: argocd}
spec: {sourceRepos: ["*"]}
`
)

func TestPods(t *testing.T) {
	p := startPlatform(t)
	p.operatorApplies("web", "replicas: 1")
	p.operatorApplies("busy", "replicas: 0")
	p.run("", `git clone -q "$VALUES" values; cd values; kubectl apl migrate --push`)
	p.run("", "kubectl apply --server-side --force-conflicts --field-manager argocd-controller -f values/env/manifests/namespaces/argocd/applications")

	t.Log("the controller's manifests work without the webhook")
	alone := strings.Replace(p.manual("deploy.md", "kubectl apl controller manifests"), " --webhook", "", 1)
	p.install("apl-controller", alone)
	p.operatorApplies("web", "replicas: 2")
	p.awaitFile("web/values.managed.yaml", "replicas: 2")
	p.await("kubectl apl status shop/web | grep 'apl-controller is running. Last commit " + p.values.Head(t)[:7] + "'")
	p.await("kubectl get events -n argocd --field-selector reason=Committed -o name | grep .")
	p.await("kubectl get application gitops-ns-argocd -n argocd -o yaml | grep argocd.argoproj.io/refresh")
	p.checkLog(`(?i)forbidden`)

	t.Log("deleting them deletes no other namespace, and status says how to release the apps of an upgrade")
	p.pauseForUpgrade()
	p.run("", strings.Replace(alone, "kubectl apply", "kubectl delete --ignore-not-found", 1))
	p.releaseAsStatusSays()
	p.run("", `test "$(kubectl get namespace argocd otomi apl-operator apl-secrets | grep -c Active)" = 4
		kubectl apl status | grep 'No apl-controller is running'`)

	t.Log("the released chart in audit mode is upgraded to this one in enforce mode, and no write fails")
	p.installChart()
	p.enforceWhileWriting()

	t.Log("beside the webhook, the controller publishes schemas and collects submissions")
	privateCharts, behindProxy := p.startPrivateCharts()
	p.install("apl-controller", upgrade+"controller.moveNew=true,controller.replicaCount=2"+behindProxy)
	p.await(`echo 'replicas: many' >bad.yaml; kubectl apl submit shop/web -f bad.yaml --dry-run=server 2>&1 | grep 'expected integer'`)
	p.run("", `echo 'replicas: 5' >good.yaml; kubectl apl submit shop/web -f good.yaml`)
	p.awaitFile("web/values.custom.yaml", "replicas: 5")
	p.await("kubectl get configmap values.shop.web -n apl-submissions -o yaml | grep " + p.values.Head(t))

	t.Log("it moves a new app with a private chart behind a proxy, and holds back an update with a password")
	p.operatorApplies("web", "replicas: 2\npassword: "+password)
	p.run(fmt.Sprintf(inline, "new", "https://"+privateHost+"/values.git", "replicas: 7"), operatorApply)
	p.awaitFile("new/values.managed.yaml", "replicas: 7")
	p.awaitFetch(privateCharts)
	p.await("kubectl apl status | grep -A1 'HELD BACK' | grep shop/web")
	p.checkLog(`(?i)forbidden|no rights|` + password)
	p.run("", `test -z "$(kubectl get pods -A -l app.kubernetes.io/part-of=kubectl-apl \
		-o jsonpath='{.items[*].status.containerStatuses[?(@.restartCount>0)].name}')"`)

	t.Run("run", func(t *testing.T) { testRun(p.in(t)) })

	t.Log("uninstalling keeps what users wrote, and leaves nothing that blocks the cluster")
	p.uninstallChart()

	t.Log("the chart takes over from the manifests")
	p.takeOver()
}

// platform is the cluster of KUBECONFIG, with git servers for the values and the charts.
type platform struct {
	t              *testing.T
	dir, host      string
	env            []string
	values, charts *gitserver.Server
}

func startPlatform(t *testing.T) *platform {
	if os.Getenv("KUBECONFIG") == "" || os.Getenv("IMAGE") == "" {
		t.Fatal("set KUBECONFIG to an empty cluster, and run make test-pods; see CONTRIBUTING.md")
	}
	repo, err := filepath.Abs("../..")
	if err != nil {
		t.Fatal(err)
	}
	p := &platform{t: t, dir: t.TempDir()}
	p.env = append(os.Environ(), "REPO="+repo, "XDG_STATE_HOME="+t.TempDir(), "XDG_CACHE_HOME="+t.TempDir(), "KUBECTL_APL_REGISTRIES=none",
		"GIT_CONFIG_GLOBAL="+os.DevNull, "GIT_CONFIG_NOSYSTEM=1", "GIT_AUTHOR_NAME=Ada", "GIT_AUTHOR_EMAIL=ada@example.test",
		"GIT_COMMITTER_NAME=Ada", "GIT_COMMITTER_EMAIL=ada@example.test")
	const namespaces = "argocd otomi apl-operator apl-secrets apl-controller apl-webhook apl-submissions"
	if used := p.run("", "kubectl get --ignore-not-found -o name crd/applications.argoproj.io; kubectl get --ignore-not-found -o name namespace "+namespaces); used != "" {
		t.Fatalf("this test needs an empty cluster, but KUBECONFIG has one with:\n%s", used)
	}

	host := cmp.Or(os.Getenv("GIT_HOST"), p.run("", `kubectl get nodes -o jsonpath='{.items[0].status.addresses[?(@.type=="InternalIP")].address}'`))
	p.host = host
	address := net.JoinHostPort(host, "0")
	p.values = gitserver.Start(t, gitserver.Options{Address: address, User: "otomi-admin", Password: password})
	p.values.Commit(t, "Start", map[string]string{"env/settings/otomi.yaml": fmt.Sprintf(settings, p.values.URL)})
	p.charts = gitserver.Start(t, gitserver.Options{Address: address})
	p.charts.Git(t, "tag", "v1.0.0", p.charts.Commit(t, "Start", map[string]string{
		"charts/web/Chart.yaml": "apiVersion: v2\nname: web\nversion: 1.0.0\n", "charts/web/values.schema.json": schema,
	}))
	p.env = append(p.env, "VALUES="+p.values.URL, "NO_PROXY="+host+","+os.Getenv("NO_PROXY"), "GIT_CONFIG_COUNT=1", "GIT_CONFIG_KEY_0=credential.helper",
		"GIT_CONFIG_VALUE_0=!printf 'username=otomi-admin\\npassword="+password+"\\n'; :")

	t.Cleanup(func() {
		if t.Failed() {
			out, _ := p.try("", "kubectl get pods -A; "+controllerLogs+"; kubectl apl status")
			t.Log(out)
		}
		p.run("", `for instance in $(kubectl get applicationinstances -n otomi -o name); do
				kubectl patch -n otomi $instance --type merge -p '{"metadata": {"finalizers": null}}'
			done
			kubectl apl webhook manifests --instances --image "$IMAGE" | kubectl delete --ignore-not-found --wait=false -f -
			kubectl delete --ignore-not-found clusterrole,clusterrolebinding apl-controller
			kubectl delete --ignore-not-found --wait=false -f "$REPO/testdata/crds/argoproj.yaml"
			kubectl delete --ignore-not-found --wait=false namespace `+namespaces)
	})
	p.run("", `kubectl apply --server-side -f "$REPO/testdata/crds/argoproj.yaml" -f "$REPO/hack/pods/testdata/platform.yaml"
		kubectl create secret generic apl-git-config -n apl-secrets --from-literal repoUrl="$VALUES" --from-literal branch=main \
			--from-literal email=pipeline@cluster.local --from-literal username=otomi-admin --from-literal password=`+password)
	p.await("kubectl get applications.argoproj.io,appprojects.argoproj.io")
	p.run(fmt.Sprintf(rootApp, p.values.URL), "kubectl apply -f -")
	return p
}

// in returns the platform for a subtest.
func (p *platform) in(t *testing.T) *platform {
	sub := *p
	sub.t = t
	return &sub
}

// manual returns the first command on a page of the manual that matches a pattern, with the image under test.
func (p *platform) manual(page, pattern string) string {
	p.t.Helper()
	text, err := os.ReadFile(filepath.Join("../../docs/guide", page))
	line := regexp.MustCompile(`(?m)^` + pattern + `.*`).Find(text)
	if line == nil {
		p.t.Fatalf("%s has no command like %s (%v)", page, pattern, err)
	}
	return strings.NewReplacer("registry.example.com/apl-webhook:v1", `"$IMAGE"`,
		"registry.example.com/apl-webhook,image.tag=v1", `"${IMAGE%:*}",image.tag="${IMAGE##*:}"`).Replace(string(line))
}

// install runs a command, and waits until only the new pods of a Deployment are left.
func (p *platform) install(name, command string) {
	p.t.Helper()
	if out := p.run("", command); strings.Contains(out, "Warning") {
		p.t.Errorf("the install has a warning:\n%s", out)
	}
	p.run("", "kubectl rollout status --timeout 3m -n "+name+" deployment/"+name)
	p.await("! kubectl get pods -n " + name + " --no-headers | grep -v Running")
}

func (p *platform) operatorApplies(release, values string) {
	p.t.Helper()
	p.run(fmt.Sprintf(inline, release, p.charts.URL, values), operatorApply)
}

func (p *platform) awaitFile(file, text string) {
	p.t.Helper()
	p.await(fmt.Sprintf("git --git-dir %q show main:env/values/shop/%s | grep %q", p.values.Dir, file, text))
}

// checkLog fails if the controller has logged an error, or a line that matches unwanted.
func (p *platform) checkLog(unwanted string) {
	p.t.Helper()
	log := p.run("", controllerLogs+" | grep -v 'leases.*has been modified'") // Two replicas can race for the Lease.
	if p.t.Log(log); !strings.Contains(log, `"pushed"`) || regexp.MustCompile(unwanted+`|"level":"ERROR"`).MatchString(log) {
		p.t.Errorf("the controller's log must have a push, no error, and nothing like %s", unwanted)
	}
}

func (p *platform) try(input, script string) (string, error) {
	ctx, cancel := context.WithTimeout(context.Background(), 4*time.Minute) // also runs after the test's context has ended
	defer cancel()
	cmd := exec.CommandContext(ctx, "sh", "-ec", script)
	cmd.Dir, cmd.Env, cmd.Stdin, cmd.WaitDelay = p.dir, p.env, strings.NewReader(input), time.Second
	out, err := cmd.CombinedOutput()
	return strings.TrimSpace(string(out)), err
}

func (p *platform) run(input, script string) string {
	p.t.Helper()
	out, err := p.try(input, script)
	if err != nil {
		p.t.Fatalf("%s: %v\n%s", script, err, out)
	}
	return out
}

// await repeats a script until it succeeds.
func (p *platform) await(script string) {
	p.t.Helper()
	for end := time.Now().Add(2 * time.Minute); time.Now().Before(end); time.Sleep(time.Second) {
		if _, err := p.try("", script); err == nil {
			return
		}
	}
	p.run("", script)
}
