// Package podsecurity judges the pod template of a workload as the API server's Pod Security admission judges its pods.
// It does not know the exemptions of a cluster, nor the webhooks that alter pods.
package podsecurity

import (
	"cmp"
	"encoding/json"
	"errors"
	"slices"
	"sync"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/validation/field"
	"k8s.io/apimachinery/pkg/util/version"
	"k8s.io/pod-security-admission/api"
	"k8s.io/pod-security-admission/policy"
	sigsjson "sigs.k8s.io/json"

	"github.com/kubectl-apl/kubectl-apl/internal/kube/workload"
	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// Label is the label of a namespace that names the level to enforce.
const Label = api.EnforceLevelLabel

// Level holds what the labels of a namespace enforce. The zero value enforces nothing.
type Level struct {
	Name    string
	Version string `json:",omitempty"`
}

// LevelOf returns the level among the labels of a namespace.
func LevelOf[V any](labels map[string]V) Level {
	name, _ := any(labels[Label]).(string)
	pinned, _ := any(labels[api.EnforceVersionLabel]).(string)
	if name == "" {
		return Level{}
	}
	return Level{Name: name, Version: pinned}
}

// InvalidLabels returns the errors for which the admission refuses a Namespace with some labels.
func InvalidLabels(labels map[string]string) field.ErrorList {
	_, errs := api.PolicyToEvaluate(labels, api.Policy{})
	return errs
}

// IsValid reports whether the level is set, and the admission takes a Namespace with it.
func (l Level) IsValid() bool {
	return len(InvalidLabels(map[string]string{Label: l.Name, api.EnforceVersionLabel: cmp.Or(l.Version, api.VersionLatest)})) == 0
}

// IsStricter reports whether the level is above another one, whatever their versions.
func (l Level) IsStricter(other Level) bool {
	rank := func(of Level) api.Level { return cmp.Or(api.Level(of.Name), api.LevelPrivileged) }
	return api.CompareLevels(rank(l), rank(other)) > 0
}

// AddLevels adds the levels of the Namespaces among some objects to a map, by their names.
func AddLevels(levels map[string]Level, objects []manifest.Object) {
	for _, o := range objects {
		level := LevelOf(kubefields.NestedMap(o.Tree, "metadata", "labels"))
		if o.ID.Group == "" && o.ID.Kind == "Namespace" && level.IsValid() {
			levels[o.ID.Name] = level
		}
	}
}

// Violation is one rule that a pod breaks, in the words of the API server.
type Violation struct{ Reason, Detail string }

func (v Violation) String() string {
	if v.Detail == "" {
		return v.Reason
	}
	return v.Reason + " (" + v.Detail + ")"
}

//nolint:gochecknoglobals // a table, built on first use
var evaluator = sync.OnceValue(func() policy.Evaluator {
	checks, _ := policy.NewEvaluator(policy.DefaultChecks(), nil) // The library's own checks are valid.
	return checks
})

// Violations returns the rules that the pods of an object break. It returns none for an object without pods, or with a
// template that does not decode. The version of the cluster may be empty.
func (l Level) Violations(o manifest.Object, kubeVersion string) (violations []Violation) {
	if l.Name == "" {
		return nil
	}
	pod, hasPods := PodOf(o)
	if !hasPods {
		return nil
	}
	for _, result := range evaluator().EvaluatePod(l.enforced(kubeVersion), &pod.ObjectMeta, &pod.Spec) {
		if !result.Allowed {
			violations = append(violations, Violation{result.ForbiddenReason, result.ForbiddenDetail})
		}
	}
	return violations
}

// enforced returns the level, with the rules that the cluster knows. An invalid label counts as the strictest.
func (l Level) enforced(kubeVersion string) api.LevelVersion {
	enforced := api.LevelVersion{Version: api.LatestVersion()}
	enforced.Level, _ = api.ParseLevel(l.Name)
	if l.Version != "" {
		enforced.Version, _ = api.ParseVersion(l.Version)
	}
	if parsed, err := version.ParseGeneric(kubeVersion); err == nil {
		if newest := api.MajorMinorVersion(int(parsed.Major()), int(parsed.Minor())); newest.Older(enforced.Version) {
			enforced.Version = newest
		}
	}
	return enforced
}

// MayBreakMore reports whether some level forbids the pods of an object for a reason that the earlier ones lack. It saves
// the search for the level.
func MayBreakMore(before, after manifest.Object) bool {
	if values.Equal(templateOf(before), templateOf(after)) {
		return false
	}
	return slices.ContainsFunc([]api.Level{api.LevelRestricted, api.LevelBaseline}, func(name api.Level) bool {
		level := Level{Name: string(name)}
		return Gained(level.Violations(before, ""), level.Violations(after, "")) != nil
	})
}

// Gained returns the later violations whose reasons the earlier ones lack.
func Gained(before, after []Violation) (gained []Violation) {
	for _, v := range after {
		if !slices.ContainsFunc(before, func(old Violation) bool { return old.Reason == v.Reason }) {
			gained = append(gained, v)
		}
	}
	return gained
}

// templateOf returns nil for an object that makes no pods.
func templateOf(o manifest.Object) map[string]any {
	pod, _ := workload.PodOf(o)
	if !pod.IsOwn() {
		return nil
	}
	return pod.Template
}

// PodOf returns a pod of an object as admission gets it, as far as the rules can tell the difference.
func PodOf(o manifest.Object) (pod corev1.PodTemplateSpec, ok bool) {
	template := templateOf(o)
	if template == nil {
		return pod, false
	}
	err := sigsjson.UnmarshalCaseSensitivePreserveInts([]byte(phrase.JSON(template)), &pod)
	if _, lacksOneField := errors.AsType[*json.UnmarshalTypeError](err); err != nil && !lacksOneField {
		return pod, false
	}
	for i, volume := range pod.Spec.Volumes {
		isClaim := func(claim any) bool { return kubefields.NestedString(claim, "metadata", "name") == volume.Name }
		if volume.VolumeSource == (corev1.VolumeSource{}) || slices.ContainsFunc(kubefields.Nested[[]any](o.Tree, "spec", "volumeClaimTemplates"), isClaim) {
			pod.Spec.Volumes[i].VolumeSource = corev1.VolumeSource{EmptyDir: &corev1.EmptyDirVolumeSource{}} // All levels allow both.
		}
	}
	if pod.Spec.HostNetwork {
		for _, container := range slices.Concat(pod.Spec.InitContainers, pod.Spec.Containers) {
			for i, port := range container.Ports {
				container.Ports[i].HostPort = max(port.HostPort, port.ContainerPort)
			}
		}
	}
	return pod, true
}
