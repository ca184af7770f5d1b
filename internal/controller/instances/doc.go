// Package instances runs ApplicationInstances and Operations in the manager of apl-webhook: two reconcilers, their
// engines, and admission. The rules themselves are in internal/instances.
//
// Before it turns auto-sync on, the controller checks with two dry-run syncs that the chart would adopt no foreign object.
// The first syncs a placeholder ConfigMap instead of the chart. Argo CD prunes only an Application's own objects, so the
// objects that it would prune are safe to overwrite. The second syncs the chart's remaining objects, and Argo CD must report
// that it would create each of them. As with Helm, the real sync still adopts an object that someone creates after the
// check.
//
// The dry runs have two side effects. The first dry run makes status.resources wrong, so the controller writes the names of
// the chart's objects into its request, which Argo CD copies to status.operationState. Auto-sync would also mistake the
// record of a dry run for a sync of the chart, and the first real sync would be a self-heal, which skips hooks. So the
// controller deletes that record when it turns auto-sync on.
//
// Argo CD's FailOnSharedResource cannot replace the check, because it protects only the objects of other Applications. The
// controller cannot see helm.sh/resource-policy, since it may not read a release's objects, so a ValidatingAdmissionPolicy
// denies the prune of such an object.
package instances
