package references

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/kube/workload"
	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// Offer is an object that exists once another one is applied: that one itself, or one that a controller makes of it. A Secret
// without a namespace can be in any.
type Offer struct {
	Target
	// Parts holds its keys or ports, in the form of a Reference. It is nil if they are not known.
	Parts []string
	// Labels holds those of a pod or a Service.
	Labels map[string]any

	// group is the API group of a workload. A reference can name a Service of Knative with it.
	group string
	// hasAnyName is true if the name is encrypted.
	hasAnyName bool
	// spec is that of a Gateway or a ReferenceGrant, which says what it permits.
	spec object
}

// Has reports whether the offer is the object that a reference names, whatever its parts.
func (o Offer) Has(r Reference) bool {
	isEverywhere := o.Kind == secret && o.Namespace == ""
	isInNamespace := o.Namespace == r.Namespace || isEverywhere || r.InAnyNamespace()
	hasName := o.Name == r.Name || o.hasAnyName
	if o.Kind != r.Kind || !isInNamespace || !hasName {
		return false
	}
	for key, value := range r.Selector {
		isSetByController := strings.HasPrefix(key, "statefulset.kubernetes.io/") || strings.HasSuffix(key, "pod-index") || strings.HasSuffix(key, "template-hash")
		if !isSetByController && !values.Equal(o.Labels[key], value) {
			return false
		}
	}
	return true
}

// Serves reports whether the offer has all that a reference needs.
func (o Offer) Serves(r Reference) bool {
	if r.NeedsPermit() {
		return o.Has(r) && o.permits(r.use)
	}
	hasPart := r.Part == "" || o.Parts == nil || slices.Contains(o.Parts, r.Part)
	return o.Has(r) && o.IsInGroupOf(r) && hasPart
}

// IsInGroupOf reports whether the offer is in the API group that a reference names.
func (o Offer) IsInGroupOf(r Reference) bool { return r.OtherGroup == "" || r.OtherGroup == o.group }

// Covers reports whether the offer is known to serve all that another one does.
func (o Offer) Covers(other Offer) bool {
	if !values.Equal(o.spec, other.spec) {
		return false
	}
	parts := slices.Sorted(slices.Values(o.Parts))
	isLost := func(part string) bool {
		_, has := slices.BinarySearch(parts, part)
		return o.Parts != nil && !has
	}
	getsKnownParts := other.Parts == nil && o.Parts != nil
	return o.Has(Reference{Target: other.Target, Selector: other.Labels}) && !getsKnownParts && !slices.ContainsFunc(other.Parts, isLost)
}

// Offers returns what an object provides.
func Offers(o manifest.Object) []Offer {
	spec := kubefields.NestedMap(o.Tree, "spec")
	kind := kindOf(o.ID)
	switch kind {
	case secret, configMap:
		if o.Tree["type"] == "kubernetes.io/service-account-token" {
			return []Offer{named(o, kind, "", nil)}
		}
		return []Offer{named(o, kind, "", keysOf(o.Tree["data"], o.Tree["stringData"], o.Tree["binaryData"]))}
	case Service:
		byLabels := Offer{Kind: SelectedService, Namespace: o.ID.Namespace, Labels: kubefields.NestedMap(o.Tree, "metadata", "labels")}
		byLabels.Parts = append([]string{}, partsAt(spec, "port", "ports.*.name")...)
		return []Offer{named(o, kind, "", partsAt(spec, "port", "ports.*.port", "ports.*.name")), byLabels}
	}
	for _, plain := range plainKinds() {
		if plain.kind == kind {
			return []Offer{named(o, plain.target, "", partsAt(o.Tree, "template", plain.templates))}
		}
	}
	if workload.HasWholePod(o.ID) {
		itself := named(o, o.ID.Kind, "", nil)
		itself.group = o.ID.Group
		return []Offer{itself, podsOf(o)}
	}
	if provide := providerOf(kind); provide != nil {
		return provide(o, spec)
	}
	return nil
}

// named returns an offer in the namespace of an object. An empty name stands for that of the object.
func named(o manifest.Object, kind, name string, parts []string) Offer {
	if isClusterScoped(kind) { // Without its CRD, the object has got the namespace of its app.
		o.ID.Namespace = ""
	}
	return Offer{Kind: kind, Namespace: o.ID.Namespace, Name: cmp.Or(name, o.ID.Name), Parts: parts}
}

// keysOf returns nil if the maps have no keys. Something else fills such an object.
func keysOf(data ...any) (parts []string) {
	for _, entries := range data {
		for _, key := range values.Keys(kubefields.NestedMap(entries), nil) {
			parts = append(parts, "key "+key)
		}
	}
	return parts
}

func partsAt(tree any, word string, paths ...string) (parts []string) {
	for _, path := range paths {
		for _, f := range find(tree, path) {
			parts = append(parts, word+" "+fmt.Sprint(f.value))
		}
	}
	return parts
}

// podsOf returns the pods of a workload. A webhook can add a container, but rarely one that a Service addresses.
func podsOf(o manifest.Object) Offer {
	pod, _ := workload.PodOf(o)
	pods := Offer{Kind: Pod, Namespace: o.ID.Namespace, Parts: []string{}}
	pods.Labels = kubefields.NestedMap(pod.Template, "metadata", "labels")
	pods.Parts = append(pods.Parts, partsAt(pod.Template, "port", "spec.containers.*.ports.*.name", "spec.initContainers.*.ports.*.name")...)
	return pods
}
