package syncrisk

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/kube/workload"
	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/internal/model/syncrules"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

const (
	// RuleVolumeExclusive is the rule for pods that will wait for a claim which only one pod can use.
	RuleVolumeExclusive = "volume-exclusive"
	// RuleVolumeShared is the rule for a rolling update that works only if the new pod gets the node of the old one.
	RuleVolumeShared = "volume-shared"

	claimKind = "PersistentVolumeClaim"
	onePod    = "ReadWriteOncePod"
	oneNode   = "ReadWriteOnce"
)

// claimUse is a PersistentVolumeClaim of an app that only one pod or one node can use, with the app's workloads that mount it.
type claimUse struct {
	claim manifest.Object
	// mode is onePod or oneNode.
	mode string
	// pods holds the least number of pods of each workload.
	pods map[manifest.ID]int
}

func (u claimUse) allPods() (count int) {
	for _, pods := range u.pods {
		count += pods
	}
	return count
}

// sharedClaims finds the pods that a change makes wait for a claim which other pods use.
func (s *syncing) sharedClaims(edits []Edit) (notes []Note) {
	canMatter := func(e Edit) bool {
		isRelevant := workload.HasWholePod(e.ID) || workload.IsAutoscaler(e.ID) || e.ID.Kind == claimKind
		return isRelevant && e.Change != ""
	}
	if !slices.ContainsFunc(edits, canMatter) {
		return nil
	}
	later := s.claimUses(s.After)
	if len(later) == 0 {
		return nil
	}
	earlier := s.claimUses(s.Before)
	for _, id := range slices.SortedFunc(maps.Keys(later), CompareIDs) {
		was, is := earlier[id], later[id]
		wasOverused := was.mode == onePod && was.allPods() > 1
		switch {
		case is.mode != onePod || is.allPods() <= 1:
			notes = append(notes, s.overlappingUpdates(edits, was, is)...)
		case !wasOverused || is.allPods() > was.allPods():
			message := fmt.Sprintf("it is %s, so only 1 of the %d pods of %s can start", onePod, is.allPods(), is.workloads())
			subject := Edit{ID: id, After: is.claim}
			notes = append(notes, subject.note(RuleVolumeExclusive, finding.Warning, message, "run one pod, or give each pod its own PVC"))
		}
	}
	return notes
}

// workloads names the workloads that mount the claim.
func (u claimUse) workloads() string {
	var names []string
	for _, id := range slices.SortedFunc(maps.Keys(u.pods), CompareIDs) {
		names = append(names, workload.NameOf(id))
	}
	return strings.Join(names, " and ")
}

// overlappingUpdates notes each Deployment whose new pod needs a claim while an old pod still has it.
func (s *syncing) overlappingUpdates(edits []Edit, was, is claimUse) (notes []Note) {
	const next = "set spec.strategy.rollingUpdate to {maxSurge: 0, maxUnavailable: 1}"
	for _, e := range edits {
		keepsClaim := was.pods[e.ID] > 0 && is.pods[e.ID] > 0
		if !keepsClaim || e.Change != manifest.Changed || !workload.WaitsForNewPod(e.After, is.pods[e.ID]) {
			continue
		}
		c := s.changeOf(s.ignoringOf(e).synced(e))
		if restart(c) == nil || c.recreatedFor != "" {
			continue
		}
		claim := "the " + is.mode + " PVC " + is.claim.ID.Name
		if is.mode == onePod {
			message := "its rolling update never ends: the new pod waits for " + claim + ", and the old pod waits for the new one"
			notes = append(notes, e.note(RuleVolumeExclusive, finding.Warning, message, next))
			continue
		}
		message := "its rolling update shares " + claim + ", so a new pod on another node will wait for the volume"
		notes = append(notes, e.note(RuleVolumeShared, finding.Info, message, next))
	}
	return notes
}

// claimUses returns the uses of the claims on one side, by the claim. It leaves out the workloads whose pods end by themselves.
func (s *syncing) claimUses(side State) map[manifest.ID]claimUse {
	hasMode := func(text manifest.Text) bool {
		return strings.Contains(text.Content, oneNode) && strings.Contains(text.Content, claimKind)
	}
	uses := map[manifest.ID]claimUse{}
	for id, o := range s.index(side, hasMode, false).objects {
		if mode := exclusiveMode(o.Tree); id.Kind == claimKind && mode != "" {
			uses[id] = claimUse{claim: o.Object, mode: mode, pods: map[manifest.ID]int{}}
		}
	}
	if len(uses) == 0 {
		return nil
	}
	mayUse := func(text manifest.Text) bool {
		return strings.Contains(text.Content, "claimName") || strings.Contains(text.Content, "scaleTargetRef")
	}
	objects := s.index(side, mayUse, false).objects
	autoscalers := map[string][]manifest.Object{}
	for id, o := range objects {
		if workload.IsAutoscaler(id) {
			autoscalers[id.Namespace] = append(autoscalers[id.Namespace], o.Object)
		}
	}
	for id, o := range objects {
		if !workload.HasWholePod(id) || o.Hook || !syncrules.Applied(o.Tree) {
			continue
		}
		pods := leastPods(workload.ScaleOf(o.Object, autoscalers[id.Namespace]))
		for _, name := range workload.MountedClaims(o.Object) {
			if use, isExclusive := uses[manifest.ID{Kind: claimKind, Namespace: id.Namespace, Name: name}]; isExclusive && pods > 0 {
				use.pods[id] = pods
			}
		}
	}
	return uses
}

// exclusiveMode returns onePod or oneNode if that is the only access mode of a claim, and otherwise "".
func exclusiveMode(claim object) string {
	modes := kubefields.Nested[[]any](claim, "spec", "accessModes")
	if len(modes) == 1 && (modes[0] == onePod || modes[0] == oneNode) {
		return fmt.Sprint(modes[0])
	}
	return ""
}

// leastPods returns the number of pods that a workload is certain to want. It is 0 for a Job, a DaemonSet and the like.
func leastPods(scale workload.Scale) int {
	if scale.Scaling == workload.ScalingDefault {
		return 1
	}
	return *cmp.Or(scale.Replicas, scale.MinReplicas, new(0))
}
