//go:build apiserver

package instances_test

import (
	"fmt"
	"testing"

	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
)

// TestWithEngines has the published CRDs of Flux, Velero and Argo Workflows, and plays their controllers.
func TestWithEngines(t *testing.T) {
	t.Parallel()
	w := start(t)
	w.installCRDs(fluxCRDs, engineCRDs, "testdata")
	w.cluster.Namespace(t, "velero")
	w.run("default", func(w world) {
		// A Backup as earlier versions have put it into the bucket, in a cluster that has no Operation.
		synced := w.delete(w.create(w.object(phrase.JSON(w.ref("Backup", "velero", "synced").Object), `{spec: {}, metadata: {
  finalizers: [ops.vworkspace.io/finalizer], labels: {kubectl-apl/owner-uid: gone}, annotations: {kubectl-apl/owner: shop/nightly}}}`)))
		w.serve("", false)
		w.gone(synced)
		w.run("Flux objects", testFluxObjects)
		w.run("Flux status", testFluxStatus)
		w.run("foreign objects", testForeignObjects)
		w.run("job specs", testJobSpecs)
		w.run("job results", testJobResults)
		w.run("pod security", testPodSecurity)
		w.run("pod states", testPodStates)
		w.run("sidecars", testSidecars)
		w.run("restore", testRestore)
		w.run("restore by name", testRestoreByName)
		w.run("Backup from the bucket", testBackupFromBucket)
		w.run("restored Operation", testRestoredOperation)
		w.run("template restrictions", testTemplateRestrictions)
		w.run("Flux stops early", testFluxStopsEarly)
		w.run("Flux gives up", testFluxGivesUp)
		w.run("restored instance", testRestoredOnFlux)
		w.run("chart name", testChartName)
		w.run("deadline", testUpgradeDeadline)
		w.run("deletion", testOperationDeletion)
		w.run("conflicts", testConflicts)
		w.run("upgrade", testUpgrade)
	})
	w.run("argocd", func(w world) {
		stop := w.serve("argocd", false)
		w.run("objects", testArgoObjects)
		w.run("status", testArgoStatus)
		w.run("names", testArgoNames)
		w.run("ownership", testArgoOwnership)
		w.run("warnings", testArgoWarnings)
		w.run("kept objects", testKeptObjects)
		w.run("stored values", testStoredConfigMap)

		// A release stays with its engine, and --cluster-releases lifts the limits of both.
		i := w.create(w.managed())
		w.application(i)
		stop()
		w.serve("flux", true)
		_, project := w.application(w.patch(i, fromOCI))
		w.has(project, "spec.clusterResourceWhitelist", `[{group: "*", kind: "*"}]`)
		w.gone(w.ref("HelmRelease", w.ns, "web"))
		w.run("cluster releases", func(w world) { w.has(w.release(w.create(w.managed())), "spec.serviceAccountName", "null") })
		w.run("Flux before 2.5", testOldFlux)
	})
}

const (
	installing  = "Reconciling/Installing"
	upgrading   = "Reconciling/Upgrading"
	ready       = "Ready/HelmReleaseReady"
	failed      = "Degraded/HelmReleaseFailed"
	unreachable = "Degraded/ChartUnreachable"
	exists      = "Blocked/ObjectExists"
)

func (w world) release(i *object) *object {
	w.Helper()
	w.has(w.becomes(i, installing), "status.helmReleaseRef", `{name: web, namespace: $NS}`)
	return w.ref("HelmRelease", w.ns, "web")
}

// fluxSays sets Ready for the present spec.
func (w world) fluxSays(o *object, status, reason, message string) {
	w.Helper()
	w.check(w.read(o))
	w.report(o, fmt.Sprintf(`conditions: [{type: Ready, status: %q, reason: %s, message: %q, observedGeneration: %d, lastTransitionTime: %s}]`,
		status, reason, message, o.GetGeneration(), sometime))
}

