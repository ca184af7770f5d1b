package syncrules

import (
	"cmp"
	"slices"

	"github.com/argoproj/argo-cd/gitops-engine/v3/pkg/sync/common"
	"github.com/argoproj/argo-cd/gitops-engine/v3/pkg/sync/hook"
	"github.com/argoproj/argo-cd/gitops-engine/v3/pkg/sync/ignore"
	"github.com/argoproj/argo-cd/gitops-engine/v3/pkg/sync/syncwaves"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubectl-apl/kubectl-apl/internal/model/argoversion"
	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
)

// The annotations that make an object a hook.
const (
	argoHook = common.AnnotationKeyHook
	helmHook = "helm.sh/hook"
)

// IsHook reports whether the object is created only during a phase of a sync or a deletion.
func IsHook(tree object) bool { return hook.IsHook(asUnstructured(tree)) }

// Applied reports whether a sync applies the object at all. It does not apply a Helm test or a pre-delete hook.
func Applied(tree object) bool { return !IsSkipped(tree) && !ignore.Ignore(asUnstructured(tree)) }

// IsSkipped reports whether an object has the hook Skip, with which Argo CD does not apply it. Beside a phase, as in
// "Skip,PreSync", Skip does not count.
func IsSkipped(tree object) bool { return hook.Skip(asUnstructured(tree)) }

// deletes reports whether the object is a hook with the policy. A hook without a name is a new one in each sync.
func deletes(tree object, policy common.HookDeletePolicy) bool {
	if !IsHook(tree) {
		return false
	}
	return kubefields.NestedString(tree, "metadata", "name") == "" || slices.Contains(hook.DeletePolicies(asUnstructured(tree)), policy)
}

// RunsOnDeletion reports whether an object is a hook that Argo CD runs when it deletes the object's Application. It adds a
// finalizer for that, so the hook runs even if the deletion keeps all objects.
func RunsOnDeletion(tree object, version argoversion.Version) bool {
	if annotated(tree, argoHook, "PostDelete") || annotated(tree, helmHook, "post-delete") {
		return true
	}
	isPreDelete := annotated(tree, argoHook, "PreDelete") || annotated(tree, helmHook, "pre-delete")
	return isPreDelete && version.Has(argoversion.PreDeleteHooks)
}

// RunsInSync reports whether an object is a hook of a sync that succeeds. Argo CD's own annotation overrides Helm's.
func RunsInSync(tree object) bool {
	return hasHookType(tree, common.HookTypePreSync, common.HookTypeSync, common.HookTypePostSync)
}

func hasHookType(tree object, wanted ...common.HookType) bool {
	return slices.ContainsFunc(hook.Types(asUnstructured(tree)), func(t common.HookType) bool { return slices.Contains(wanted, t) })
}

// WaveAnnotation orders the objects of one phase of a sync.
const WaveAnnotation = common.AnnotationSyncWave

// Step is a wave of a phase. A sync applies the objects of one step together, and waits for their health before it goes on.
type Step struct{ phase, wave int }

// IsAfter reports whether a sync gets to the step later than to another one.
func (s Step) IsAfter(other Step) bool {
	return cmp.Or(s.phase-other.phase, cmp.Compare(s.wave, other.wave)) > 0
}

// StepOf returns the first step in which a sync applies an object.
func StepOf(tree object) Step {
	step := Step{wave: syncwaves.Wave(asUnstructured(tree))}
	switch {
	case hasHookType(tree, common.HookTypePreSync):
		step.phase = -1
	case hasHookType(tree, common.HookTypeSync):
	case hasHookType(tree, common.HookTypePostSync, common.HookTypeSyncFail):
		step.phase = 1
	}
	return step
}

// asUnstructured returns an object as a sync reads it. It has no annotations at all if one of them is not a string.
func asUnstructured(tree object) *unstructured.Unstructured {
	return &unstructured.Unstructured{Object: tree}
}
