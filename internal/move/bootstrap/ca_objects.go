package bootstrap

import (
	"fmt"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/model/secret"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// fromRepo returns the plan for an object. It prefers the object's manifest in HEAD to the one built by this package.
func (p *Plan) fromRepo(built map[string]any, builtFrom string) (Object, error) {
	metadata := built["metadata"].(map[string]any)
	namespace, _ := metadata["namespace"].(string)
	o := Object{Kind: built["kind"].(string), Namespace: namespace, Name: customCA, From: builtFrom, want: built}
	group, _, _ := strings.Cut(built["apiVersion"].(string), "/")
	id := layout.ObjectID{Group: group, Kind: o.Kind, Namespace: namespace, Name: customCA}
	for _, place := range id.Files() {
		file := place.Path()
		data, found, err := p.in.Repo.HeadFile(file)
		if err != nil {
			return o, fmt.Errorf("read %s in HEAD: %w", file, err)
		}
		if !found {
			continue
		}
		tree, err := values.DecodeObject(file, data)
		if err != nil {
			return o, err
		}
		if !matchesID(tree, id) {
			p.add(finding.Finding{Rule: RuleCustomCA, Severity: finding.Error, File: file, App: customCA,
				Message: fmt.Sprintf("expected %s %s of group %s in this file", o.Kind, customCA, group), Next: "fix or remove it"})
		}
		delete(tree, "status") // only controllers write status
		for _, hit := range secret.New().Scan(tree) {
			if f := hit.Finding(); f.Severity == finding.Error {
				f.File, f.App = file, customCA
				p.add(f)
			}
		}
		o.From, o.want = file, tree
		break
	}
	return o, nil
}

// matchesID reports whether the manifest has the group, kind, namespace and name of id.
func matchesID(tree map[string]any, id layout.ObjectID) bool {
	version, _ := tree["apiVersion"].(string)
	metadata, _ := tree["metadata"].(map[string]any)
	namespace, _ := metadata["namespace"].(string)
	return strings.HasPrefix(version, id.Group+"/") && tree["kind"] == id.Kind && metadata["name"] == id.Name && namespace == id.Namespace
}

// customCASecret builds the platform's ExternalSecret, which holds the certificate and a reference to the key.
func customCASecret(certificate string) map[string]any {
	const key = "customRootCAKey"
	return map[string]any{
		"apiVersion": "external-secrets.io/v1",
		"kind":       "ExternalSecret",
		"metadata":   map[string]any{"name": customCA, "namespace": certManager},
		"spec": map[string]any{
			"refreshInterval": "5m",
			"secretStoreRef":  map[string]any{"kind": "ClusterSecretStore", "name": "core-secrets-store"},
			"data": []any{map[string]any{
				"secretKey": key,
				"remoteRef": map[string]any{"key": "cert-manager-secrets", "property": key},
			}},
			"target": map[string]any{
				"name": customCA, "creationPolicy": "Owner",
				"template": map[string]any{
					"type": "Opaque",
					"data": map[string]any{"tls.crt": certificate, "tls.key": "{{ ." + key + " | toString }}"},
				},
			},
		},
	}
}

func customCAIssuer() map[string]any {
	return map[string]any{
		"apiVersion": "cert-manager.io/v1",
		"kind":       "ClusterIssuer",
		"metadata":   map[string]any{"name": customCA},
		"spec":       map[string]any{"ca": map[string]any{"secretName": customCA}},
	}
}
