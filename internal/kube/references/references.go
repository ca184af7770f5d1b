// Package references tells which objects an object needs, and which it provides. The table files have the places where one
// kind names another. The IDs of all objects must have the namespaces that they get in the cluster.
package references

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/kube/workload"
	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

type object = map[string]any

// Target is an object without its API group. The name is empty for what is selected by its labels.
type Target struct{ Kind, Namespace, Name string }

// Reference is an object that another one needs, or a part of it.
type Reference struct {
	Target
	// OtherGroup is the API group that the reference names, if that is not the usual one of its kind. Otherwise it is "".
	OtherGroup string
	// Part is a key or a port, as in "key password", or "".
	Part string
	// Selector holds the labels by which a Service selects pods, or a ServiceMonitor Services.
	Selector map[string]any
	// At is the field that has the reference. Slot is equal for the same field in two versions of an object, however the
	// items of its lists move.
	At   values.Path
	Slot string
	// PartAt is the field that names the part, or nil if that is At.
	PartAt values.Path
	// OnlyIfEdited is true if the object still works once the target is gone, as a binding does without its subject.
	OnlyIfEdited bool
	// IsAtProxy is true if the target is in the namespace of the proxy that an Istio Gateway selects. The Gateway does not tell
	// that namespace, so From leaves it empty.
	IsAtProxy bool

	// use is what the target has to permit, or the zero value.
	use use
}

// Same reports whether two references need the same.
func (r Reference) Same(other Reference) bool {
	needsSame := r.Part == other.Part && r.OtherGroup == other.OtherGroup && r.use == other.use
	return r.Target == other.Target && needsSame && maps.EqualFunc(r.Selector, other.Selector, values.Equal)
}

// Replaces returns the references of an object's earlier version whose field the new reference r has taken. The arguments hold
// all references of the two versions.
func (r Reference) Replaces(before, after []Reference) (replaced []Reference) {
	for _, old := range before {
		if old.Slot == r.Slot && !slices.ContainsFunc(after, old.Same) {
			replaced = append(replaced, old)
		}
	}
	return replaced
}

// InAnyNamespace reports whether the namespace of the target is unknown, so that an object in any namespace counts.
func (r Reference) InAnyNamespace() bool { return r.IsAtProxy && r.Namespace == "" }

func (t Target) String() string { return phrase.Named(t.Kind, t.Name) }

