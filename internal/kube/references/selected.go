package references

import (
	"fmt"
	"strings"
	"unicode"

	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

const monitorKind = "ServiceMonitor.monitoring.coreos.com"

// selected returns the pods that a Service needs or the Services that a ServiceMonitor needs, with each port that it
// addresses by name.
func selected(o manifest.Object) []Reference {
	whole := Reference{Namespace: o.ID.Namespace, At: values.Path{}.Key("spec").Key("selector"), Slot: "selector"}
	var ports string
	switch kindOf(o.ID) {
	case Service:
		whole.Kind = Pod
		whole.Selector = kubefields.NestedMap(o.Tree, "spec", "selector")
		ports = "spec.ports.*.targetPort"
	case monitorKind:
		namespaces := kubefields.NestedStrings(o.Tree, "spec", "namespaceSelector", "matchNames")
		if len(namespaces) > 1 || kubefields.Nested[bool](o.Tree, "spec", "namespaceSelector", "any") {
			return nil
		}
		if len(namespaces) == 1 {
			whole.Namespace = namespaces[0]
		}
		whole.Kind = SelectedService
		whole.Selector = kubefields.NestedMap(o.Tree, "spec", "selector", "matchLabels")
		ports = "spec.endpoints.*.port"
	}
	if len(whole.Selector) == 0 {
		return nil
	}
	references := []Reference{whole}
	for _, port := range find(o.Tree, ports) {
		if name, isName := port.value.(string); isName && strings.ContainsFunc(name, unicode.IsLetter) {
			named := whole
			named.Part, named.At, named.Slot = "port "+name, port.at, port.slot
			references = append(references, named)
		}
	}
	return references
}

// Proxy returns the pods that an Istio Gateway configures, in any namespace.
func Proxy(gateway manifest.Object) Reference {
	return Reference{Kind: Pod, Selector: kubefields.NestedMap(gateway.Tree, "spec", "selector"), IsAtProxy: true}
}

// mountedKeys returns the keys of ConfigMaps and Secrets that containers mount by subPath. Without such a key, the kubelet
// mounts an empty folder.
func mountedKeys(pod object, namespace string) (references []Reference) {
	volumes := map[string]Target{}
	for _, volume := range find(pod, "spec.volumes.*") {
		for _, source := range []struct{ field, name, kind string }{{"configMap", "name", configMap}, {"secret", "secretName", secret}} {
			fields := kubefields.NestedMap(volume.value, source.field)
			target := Target{Kind: source.kind, Namespace: namespace, Name: kubefields.NestedString(fields, source.name)}
			hasAllKeys := len(kubefields.Nested[[]any](fields, "items")) == 0 && fields["optional"] != true
			if target.Name != "" && hasAllKeys && isProvidedByGit(target) {
				volumes[kubefields.NestedString(volume.value, "name")] = target
			}
		}
	}
	for _, mount := range inContainers(pod, "*.volumeMounts.*") {
		target, isKnown := volumes[kubefields.NestedString(mount.value, "name")]
		key := strings.TrimPrefix(kubefields.NestedString(mount.value, "subPath"), "./")
		if isKnown && key != "" && !strings.HasPrefix(key, "..") && key != "." {
			slot := fmt.Sprint(mount.slot, kubefields.NestedString(mount.value, "mountPath"))
			references = append(references, Reference{Target: target, Part: "key " + key, At: mount.at.Key("subPath"), Slot: slot})
		}
	}
	return references
}
