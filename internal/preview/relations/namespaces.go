package relations

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/check/syncrisk"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/artifact"
	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/model/syncrules"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/graph"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// missingNamespaces finds the added objects whose namespace is not known to exist, and that nothing creates. It reports
// the first object of each namespace.
func (x *index) missingNamespaces(ctx context.Context, p *graph.Pair) (problems []Problem) {
	if p.After.Guessed {
		return nil
	}
	seen := map[string]bool{"": true}
	for _, o := range x.added(p) {
		namespace := o.ID.Namespace
		if namespaced, _ := x.scopes.Namespaced(artifact.GroupKind{Group: o.ID.Group, Kind: o.ID.Kind}); !namespaced || seen[namespace] {
			continue
		}
		seen[namespace] = true
		if !x.hadNamespace(p, namespace) && !x.getsNamespace(ctx, p, namespace) {
			problems = append(problems, x.missingNamespace(ctx, p, o))
		}
	}
	return problems
}

// knowsNamespaces reports whether the namespaces of an app's cluster are recorded.
func (x *index) knowsNamespaces(p *graph.Pair) bool {
	return x.Judge.Cluster.Namespaces != nil && p.After.Cluster() == ""
}

// hadNamespace reports whether a namespace is recorded, or an app of the base deploys to it.
func (x *index) hadNamespace(p *graph.Pair, namespace string) bool {
	always := []string{"default", "kube-system", "kube-public", "kube-node-lease", cmp.Or(x.Apps.ArgoNamespace, argocd.Namespace)}
	if x.knowsNamespaces(p) && slices.Contains(x.Judge.Cluster.Namespaces, namespace) {
		return true
	}
	return slices.Contains(always, namespace) || slices.Contains(x.destinations(p), namespace)
}

// destinations returns the namespaces to which the apps of the base deploy, on the cluster of an app.
func (x *index) destinations(p *graph.Pair) (namespaces []string) {
	for _, other := range append(x.neighbours(p), p) {
		if other.Before.Destination() != nil && other.Before.Cluster() == p.After.Cluster() {
			namespaces = append(namespaces, other.Before.App.DestinationNamespace())
		}
	}
	return namespaces
}

// getsNamespace reports whether an app of the work tree creates a namespace, or shows that it exists.
func (x *index) getsNamespace(ctx context.Context, p *graph.Pair, namespace string) bool {
	for _, other := range append([]*graph.Pair{p}, x.neighbours(p)...) {
		if other.After.Destination() == nil {
			continue
		}
		if x.createsNamespace(ctx, other, namespace) {
			return true
		}
		isInNamespace := func(o manifest.Object) bool { return o.ID.Namespace == namespace }
		if x.mayHave(other, "", namespace) && slices.ContainsFunc(x.objectsOf(ctx, other, x.Apps.Base), isInNamespace) {
			return true
		}
	}
	return false
}

// createsNamespace reports whether an app of the work tree has a Namespace among its objects, or the sync option that creates it.
func (x *index) createsNamespace(ctx context.Context, p *graph.Pair, name string) bool {
	if p.After.Destination() == nil {
		return false
	}
	if syncrules.PolicyOf(p.After.App).CreatesNamespace && p.After.App.DestinationNamespace() == name {
		return true
	}
	isNamespace := func(o manifest.Object) bool { return o.ID == manifest.ID{Kind: "Namespace", Name: name} }
	return x.mayHave(p, "", name) && slices.ContainsFunc(x.objectsOf(ctx, p, x.Apps.Work), isNamespace)
}

// doubtOfNamespace returns the condition of a risk that needs a namespace to be missing.
func (x *index) doubtOfNamespace(p *graph.Pair, namespace string) string {
	if x.knowsNamespaces(p) {
		return ""
	}
	return "unless the namespace " + namespace + " exists"
}