// From returns the references of an object, apart from the optional ones and those to objects that every cluster has.
func From(o manifest.Object) (references []Reference) {
	if fmt.Sprint(kubefields.Nested[any](o.Tree, "spec", "replicas")) == "0" {
		return nil
	}
	for _, r := range rowsOf(kindOf(o.ID)) {
		for _, found := range find(o.Tree, r.at) {
			if named := r.read(o.ID, found); named != nil {
				references = append(references, named...)
				references = append(references, permitsFor(o, named[0], kubefields.NestedMap(found.value))...)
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

// NeededToStart returns the references without which an object does not get healthy, so that a sync waits for it in vain. A pod
// starts without its pull secret if the image is public, and nothing waits for the pods of a CronJob.
func NeededToStart(o manifest.Object) []Reference {
	if !workload.HasWholePod(o.ID) || o.ID.Kind == "CronJob" {
		return nil
	}
	return slices.DeleteFunc(From(o), func(r Reference) bool { return strings.Contains(r.Slot, "imagePullSecrets") })
}

// inContainers is find for a path below the list of a pod's containers, and then below that of its init containers.
func inContainers(pod any, path string) []field {
	return slices.Concat(find(pod, "spec.containers."+path), find(pod, "spec.initContainers."+path))
}

func kindOf(id manifest.ID) string { return strings.TrimSuffix(id.Kind+"."+id.Group, ".") }

// read returns the references that one map of a row has.
func (r row) read(from manifest.ID, found field) (references []Reference) {
	fields := kubefields.NestedMap(found.value)
	whole := Reference{Target: r.target(from, found.value), At: found.at, Slot: found.slot, OnlyIfEdited: r.onlyIfEdited}
	whole.OtherGroup = r.otherGroup(fields, whole.Target)
	whole.IsAtProxy = r.isAtProxy
	if r.name != "" {
		whole.At = found.at.Key(r.name)
	}
	isAction := kubefields.NestedString(fields, "port", "name") == "use-annotation" // AWS's controller then reads an annotation.
	isOptional := isAction || fields["optional"] == true
	if isOptional || !isName(whole.Name) || !isProvidedByGit(whole.Target) {
		return nil
	}
	withPart := func(word, path string) {
		for _, part := range find(fields, path) {
			one := whole
			one.Part = word + " " + fmt.Sprint(part.value)
			one.PartAt = slices.Concat(found.at, part.at)
			if isName(one.Part) {
				references = append(references, one)
			}
		}
	}
	withPart("key", r.keys)
	withPart(sectionOf(whole.Kind), r.section)
	withPart("template", r.template)
	for _, path := range r.ports {
		withPart("port", path)
	}
	if references == nil {
		return []Reference{whole}
	}
	return references
}

// sectionOf returns the part that a sectionName of the Gateway API names in an object of a kind.
func sectionOf(kind string) string {
	if kind == Service {
		return "port"
	}
	return "listener"
}

// isName reports false for an empty text, and for one that a controller such as Argo Workflows still has to fill in.
func isName(text string) bool { return text != "" && !strings.Contains(text, "{{") }

// target returns the object that a value of a row names. It has no name if that is another project's, or its namespace is unknown.
func (r row) target(from manifest.ID, value any) Target {
	text := func(field string) string { return kubefields.NestedString(value, field) }
	t := Target{Kind: r.kind, Namespace: cmp.Or(text(r.namespace), from.Namespace), Name: text(r.name)}
	if r.name == "" {
		t.Name = kubefields.NestedString(value)
	}
	if r.hasKind {
		t.Kind = cmp.Or(text("kind"), r.kind)
	}
	if kubefields.Nested[bool](value, "clusterScope") {
		t.Kind = r.clusterKind
	}
	switch {
	case cmp.Or(text(r.unless), r.ownValue) != r.ownValue:
		return Target{}
	case r.parse != nil:
		return r.parse(t.Name, from.Namespace)
	case isClusterScoped(t.Kind):
		t.Namespace = ""
	case isClusterScoped(from.Kind) && text(r.namespace) == "":
		return Target{}
	}
	return t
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

// istioGatewayOf reads NAME, NAMESPACE/NAME, or the older NAME.NAMESPACE. It has no name for mesh, which stands for all sidecars.
func istioGatewayOf(text, namespace string) Target {
	t := Target{Kind: istioGateway, Namespace: namespace, Name: text}
	before, after, hasSlash := strings.Cut(text, "/")
	labels := strings.Split(text, ".")
	switch {
	case text == "mesh":
		return Target{}
	case before == ".":
		t.Name = after
	case hasSlash:
		t.Namespace, t.Name = before, after
	case len(labels) > 1:
		t.Name, t.Namespace = labels[0], labels[1]
	}
	return t
}

// istioSecretOf reads a credentialName. It has no name for one with a scheme or a namespace, such as builtin://default.
func istioSecretOf(name, _ string) Target {
	if strings.Contains(name, "/") {
		return Target{}
	}
	return Target{Kind: secret, Name: name}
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
	isPlain := slices.ContainsFunc(plainKinds(), func(k plainKind) bool { return k.target == t.Kind })
	return isPlain || slices.Contains([]string{secret, Service, gateway, "Deployment", "StatefulSet", "DaemonSet", "Rollout"}, t.Kind)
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
			if value := kubefields.Nested[any](f.value, step); step != "*" && value != nil {
				next = append(next, field{value, f.at.Key(step), f.slot + "/" + step})
			}
			if step != "*" {
				continue
			}
			for index, item := range kubefields.Nested[[]any](f.value) {
				slot := f.slot + "/"
				if i < len(steps)-1 {
					slot += kubefields.NestedString(item, "name")
				}
				next = append(next, field{item, f.at.Index(index), slot})
			}
		}
		found = next
	}
	return found
}
