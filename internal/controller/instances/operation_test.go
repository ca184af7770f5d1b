//go:build apiserver

package instances_test

import "strings"

const (
	sometime    = `"2026-01-01T00:00:00Z"`
	jobFailed   = `startTime: ` + sometime + `, conditions: [{type: FailureTarget, status: "True"}, {type: Failed, status: "True", message: why}]`
	jobComplete = `startTime: ` + sometime + `, completionTime: ` + sometime +
		`, conditions: [{type: SuccessCriteriaMet, status: "True"}, {type: Complete, status: "True"}]`
	succeeded = "Succeeded/Succeeded"
)

func testJobSpecs(w world) {
	w.create(w.placeholder())
	w.create(w.object(`{apiVersion: snapshot.storage.k8s.io/v1, kind: VolumeSnapshotClass, metadata: {name: fast}, driver: csi.example.test}`))
	for _, test := range [][3]string{
		{"Runbook", `template: drain`, `{workflowTemplateRef: {name: drain}, podMetadata: {labels: {velero.io/exclude-from-backup: "true"}},
  serviceAccountName: vworkspace-operation-runner, arguments: {parameters: []}}`},
		{"Runbook", `workflowTemplate: drain, serviceAccountName: db, workflowTemplateParameters: {node: a, count: 2}`,
			`{workflowTemplateRef: {name: drain}, podMetadata: {labels: {velero.io/exclude-from-backup: "true"}},
  serviceAccountName: db, arguments: {parameters: [{name: count, value: "2"}, {name: node, value: a}]}}`},
		{"Backup", `ttl: 1h, includedNamespaces: [other]`, `{includedNamespaces: [$NS], ttl: 1h, excludedResources: [operations.ops.vworkspace.io]}`},
		{"Backup", `retention: 30d, storageLocation: s3, snapshotVolumes: false, includedResources: [pods], excludedResources: [events]`,
			`{includedNamespaces: [$NS], ttl: 720h, storageLocation: s3, snapshotVolumes: false, includedResources: [pods], excludedResources: [events, operations.ops.vworkspace.io]}`},
	} {
		w.has(w.job(w.create(w.operation(test[0], test[1]))), "spec", test[2])
	}
	backup := w.job(w.create(w.operation("Backup", "csiSnapshotClassName: fast")))
	w.check(contains(backup.GetAnnotations(), "velero.io/csi-volumesnapshot-class_csi.example.test:fast"))
	w.becomes(w.create(w.operation("Backup", "snapshotClassName: none")), "Blocked/DependencyMissing")

	job := w.job(w.create(w.operation("Migration", `hookName: db, image: x, command: [a], args: [b], env: {C: d},
  backoffLimit: 2, activeDeadlineSeconds: 9, ttlSecondsAfterFinished: 0`, "metadata: {name: "+strings.Repeat("long.", 50)+"x}")))
	w.check(contains(job.GetLabels(), "ops.vworkspace.io/hook-name:db"))
	w.check(contains(job.GetOwnerReferences(), "Operation"))
	w.check(contains(job.GetLabels(), "velero.io/exclude-from-backup:true"))
	w.check(contains(at(job, "spec.template.metadata.labels"), "velero.io/exclude-from-backup:true"))
	w.check(contains(at(job, "spec.template.spec.containers"), "args:[b] command:[a] env:[map[name:C value:d]] image:x"))
	for path, want := range map[string]string{"backoffLimit": "2", "activeDeadlineSeconds": "9", "ttlSecondsAfterFinished": "0", "template.spec.restartPolicy": "Never"} {
		w.has(job, "spec."+path, want)
	}
	w.becomes(w.create(w.operation("RunCommand", "image: x, env: {a=b: c}")), "Failed/WriteRefused")
}

func testJobResults(w world) {
	w.create(w.placeholder())
	for _, test := range []struct{ kind, parameters, status, want string }{
		{"RunCommand", "image: x", jobComplete, succeeded},
		{"RunCommand", "image: x", jobFailed, "Failed/Failed"},
		{"Runbook", "template: x", "phase: Succeeded", succeeded},
		{"Runbook", "template: x", "phase: Failed, message: why", "Failed/Failed"},
		{"Runbook", "template: x", "phase: Error, message: why", "Failed/Error"},
		{"Backup", "", "phase: Completed", succeeded},
		{"Backup", "", "phase: PartiallyFailed, failureReason: why", "Failed/PartiallyFailed"},
		{"Backup", "", "phase: FailedValidation, validationErrors: [why]", "Failed/FailedValidation"},
	} {
		o := w.create(w.operation(test.kind, test.parameters))
		job := w.job(o)
		w.report(job, test.status)
		w.has(w.becomes(o, test.want), "status.phase", strings.Split(test.want, "/")[0])
		if at(o, "status.startedAt") == nil || at(o, "status.finishedAt") == nil || test.want != succeeded && contains(at(o, "status"), "why") != nil {
			w.Errorf("a time or the cause is missing: %v", at(o, "status"))
		}
		w.gone(w.delete(o))
		w.has(job, "metadata.finalizers", "null") // and a finished Backup is still there
	}
}

