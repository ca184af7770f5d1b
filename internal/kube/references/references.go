// Package references tells which objects an object needs, and which it provides. table.go has the places where one kind
// names another. The IDs of all objects must have the namespaces that they get in the cluster.
package references

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"
	"unicode"

	"github.com/kubectl-apl/kubectl-apl/internal/kube"
	"github.com/kubectl-apl/kubectl-apl/pkg/manifest"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

type object = map[string]any

// Target is an object without its API group. The name of a Pod is empty, since pods are selected by their labels.
type Target struct{ Kind, Namespace, Name string }

// Reference is an object that another one needs, or a part of it.
type Reference struct {
	Target
	// Part is a key or a port, as in "key password", or "".
	Part string
	// Selector holds the labels by which a Service selects pods.
	Selector map[string]any
	// At is the field that has the reference. Slot is equal for the same field in two versions of an object, however the
	// items of its lists move.
	At   values.Path
	Slot string
	// OnlyIfEdited is true if the object still works once the target is gone, as a binding does without its subject.
	OnlyIfEdited bool
}

// Same reports whether two references need the same.
func (r Reference) Same(other Reference) bool {
	return r.Target == other.Target && r.Part == other.Part && maps.EqualFunc(r.Selector, other.Selector, values.Equal)
}

func (t Target) String() string { return t.Kind + " " + t.Name }

// From returns the references of an object, apart from the optional ones and those to objects that every cluster has.
func From(o manifest.Object) (references []Reference) {
	if fmt.Sprint(kube.Nested[any](o.Tree, "spec", "replicas")) == "0" {
		return nil
	}
	for _, r := range rowsOf(kindOf(o.ID)) {
		for _, found := range find(o.Tree, r.at) {
			references = append(references, r.read(o.ID, found)...)
		}
	}
	return append(references, selected(o)...)
}

func kindOf(id manifest.ID) string { return strings.TrimSuffix(id.Kind+"."+id.Group, ".") }

// read returns the references that one map of a row has.
func (r row) read(from manifest.ID, found field) (references []Reference) {
	fields := kube.NestedMap(found.value)
	whole := Reference{
		Target: Target{Kind: r.kind, Namespace: cmp.Or(kube.NestedString(fields, r.namespace), from.Namespace), Name: kube.NestedString(fields, r.name)},
		At:     found.at.Key(r.name), Slot: found.slot, OnlyIfEdited: r.onlyIfEdited,
	}
	if r.hasKind {
		whole.Kind = cmp.Or(kube.NestedString(fields, "kind"), r.kind)
	}
	if whole.Kind == "ClusterRole" {
		whole.Namespace = ""
	}
	if whole.Name == "" || fields["optional"] == true || !isProvidedByGit(whole.Target) {
		return nil
	}
	withPart := func(word, path string) {
		for _, part := range find(fields, path) {
			one := whole
			one.Part = word + " " + fmt.Sprint(part.value)
			references = append(references, one)
		}
	}
	if r.keys != "" {
		withPart("key", r.keys)
	}
	for _, path := range r.ports {
		withPart("port", path)
	}
	if references == nil {
		return []Reference{whole}
	}
	return references
}

// isProvidedByGit reports false for what Kubernetes has by itself, and for a kind that Offers does not know.
func isProvidedByGit(t Target) bool {
	switch t.Kind {
	case account:
		return t.Name != "default" && t.Namespace != "kube-system"
	case configMap:
		return t.Name != "kube-root-ca.crt"
	case "ClusterRole", "Role":
		builtIn := []string{"cluster-admin", "admin", "edit", "view", "extension-apiserver-authentication-reader"}
		return !slices.Contains(builtIn, t.Name) && !strings.HasPrefix(t.Name, "system:")
	}
	return slices.Contains([]string{secret, claim, Service, "Deployment", "StatefulSet", "DaemonSet", "Rollout"}, t.Kind)
}

// selected returns the pods that a Service needs, with each port that it addresses by name.
func selected(o manifest.Object) []Reference {
	selector := kube.NestedMap(o.Tree, "spec", "selector")
	if kindOf(o.ID) != Service || len(selector) == 0 {
		return nil
	}
	pods := Reference{Target: Target{Kind: Pod, Namespace: o.ID.Namespace}, Selector: selector, At: values.Path{}.Key("spec").Key("selector"), Slot: "selector"}
	references := []Reference{pods}
	for _, port := range find(o.Tree, "spec.ports.*.targetPort") {
		if name, isName := port.value.(string); isName && strings.ContainsFunc(name, unicode.IsLetter) {
			named := pods
			named.Part, named.At, named.Slot = "port "+name, port.at, port.slot
			references = append(references, named)
		}
	}
	return references
}

// field is a value with its place.
type field struct {
	value any
	at    values.Path
	slot  string
}

// find returns the values at a path of the table. In a slot, an item of a list goes by its name if the path goes on.
func find(tree any, path string) []field {
	found := []field{{value: tree}}
	steps := strings.Split(path, ".")
	for i, step := range steps {
		var next []field
		for _, f := range found {
			if value := kube.Nested[any](f.value, step); step != "*" && value != nil {
				next = append(next, field{value, f.at.Key(step), f.slot + "/" + step})
			}
			if step != "*" {
				continue
			}
			for index, item := range kube.Nested[[]any](f.value) {
				slot := f.slot + "/"
				if i < len(steps)-1 {
					slot += kube.NestedString(item, "name")
				}
				next = append(next, field{item, f.at.Index(index), slot})
			}
		}
		found = next
	}
	return found
}
