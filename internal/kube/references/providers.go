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

// provider returns the objects that a controller makes of a custom resource.
type provider func(o manifest.Object, spec object) []Offer

// ClusterProvider is the kind that makes Secrets in namespaces which it need not name.
const ClusterProvider = "ClusterExternalSecret"

const sealedSecret = "SealedSecret.bitnami.com"

// providerOf returns nil for a kind of which it is not known what it provides.
func providerOf(kind string) provider {
	switch kind {
	case sealedSecret:
		return func(o manifest.Object, spec object) []Offer {
			return []Offer{named(o, secret, "", keysOf(spec["encryptedData"], kubefields.NestedMap(spec, "template", "data")))}
		}
	case "ExternalSecret.external-secrets.io":
		return externalSecret
	case ClusterProvider + ".external-secrets.io":
		return clusterExternalSecret
	case "PushSecret.external-secrets.io", "ClusterPushSecret.external-secrets.io": // These only read one.
		return func(manifest.Object, object) []Offer { return nil }
	case "SopsSecret.isindir.github.com":
		return sopsSecret
	case "VaultSecret.ricoberger.de", "OnePasswordItem.onepassword.com", "ExternalSecret.kubernetes-client.io":
		return func(o manifest.Object, _ object) []Offer { return []Offer{named(o, secret, "", nil)} }
	case "VaultStaticSecret.secrets.hashicorp.com", "VaultDynamicSecret.secrets.hashicorp.com", "VaultPKISecret.secrets.hashicorp.com":
		return secretsAt("destination.name")
	case "Certificate.cert-manager.io", "BitwardenSecret.k8s.bitwarden.com":
		return secretsAt("secretName")
	case "SecretProviderClass.secrets-store.csi.x-k8s.io":
		return secretsAt("secretObjects.*.secretName")
	case "Cluster.postgresql.cnpg.io":
		return postgresCluster
	case "Ingress.networking.k8s.io":
		return issued("tls.*.secretName")
	case gatewayKind:
		return gatewayOffers
	case grant + "." + gatewayGroup:
		return func(o manifest.Object, spec object) []Offer {
			return []Offer{{Kind: grant, Namespace: o.ID.Namespace, spec: spec}}
		}
	}
	return nil
}

// IsKnown reports whether the tables have the kind of an object. What any other provides is unknown.
func IsKnown(id manifest.ID) bool {
	kind := kindOf(id)
	namesOthers := rowsOf(kind) != nil && !workload.IsOperated(id)
	return providerOf(kind) != nil || namesOthers || workload.HasWholePod(id)
}

// secretsAt returns the provider of the Secrets that a spec names at a path. Their keys are unknown.
func secretsAt(path string) provider {
	return func(o manifest.Object, spec object) (offers []Offer) {
		for _, name := range find(spec, path) {
			offers = append(offers, named(o, secret, fmt.Sprint(name.value), nil))
		}
		return offers
	}
}

// issued is like secretsAt, if the object has an annotation for which cert-manager makes those Secrets.
func issued(path string) provider {
	return func(o manifest.Object, spec object) []Offer {
		annotations := kubefields.NestedMap(o.Tree, "metadata", "annotations")
		has := func(key string) bool { return annotations[key] != nil }
		if !slices.ContainsFunc([]string{"cert-manager.io/cluster-issuer", "cert-manager.io/issuer", "kubernetes.io/tls-acme"}, has) {
			return nil
		}
		return secretsAt(path)(o, spec)
	}
}

func gatewayOffers(o manifest.Object, spec object) []Offer {
	parts := slices.Concat(partsAt(spec, "listener", "listeners.*.name"), partsAt(spec, "port", "listeners.*.port"))
	itself := named(o, gateway, "", parts)
	itself.spec = spec
	return append(issued("listeners.*.tls.certificateRefs.*.name")(o, spec), itself)
}

func externalSecret(o manifest.Object, spec object) []Offer {
	target := kubefields.NestedMap(spec, "target")
	name := kubefields.NestedString(target, "name")
	if kind := kubefields.NestedString(target, "manifest", "kind"); kind != "" {
		return []Offer{named(o, kind, name, nil)}
	}
	if target["creationPolicy"] == "None" {
		return nil
	}
	return []Offer{named(o, secret, name, externalKeys(spec))}
}

