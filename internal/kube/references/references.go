// Package references tells which objects an object needs, and which it provides. table.go has the places where one kind
// names another. The IDs of all objects must have the namespaces that they get in the cluster.
package references

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/kube"
	"github.com/kubectl-apl/kubectl-apl/internal/kube/workload"
	"github.com/kubectl-apl/kubectl-apl/pkg/manifest"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

type object = map[string]any

// Target is an object without its API group. The name is empty for what is selected by its labels.
type Target struct{ Kind, Namespace, Name string }

// Reference is an object that another one needs, or a part of it.
type Reference struct {
	Target
	// Part is a key or a port, as in "key password", or "".
	Part string
	// Selector holds the labels by which a Service selects pods, or a ServiceMonitor Services.
	Selector map[string]any
	// At is the field that has the reference. Slot is equal for the same field in two versions of an object, however the
	// items of its lists move.
	At   values.Path
	Slot string
	// OnlyIfEdited is true if the object still works once the target is gone, as a binding does without its subject.
	OnlyIfEdited bool

	// use is what the target has to permit, or the zero value.
	use use
}

// Same reports whether two references need the same.
func (r Reference) Same(other Reference) bool {
	needsSame := r.Part == other.Part && r.use == other.use
	return r.Target == other.Target && needsSame && maps.EqualFunc(r.Selector, other.Selector, values.Equal)
}

func (t Target) String() string { return t.Kind + " " + t.Name }

// From returns the references of an object, apart from the optional ones and those to objects that every cluster has.
func From(o manifest.Object) (references []Reference) {
	if fmt.Sprint(kube.Nested[any](o.Tree, "spec", "replicas")) == "0" {
		return nil
	}
	for _, r := range rowsOf(kindOf(o.ID)) {
		for _, found := range find(o.Tree, r.at) {
			if named := r.read(o.ID, found); named != nil {
				references = append(references, named...)
				references = append(references, permitsFor(o, named[0], kube.NestedMap(found.value))...)
			}
		}
	}
	return slices.Concat(references, fromPod(o), selected(o))
}

// fromPod returns the references of an object's pods.
func fromPod(o manifest.Object) (references []Reference) {
	pod, makesPods := workload.PodOf(o)
	if !makesPods {
		return nil
	}
	for _, r := range podRows() {
		for _, found := range find(pod.Template, r.at) {
			references = append(references, r.read(o.ID, found)...)
		}
	}
	references = append(references, mountedKeys(pod.Template, o.ID.Namespace)...)
	for i, r := range references {
		references[i].At = pod.Field(r.At)
	}
	return references
}

// hasWholePod reports whether a kind describes its pods itself. What an operator adds to them, or beside them, is unknown.
func hasWholePod(id manifest.ID) bool { return workload.Is(id) && !workload.IsOperated(id) }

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
	if r.isHost {
		whole.Target = serviceOfHost(whole.Name, from.Namespace)
	}
	isAction := kube.NestedString(fields, "port", "name") == "use-annotation" // AWS's controller then reads an annotation.
	if whole.Name == "" || isAction || fields["optional"] == true || !isProvidedByGit(whole.Target) {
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
	if r.listener != "" {
		withPart("listener", r.listener)
	}
	for _, path := range r.ports {
		withPart("port", path)
	}
	if references == nil {
		return []Reference{whole}
	}
	return references
}

// serviceOfHost returns the Service that Istio takes a host for. It has no name for a host outside the cluster.
func serviceOfHost(host, namespace string) Target {
	local, isFull := strings.CutSuffix(host, ".svc.cluster.local")
	name, rest, hasDot := strings.Cut(local, ".")
	if isFull != hasDot || strings.Contains(rest, ".") || name == "*" {
		return Target{}
	}
	return Target{Kind: Service, Namespace: cmp.Or(rest, namespace), Name: name}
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
	return slices.Contains([]string{secret, claim, Service, gateway, "Deployment", "StatefulSet", "DaemonSet", "Rollout"}, t.Kind)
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
