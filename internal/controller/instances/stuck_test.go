//go:build apiserver

package instances_test

import "github.com/kubectl-apl/kubectl-apl/internal/model/phrase"

// testTemplateRestrictions has the error of Argo Workflows 4.0.5, which allows arguments beside a template's name.
func testTemplateRestrictions(w world) {
	i, o := w.create(w.placeholder()), w.create(w.operation("Runbook", "template: drain"))
	w.report(w.job(o), `phase: Error,
  message: "fields [PodMetadata ServiceAccountName] are not permitted when using workflowTemplateRef with templateReferencing restriction"`)
	w.check(contains(w.becomes(o, "Failed/Error"), "annotate it with kubectl-apl/template-account=true"))

	w.patch(i, `metadata: {annotations: {kubectl-apl/template-account: "true"}}`)
	w.has(w.job(w.create(w.operation("Runbook", "template: drain"))), "spec", `{workflowTemplateRef: {name: drain}, arguments: {parameters: []}}`)
	w.has(w.job(w.create(w.operation("Runbook", "template: drain, serviceAccountName: db"))), "spec.serviceAccountName", "db")
}

// testFluxStopsEarly has the failures that come before Flux records which version it attempts.
func testFluxStopsEarly(w world) {
	i := w.create(w.managed(fromOCI))
	release := w.release(i)
	w.report(release, "lastAttemptedRevision: 1.0.0+abc")
	w.fluxSays(release, "True", "InstallSucceeded", "")
	w.becomes(i, ready)
	for _, step := range [][3]string{
		{"2.0.0+b", "ChartMutateError", "artifact revision 2.0.0_b does not match chart version 1.9.0"},
		{"3.0.0", "ValuesError", "could not resolve Secret chart values reference"},
	} {
		o := w.create(w.operation("Upgrade", "targetVersion: "+step[0]))
		w.becomes(o, "Running/Running")
		w.becomes(i, upgrading) // the error about the earlier tag does not count
		w.fluxSays(release, "False", step[1], step[2])
		w.becomes(o, "Failed/HelmReleaseFailed")
	}
}

func testFluxGivesUp(w world) {
	i := w.create(w.managed())
	release := w.release(i)
	w.fluxSays(release, "False", "InstallFailed", "no matches for kind Widget")
	w.check(contains(w.becomes(i, failed), "kubectl annotate appinst web -n "+w.ns+" --overwrite kubectl-apl/retry=$(date +%s)"))
	w.patch(i, `metadata: {annotations: {kubectl-apl/retry: "1"}}`)
	w.await(func() error {
		w.check(w.read(release))
		return contains(release.GetAnnotations(), "reconcile.fluxcd.io/requestedAt:1 reconcile.fluxcd.io/resetAt:1")
	})

	w.patch(release, hold)
	w.becomes(w.delete(i), "Deleting/Deleting")
	w.fluxSays(release, "False", "UninstallFailed", "the hook has failed")
	w.await(func() error {
		w.check(w.read(i))
		return contains(i, "which fails: the hook has failed; remove the cause")
	})
	w.gone(w.patch(release, letGo), i)
}

// testRestoredOnFlux has a release whose instance has come back with a new UID.
func testRestoredOnFlux(w world) {
	release := w.create(w.object(phrase.JSON(w.ref("HelmRelease", w.ns, "web").Object), `{spec: {interval: 1m, chartRef: {kind: OCIRepository, name: web}},
  metadata: {labels: {kubectl-apl/owner-uid: earlier}, annotations: {kubectl-apl/owner: $NS/web},
    ownerReferences: [{apiVersion: apps.vworkspace.io/v1alpha1, kind: ApplicationInstance, name: web, uid: earlier, controller: true}]}}`))
	w.leavesAlone(release)
	i := w.create(w.managed())
	w.has(w.release(i), "metadata.uid", phrase.JSON(release.GetUID()))
	w.check(w.read(release))
	if owners := release.GetOwnerReferences(); len(owners) != 1 || owners[0].UID != i.GetUID() {
		w.Errorf("the garbage collector would delete a release with the owners %v", owners)
	}
	w.gone(w.delete(i), release)
}

func testUpgradeDeadline(w world) {
	i := w.create(w.managed())
	o := w.becomes(w.create(w.operation("Upgrade", "targetVersion: 2.0.0, activeDeadlineSeconds: 600")), "Running/Running")
	next := w.becomes(w.create(w.operation("Migration", "image: x, hookName: db")), "Blocked/ConflictingOperation")
	w.report(o, `startedAt: "2000-01-01T00:00:00Z"`)
	w.check(contains(w.becomes(o, "Failed/DeadlineExceeded"), "after 600 seconds"))
	w.has(i, "spec.chart.version", "2.0.0")
	w.job(next)
}

func testChartName(w world) {
	const refusal = "spec.chart.name: cannot be changed"
	var warnings lines
	w = w.as("", &warnings)
	i := w.create(w.managed(`spec: {chart: {name: shpo}}`))
	release := w.release(i)
	w.answers(w.tryPatch(i, toManaged), refusal) // it may be half installed
	w.fluxSays(release, "False", "SourceNotReady", "HelmChart 'a/b' is not ready: invalid chart reference")
	w.becomes(w.patch(w.becomes(i, unreachable), toManaged), installing)
	w.check(contains(&warnings, "spec.chart.name: another chart deletes"))

	w.fluxSays(release, "True", "InstallSucceeded", "")
	w.answers(w.tryPatch(w.becomes(i, ready), `spec: {chart: {name: other}}`), refusal)
	w.answers(w.tryPatch(i, `spec: {chart: {url: "https://mirror.example.test", name: stable/shop}}`), "")
	w.fluxSays(release, "False", "ArtifactFailed", "no such host")
	w.answers(w.tryPatch(w.becomes(i, unreachable), `spec: {chart: {name: other}}`), refusal)
	if contains(&warnings, "Argo CD") == nil {
		w.Errorf("a release on Flux gets the warnings %s", &warnings)
	}
}

// testArgoWarnings has the warning whose truth internal/test/e2e shows.
func testArgoWarnings(w world) {
	for _, o := range []*object{w.managed(), w.operation("Upgrade", "targetVersion: 2.0.0")} {
		var warnings lines
		w.as("", &warnings).create(o)
		w.check(contains(&warnings, "lookup finds nothing"))
	}
}

// testStoredConfigMap has values that reached the Application before a rule called them a secret.
func testStoredConfigMap(w world) {
	const old = "password: " + password
	values, i := w.create(w.object(`{apiVersion: v1, kind: ConfigMap, data: {v.yaml: "replicas: 1"}}`)), w.create(w.managed(fromConfigMap))
	application, _ := w.application(i)
	w.patch(values, `data: {v.yaml: "`+old+`"}`)
	w.becomes(w.poke(i), "Blocked/InvalidValues")
	w.patch(application, `spec: {source: {helm: {values: "`+old+`"}}}`)
	w.becomes(i, installing)
}