func testFluxObjects(w world) {
	const common = `{interval: 10m0s, releaseName: web, serviceAccountName: vworkspace-release,
  install: {remediation: {retries: 3}, disableTakeOwnership: true}, upgrade: {remediation: {retries: 3}, disableTakeOwnership: true}, `
	i, repository, registry := w.create(w.managed()), w.ref("HelmRepository", w.ns, "web"), w.ref("OCIRepository", w.ns, "web")
	release := w.release(i)
	w.has(release, "spec", common+`values: {replicas: 1},
  chart: {spec: {chart: shop, version: 1.0.0, sourceRef: {kind: HelmRepository, name: web}}}}`)
	w.has(repository, "spec", `{interval: 10m0s, url: "https://charts.example.test", provider: generic}`)

	w.patch(w.patch(i, fromOCI), `spec: {chart: {version: 1.0.0+b}}`)
	w.has(w.release(w.patch(i, fromSecret)), "spec", common+`chartRef: {kind: OCIRepository, name: web}, valuesFrom: [{kind: Secret, name: web, valuesKey: v.yaml}]}`)
	w.has(registry, "spec", `{interval: 10m0s, url: "oci://registry.example.test/charts/shop", ref: {tag: 1.0.0_b},
  layerSelector: {mediaType: application/vnd.cncf.helm.chart.content.v1.tar+gzip, operation: copy}}`)
	w.gone(repository)
	w.run("configMapRef", func(w world) {
		w.has(w.release(w.create(w.managed(fromConfigMap))), "spec.valuesFrom", `[{kind: ConfigMap, name: web, valuesKey: v.yaml}]`)
	})

	w.patch(release, `spec: {serviceAccountName: null}`)
	w.await(func() error {
		w.check(w.read(release))
		return contains(at(release, "spec.serviceAccountName"), "vworkspace-release")
	})
	w.fluxSays(release, "False", "InstallFailed", "bad value "+password)
	if contains(w.becomes(i, failed), password) == nil {
		w.Error("the status quotes a value of the Secret")
	}
	w.fluxSays(release, "False", "UpgradeFailed", password+`: Unable to continue with update: Secret "db-login" in namespace "shop" exists and `+
		`cannot be imported into the current release: invalid ownership metadata; label validation error: missing key "app.kubernetes.io/managed-by"`)
	w.check(contains(w.becomes(i, exists), "would overwrite Secret shop/db-login, which"))
	if contains(i, password) == nil {
		w.Error("the status quotes a value of the Secret")
	}
	w.uninstalls(i, w.patch(release, hold), registry)
}

// uninstalls deletes an instance, which waits for its release. So does what the release depends on.
func (w world) uninstalls(i, release, base *object) {
	w.Helper()
	w.becomes(w.delete(i), "Deleting/Deleting")
	w.has(base, "metadata.deletionTimestamp", "null")
	w.gone(w.patch(release, letGo), base, i)
}

func testFluxStatus(w world) {
	i, source := w.create(w.managed(fromOCI)), w.ref("OCIRepository", w.ns, "web")
	release := w.release(i)
	for _, step := range []struct {
		of                            *object
		status, reason, message, want string
	}{
		{source, "False", "OCIArtifactPullFailed", "no such host", unreachable},
		{source, "True", "Succeeded", "", installing},
		{release, "False", "SourceNotReady", "HelmChart 'a/b' is not ready: invalid chart reference", unreachable},
		{release, "False", "SourceNotReady", "HelmChart 'a/b' is not ready: latest generation of object has not been reconciled", installing},
		{release, "False", "InstallFailed", "timed out", failed},
		{release, "Unknown", "Progressing", "", installing},
		{release, "True", "InstallSucceeded", "installed", ready},
	} {
		w.fluxSays(step.of, step.status, step.reason, step.message)
		if w.becomes(i, step.want); step.want != installing {
			w.check(contains(at(i, "status"), step.message))
		}
	}
	// What Flux has said of an earlier version, or of earlier values, does not count.
	w.report(release, "lastAttemptedRevision: 1.0.0+abc")
	w.becomes(w.patch(i, `spec: {chart: {version: 2.0.0}}`), upgrading)
	w.has(i, "status.lastAppliedChart.version", "1.0.0")
	w.report(release, "lastAttemptedRevision: 2.0.0+def")
	w.has(w.becomes(i, ready), "status.lastAppliedChart", phrase.JSON(at(i, "spec.chart")))
	w.becomes(w.patch(i, `spec: {values: {inline: {replicas: null}}}`), upgrading)
}

