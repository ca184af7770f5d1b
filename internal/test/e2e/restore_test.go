//go:build e2e && long

package e2e

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	networkingv1 "k8s.io/api/networking/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubectl-apl/kubectl-apl/internal/cluster"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/test/gitserver"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/clusterguard"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

const (
	lostDomain, lostRepo = "apl.example.test", "https://git.apl.example.test/otomi/values.git"
	databaseSettings     = "env/databases/wiki.yaml"
)

// TestRestore follows docs/guide/restore.md, from the repo of a lost cluster onto an empty API server (cases RA2 and RA3).
// It then restores one database there.
func TestRestore(t *testing.T) {
	inParallel(t)
	u := startAfterLoss(t)
	defer u.logApplicationsIfFailed()

	// The steps before the installation need no cluster.
	u.run(`cd values; sed -i s/` + lostDomain + `/restored.example.test/ env/settings/cluster.yaml
		echo 'spec: {recovery: {source: backup}}' >` + databaseSettings + `; git commit -qam 'Prepare the restore'
		git remote set-url origin ` + u.git.Dir)
	u.writeHelmfileOutput()
	out := u.run("cd values; KUBECONFIG=none kubectl-apl reconcile --restore --releases ../releases.json --managed ../managed --charts ../platform" +
		" --values-repo-url " + u.git.URL + " --push")
	u.check(contains(out, "persistence.size: StatefulSet db is created without this override"))

	configMaps := u.record(u.Dynamic.Resource(corev1.SchemeGroupVersion.WithResource("configmaps")).Namespace("docs"), metav1.ListOptions{})
	ingresses := u.record(u.Dynamic.Resource(networkingv1.SchemeGroupVersion.WithResource("ingresses")), metav1.ListOptions{})
	u.installInRecoveryMode()
	u.eventually(func() error { // The root app has brought the controller back.
		_, err := u.Client.AppsV1().Deployments("apl-controller").Get(t.Context(), "apl-controller", metav1.GetOptions{})
		return err
	})
	u.run("mkdir work tmp")
	u.startController("")
	defer u.logControllerIfFailed()
	u.reaches("docs", "wiki", "--search=true")

	u.fixRootApp()
	u.aplSays("status", 1, "the API server refuses StatefulSet db", "replace the object")
	u.behindAre(1)
	u.check(u.Client.AppsV1().StatefulSets("docs").Delete(t.Context(), "db", metav1.DeleteOptions{PropagationPolicy: new(metav1.DeletePropagationOrphan)}))
	u.aplSays("status", 0)
	u.behindAre(0)
	set, err := u.Client.AppsV1().StatefulSets("docs").Get(t.Context(), "db", metav1.GetOptions{})
	u.check(err)
	u.check(contains(set.Spec.VolumeClaimTemplates[0].Spec.Resources.Requests.Storage().String(), "20Gi"))

	var everSeen string
	for _, event := range slices.Concat(configMaps(), ingresses()) {
		everSeen += field(event.Object.(*unstructured.Unstructured), "data") + field(event.Object.(*unstructured.Unstructured), "spec") + "\n"
	}
	u.check(errors.Join(contains(everSeen, "bootstrap recovery"), contains(everSeen, "wiki.restored.example.test")))
	if strings.Contains(everSeen, "initdb") || strings.Contains(everSeen, lostDomain) {
		t.Errorf("an object has had an old setting:\n%s", everSeen)
	}

	u.restoreOneDatabase()
}

// TestReinstall installs a moved platform again, without preparing its repo. The guard has to keep git's old values away.
// The webhook enforces, and is not ready until the end.
func TestReinstall(t *testing.T) {
	t.Parallel()
	for name, takeNewValues := range map[string]func(*unattended){
		"Command": func(u *unattended) { u.run("cd values; kubectl-apl reconcile --push --wait --charts ../platform") },
		"Controller": func(u *unattended) {
			// The guard also keeps the root app from installing our chart. So the webhook's configuration precedes the root app's writes.
			u.Install(u.t, []byte(u.chartApplication(u.charts.URL)))
			u.awaitChart()
			u.run("mkdir work tmp")
			u.startController("")
		},
	} {
		t.Run(name, func(t *testing.T) {
			inParallel(t)
			reinstall(t, takeNewValues)
		})
	}
}

