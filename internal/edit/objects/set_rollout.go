package objects

import (
	"fmt"

	"github.com/kubectl-apl/kubectl-apl/internal/kube/workload"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// This file keeps set replicas from starting a Deployment that a Rollout only takes its template from.

// whyNotScaled says why the target must not get the replicas of a wanted object, or returns "". It may always be scaled to zero.
func (t Target) whyNotScaled(wanted map[string]any) finding.Advice {
	count := workload.ScaleOf(manifest.Object{ID: t.Object.ID, Tree: wanted}, nil).Replicas
	if count == nil || *count == 0 {
		return ""
	}
	for _, rollout := range t.app.objects(workload.IsRollout) {
		if rollout.namespace() != t.namespace() || !workload.RunsPodsOf(rollout.Object, t.Object.ID) {
			continue
		}
		command := finding.Command("kubectl apl set replicas", rollout.Name(), fmt.Sprint(*count))
		if t.app.Argo != nil { // Each environment can have a Rollout of that name.
			command = command.With("--app", t.app.Name)
		}
		return finding.Advicef("%s runs its pods, and only takes the template from it; run %s", rollout.Name(), command).Map(t.app.hide)
	}
	return ""
}
