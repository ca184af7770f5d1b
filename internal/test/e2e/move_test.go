//go:build e2e

package e2e

import (
	"errors"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/yaml"

	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
)

const (
	migrate  = "kubectl-apl migrate --repo values --releases platform/releases.json --managed platform/managed --charts platform"
	handOver = "kubectl-apl migrate --artifacts --repo values --timeout 2m"
)

// TestMove moves one platform to git and back, by each of the ways that the manual shows.
func TestMove(t *testing.T) {
	inParallel(t)
	p := newPlatform(t)
	p.showVersion()
	p.run(argoChart)
	p.commit()
	p.deploy("file://" + p.dir + "/platform")
	p.stage("Apps", (*platform).moveApps)
	p.stage("Artifacts", (*platform).moveArtifacts)
	p.stage("Admission", (*platform).admission)
}

// moveApps follows docs/guide/move.md while the operator keeps running. It refreshes and patches no Application.
func (p *platform) moveApps() {
	inClone := func(commands string) string { return p.run("cd values; " + commands) }
	setLimit := func(cpu string) {
		p.console(`printf 'kind: AplApp\nmetadata: {name: wiki}\nspec: {enabled: true, resources: {limits: {cpu: ` + cpu + `}}}\n' >env/apps/wiki.yaml`)
	}
	limit := func(cpu string) error {
		return contains(field(p.objects()["Deployment docs/wiki"], "spec", "template"), "cpu:"+cpu)
	}
	const upgraded = "ConfigMap docs/wiki-upgraded"
	p.installArgoApp()
	before := p.objects()

	if plan := inClone("kubectl-apl migrate --dry-run"); strings.Contains(plan, "--fix-root-app") != p.canStall() {
		p.t.Errorf("the plan has the wrong advice for Argo CD %s", p.version)
	}
	moving := inClone("kubectl-apl migrate --push --wait" + p.againstStall())
	p.check(contains(moving, "waiting for Argo CD: "))
	p.check(contains(moving, " moved and synced"))
	if advice := regexp.MustCompile(`(?m)^waiting for .*(check that|run kubectl).*`).FindString(moving); advice != "" {
		p.t.Errorf("a healthy wait gives advice: %s", advice)
	}
	if p.canStall() {
		p.wantRemedyFirst()
		delete(before, "ConfigMap argocd/argocd-cm")
	}
	p.check(contains(inClone("kubectl-apl migrate --push --wait"), "Nothing to do"))
	inClone("kubectl-apl status")
	p.check(contains(field(p.app("observe-telemetry"), "spec", "sources"), "values.custom.yaml"))
	p.unchanged(before)

	setLimit("750m")
	p.check(limit("500m")) // the operator no longer reaches the workload
	inClone("git pull -q; kubectl-apl reconcile --push --wait")
	p.check(limit("750m"))

	p.run(`cd platform; printf 'apiVersion: v1\nkind: ConfigMap\nmetadata: {name: wiki-upgraded}\n' >charts/wiki/templates/upgraded.yaml
		git add -A; git commit -qm Upgrade; git tag v7.0.0`)
	p.console("sed -i.old s/v6.6.0/v7.0.0/ env/settings/otomi.yaml; rm env/settings/otomi.yaml.old")
	inClone("git pull -q; kubectl-apl reconcile --push --wait")
	inClone("kubectl-apl status")
	p.waitUntilSynced() // the apps that are still inline
	moved := p.objects()
	if moved[upgraded] == nil {
		p.t.Fatalf("the upgrade has not created %s", upgraded)
	}

	inClone("kubectl-apl rollback --push --yes")
	p.staysInline()
	p.unchanged(moved) // the chart is still the upgraded one
	setLimit("500m")
	p.eventually(func() error { return limit("500m") })
	p.waitUntilSynced()
	p.staysInline()
	p.survivors(moved)
	p.t.Logf("%d objects have kept their uid", len(p.survivors(before)))

	// The root app has let go: it does not bring back an app that the operator deletes.
	p.console(`printf 'kind: AplApp\nmetadata: {name: edge-crds}\nspec: {enabled: false}\n' >env/apps/edge-crds.yaml`)
	p.eventually(func() error {
		if _, err := p.apps.Get(p.t.Context(), "edge-router-edge-crds", metav1.GetOptions{}); !apierrors.IsNotFound(err) {
			return errors.Join(errors.New("the disabled app is still there"), err)
		}
		return nil
	})
	p.console("git revert --no-commit HEAD")
	p.waitUntilSynced()
	p.uninstallArgoApp()
}

