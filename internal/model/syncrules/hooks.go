package syncrules

import (
	"cmp"
	"slices"
	"strconv"

	"github.com/kubectl-apl/kubectl-apl/internal/model/argoversion"
	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
)

// The annotations that make an object a hook, and those that say when it is deleted.
const (
	argoHook         = "argocd.argoproj.io/hook"
	helmHook         = "helm.sh/hook"
	argoDeletePolicy = "argocd.argoproj.io/hook-delete-policy"
	helmDeletePolicy = "helm.sh/hook-delete-policy"
)

// argoPhases and helmPhases return the hooks that a sync can run.
func argoPhases() []string { return []string{"PreSync", "Sync", "PostSync", "SyncFail"} }

func helmPhases() []string {
	return []string{"pre-install", "pre-upgrade", "post-install", "post-upgrade"}
}

// deletePolicy is Argo CD's name of a policy for deleting a hook.
type deletePolicy string

const (
	beforeCreation deletePolicy = "BeforeHookCreation"
	afterSuccess   deletePolicy = "HookSucceeded"
	afterFailure   deletePolicy = "HookFailed"
)

// IsHook reports whether the object is created only during a phase of a sync or a deletion.
func IsHook(tree object) bool {
	annotations := annotationsOf(tree)
	if _, found := annotations[argoHook]; found {
		return !IsSkipped(tree)
	}
	hooks, found := annotations[helmHook]
	return found && hooks != "crd-install" // Helm 2 marked ordinary CRDs with this.
}

// Applied reports whether a sync applies the object at all. It does not apply a Helm test or a pre-delete hook.
func Applied(tree object) bool {
	if !IsHook(tree) {
		return !IsSkipped(tree)
	}
	annotations := annotationsOf(tree)
	return hasAny(annotations[argoHook], argoPhases()...) || hasAny(annotations[helmHook], helmPhases()...)
}

// IsSkipped reports whether an object has the hook Skip, with which Argo CD does not apply it. Beside a phase, as in
// "Skip,PreSync", Skip does not count.
func IsSkipped(tree object) bool {
	hooks := annotationsOf(tree)[argoHook]
	return hasAny(hooks, "Skip") && !hasAny(hooks, argoPhases()...)
}

// deletes reports whether the object is a hook with the policy. A hook without a name is a new one in each sync.
func deletes(tree object, policy deletePolicy) bool {
	if !IsHook(tree) {
		return false
	}
	return kubefields.NestedString(tree, "metadata", "name") == "" || slices.Contains(deletePolicies(tree), policy)
}

// deletePolicies returns the policies of both annotations of a hook in any order, or the default if it has no valid one.
func deletePolicies(tree object) []deletePolicy {
	var policies []deletePolicy
	inHelm := map[deletePolicy]string{beforeCreation: "before-hook-creation", afterSuccess: "hook-succeeded", afterFailure: "hook-failed"}
	for policy, helmName := range inHelm {
		if annotated(tree, argoDeletePolicy, string(policy)) || annotated(tree, helmDeletePolicy, helmName) {
			policies = append(policies, policy)
		}
	}
	if len(policies) == 0 {
		return []deletePolicy{beforeCreation}
	}
	return policies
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

// RunsInSync reports whether an object is a hook of a sync. Argo CD's own annotation overrides Helm's.
func RunsInSync(tree object) bool {
	key := argoHook
	phases := []string{"PreSync", "Sync", "PostSync"}
	if !slices.ContainsFunc(append(phases, "Skip", "SyncFail", "PostDelete"), func(phase string) bool { return annotated(tree, key, phase) }) {
		key = helmHook
		phases = helmPhases()
	}
	return slices.ContainsFunc(phases, func(phase string) bool { return annotated(tree, key, phase) })
}

// WaveAnnotation orders the objects of one phase of a sync.
const WaveAnnotation = "argocd.argoproj.io/sync-wave"

// Step is a wave of a phase. A sync applies the objects of one step together, and waits for their health before it goes on.
type Step struct{ phase, wave int }

// IsAfter reports whether a sync gets to the step later than to another one.
func (s Step) IsAfter(other Step) bool {
	return cmp.Or(s.phase-other.phase, cmp.Compare(s.wave, other.wave)) > 0
}

// StepOf returns the first step in which a sync applies an object. Argo CD's own annotations override Helm's.
func StepOf(tree object) (step Step) {
	annotations := annotationsOf(tree)
	hooks := annotations[helmHook]
	if hasAny(annotations[argoHook], argoPhases()...) {
		hooks = annotations[argoHook]
	}
	switch {
	case hasAny(hooks, "PreSync", "pre-install", "pre-upgrade"):
		step.phase = -1
	case hasAny(hooks, "Sync"):
	case hasAny(hooks, "PostSync", "SyncFail", "post-install", "post-upgrade"):
		step.phase = 1
	}
	var err error
	step.wave, err = strconv.Atoi(annotations[WaveAnnotation])
	if err != nil {
		step.wave, _ = strconv.Atoi(annotations["helm.sh/hook-weight"]) // An invalid weight counts as 0.
	}
	return step
}
