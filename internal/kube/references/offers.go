package references

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/kube"
	"github.com/kubectl-apl/kubectl-apl/pkg/manifest"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// Offer is an object that exists once another one is applied: that one itself, or one that a controller makes of it.
type Offer struct {
	Target
	// Parts holds its keys or ports, in the form of a Reference. It is nil if they are not known.
	Parts []string
	// Labels holds those of a pod.
	Labels map[string]any
}

// Has reports whether the offer is the object that a reference names, whatever its parts.
func (o Offer) Has(r Reference) bool {
	if o.Target != r.Target {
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
	return o.Has(r) && (r.Part == "" || o.Parts == nil || slices.Contains(o.Parts, r.Part))
}

// Covers reports whether the offer serves all that another one does.
func (o Offer) Covers(other Offer) bool {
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
	named := func(kind, name string, parts []string) Offer {
		return Offer{Target: Target{Kind: kind, Namespace: o.ID.Namespace, Name: cmp.Or(name, o.ID.Name)}, Parts: parts}
	}
	spec := kube.NestedMap(o.Tree, "spec")
	switch kind := kindOf(o.ID); kind {
	case secret, configMap:
		if o.Tree["type"] == "kubernetes.io/service-account-token" {
			return []Offer{named(kind, "", nil)}
		}
		return []Offer{named(kind, "", keysOf(o.Tree["data"], o.Tree["stringData"], o.Tree["binaryData"]))}
	case Service:
		return []Offer{named(kind, "", partsAt(spec, "port", "ports.*.port", "ports.*.name"))}
	case account, claim, "Role.rbac.authorization.k8s.io", "ClusterRole.rbac.authorization.k8s.io":
		return []Offer{named(o.ID.Kind, "", nil)}
	case "SealedSecret.bitnami.com":
		return []Offer{named(secret, "", keysOf(spec["encryptedData"], kube.NestedMap(spec, "template", "data")))}
	case "ExternalSecret.external-secrets.io":
		return []Offer{named(secret, kube.NestedString(spec, "target", "name"), externalKeys(spec))}
	case "Certificate.cert-manager.io":
		return []Offer{named(secret, kube.NestedString(spec, "secretName"), nil)}
	case "Cluster.postgresql.cnpg.io":
		var offers []Offer
		for _, suffix := range []string{"app", "superuser", "ca", "server", "replication"} {
			offers = append(offers, named(secret, o.ID.Name+"-"+suffix, nil))
		}
		for _, suffix := range []string{"rw", "ro", "r"} {
			offers = append(offers, named(Service, o.ID.Name+"-"+suffix, nil))
		}
		return offers
	case "Ingress.networking.k8s.io":
		return issuedCertificates(o)
	}
	if template, hasPods := podSpecOf(kindOf(o.ID)); hasPods {
		return []Offer{named(o.ID.Kind, "", nil), podsOf(o, template)}
	}
	if strings.HasSuffix(o.ID.Kind, secret) || o.ID.Kind == "OnePasswordItem" { // Such as the VaultSecret of an operator.
		return []Offer{named(secret, cmp.Or(kube.NestedString(spec, "destination", "name"), kube.NestedString(spec, "secretName")), nil)}
	}
	return nil
}

// keysOf returns nil if the maps have no keys. Something else fills such an object.
func keysOf(data ...any) (parts []string) {
	for _, entries := range data {
		for _, key := range values.Keys(kube.NestedMap(entries), nil) {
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

// externalKeys returns the keys of an ExternalSecret's Secret, if it lists them all.
func externalKeys(spec object) []string {
	target := kube.NestedMap(spec, "target")
	if spec["dataFrom"] != nil || target["template"] != nil || target["creationPolicy"] == "Merge" {
		return nil
	}
	return partsAt(spec, "key", "data.*.secretKey")
}

// issuedCertificates returns the Secrets that cert-manager makes for an Ingress.
func issuedCertificates(o manifest.Object) (offers []Offer) {
	annotations := kube.NestedMap(o.Tree, "metadata", "annotations")
	if annotations["cert-manager.io/cluster-issuer"] == nil && annotations["cert-manager.io/issuer"] == nil && annotations["kubernetes.io/tls-acme"] == nil {
		return nil
	}
	for _, name := range find(o.Tree, "spec.tls.*.secretName") {
		offers = append(offers, Offer{Target: Target{Kind: secret, Namespace: o.ID.Namespace, Name: fmt.Sprint(name.value)}})
	}
	return offers
}

// podsOf returns the pods of a workload. A webhook can add a container, but rarely one that a Service addresses.
func podsOf(o manifest.Object, template string) Offer {
	pods := Offer{Target: Target{Kind: Pod, Namespace: o.ID.Namespace}, Parts: []string{}}
	for _, labels := range find(o.Tree, template+"metadata.labels") {
		pods.Labels = kube.NestedMap(labels.value)
	}
	pods.Parts = append(pods.Parts, partsAt(o.Tree, "port", template+"spec.containers.*.ports.*.name", template+"spec.initContainers.*.ports.*.name")...)
	return pods
}