// argoChart writes a chart that deploys argocd-cm from configs.cm, as Argo CD's own chart does.
const argoChart = `mkdir -p platform/charts/argocd/templates; cd platform/charts/argocd
	echo '{apiVersion: v2, name: argocd, version: 1.0.0}' >Chart.yaml
	printf 'apiVersion: v1\nkind: ConfigMap\ndata: {{ toJson .Values.configs.cm }}\n' >templates/cm.yaml
	echo 'metadata: {name: argocd-cm, labels: {app.kubernetes.io/part-of: argocd}}' >>templates/cm.yaml`

const argoApp = "argocd-argocd"

// installArgoApp gives the platform a self-healing app that owns the compare options, so that a patch would not last.
func (p *platform) installArgoApp() {
	p.operator.change(func() {
		app := p.operator.release("docs-wiki").DeepCopy()
		app.SetName(argoApp)
		app.SetFinalizers(nil) // argocd-cm must outlive the app.
		p.set(app, "argocd", "spec", "destination", "namespace")
		p.set(app, "charts/argocd", "spec", "source", "path")
		const values = `configs: {cm: {application.resourceTrackingMethod: annotation, resource.compareoptions: "ignoreAggregatedRoles: true"}}`
		p.set(app, map[string]any{"releaseName": "argocd", "values": values}, "spec", "source", "helm")
		p.operator.releases = append(p.operator.releases, app)
	})
	p.waitForRound(time.Now())
	p.waitUntilSynced()
}

// uninstallArgoApp leaves the platform with the releases of its recorded helmfile output.
func (p *platform) uninstallArgoApp() {
	p.operator.change(func() {
		p.operator.releases = slices.DeleteFunc(p.operator.releases, func(app *unstructured.Unstructured) bool { return app.GetName() == argoApp })
	})
	p.check(p.apps.Delete(p.t.Context(), argoApp, metav1.DeleteOptions{}))
	if p.canStall() {
		p.console("git rm -q env/apps/argocd.yaml")
	}
}

// wantRemedyFirst fails the test unless argocd-cm has the remedy, and was last written before the root app was created.
func (p *platform) wantRemedyFirst() {
	p.t.Helper()
	settings, err := p.Client.CoreV1().ConfigMaps("argocd").Get(p.t.Context(), "argocd-cm", metav1.GetOptions{})
	p.check(err)
	p.check(contains(settings.Data["resource.compareoptions"], "ignoreAggregatedRoles: true\nignoreResourceStatusField: none"))
	created := p.app(argocd.RootApp).GetCreationTimestamp()
	for _, write := range settings.ManagedFields {
		if created.Before(write.Time) {
			p.t.Errorf("%s wrote argocd-cm at %s, after the root app was created at %s", write.Manager, write.Time, created)
		}
	}
}

