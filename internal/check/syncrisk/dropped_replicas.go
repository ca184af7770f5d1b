package syncrisk

import (
	"fmt"

	"github.com/kubectl-apl/kubectl-apl/internal/kube/dryrun"
	"github.com/kubectl-apl/kubectl-apl/internal/kube/workload"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// RuleReplicasReset is the rule for a workload that loses its field replicas, which the API server then sets to 1.
const RuleReplicasReset = "replicas-reset"

func replicasField() values.Path { return values.PathOf("spec", "replicas") }

// dropsReplicas reports whether the manifest of a workload no longer says how many pods it has.
func (e Edit) dropsReplicas() bool {
	hadNumber := workload.ScaleOf(e.Before, nil).Scaling == workload.ScalingFixed
	return workload.HasWholePod(e.ID) && hadNumber && workload.ScaleOf(e.After, nil).Scaling == workload.ScalingDefault
}

// resetReplicas notes a workload that falls to one pod, because the sync removes its replicas. That is a warning if it is certain, and if
// an autoscaler shows that one pod is not what the change means.
func (s *syncing) resetReplicas(e Edit) []Note {
	if !e.dropsReplicas() || e.Answer.Refused() || s.keepsLiveReplicas(e) {
		return nil
	}
	pods := *workload.ScaleOf(e.Before, nil).Replicas
	if pods <= 1 {
		return nil
	}
	const (
		removal  = "the sync removes spec.replicas, so "
		handOver = "in a separate, earlier commit, list /spec/replicas under ignoreDifferences of the Application, " +
			"and add the sync option RespectIgnoreDifferences=true"
	)
	autoscaler, isAutoscaled := s.autoscalerOf(s.After, e.ID, e.After)
	if !isAutoscaled {
		message := fmt.Sprintf(removal+"the workload scales from %d pods to 1", pods)
		return []Note{e.note(RuleReplicasReset, finding.Info, message, "if an autoscaler in another app should manage the replicas: "+handOver)}
	}
	until := fmt.Sprintf(" until the %s %s scales it up", autoscaler.ID.Kind, autoscaler.ID.Name)
	earlier, wasAutoscaled := s.autoscalerOf(s.Before, e.ID, e.Before)
	if !wasAutoscaled {
		message := fmt.Sprintf(removal+"the workload scales from %d pods to 1", pods)
		return []Note{e.note(RuleReplicasReset, finding.Warning, message+until, handOver)}
	}
	// An autoscaler that has scaled the workload owns the field, and a server-side apply then leaves it alone.
	mayOwnField := s.changeOf(e).options.ServerSide(e.After.Tree)
	mayHaveOnePod := leastPods(workload.ScaleOf(e.Before, []manifest.Object{earlier})) <= 1
	if mayOwnField || mayHaveOnePod {
		return []Note{e.note(RuleReplicasReset, finding.Info, removal+"the workload may scale to 1 pod"+until, handOver)}
	}
	return []Note{e.note(RuleReplicasReset, finding.Warning, removal+"the workload scales to 1 pod"+until, handOver)}
}

// keepsLiveReplicas reports whether a sync sends the number of replicas that the workload has in the cluster.
func (s *syncing) keepsLiveReplicas(e Edit) bool {
	ignored := s.ignoringOf(e)
	return ignored.respected && dryrun.Ignore(e.ID, ignored.rules, e.Before.Tree, e.After.Tree).Covers(replicasField())
}
