package argocd

import "strconv"

const (
	// Refresh is the annotation that makes Argo CD compare an Application with git again. Argo CD then removes it.
	Refresh = "argocd.argoproj.io/refresh"
	// Refreshed is the annotation that keeps the result of a refresh. Package synced defines its value.
	Refreshed = "apl.io/refreshed"
	// SkipReconcile is the annotation that makes Argo CD leave an Application alone: it neither compares, syncs, heals nor
	// deletes it. On the Secret of a cluster, it does that for all apps of the cluster.
	SkipReconcile = "argocd.argoproj.io/skip-reconcile"
	// Paused is the annotation that marks a SkipReconcile as ours. Package pause defines its value.
	Paused = "apl.io/paused"
	// Suspended is the annotation that marks a SkipReconcile as a person's. Package pause defines its value.
	Suspended = "apl.io/suspended"
	// AwaitsOperator is the annotation that marks a SkipReconcile in an Application file as ours. It stands there from the
	// moment that an app is enabled again until git has the operator's values.
	AwaitsOperator = "apl.io/awaits-operator"
	// MigrationManager is the annotation that names a field manager whose fields Argo CD takes over when it syncs an object.
	MigrationManager = "argocd.argoproj.io/client-side-apply-migration-manager"
	// TakenOver is the annotation in which release b4f57be9 has recorded whether MigrationManager is ours.
	TakenOver = "apl.io/taken-over"
)

// SkipMarker makes Argo CD skip any file of a folder that contains it (Argo CD 3.2, reposerver/repository).
const SkipMarker = "+argocd:skip-file-rendering"

// SkipsReconcile reports whether a value of the annotation SkipReconcile is true.
func SkipsReconcile(value string) bool {
	skip, _ := strconv.ParseBool(value) // Argo CD takes any other text for false too.
	return skip
}