// externalKeys returns the keys of an ExternalSecret's Secret, if it lists them all. The data of a template replaces the
// fetched keys, unless its mergePolicy is Merge.
func externalKeys(spec object) []string {
	template := kubefields.NestedMap(spec, "target", "template")
	written := keysOf(template["data"])
	switch {
	case kubefields.NestedString(spec, "target", "creationPolicy") == "Merge", len(kubefields.Nested[[]any](template, "templateFrom")) > 0:
		return nil
	case strings.Contains(strings.Join(written, ""), "{{"):
		return nil
	case written != nil && template["mergePolicy"] != "Merge":
		return written
	case len(kubefields.Nested[[]any](spec, "dataFrom")) > 0:
		return nil
	}
	return append(written, partsAt(spec, "key", "data.*.secretKey")...)
}

// clusterExternalSecret offers its Secret in every namespace if it has a selector.
func clusterExternalSecret(o manifest.Object, spec object) (offers []Offer) {
	o.ID.Name = cmp.Or(kubefields.NestedString(spec, "externalSecretName"), o.ID.Name)
	namespaces := kubefields.NestedStrings(spec, "namespaces")
	if spec["namespaceSelector"] != nil || spec["namespaceSelectors"] != nil {
		namespaces = []string{""}
	}
	for _, namespace := range namespaces {
		o.ID.Namespace = namespace
		offers = append(offers, externalSecret(o, kubefields.NestedMap(spec, "externalSecretSpec"))...)
	}
	return offers
}

// sopsSecret offers a Secret for each template. SOPS can encrypt the names too, and such a one could be any.
func sopsSecret(o manifest.Object, spec object) (offers []Offer) {
	for _, template := range kubefields.Nested[[]any](spec, "secretTemplates") {
		name := kubefields.NestedString(template, "name")
		offer := named(o, secret, name, keysOf(kubefields.NestedMap(template, "data"), kubefields.NestedMap(template, "stringData")))
		offer.hasAnyName = strings.HasPrefix(name, "ENC[")
		offers = append(offers, offer)
	}
	return offers
}

// postgresCluster offers what CloudNativePG makes. It deletes a disabled Service, and the superuser's Secret unless that
// access is enabled.
func postgresCluster(o manifest.Object, spec object) (offers []Offer) {
	suffixes := []string{"app", "ca", "server", "replication"}
	if spec["enableSuperuserAccess"] == true {
		suffixes = append(suffixes, "superuser")
	}
	for _, suffix := range suffixes {
		offers = append(offers, named(o, secret, o.ID.Name+"-"+suffix, nil))
	}
	for _, suffix := range []string{"rw", "ro", "r"} {
		if !slices.Contains(kubefields.NestedStrings(spec, "managed", "services", "disabledDefaultServices"), suffix) {
			offers = append(offers, named(o, Service, o.ID.Name+"-"+suffix, nil))
		}
	}
	for _, name := range find(spec, "managed.services.additional.*.serviceTemplate.metadata.name") {
		offers = append(offers, named(o, Service, fmt.Sprint(name.value), nil))
	}
	return offers
}

// Seal is the encrypted data of a SealedSecret.
type Seal struct {
	Ciphertexts []string
	// For is the part of the object's identity that goes into the encryption, as in "the namespace shop".
	For string
}

// SealOf returns the zero Seal for any other object.
func SealOf(o manifest.Object) (seal Seal) {
	if kindOf(o.ID) != sealedSecret {
		return seal
	}
	data := kubefields.NestedMap(o.Tree, "spec", "encryptedData")
	for _, key := range values.Keys(data, nil) {
		const shortest = 32 // Anything shorter is a placeholder.
		if text := kubefields.NestedString(data, key); len(text) >= shortest {
			seal.Ciphertexts = append(seal.Ciphertexts, text)
		}
	}
	hasScope := func(scope string) bool {
		return kubefields.NestedString(o.Tree, "metadata", "annotations", "sealedsecrets.bitnami.com/"+scope) == "true"
	}
	switch {
	case hasScope("cluster-wide"):
		seal.For = "cluster-wide use"
	case hasScope("namespace-wide"):
		seal.For = "the namespace " + o.ID.Namespace
	default:
		seal.For = "the Secret " + o.ID.Namespace + "/" + o.ID.Name
	}
	return seal
}