func testRestore(w world) {
	w.create(w.placeholder())
	name := w.backUp("nightly", "Completed").GetName()
	w.run("another tenant", func(w world) {
		w.create(w.placeholder())
		w.backUp("nightly", "Completed")
		w.create(w.object(`{apiVersion: velero.io/v1, kind: Backup, metadata: {name: wide, namespace: velero}, spec: {includedNamespaces: [$NS, other]}}`))
		for _, backup := range []string{name, "wide", "none"} {
			w.becomes(w.create(w.operation("Restore", "backupName: "+backup)), "Blocked/BackupNotFound")
		}
	})
	parameters := "backupName: " + name + ", restorePVs: false, existingResourcePolicy: update, includedResources: [pods]"
	o := w.create(w.operation("Restore", parameters))
	restore := w.job(o)
	w.has(restore, "metadata.namespace", "velero")
	w.has(restore, "spec", "{"+parameters+", includedNamespaces: [$NS], excludedResources: [operations.ops.vworkspace.io]}")
	w.report(restore, "phase: Completed, warnings: 14")
	w.becomes(o, succeeded)
	w.check(contains(at(o, "status"), "Completed: 14 warnings"))
	w.check(contains(at(o, "status"), "velero restore describe "+restore.GetName()))
}

func testOperationDeletion(w world) {
	w.create(w.placeholder())
	for kind, parameters := range map[string]string{"RunCommand": "image: x", "Runbook": "template: x", "Backup": ""} {
		o := w.create(w.operation(kind, parameters, hold))
		job := w.job(o)
		w.delete(o)
		w.gone(job)
		w.await(func() error { w.check(w.read(o)); return contains(at(o, "status.phase"), "Cancelled") })

		// What has started never starts again.
		o = w.create(w.operation(kind, parameters))
		job = w.delete(w.patch(w.job(o), letGo))
		w.becomes(o, "Failed/Deleted")
		w.gone(job, w.delete(o))
	}
}

func testConflicts(w world) {
	const migration, waits = "image: x, hookName: db", "Blocked/ConflictingOperation"
	w.create(w.managed())
	w.create(w.placeholder(`metadata: {name: other}`))
	w.becomes(w.create(w.operation("Migration", migration, needsApproval)), "Blocked/AwaitingApproval") // holds up nobody
	first := w.job(w.create(w.operation("Migration", migration)))
	w.job(w.create(w.operation("Migration", migration, `spec: {targetRef: {name: other}}`)))
	backup := w.backUp("nightly", "Completed")

	restore := w.becomes(w.create(w.operation("Restore", "backupName: "+backup.GetName())), waits)
	w.report(first, jobFailed)
	w.job(restore)
	upgrade := w.becomes(w.create(w.operation("Upgrade", "targetVersion: 2.0.0")), waits)
	w.delete(restore)
	w.becomes(upgrade, "Running/Running")
	w.becomes(w.create(w.operation("Migration", migration)), waits)
}

func testUpgrade(w world) {
	i := w.create(w.managed())
	release := w.release(i)
	w.fluxSays(release, "True", "InstallSucceeded", "")
	w.becomes(i, ready)
	for _, test := range []struct {
		version string
		then    func()
		want    string
	}{
		{"2.0.0", func() { w.fluxSays(release, "False", "UpgradeFailed", "") }, "Failed/HelmReleaseFailed"},
		{"3.0.0", func() { w.fluxSays(release, "True", "UpgradeSucceeded", "") }, "Succeeded/HelmReleaseReady"},
		{"4.0.0", func() { w.patch(i, toManaged) }, "Failed/Superseded"},
		{"5.0.0", func() { w.delete(i) }, "Failed/TargetNotFound"},
	} {
		o := w.becomes(w.create(w.operation("Upgrade", "valuesPatch: {tier: gold}, targetVersion: "+test.version)), "Running/Running")
		w.becomes(i, upgrading)
		w.has(release, "spec.chart.spec.version", test.version)
		w.has(release, "spec.values", `{replicas: 1, tier: gold}`)
		test.then()
		w.becomes(o, test.want)
	}
}