func reinstall(t *testing.T, takeNewValues func(*unattended)) {
	t.Helper()
	u := startAfterLoss(t)
	defer u.logApplicationsIfFailed()
	u.write("values/"+layout.GuardFile, string(clusterguard.Text("5b1f0c52-6a0e-4f5e-9d53-0c1d2e3f4a5b")))
	u.write("values/env/values/docs/db/values.custom.yaml", "config: {appendonly: 'yes'}\n")
	u.run(`cd values; echo 'spec: {recovery: {source: backup}}' >` + databaseSettings + `; git add -A; git commit -qm 'Recover the database'
		git remote set-url origin ` + u.git.Dir + "; git push -qu origin main")

	configMaps := u.record(u.Dynamic.Resource(corev1.SchemeGroupVersion.WithResource("configmaps")).Namespace("docs"), metav1.ListOptions{})
	u.installInRecoveryMode()
	const refused = "Action needed: " + clusterguard.OtherCluster
	u.eventually(func() error { // Without a clone, only the root app's own error tells.
		out, _ := u.command("kubectl-apl status").Output()
		return contains(string(out[:min(len(out), len(refused))]), refused)
	})
	u.aplSays("status", 1, "exit 1: "+refused, "kubectl apl reconcile --push")
	for _, name := range []string{"docs-db", "docs-wiki"} {
		if sources := field(u.app(name), "spec", "sources"); sources != "" {
			t.Fatalf("%s reads git's old values: %s", name, sources)
		}
	}

	takeNewValues(u)
	u.reaches("docs", "wiki", "--search=true")
	var everSeen string
	u.eventually(func() error {
		for _, event := range configMaps() {
			everSeen += field(event.Object.(*unstructured.Unstructured), "data") + "\n"
		}
		return errors.Join(contains(everSeen, "appendonly yes"), contains(everSeen, "bootstrap recovery"))
	})
	if strings.Contains(everSeen, "initdb") {
		t.Errorf("the database has had its old setting:\n%s", everSeen)
	}
	u.awaitChart()
	u.webhook.wantDown()
	u.webhook.start()
}

// startAfterLoss starts an empty cluster, beside the repo of a lost one.
func startAfterLoss(t *testing.T) *unattended {
	t.Helper()
	u := &unattended{
		git:    gitserver.Start(t, gitserver.Options{User: "otomi-admin", Password: gitPassword}),
		charts: gitserver.Start(t, gitserver.Options{}),
	}
	u.platform = newPlatform(t)
	u.showVersion()
	u.makeLostRepo()
	return u
}

// fixRootApp runs the commands that status prints for root-app-stalls.
func (u *unattended) fixRootApp() {
	if status := u.apl("status"); strings.Contains(status, "root-app-stalls") != u.canStall() {
		u.t.Fatalf("status has the wrong advice for Argo CD %s:\n%s", u.version, status)
	}
	u.eventually(func() error {
		status := u.apl("status")
		if !strings.Contains(status, "root-app-stalls") {
			return nil
		}
		u.runWithKubectl(strings.Join(printedPatch.FindAllString(status, -1), "\n"))
		return errors.New("status still warns after its fix:\n" + status)
	})
}

// runWithKubectl runs shell commands in the clone, with the kubectl that KUBECTL names.
func (u *unattended) runWithKubectl(commands string) string {
	u.t.Helper()
	if os.Getenv("KUBECTL") == "" {
		u.t.Fatal("KUBECTL is not set; run make test-e2e")
	}
	return u.run("cd values; kubectl() { " + finding.ShellQuote(os.Getenv("KUBECTL")) + ` "$@"; }` + "\n" + commands)
}

