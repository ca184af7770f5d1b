// Package apitypes checks objects of built-in kinds against their API types: the kind and version, the names and types
// of fields, and the metadata. It is small enough for the webhook. Package apicheck adds the API server's validation.
package apitypes

import (
	"fmt"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/util/validation"
	"k8s.io/client-go/kubernetes/scheme"

	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// OldestMinor is the oldest Kubernetes 1.x that the platform's charts install on.
const OldestMinor = 29

// NewestMinor is the Kubernetes 1.x whose types are compiled in.
const NewestMinor = 37

// Object returns the problems of an object. It reports only the first invalid field, and quotes no key or value.
func Object(object map[string]any) []Problem {
	u := &unstructured.Unstructured{Object: object}
	typed, problems := New(u.GroupVersionKind(), OldestMinor)
	if typed == nil {
		return problems
	}
	problems = Decode(object, typed)
	if len(problems) > 0 {
		return problems[:1]
	}
	return names(u)
}

// New returns an empty object of a built-in kind. It returns nil and a problem if Kubernetes 1.minor does not serve the
// kind in this version, and nil alone for a kind that it does not know, such as a custom resource.
func New(gvk schema.GroupVersionKind, minor int) (runtime.Object, []Problem) {
	typed, err := scheme.Scheme.New(gvk)
	removed := removedIn(gvk, typed)
	if removed > 0 && removed <= minor {
		message := fmt.Sprintf("Kubernetes 1.%d removed %s from %s", removed, gvk.Kind, gvk.GroupVersion())
		return nil, []Problem{{At: values.Path{}.Key("apiVersion"), Message: message, Next: "use the current apiVersion"}}
	}
	if err != nil && removed == 0 {
		return nil, unknownKind(gvk)
	}
	return typed, nil
}

// removedIn returns the first minor version of Kubernetes without the API, or 0. The typed object may be nil.
func removedIn(gvk schema.GroupVersionKind, typed runtime.Object) int {
	if old, ok := typed.(interface{ APILifecycleRemoved() (int, int) }); ok {
		_, minor := old.APILifecycleRemoved()
		return minor
	}
	// client-go has no types for these.
	switch gvk.GroupVersion().String() + " " + gvk.Kind {
	case "extensions/v1beta1 PodSecurityPolicy":
		return 16
	case "apiextensions.k8s.io/v1beta1 CustomResourceDefinition", "apiregistration.k8s.io/v1beta1 APIService":
		return 22
	case "policy/v1beta1 PodSecurityPolicy", "autoscaling/v2beta1 HorizontalPodAutoscaler":
		return 25
	case "autoscaling/v2beta2 HorizontalPodAutoscaler":
		return 26
	}
	return 0
}

// unknownKind reports a misspelt built-in kind. Other kinds pass as custom resources if their group has a dot.
func unknownKind(gvk schema.GroupVersionKind) []Problem {
	problem := Problem{At: values.Path{}.Key("kind"), Message: "this apiVersion has no such kind", Next: "kubectl api-resources lists the kinds and their versions"}
	for kind := range scheme.Scheme.KnownTypes(gvk.GroupVersion()) {
		if strings.EqualFold(kind, gvk.Kind) {
			problem.Next = finding.Prose("write kind: " + kind)
			return []Problem{problem}
		}
	}
	if strings.Contains(gvk.Group, ".") {
		return nil
	}
	return []Problem{problem}
}

// names validates the name and labels of an object. For a ConfigMap, it also validates the keys.
func names(u *unstructured.Unstructured) (out []Problem) {
	check := func(what string, at values.Path, faults []string) {
		if len(faults) > 0 {
			rule, _, _ := strings.Cut(faults[0], " (e.g.")
			out = append(out, Problem{At: at, Message: "invalid " + what, Next: finding.Prose(rule)})
		}
	}
	metadata := values.Path{}.Key("metadata")
	switch name := u.GetName(); {
	case name == "": // generateName may be set
	case u.GetKind() == "Namespace", u.GetKind() == "Service":
		check("name", metadata.Key("name"), validation.IsDNS1123Label(name))
	case slices.Contains([]string{"v1", "apps/v1", "batch/v1"}, u.GetAPIVersion()): // other groups have looser rules
		check("name", metadata.Key("name"), validation.IsDNS1123Subdomain(name))
	}
	for key, value := range u.GetLabels() {
		check("label", metadata.Key("labels").Key(key), append(validation.IsQualifiedName(key), validation.IsValidLabelValue(value)...))
	}
	if data, _ := u.Object["data"].(map[string]any); u.GetKind() == "ConfigMap" {
		for key := range data {
			check("key", values.Path{}.Key("data").Key(key), validation.IsConfigMapKey(key))
		}
	}
	slices.SortFunc(out, func(a, b Problem) int { return a.At.Compare(b.At) })
	return out
}
