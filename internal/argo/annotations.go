package argo

const (
	// Refresh is the annotation that makes Argo CD compare an Application with git again. Argo CD then removes it.
	Refresh = "argocd.argoproj.io/refresh"
	// SkipReconcile is the annotation that makes Argo CD leave an Application alone: it neither compares, syncs, heals nor
	// deletes it.
	SkipReconcile = "argocd.argoproj.io/skip-reconcile"
	// Paused is the annotation that marks a SkipReconcile as ours. Package pause defines its value.
	Paused = "apl.io/paused"
)
