//go:build apiserver

package instances_test

import "github.com/kubectl-apl/kubectl-apl/internal/model/phrase"

// backUp runs a Backup Operation to its end, and returns Velero's Backup.
func (w world) backUp(name, phase string) *object {
	w.Helper()
	o := w.create(w.operation("Backup", "", "metadata: {name: "+name+"}"))
	backup := w.job(o)
	w.report(backup, "phase: "+phase)
	w.await(func() error { w.check(w.read(o)); return contains(at(o, "status"), "finishedAt") })
	return backup
}

// recreate creates an object from a copy, as Velero does.
func (w world) recreate(saved *object) *object {
	w.Helper()
	return w.create(w.object(phrase.JSON(saved.Object), `metadata: {uid: null, resourceVersion: null, managedFields: null}`))
}

func testRestoreByName(w world) {
	const waits, unfinished = "Blocked/ConflictingOperation", "Blocked/BackupNotFinished"
	const named, elsewhere = `metadata: {name: nightly}`, `spec: {targetRef: {name: other}}`
	w.create(w.placeholder())
	w.create(w.placeholder(`metadata: {name: other}`))
	restores := func(o, backup *object) {
		w.Helper()
		restore := w.job(o)
		w.has(restore, "spec.backupName", backup.GetName())
		w.report(restore, "phase: Completed")
		w.becomes(o, succeeded)
	}

	// A Restore waits for its Backup and for any other of the namespace, and a Backup waits for a Restore.
	nightly := w.create(w.operation("Backup", "", named, needsApproval))
	restore := w.becomes(w.create(w.operation("Restore", "backupName: nightly")), unfinished)
	w.user("ann", "apl-operation-approver").patch(nightly, approvedBy("ann"))
	first, other := w.job(nightly), w.job(w.create(w.operation("Backup", "", elsewhere)))
	w.report(first, "phase: Completed")
	w.becomes(nightly, succeeded)
	w.becomes(w.poke(restore), waits)
	w.report(other, "phase: Failed")
	w.job(restore)
	next := w.becomes(w.create(w.operation("Backup", "", elsewhere)), waits)
	restores(restore, first)
	w.job(next)
	w.gone(w.delete(next))

	// A Restore finds a Backup by the name of a deleted Operation. If two Backups have that name, it is Blocked.
	w.gone(w.delete(nightly))
	restores(w.create(w.operation("Restore", "backupName: nightly")), first)
	second := w.backUp("nightly", "PartiallyFailed")
	restores(w.create(w.operation("Restore", "backupName: nightly")), second)
	w.gone(w.delete(w.operation("Backup", "", named)))
	w.becomes(w.create(w.operation("Restore", "backupName: nightly")), "Blocked/BackupAmbiguous")

	w.becomes(w.create(w.operation("Restore", "backupName: "+other.GetName())), "Blocked/BackupFailed")
	w.create(w.object(`{apiVersion: velero.io/v1, kind: Backup, metadata: {name: $NS, namespace: velero}, spec: {includedNamespaces: [$NS]}}`))
	w.becomes(w.create(w.operation("Restore", "backupName: $NS")), unfinished)
	w.run("another tenant", func(w world) {
		w.create(w.placeholder())
		w.becomes(w.create(w.operation("Restore", "backupName: nightly")), "Blocked/BackupNotFound")
	})
}

// testBackupFromBucket plays Velero, which stores a Backup while it runs, and later creates it from that copy.
func testBackupFromBucket(w world) {
	w.create(w.placeholder())
	o := w.create(w.operation("Backup", ""))
	backup := w.job(o)
	w.has(backup, "metadata.finalizers", "null")
	saved := backup.DeepCopy()
	w.report(backup, "phase: Completed")
	w.becomes(o, succeeded)
	w.gone(w.delete(backup))
	w.gone(w.delete(w.recreate(saved)))
}

func testRestoredOperation(w world) {
	w.create(w.placeholder())
	o := w.create(w.operation("RunCommand", "image: x", `metadata: {labels: {velero.io/restore-name: all}}`))
	w.await(func() error { w.check(w.read(o)); return contains(at(o, "status.phase"), "Cancelled") })
	if len(w.list("Job")) > 0 {
		w.Error("a restored Operation has run again")
	}
}
