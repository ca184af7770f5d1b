package syncrisk

import (
	"cmp"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/kube/dryrun"
	"github.com/kubectl-apl/kubectl-apl/internal/kube/podsecurity"
	"github.com/kubectl-apl/kubectl-apl/internal/kube/workload"
	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
)

// Pods is a workload on one side of a change, with the level of its namespace. Its tree is nil if the side lacks it.
type Pods struct {
	Workload manifest.Object
	Level    podsecurity.Level
}

// ForbiddenPods returns why Pod Security forbids the later pods, and reports whether it does so for a new reason.
func (j Judge) ForbiddenPods(before, after Pods) (dryrun.Problem, bool) {
	violations := func(p Pods) []podsecurity.Violation { return p.Level.Violations(p.Workload, j.Cluster.KubeVersion) }
	gained := podsecurity.Gained(violations(before), violations(after))
	if gained == nil {
		return dryrun.Problem{}, false
	}
	pod, _ := workload.PodOf(after.Workload)
	return dryrun.Problem{
		Type: dryrun.Suspect, At: pod.Spec(),
		Message: "the new pods violate the namespace's Pod Security level " + phrase.Quote(after.Level.Name) + ": " + strings.Join(phrase.Strings(gained), ", "),
		Next:    "correct the pod, or relax the namespace's label " + podsecurity.Label,
	}, true
}

// Levels returns the Pod Security levels that an app gives to namespaces, by its objects or its sync policy.
func (s State) Levels() map[string]podsecurity.Level {
	levels := map[string]podsecurity.Level{}
	if s.App != nil && s.policy().CreatesNamespace {
		labels := kubefields.NestedMap(s.App.Object(), "spec", "syncPolicy", "managedNamespaceMetadata", "labels")
		if level := podsecurity.LevelOf(labels); level.IsValid() {
			levels[s.Namespace] = level
		}
	}
	texts := slices.DeleteFunc(slices.Clone(s.Texts), func(t manifest.Text) bool {
		return !strings.Contains(t.Content, podsecurity.Label) || OnlyCRDs(t.Content)
	})
	podsecurity.AddLevels(levels, ObjectsWith(texts, ""))
	return levels
}

// RecordedLevel returns the level that a namespace has in the recording, which is only of the local cluster.
func (j Judge) RecordedLevel(cluster, namespace string) podsecurity.Level {
	if cluster != "" {
		return podsecurity.Level{}
	}
	return j.Cluster.PodSecurity[namespace]
}

// addPodSecurity warns about the forbidden pods of an app that is judged by itself. The preview finds the levels among all
// apps, and calls ForbiddenPods itself.
func (s *syncing) addPodSecurity(e *Edit) {
	if s.Repo == nil || !workload.Is(e.ID) {
		return
	}
	namespace := e.ID.Namespace
	others := cmp.Or(s.Repo.Level(namespace), s.RecordedLevel(s.After.Cluster, namespace))
	before := Pods{e.PlacedBefore(), cmp.Or(s.earlierLevels()[namespace], others)}
	after := Pods{e.Placed(), cmp.Or(s.levels()[namespace], others)}
	if problem, isForbidden := s.ForbiddenPods(before, after); isForbidden {
		e.Answer.Suspect = append(slices.Clip(e.Answer.Suspect), problem)
	}
}
