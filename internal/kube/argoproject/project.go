// Package argoproject applies the rules of an AppProject, as app_project_types.go of Argo CD does. It leaves out the repos
// and clusters that a Secret assigns to a project, and what a project inherits from a global one.
package argoproject

import (
	"fmt"
	"path"
	"slices"
	"strings"

	"github.com/gobwas/glob"

	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argoversion"
	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// Kind is the kind of a project.
const Kind = "AppProject"

const localServer = "https://kubernetes.default.svc"

// Project is an AppProject.
type Project struct {
	// Namespace is empty if it is not known.
	Name, Namespace string
	Spec            map[string]any
}

// Of returns the project that an object is, and reports whether it is one.
func Of(o manifest.Object) (Project, bool) {
	return Project{Name: o.ID.Name, Namespace: o.ID.Namespace, Spec: kubefields.NestedMap(o.Tree, "spec")}, Is(o.ID)
}

// Is reports whether an object is an AppProject.
func Is(id manifest.ID) bool { return id.Group == "argoproj.io" && id.Kind == Kind }

// Refusal is something that a project does not permit.
type Refusal struct {
	// At is a field of the Application, or of the object.
	At      values.Path
	Message string
}

func (p Project) refusal(at values.Path, format string, args ...any) Refusal {
	return Refusal{At: at, Message: phrase.Named("the AppProject", p.Name) + " does not permit " + fmt.Sprintf(format, args...)}
}

// RefusesApp returns what the project has against the spec of an Application. With any refusal, Argo CD does not even
// compare the app.
func (p Project) RefusesApp(a *argocd.Application, version argoversion.Version) (refusals []Refusal) {
	spec := values.Path{}.Key("spec")
	sources, _, _ := a.Sources() // Rendering reports invalid sources.
	for _, source := range sources {
		if !(argocd.Project{SourceRepos: kubefields.NestedStrings(p.Spec, "sourceRepos")}).Permits(source.RepoURL) {
			at, _ := values.ParsePath(source.At) // It is always valid.
			refusals = append(refusals, p.refusal(at.Key("repoURL"), "the repo %s", argocd.RedactURL(source.RepoURL)))
		}
	}
	if namespace := a.DestinationNamespace(); !p.permitsDestination(a, namespace, version) {
		refusals = append(refusals, p.refusal(spec.Key("destination"), "the namespace %q on this cluster", namespace))
	}
	if namespace := kubefields.NestedString(a.Object(), "metadata", "namespace"); !p.permitsAppsIn(namespace) {
		refusals = append(refusals, p.refusal(values.Path{}.Key("metadata").Key("namespace"), "Applications in the namespace %s", namespace))
	}
	return refusals
}

// RefusesObject returns what the project has against an object of an Application, or nil. It fails the whole sync.
func (p Project) RefusesObject(a *argocd.Application, id manifest.ID, namespaced bool, version argoversion.Version) *Refusal {
	scope := "cluster"
	if namespaced {
		scope = "namespace"
	}
	isListed := func(list string) bool {
		return slices.ContainsFunc(kubefields.Nested[[]any](p.Spec, scope+list), func(item any) bool { return covers(item, id, namespaced, version) })
	}
	permitsAll := namespaced && p.Spec["namespaceResourceWhitelist"] == nil
	if isListed("ResourceBlacklist") || (!permitsAll && !isListed("ResourceWhitelist")) {
		return new(p.refusal(values.Path{}.Key("kind"), "the kind %s", strings.TrimSuffix(id.Kind+"."+id.Group, ".")))
	}
	if namespaced && id.Namespace != "" && !p.permitsDestination(a, id.Namespace, version) {
		return new(p.refusal(values.Path{}.Key("metadata").Key("namespace"), "the namespace %q on this cluster", id.Namespace))
	}
	return nil
}

// SameObjectRules reports whether two projects permit the same objects.
func SameObjectRules(a, b Project) bool {
	rules := []string{"destinations", "clusterResourceWhitelist", "clusterResourceBlacklist", "namespaceResourceWhitelist", "namespaceResourceBlacklist"}
	return !slices.ContainsFunc(rules, func(key string) bool { return !values.Equal(a.Spec[key], b.Spec[key]) })
}

// covers reports whether an entry of a list of kinds applies to an object.
func covers(entry any, id manifest.ID, namespaced bool, version argoversion.Version) bool {
	matches := func(key, text string) bool {
		isMatch, _ := path.Match(kubefields.NestedString(entry, key), text) // An invalid pattern matches nothing.
		return isMatch
	}
	if !matches("group", id.Group) || !matches("kind", id.Kind) {
		return false
	}
	isAnyName := namespaced || kubefields.NestedString(entry, "name") == ""
	return isAnyName || matches("name", id.Name) || !version.Has(argoversion.NamedClusterResources)
}

// permitsDestination reports whether an Application may deploy to a namespace. Git gives a cluster by its name or by its
// URL, so an entry that uses the other one is taken to mean this cluster, unless it denies.
func (p Project) permitsDestination(a *argocd.Application, namespace string, version argoversion.Version) (permitted bool) {
	name := kubefields.NestedString(a.Object(), "spec", "destination", "name")
	server := strings.TrimRight(kubefields.NestedString(a.Object(), "spec", "destination", "server"), "/")
	if name == argocd.InClusterName {
		server = localServer
	}
	for _, entry := range kubefields.Nested[[]any](p.Spec, "destinations") {
		names, servers, namespaces := kubefields.NestedString(entry, "name"), kubefields.NestedString(entry, "server"), kubefields.NestedString(entry, "namespace")
		isName, isServer, isNamespace := mayMatch(names, name), mayMatch(servers, server), matches(namespaces, namespace)
		deniesName, deniesServer := !isName && denies(names), !isServer && denies(servers)
		deniesCluster := (deniesName || deniesServer) && isNamespace
		isSurelyCluster := server != "" && isServer
		if denies(names) || denies(namespaces) {
			version.Matter()
		}
		if version.Peek().Has(argoversion.DeniesNamesLikeServers) {
			isSurelyCluster = isSurelyCluster || (name != "" && isName)
		} else {
			deniesCluster = deniesCluster || deniesName
		}
		deniesNamespace := !isNamespace && denies(namespaces) && isSurelyCluster
		switch {
		case (isName || isServer) && isNamespace:
			permitted = true
		case deniesCluster, deniesNamespace:
			return false
		}
	}
	return permitted
}

// permitsAppsIn reports whether Applications of a namespace may use the project. A regular expression is taken to match.
func (p Project) permitsAppsIn(namespace string) bool {
	if namespace == "" || p.Namespace == "" || namespace == p.Namespace {
		return true
	}
	return slices.ContainsFunc(kubefields.NestedStrings(p.Spec, "sourceNamespaces"), func(pattern string) bool {
		return strings.HasPrefix(pattern, "/") || matches(pattern, namespace)
	})
}

func denies(pattern string) bool { return strings.HasPrefix(pattern, "!") }

// mayMatch is like matches for a text that is unknown if it is empty.
func mayMatch(pattern, text string) bool {
	return pattern != "" && (text == "" || matches(pattern, text))
}

func matches(pattern, text string) bool {
	compiled, err := glob.Compile(strings.TrimPrefix(pattern, "!"))
	return (err == nil && compiled.Match(text)) != denies(pattern)
}