func testForeignObjects(w world) {
	for kind, spec := range map[string]string{
		"HelmRelease":    `spec: {interval: 1m, chartRef: {kind: OCIRepository, name: theirs}}`,
		"HelmRepository": `spec: {url: "https://theirs.example.test"}`,
	} {
		w.run(kind, func(w world) { w.leavesAlone(w.create(w.object(phrase.JSON(w.ref(kind, w.ns, "web").Object), spec))) })
	}
}

// leavesAlone creates and deletes an instance that would need the name of an existing object.
func (w world) leavesAlone(foreign *object) {
	w.Helper()
	w.check(w.read(foreign))
	w.gone(w.delete(w.becomes(w.create(w.managed(`metadata: {name: second}`)), "Blocked/NameConflict")))
	w.has(foreign, "metadata.resourceVersion", phrase.JSON(foreign.GetResourceVersion()))
}

func (w world) application(i *object) (application, project *object) {
	w.Helper()
	application = w.ref("Application", "argocd", text(w.becomes(i, installing), "status.helmReleaseRef.name"))
	w.check(w.read(application))
	return application, w.ref("AppProject", "argocd", text(application, "spec.project"))
}

func testArgoObjects(w world) {
	i := w.becomes(w.create(w.managed(fromConfigMap)), "Blocked/MissingValues")
	values := w.create(w.object(`{apiVersion: v1, kind: ConfigMap, data: {v.yaml: "password: ` + password + `"}}`))
	w.becomes(w.poke(i), "Blocked/InvalidValues")
	w.patch(values, `data: {v.yaml: "replicas: 2"}`)
	application, project := w.application(w.poke(i))
	w.check(contains(at(application, "spec.source.helm.values"), "replicas: 2"))
	w.has(project, "spec.destinations", `[{server: "https://kubernetes.default.svc", namespace: $NS}]`)
	w.has(project, "spec.clusterResourceWhitelist", "null")
	w.leavesAlone(application)
	w.uninstalls(i, application, project)

	w.becomes(w.create(w.managed(fromSecret)), "Blocked/SecretRefUnsupported")
	w.gone(application)
	w.ns = "argocd"
	w.becomes(w.create(w.managed()), "Blocked/InvalidSpec")
}

func testArgoNames(w world) {
	for namespace, release := range map[string]string{"a-b": "c", "a": "b-c"} {
		w.ns = namespace
		w.cluster.Namespace(w, namespace)
		application, _ := w.application(w.create(w.managed(`spec: {release: {name: ` + release + `}}`)))
		w.has(application, "spec.destination.namespace", namespace)
	}
}

func testArgoStatus(w world) {
	i := w.create(w.managed())
	application, _ := w.application(i)
	source := "{source: " + phrase.JSON(at(application, "spec.source")) + "}"
	for _, step := range [][2]string{
		{`sync: {status: Unknown, comparedTo: ` + source + `}, conditions: [{type: ComparisonError, message: error fetching chart}]`, unreachable},
		{`conditions: [{type: ComparisonError, message: bad template}]`, failed},
		{`conditions: null, sync: {status: OutOfSync}`, installing},
		{`operationState: {phase: Failed, syncResult: ` + source + `}`, failed},
		{`operationState: {phase: Succeeded}, sync: {status: Synced}, health: {status: Progressing}`, installing},
		{`health: {status: Degraded}`, failed},
		{`health: {status: Healthy}`, ready},
	} {
		w.report(application, step[0])
		w.becomes(i, step[1])
	}
	w.becomes(w.patch(i, `spec: {chart: {version: 2.0.0}}`), upgrading)
}