// moveArtifacts follows the path with a paused operator, and rolls back from the backup, the cluster first.
func (p *platform) moveArtifacts() {
	p.pauseOperator()
	p.patchSettings("data: {resource.compareoptions: null}") // here, bootstrap keeps the root app from stalling
	for _, app := range p.operator.releases {                // as newer operators do
		p.patch(app.GetName(), `{"metadata":{"annotations":{"`+argocd.RefreshPaths+`":"."}}}`)
	}
	p.run("git -C values pull -q; " + migrate + " --all --backup backup.yaml")
	before := p.objects()

	p.run(handOver + " --hold")
	p.run("git -C values push -q") // no refresh: the hand-over has to wait for Argo CD by itself
	bootstrapped := p.run("kubectl-apl bootstrap --repo values")
	if p.canStall() {
		p.check(contains(bootstrapped, "belongs to field manager apl-operator; bootstrap takes it over"))
	}
	p.run(handOver)
	p.push()
	p.waitUntilSynced()
	p.check(contains(field(p.app("observe-telemetry"), "spec", "sources"), "values.custom.yaml"))
	now := p.objects()
	for name, was := range before {
		switch {
		case strings.HasSuffix(name, "-artifacts"):
			if delete(before, name); now[name] != nil {
				p.t.Errorf("%s is still there", name)
			}
		case strings.Contains(was.GetAnnotations()[argocd.TrackingID], "-artifacts:") && now[name] != nil:
			p.check(contains(now[name].GetAnnotations()[argocd.TrackingID], "gitops-"))
			was.SetResourceVersion(now[name].GetResourceVersion())
		}
	}
	p.unchanged(before)
	p.check(contains(p.run(migrate+" --all"), "Nothing to do"))

	replicas := func() string { return field(p.objects()["Deployment docs/wiki"], "spec", "replicas") }
	original := replicas()
	p.run("kubectl-apl values docs/wiki --repo values --charts platform --set replicas=7 --write")
	p.push()
	p.eventually(func() error { return contains(replicas(), "7") })
	p.run("git -C values revert --no-edit HEAD") // a rollback from the backup would refuse to lose the edit
	p.push()
	p.eventually(func() error { return contains(replicas(), original) })
	p.waitUntilSynced()

	// Auto-sync returns at once. After a plain git push, the root app would sync the commit before the rollback.
	// A comparison that is under way can still start a sync. The refresh ends after it, so the wait sees that sync.
	p.patch(argocd.RootApp, `{"metadata":{"annotations":{"`+argocd.Refresh+`":"normal"}},"spec":{"syncPolicy":{"automated":null}}}`)
	p.waitUntilSynced()
	p.run("kubectl-apl rollback -f backup.yaml --repo values")
	p.run("kubectl-apl rollback -f backup.yaml --repo values --push")
	p.patch(argocd.RootApp, `{"spec":{"syncPolicy":{"automated":{"prune":true,"selfHeal":true}}}}`)
	p.staysInline()
	p.t.Logf("%d objects have kept their uid", len(p.survivors(before)))
}

// patchSettings applies a merge patch, given as YAML, to argocd-cm.
func (p *platform) patchSettings(text string) {
	p.t.Helper()
	patch, err := yaml.YAMLToJSON([]byte(text))
	p.check(err)
	_, err = p.Client.CoreV1().ConfigMaps("argocd").Patch(p.t.Context(), "argocd-cm", types.MergePatchType, patch, metav1.PatchOptions{})
	p.check(err)
}

// staysInline fails the test if an app reads value files once everything is Synced, the root app included.
func (p *platform) staysInline() {
	p.t.Helper()
	p.waitUntilSynced()
	for _, app := range p.list() {
		if strings.Contains(field(&app, "spec", "sources"), "values.custom.yaml") {
			p.t.Errorf("%s is not rolled back", app.GetName())
		}
	}
}

// unchanged fails the test for each deployed object of an earlier state that has been written since.
func (p *platform) unchanged(before map[string]*unstructured.Unstructured) {
	p.t.Helper()
	for name, object := range p.survivors(before) {
		if object.GetKind() != "Application" && object.GetResourceVersion() != before[name].GetResourceVersion() {
			p.t.Errorf("%s has changed", name)
		}
	}
}

// survivors returns the objects of an earlier state as they are now, and fails the test for each that was deleted or
// created again.
func (p *platform) survivors(before map[string]*unstructured.Unstructured) map[string]*unstructured.Unstructured {
	p.t.Helper()
	now, out := p.objects(), map[string]*unstructured.Unstructured{}
	for name, was := range before {
		if object := now[name]; object == nil || object.GetUID() != was.GetUID() || object.GetDeletionTimestamp() != nil {
			p.t.Errorf("%s was deleted", name)
		} else {
			out[name] = object
		}
	}
	return out
}
