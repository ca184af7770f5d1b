// Package syncrules describes how a sync of Argo CD sends a manifest to the API server.
package syncrules

import "github.com/argoproj/argo-cd/gitops-engine/v3/pkg/sync/common"

// Updated reports whether a sync updates the old object in place, and does not create it again.
func Updated(before, after map[string]any) bool {
	return updated(before, after, HasOption(after, ForceOption))
}

func updated(before, after map[string]any, isForced bool) bool {
	switch {
	case !survives(before, after):
		return false
	case after["kind"] == "CustomResourceDefinition", after["kind"] == "PersistentVolumeClaim":
		return true // Forcing these would delete data, so the change stays a risk.
	}
	return !isForced // Replace=true alone is an update.
}

// survives reports whether a sync applies the object, and no policy for hooks has deleted the old one by then.
func survives(before, after map[string]any) bool {
	return Applied(after) && !deletes(after, common.HookDeletePolicyBeforeHookCreation) && !deletes(before, common.HookDeletePolicyHookSucceeded)
}

// Partial reports whether the object turns validation off, as Argo CD asks of a manifest that has only some fields of
// an existing object.
func Partial(object map[string]any) bool {
	return HasOption(object, noValidation)
}
