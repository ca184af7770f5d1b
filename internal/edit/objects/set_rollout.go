package objects

import (
	"fmt"

	"github.com/kubectl-apl/kubectl-apl/internal/kube/workload"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// This file is for a Rollout with a workloadRef. The Rollout has the number of pods, and a Deployment has their template.

// withPodTemplates replaces each such Rollout that the user has named by its Deployment.
func withPodTemplates(targets []Target) ([]Target, error) {
	for i, t := range targets {
		name := workload.TemplateSource(t.Object)
		if name == "" || t.isImplied {
			continue
		}
		source, isRendered := t.podTemplate()
		if !isRendered {
			return nil, fmt.Errorf("%s gets its pod template from %s, which is not in the app %q; specify that workload and its app",
				t.Name(), t.app.hide(name), t.app.Name)
		}
		targets[i] = source
	}
	return distinct(targets), nil
}

// podTemplate returns the workload from which a Rollout takes its template, and reports whether the same app renders one.
func (t Target) podTemplate() (Target, bool) {
	if workload.TemplateSource(t.Object) == "" {
		return Target{}, false
	}
	for _, source := range t.app.objects(workload.Is) {
		if source.namespace() == t.namespace() && workload.RunsPodsOf(t.Object, source.Object.ID) {
			source.parts = []string{""}
			return source, true
		}
	}
	return Target{}, false
}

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
		return finding.Advicef("%s manages the pods, and uses this workload only as a template; run %s", rollout.Name(), command).Map(t.app.hide)
	}
	return ""
}