// testArgoOwnership plays Argo CD's part in the check for existing objects. internal/test/e2e has the real one.
func testArgoOwnership(w world) {
	const (
		own    = `{version: v1, kind: ConfigMap, namespace: $NS, name: own, status: Synced}`
		theirs = `{version: v1, kind: Secret, namespace: $NS, name: theirs, status: OutOfSync}`
	)
	i := w.create(w.managed())
	application, _ := w.application(i)
	compare := func(resources string) {
		w.check(w.read(application))
		w.report(application, `sync: {status: OutOfSync, comparedTo: {source: `+phrase.JSON(at(application, "spec.source"))+`}}, resources: [`+resources+`]`)
	}
	await := func(path, want string) {
		w.Helper()
		w.await(func() error { w.check(w.read(application)); return contains(at(application, path), want) })
	}
	// answer ends the dry run that asks about one object.
	answer := func(name, phase, finished, result string) {
		w.Helper()
		await("operation.sync.dryRun", "true")
		w.has(application, "spec.syncPolicy.automated", "null")
		if about := at(application, "operation.sync.resources").([]any); len(about) != 1 || contains(about, "name:"+name) != nil {
			w.Fatalf("asked about %v, want %s alone", about, name)
		}
		w.patch(application, fmt.Sprintf(`{operation: null, status: {operationState: {phase: %s, finishedAt: %q, operation: %s, syncResult: {resources: [%s]}}}}`,
			phase, finished, phrase.JSON(at(application, "operation")), result))
	}
	// refresh is the comparison with which each further check begins.
	refresh := func(resources string) {
		w.Helper()
		await("metadata.annotations", "argocd.argoproj.io/refresh")
		w.has(application, "status.operationState", "null")
		w.has(application, "operation", "null")
		compare(resources)
		w.patch(application, `metadata: {annotations: {argocd.argoproj.io/refresh: null}}`)
	}
	const never, longAgo = "2999-01-01T00:00:00Z", "2000-01-01T00:00:00Z"

	// A dry run that fails proves nothing, and is repeated.
	compare(own)
	answer("own", "Error", longAgo, "")
	refresh(own)
	answer("own", "Succeeded", never, `{kind: ConfigMap, namespace: $NS, name: own, status: PruneSkipped}`)
	await("spec.syncPolicy.automated.selfHeal", "true")
	w.has(application, "status.operationState", "null")

	// A new source waits for the check, which leaves out what was synced before.
	w.becomes(w.patch(i, `spec: {chart: {version: 2.0.0}}`), installing)
	w.has(application, "spec.syncPolicy.automated", "null")
	compare(own + "," + theirs)
	await("operation.sync.manifests", "ConfigMap")
	compare(own) // Argo CD compares with the manifests of the last operation, in place of the chart
	answer("theirs", "Succeeded", never, "")
	answer("theirs", "Succeeded", never, `{kind: Secret, namespace: $NS, name: theirs, message: secret/theirs configured (dry run)}`)
	w.check(contains(w.becomes(i, exists), "Secret "+w.ns+"/theirs"))

	// It stays Blocked while it looks again, and goes on once the object is gone.
	w.report(application, `operationState: {finishedAt: "`+longAgo+`"}`)
	refresh(own + "," + theirs)
	answer("theirs", "Succeeded", never, "")
	await("operation.info", "existing")
	w.check(w.is(i, exists))
	answer("theirs", "Succeeded", never, `{kind: Secret, namespace: $NS, name: theirs, message: secret/theirs created (dry run)}`)
	await("spec.syncPolicy.automated.selfHeal", "true")
	w.becomes(i, installing)
}

// testOldFlux takes a field out of the CRD, so it comes last.
func testOldFlux(w world) {
	crd := w.object(`{apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition, metadata: {name: helmreleases.helm.toolkit.fluxcd.io}}`)
	w.check(w.api.Patch(w.Context(), crd, client.RawPatch(types.JSONPatchType, w.json(
		`[{op: remove, path: /spec/versions/0/schema/openAPIV3Schema/properties/spec/properties/install/properties/disableTakeOwnership}]`))))
	w.await(func() error {
		probe := w.object(phrase.JSON(w.ref("HelmRelease", w.ns, "web").Object), `spec: {install: {disableTakeOwnership: true}}`)
		return contains(w.try(probe), "unknown field")
	})
	w.check(contains(w.becomes(w.create(w.managed()), "Blocked/MissingDependencies"), "2.5 or later"))
}
