// Package syncrules describes how a sync of Argo CD sends a manifest to the API server. It follows gitops-engine.
package syncrules

import (
	"slices"

	"github.com/argoproj/gitops-engine/pkg/sync/common"
	"github.com/argoproj/gitops-engine/pkg/sync/hook"
	"github.com/argoproj/gitops-engine/pkg/sync/ignore"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
)

// Applied reports whether a sync applies the object at all. It does not apply a Helm test or a pre-delete hook.
func Applied(object map[string]any) bool {
	o := &unstructured.Unstructured{Object: object}
	return !hook.Skip(o) && !ignore.Ignore(o)
}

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
	old := &unstructured.Unstructured{Object: before}
	next := &unstructured.Unstructured{Object: after}
	return Applied(after) && !deletes(next, common.HookDeletePolicyBeforeHookCreation) && !deletes(old, common.HookDeletePolicyHookSucceeded)
}

// deletes reports whether the object is a hook with the policy. A hook without a name is a new one in each sync.
func deletes(o *unstructured.Unstructured, policy common.HookDeletePolicy) bool {
	return hook.IsHook(o) && (o.GetName() == "" || slices.Contains(hook.DeletePolicies(o), policy))
}

// Partial reports whether the object turns validation off, as Argo CD asks of a manifest that has only some fields of
// an existing object.
func Partial(object map[string]any) bool {
	return HasOption(object, common.SyncOptionsDisableValidation)
}