func (x *index) missingNamespace(ctx context.Context, p *graph.Pair, o manifest.Object) Problem {
	namespace := o.ID.Namespace
	meant := intended(namespace, slices.Concat(x.Judge.Cluster.Namespaces, x.destinations(p)))
	next := "add a Namespace"
	if namespace == p.After.App.DestinationNamespace() {
		next = "add the sync option " + syncrules.CreateNamespaceOption
	}
	next = cmp.Or(question(meant), next)
	isSwapped := x.isSwapped(ctx, p, o.ID)
	if isSwapped {
		next = "check whether you swapped metadata.name and metadata.namespace"
	}
	if x.knowsNamespaces(p) {
		reason := "the cluster has no namespace " + phrase.Quote(namespace) + ", and no app creates it"
		return Problem{Pair: p, Object: o, Risk: newRisk(syncrisk.Refused, metadataField("namespace"), reason, finding.Prose(next), "")}
	}
	severity := finding.Info
	if meant != "" || isSwapped {
		severity = finding.Warning
	}
	message := nameOf(o.ID) + " needs the namespace " + phrase.Quote(namespace) + ", which no app creates. The sync fails unless that namespace already exists"
	return newNote(p, RuleUnknownNamespace, severity, message, finding.Prose(next)).about(o)
}

// isSwapped reports whether an object is named after a namespace of its app, and its namespace after the app or one of
// its objects.
func (x *index) isSwapped(ctx context.Context, p *graph.Pair, id manifest.ID) bool {
	hasNameOfNamespace := id.Name == p.After.App.DestinationNamespace()
	hasNamespaceOfName := strings.Contains(p.After.Name, id.Namespace)
	for _, o := range slices.Concat(x.objectsOf(ctx, p, x.Apps.Base), x.objectsOf(ctx, p, x.Apps.Work)) {
		hasNameOfNamespace = hasNameOfNamespace || o.ID.Namespace == id.Name
		hasNamespaceOfName = hasNamespaceOfName || o.ID.Name == id.Namespace
	}
	return id.Name != id.Namespace && hasNameOfNamespace && hasNamespaceOfName
}

// refusedNamespace finds what the API server has against the labels and annotations that an app's sync policy gives to its
// namespace. A sync applies that Namespace first.
func (x *index) refusedNamespace(ctx context.Context, p *graph.Pair) (problems []Problem) {
	earlier, now := managedNamespace(p.Before), managedNamespace(p.After)
	if now.Tree == nil || values.Equal(earlier.Tree, now.Tree) {
		return nil
	}
	for _, invalid := range x.Judge.AskAsNew(ctx, p.Change(), now, earlier.Tree).Invalid {
		at := values.PathOf("spec", "destination", "namespace")
		if len(invalid.At) > 1 && !invalid.At.HasPrefix(metadataField("name")) {
			at = append(values.PathOf("spec", "syncPolicy", "managedNamespaceMetadata"), invalid.At[1:]...)
		}
		risk := newRisk(syncrisk.Refused, at, "Argo CD cannot create the Namespace with this value ("+invalid.Message+")", invalid.Next, p.AwaitedSync())
		problems = append(problems, Problem{Pair: p, Risk: risk, Blocks: "once its Namespace is valid"})
	}
	return problems
}

// managedNamespace returns the Namespace that Argo CD makes of managedNamespaceMetadata, or one without a tree. The node may
// be nil.
func managedNamespace(n *graph.Node) manifest.Object {
	name := kubefields.NestedString(n.Destination(), "namespace")
	if name == "" || !syncrules.PolicyOf(n.App).CreatesNamespace {
		return manifest.Object{}
	}
	managed := kubefields.NestedMap(n.Tree, "spec", "syncPolicy", "managedNamespaceMetadata")
	if managed == nil {
		return manifest.Object{}
	}
	metadata := object{"name": name, "labels": managed["labels"], "annotations": managed["annotations"]}
	return manifest.Object{ID: manifest.ID{Kind: "Namespace", Name: name}, Tree: object{"apiVersion": "v1", "kind": "Namespace", "metadata": metadata}}
}