// makeLostRepo leaves in values/ the repo of a moved platform: two apps with overrides, and our chart as the manual installs it.
func (u *unattended) makeLostRepo() {
	u.webhook = u.newWebhookPod()
	u.webhook.copyChart("platform")
	u.Install(u.t, []byte(clusterCRD))
	u.write("platform/charts/keyval/templates/cluster.yaml", clusterTemplate)
	u.run("rm values/.apl.yaml; mkdir values/env/databases; echo 'spec: {}' >values/" + databaseSettings)
	u.commit()
	u.run("git -C platform tag v1; git -C platform push -q --tags " + u.charts.Dir + " main")

	u.operator.derive = u.deriveValues
	var live []any
	for _, release := range [][2]string{{"wiki", "wiki"}, {"db", "keyval"}} {
		id := app.ID{Namespace: "docs", Release: release[0]}
		made := argocd.Made(id, u.charts.URL, "charts/"+release[1], "refs/tags/"+firstVersion).Object()
		values.Put(made, values.Path{}.Key("spec").Key("syncPolicy").Key("automated").Key("selfHeal"), true)
		own := &unstructured.Unstructured{}
		u.check(own.UnmarshalJSON([]byte(phrase.JSON(made))))
		u.operator.releases = append(u.operator.releases, own)
		derived, err := u.deriveValues(u.t.Context(), "main", id.Name())
		u.check(err)
		kubefields.NestedMap(made, "spec", "source", "helm")["values"] = phrase.JSON(derived)
		live = append(live, made)
	}
	u.write("live.json", phrase.JSON(map[string]any{"apiVersion": "v1", "kind": "List", "items": live}))

	u.run("cd values; kubectl-apl migrate -f ../live.json --charts ../platform --backup none --values-revision main --values-repo-url " + lostRepo)
	u.write("values/"+applicationFile("apl"), u.chartApplication(u.charts.URL))
	u.write("values/env/values/docs/db/values.custom.yaml", "persistence: {size: 20Gi}\n")
	u.write("values/env/values/docs/wiki/values.custom.yaml", "search: {enabled: true}\n")
	u.run("cd values; git add -A; git commit -qm 'Override values'; kubectl-apl validate --charts ../platform")
}

// deriveValues stands for the platform's templates: the wiki has the domain, and the database its way to start.
func (u *unattended) deriveValues(ctx context.Context, commit, name string) (map[string]any, error) {
	cluster, errCluster := u.operator.settings(ctx, commit, "env/settings/cluster.yaml")
	database, errDatabase := u.operator.settings(ctx, commit, databaseSettings)
	derived := map[string]any{"ingress": map[string]any{"hosts": []any{map[string]any{"host": fmt.Sprint("wiki.", cluster["domainSuffix"])}}}}
	switch {
	case name == "docs-db" && database["recovery"] != nil:
		derived = map[string]any{"config": map[string]any{"bootstrap": "recovery"}}
	case name == "docs-db":
		derived = map[string]any{"config": map[string]any{"bootstrap": "initdb"}}
	}
	postgres, errPostgres := u.operator.settings(ctx, commit, clusterSettings)
	if name == "docs-db" {
		derived["clusterSpec"] = map[string]any{"bootstrap": bootstrapOf(postgres)}
	}
	return derived, errors.Join(errCluster, errDatabase, errPostgres)
}

// writeHelmfileOutput writes what helmfile would compute from the clone's settings.
func (u *unattended) writeHelmfileOutput() {
	u.operator.repo = filepath.Join(u.dir, "values/.git")
	u.run("mkdir managed")
	var releases []any
	for _, release := range u.operator.releases {
		releases = append(releases, map[string]any{
			"name": field(release, "spec", "source", "helm", "releaseName"), "namespace": "docs", "enabled": true, "installed": true,
			"chart": "../" + field(release, "spec", "source", "path"),
		})
		derived, err := u.deriveValues(u.t.Context(), "main", release.GetName())
		u.check(err)
		u.write("managed/"+release.GetName()+".yaml", phrase.JSON(derived))
	}
	u.write("releases.json", phrase.JSON(releases))
}

// installInRecoveryMode does what the platform's installer does. The operator creates the apps inline, and the root app
// only once they have synced.
func (u *unattended) installInRecoveryMode() {
	t := u.t
	for _, name := range []string{"apl-secrets", "apl-operator", "otomi", "docs"} {
		u.Namespace(t, name)
	}
	u.createSecret("apl-secrets", "apl-git-config", nil, u.git.Secret())
	u.registerRepo("values-repo")
	u.Install(t, []byte(operatorDeployment))
	u.operator.repo = u.git.Dir
	u.operator.url = u.git.URL
	u.operator.roundEvery = 5 * time.Minute
	u.operator.beforeFolders = func(ctx context.Context) error {
		_, err := cluster.Wait(ctx, u.patience, func() (bool, error) {
			_, errSet := u.Client.AppsV1().StatefulSets("docs").Get(ctx, "db", metav1.GetOptions{})
			_, errIngress := u.Client.NetworkingV1().Ingresses("docs").Get(ctx, "wiki", metav1.GetOptions{})
			return errSet == nil && errIngress == nil, nil
		})
		return err
	}
	var running sync.WaitGroup
	t.Cleanup(running.Wait)
	running.Go(func() { u.operator.run(t.Context(), func(err error) { t.Errorf("apl-operator: %v", err) }) })
}
