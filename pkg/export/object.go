package export

import (
	"fmt"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/instances/api/apps"
	"github.com/kubectl-apl/kubectl-apl/pkg/argocd"
	"github.com/kubectl-apl/kubectl-apl/pkg/artifact"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
)

// object is a live object, as the API server has it.
type object struct {
	kind Kind
	tree map[string]any
	id   layout.ObjectID
	// app is the Application that it is; nil for objects of other kinds.
	app *argocd.Application
}

func newObject(kind Kind, tree map[string]any) (object, error) {
	metadata := at(tree, "metadata")
	o := object{kind: kind, tree: tree, id: layout.ObjectID{Group: kind.Group, Kind: kind.Kind, Namespace: text(metadata, "namespace"), Name: text(metadata, "name")}}
	group, _, _ := strings.Cut(text(tree, "apiVersion"), "/")
	if group != kind.Group || text(tree, "kind") != kind.Kind || o.id.Name == "" {
		// A server that answers with something else than it was asked for is not to be trusted with the rest.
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

// place names the object as findings and .apl.yaml do.
func (o object) place() string { return artifact.PlaceOf(o.id) }

// name is how .apl.yaml and findings call the app of an Application, "" for other objects.
func (o object) name() string {
	if o.app == nil {
		return ""
	}
	if id, err := o.app.ID(); err == nil {
		return id.String()
	}
	return o.app.Name()
}

// passOver says why an object is not exported, "" for one that is.
func (o object) passOver() string {
	if o.kind.passOver != nil {
		if why := o.kind.passOver(o); why != "" {
			return why
		}
	}
	return Undeclared(o.tree)
}

// Undeclared says why an object of any kind is nobody's declaration: a controller made it and will make it again, or it is on its way out. It is ""
// for others.
func Undeclared(object map[string]any) string {
	metadata := at(object, "metadata")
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
	if text(at(metadata, "labels"), apps.OwnerLabel) != "" { // an owner reference cannot cross namespaces
		return "created by apl-webhook"
	}
	return byItself(object)
}

// byItself says which of Kubernetes' own controllers makes an object that names no owner, "" for none. In git it would stand against that controller,
// and in another cluster be wrong: pods trust no API server but that of an old certificate.
func byItself(object map[string]any) string {
	metadata := at(object, "metadata")
	switch text(object, "apiVersion") + " " + text(object, "kind") + " " + text(metadata, "name") {
	case "v1 ConfigMap kube-root-ca.crt":
		return "created by Kubernetes in each namespace"
	case "v1 ConfigMap istio-ca-root-cert":
		return "created by istiod in each namespace"
	case "v1 ServiceAccount default":
		if object["imagePullSecrets"] == nil && object["automountServiceAccountToken"] == nil && metadata["annotations"] == nil { // else somebody has set it up
			return "created by Kubernetes in each namespace"
		}
	case "v1 Service kubernetes":
		if text(metadata, "namespace") == "default" {
			return "created by Kubernetes"
		}
	}
	annotations := at(metadata, "annotations")
	switch {
	case text(object, "kind") == "Endpoints" && text(annotations, "endpoints.kubernetes.io/last-change-trigger-time") != "":
		return "created by Kubernetes for a Service"
	case text(object, "kind") == "Lease", text(annotations, "control-plane.alpha.kubernetes.io/leader") != "":
		return "used for leader election"
	}
	return ""
}

// at returns the map that keys lead to, nil where there is none.
func at(tree map[string]any, keys ...string) map[string]any {
	for _, key := range keys {
		tree, _ = tree[key].(map[string]any)
	}
	return tree
}

// text returns the text under a key, "" where there is none.
func text(tree map[string]any, key string) string {
	s, _ := tree[key].(string)
	return s
}
