package workload

import (
	"cmp"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// part is a Deployment that an operator makes for a resource, such as the activator of a KnativeServing. A user can name
// a part or its pods. No rule judges a part, and it is no workload of its app, because the resource has few of its fields.
type part struct {
	name string
	// settings is the key of the resource's spec below which the paths of the part start. If isListed is true, that key
	// holds a list, and the paths start in the item with the part's name.
	settings string
	isListed bool

	replicas  string
	pod       places
	container ownContainer
	// byContainer holds the fields of a container that the settings have as a list, with an item for each container. Its
	// values are paths in that item, and "" is the item itself.
	byContainer places
}

// gateway returns the row of a Gateway, whose Deployment has the name that Istio gives it.
func gateway(o manifest.Object) kind {
	name := o.ID.Name
	if class := kubefields.NestedString(o.Tree, "spec", "gatewayClassName"); class != "istio-waypoint" {
		name += "-" + class
	}
	override := kubefields.NestedString(o.Tree, "metadata", "annotations", "gateway.istio.io/name-override")
	return kind{isPatched: true, parts: []part{{
		name: cmp.Or(override, name), settings: "infrastructure",
		pod: places{}.and("metadata.", "annotations labels"), container: ownContainer{name: "istio-proxy"},
	}}}
}

// PatchOf returns the name of the ConfigMap that patches the Deployment of a Gateway, or "". It reports whether the
// object is of a kind that has the fields of its pods in such a patch.
func PatchOf(o manifest.Object) (configMap string, isPatched bool) {
	k, _ := kindOf(o)
	reference := kubefields.NestedMap(o.Tree, "spec", "infrastructure", "parametersRef")
	if !k.isPatched || reference["kind"] != "ConfigMap" {
		return "", k.isPatched
	}
	return kubefields.NestedString(reference, "name"), true
}

// PatchKey is the key of a ConfigMap's data from which Istio reads the patch of a Deployment.
const PatchKey = "deployment"

// PatchIn returns the part of a Deployment that a ConfigMap has as a patch. Its tree is nil if the patch is no YAML.
func PatchIn(configMap manifest.Object) manifest.Object {
	patch := deploymentNamed("")
	text := kubefields.NestedString(configMap.Tree, "data", PatchKey)
	if parsed, err := values.Parse(PatchKey, []byte(text)); err == nil {
		patch.Tree = parsed.Values
	}
	return patch
}

// knativeServing returns the row of a KnativeServing. Its parts are the control plane, the controllers of its ingress,
// and each further Deployment that it has settings for.
func knativeServing(o manifest.Object) (k kind) {
	add := func(name, container string) {
		if _, isKnown := k.part(name); isKnown || name == "" {
			return
		}
		k.parts = append(k.parts, part{
			name: name, settings: "workloads", isListed: true, replicas: "replicas",
			pod:       places{}.and("metadata.", "annotations labels").and("spec.", "affinity hostNetwork nodeSelector tolerations topologySpreadConstraints"),
			container: ownContainer{name: container}, byContainer: places{"resources": "", "env": "envVars"},
		})
	}
	for _, name := range []string{"activator", "autoscaler", "autoscaler-hpa", "controller", "webhook"} {
		add(name, name)
	}
	ingress := kubefields.NestedMap(o.Tree, "spec", "ingress")
	for _, name := range []string{"contour", "gateway-api", "istio", "kourier"} {
		isDefault := ingress == nil && name == "istio"
		if !isDefault && !kubefields.Nested[bool](ingress, name, "enabled") {
			continue
		}
		add("net-"+name+"-controller", "controller")
		switch name {
		case "gateway-api", "istio":
			add("net-"+name+"-webhook", "webhook")
		case "kourier":
			add("3scale-kourier-gateway", "kourier-gateway")
		}
	}
	for _, listed := range kubefields.Nested[[]any](o.Tree, "spec", "workloads") {
		name := kubefields.NestedString(listed, "name")
		container := name
		if containers := kubefields.Nested[[]any](listed, "resources"); len(containers) > 0 {
			container = kubefields.NestedString(containers[0], "container")
		}
		add(name, container)
	}
	return k
}

// targetAllocators returns the target allocator of an OpenTelemetryCollector, if it has one.
func targetAllocators(o manifest.Object) []part {
	if !kubefields.Nested[bool](o.Tree, "spec", "targetAllocator", "enabled") {
		return nil
	}
	renamed := places{"spec.securityContext": "podSecurityContext", "spec.serviceAccountName": "serviceAccount"}
	return []part{{
		name: o.ID.Name + allocatorSuffix, settings: "targetAllocator", replicas: "replicas",
		pod:       renamed.and("spec.", "affinity nodeSelector tolerations topologySpreadConstraints"),
		container: ownContainer{"ta-container", places{}.and("", "env image resources securityContext")},
	}}
}

// part returns the part of a name, and reports whether there is one. A Gateway stands for its only part, so "" names it.
func (k kind) part(name string) (part, bool) {
	if k.isPatched {
		return k.parts[0], true
	}
	i := slices.IndexFunc(k.parts, func(p part) bool { return p.name == name })
	if i < 0 {
		return part{}, false
	}
	return k.parts[i], true
}

// placesInPart returns where a field of a part is. It adds the items of lists that lead there.
func (o object) placesInPart(p part, f field) ([]place, error) {
	inItem, isByContainer := p.byContainer[string(f)]
	path := cmp.Or(p.pod[f.inPod()], p.container.fields[string(f)])
	if f == replicas {
		path = p.replicas
	}
	switch {
	case path == "" && !isByContainer:
		return nil, NoFieldError{Field: string(f)}
	case !o.selectsDefault(p.container.name):
		return nil, o.noSuchContainer(p.container.name)
	}
	settings := place{o.Tree, inSpec(p.settings)}
	if p.isListed {
		settings = settings.item("name", p.name)
	}
	if isByContainer {
		return []place{settings.below(string(f)).item("container", p.container.name).below(inItem)}, nil
	}
	return []place{settings.below(path)}, nil
}

// below returns the place of some keys, which are joined by dots, inside the place. For "" it returns the place itself.
func (p place) below(keys string) place {
	if keys == "" {
		return p
	}
	return place{p.tree, slices.Concat(p.path, dotted(keys))}
}

// item returns the place of the item in the list at the place whose key has a value. It adds the item if it is missing.
func (p place) item(key, value string) place {
	items, _ := p.get().([]any)
	i := indexOf(items, key, value)
	if i < 0 {
		i = len(items)
		p.put(append(items, map[string]any{key: value}))
		items, _ = p.get().([]any) // The tree has got a copy of the list.
	}
	return place{tree: kubefields.NestedMap(items[i])}
}

// indexOf returns the index of the first item whose key has a value, or -1.
func indexOf(items []any, key, value string) int {
	return slices.IndexFunc(items, func(item any) bool { return kubefields.NestedString(item, key) == value })
}
