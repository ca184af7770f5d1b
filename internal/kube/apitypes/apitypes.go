// Package apitypes checks objects of built-in kinds as an API server would, without a cluster. It checks the kind and
// version, the names and types of fields, and the metadata. It does not check custom resources, or per-field rules such
// as required fields.
package apitypes

import (
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"reflect"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/util/validation"
	"k8s.io/client-go/kubernetes/scheme"
	kjson "sigs.k8s.io/json"

	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// Problem is a reason why an API server would refuse an object. It quotes no key or value: either can be a secret.
type Problem struct {
	At            values.Path
	Message, Next string
}

// oldestMinor is the oldest Kubernetes 1.x that the platform's charts install on.
const oldestMinor = 29

// Object returns the problems of an object. It reports only the first invalid field.
func Object(object map[string]any) []Problem {
	u := &unstructured.Unstructured{Object: object}
	gvk := u.GroupVersionKind()
	typed, err := scheme.Scheme.New(gvk)
	if err != nil {
		return unknownKind(gvk)
	}
	if old, ok := typed.(interface{ APILifecycleRemoved() (int, int) }); ok {
		if _, minor := old.APILifecycleRemoved(); minor <= oldestMinor {
			message := fmt.Sprintf("Kubernetes 1.%d removed %s from %s", minor, gvk.Kind, gvk.GroupVersion())
			return []Problem{{values.Path{}.Key("apiVersion"), message, "use the current apiVersion"}}
		}
	}
	decode := func(v any) error {
		data, err := json.Marshal(v)
		if err != nil {
			return err
		}
		unknown, err := kjson.UnmarshalStrict(data, typed.DeepCopyObject()) // the API server's own decoder
		if err == nil && len(unknown) > 0 {
			return errUnknownField
		}
		return err
	}
	if decode(object) != nil {
		return []Problem{locate(object, nil, decode)}
	}
	return names(u)
}

var errUnknownField = errors.New("unknown field")

// locate finds the field that keeps a value from decoding. The decoder's own errors are unsuitable: they lack list
// indexes and map keys, and can quote values.
func locate(value any, at values.Path, decode func(any) error) Problem {
	if m, ok := value.(map[string]any); ok && decode(map[string]any{}) == nil {
		for _, key := range slices.Sorted(maps.Keys(m)) {
			if alone := func(v any) error { return decode(map[string]any{key: v}) }; alone(m[key]) != nil {
				return locate(m[key], at.Key(key), alone)
			}
		}
	}
	if list, ok := value.([]any); ok && decode([]any{}) == nil {
		for i, item := range list {
			if alone := func(v any) error { return decode([]any{v}) }; alone(item) != nil {
				return locate(item, at.Index(i), alone)
			}
		}
	}
	err := decode(value)
	wrong, isType := errors.AsType[*json.UnmarshalTypeError](err)
	switch {
	case errors.Is(err, errUnknownField):
		return Problem{at, "unknown field", "check its spelling and indentation"}
	case isType && wrong.Type.Kind() == reflect.String:
		return Problem{at, "expected a string", "put it in quotes"}
	}
	return Problem{at, "wrong type or format", "kubectl explain shows what the field takes"}
}

// unknownKind reports a misspelt built-in kind. Other kinds pass as custom resources if their group has a dot.
func unknownKind(gvk schema.GroupVersionKind) []Problem {
	problem := Problem{values.Path{}.Key("kind"), "this apiVersion has no such kind", "kubectl api-resources lists both"}
	for kind := range scheme.Scheme.KnownTypes(gvk.GroupVersion()) {
		if strings.EqualFold(kind, gvk.Kind) {
			problem.Next = "write kind: " + kind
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
			out = append(out, Problem{at, "invalid " + what, rule})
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
