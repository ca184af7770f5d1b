package export

import (
	"fmt"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/instances/api/apps"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/artifact"
	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
)

// object is a live object as the API server returned it.
type object struct {
	kind Kind
	tree map[string]any
	id   layout.ObjectID
	// app is nil unless the object is an Application.
	app *argocd.Application
}

func newObject(kind Kind, tree map[string]any) (object, error) {
	metadata := kubefields.NestedMap(tree, "metadata")
	o := object{kind: kind, tree: tree, id: layout.ObjectID{Group: kind.Group, Kind: kind.Kind, Namespace: text(metadata, "namespace"), Name: text(metadata, "name")}}
	group, _, _ := strings.Cut(text(tree, "apiVersion"), "/")
	if group != kind.Group || text(tree, "kind") != kind.Kind || o.id.Name == "" {
		// Fail the whole list: a server that returns the wrong kind cannot be trusted.
		return o, fmt.Errorf("the list of %s contains unexpected %s.%s %q", kind, text(tree, "kind"), group, o.id.Name)
	}
	if kind.Kind != argocd.Kind || kind.Group != argoGroup {
		return o, nil
	}
	var err error
	if o.app, err = argocd.New(tree); err != nil {
		return o, fmt.Errorf("%s: %w", o.place(), err)
	}
	return o, nil
}

// place returns the object's name as used in findings and .apl.yaml.
func (o object) place() string { return artifact.PlaceOf(o.id) }

// name returns the app name that findings and .apl.yaml use for an Application, or "" for other kinds.
func (o object) name() string {
	if o.app == nil {
		return ""
	}
	if id, err := o.app.ID(); err == nil {
		return id.String()
	}
	return o.app.Name()
}

func (o object) skipReason() string {
	if o.kind.skipReason != nil {
		if why := o.kind.skipReason(o); why != "" {
			return why
		}
	}
	return Undeclared(o.tree)
}

// Undeclared returns the reason why an object of any kind does not belong in git: it is being deleted, or a controller
// created it and would recreate it. It returns "" for all other objects.
func Undeclared(object map[string]any) string {
	metadata := kubefields.NestedMap(object, "metadata")
	if text(metadata, "deletionTimestamp") != "" {
		return "being deleted"
	}
	references, _ := metadata["ownerReferences"].([]any)
	for _, r := range references {
		reference, _ := r.(map[string]any)
		if controls, _ := reference["controller"].(bool); controls {
			return fmt.Sprintf("created by %s %s", text(reference, "kind"), text(reference, "name"))
		}
	}
	if text(kubefields.NestedMap(metadata, "labels"), apps.OwnerLabel) != "" { // a label, because owner references cannot cross namespaces
		return "created by apl-webhook"
	}
	return createdByCluster(object)
}

// createdByCluster recognizes objects that a controller creates without an owner reference. It returns the reason to
// skip such an object, or "". A copy in git would conflict with the controller and be wrong in other clusters. With a
// copied kube-root-ca.crt, for example, pods would not trust the API server.
func createdByCluster(object map[string]any) string {
	metadata := kubefields.NestedMap(object, "metadata")
	switch text(object, "apiVersion") + " " + text(object, "kind") + " " + text(metadata, "name") {
	case "v1 ConfigMap kube-root-ca.crt":
		return "created by Kubernetes in each namespace"
	case "v1 ConfigMap istio-ca-root-cert":
		return "created by istiod in each namespace"
	case "v1 ServiceAccount default":
		if object["imagePullSecrets"] == nil && object["automountServiceAccountToken"] == nil && metadata["annotations"] == nil { // not customized
			return "created by Kubernetes in each namespace"
		}
	case "v1 Service kubernetes":
		if text(metadata, "namespace") == "default" {
			return "created by Kubernetes"
		}
	}
	annotations := kubefields.NestedMap(metadata, "annotations")
	switch {
	case text(object, "kind") == "Endpoints" && text(annotations, "endpoints.kubernetes.io/last-change-trigger-time") != "":
		return "created by Kubernetes for a Service"
	case text(object, "kind") == "Lease", text(annotations, "control-plane.alpha.kubernetes.io/leader") != "":
		return "used for leader election"
	}
	return ""
}

func text(tree map[string]any, key string) string {
	s, _ := tree[key].(string)
	return s
}
