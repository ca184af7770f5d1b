package syncrisk

import (
	"context"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/kube/argoproject"
	"github.com/kubectl-apl/kubectl-apl/internal/kube/dryrun"
	"github.com/kubectl-apl/kubectl-apl/internal/kube/podsecurity"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/artifact"
	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// Repo is the values repo of an app that is judged by itself. The preview has no need for it: it asks the same questions
// across all apps, and for both sides.
type Repo interface {
	// Project returns an AppProject among the manifests, and reports whether there is one.
	Project(name string) (argoproject.Project, bool)
	// Level returns the Pod Security level of a Namespace among the manifests.
	Level(namespace string) podsecurity.Level
	// Mentions reports whether a file has a word, apart from the value files of an app.
	Mentions(word string, apartFrom *argocd.Application) bool
	// Objects returns the objects that are written out in the files with a word, apart from the value files of an app.
	Objects(word string, apartFrom *argocd.Application) []manifest.Object
}

// addPlacement adds what the app's project and the cluster's namespaces have against an object.
func (s *syncing) addPlacement(ctx context.Context, e *Edit) {
	if s.Repo == nil || s.After.App == nil {
		return
	}
	problems := slices.Concat(s.notPermitted(ctx, e.ID), s.missingNamespace(e.ID))
	isNew := e.Change == manifest.Added || s.Before.App.Project() != s.After.App.Project()
	for _, p := range problems { // The lists are shared with the cache.
		switch {
		case isNew && p.Type == dryrun.Conditional:
			e.Answer.Conditional = append(slices.Clip(e.Answer.Conditional), p)
		case isNew:
			e.Answer.Invalid = append(slices.Clip(e.Answer.Invalid), p)
		case p.Refuses():
			e.Answer.Inherited = append(slices.Clip(e.Answer.Inherited), p)
		}
	}
}

// notPermitted asks the project of git, or else that of the cluster.
func (s *syncing) notPermitted(ctx context.Context, id manifest.ID) []dryrun.Problem {
	name := s.After.App.Project()
	rules, isKnown := s.Repo.Project(name)
	if !isKnown {
		rules, isKnown = s.Cluster.Project(name)
	}
	if !isKnown {
		return nil
	}
	refusal := s.RefusalBy(ctx, rules, s.After.App, id)
	if refusal == nil {
		return nil
	}
	p := dryrun.Problem{At: refusal.At, Message: refusal.Message, Next: "change the AppProject, or the object"}
	if s.Cluster.GlobalProjects {
		p.Type = dryrun.Conditional
		p.Condition = UnlessInherited
	}
	return []dryrun.Problem{p}
}

// UnlessInherited is the condition of a refusal by a project that can inherit rules.
const UnlessInherited = "unless a global project permits it"

// missingNamespace refuses a namespace that the recording lacks, unless this app or another one may create it.
func (s *syncing) missingNamespace(id manifest.ID) []dryrun.Problem {
	namespaced, _ := scopes().Namespaced(artifact.GroupKind{Group: id.Group, Kind: id.Kind})
	mayExist := s.Cluster.Namespaces == nil || id.Namespace == s.After.Namespace || slices.Contains(s.Cluster.Namespaces, id.Namespace)
	if !namespaced || mayExist {
		return nil
	}
	isCreated := s.Cache.namespaces.Get(id.Namespace, func() bool { return s.Repo.Mentions(id.Namespace, s.After.App) })
	if isCreated || s.after.objects[manifest.ID{Kind: "Namespace", Name: id.Namespace}] != nil {
		return nil
	}
	return []dryrun.Problem{{
		At: values.Path{}.Key("metadata").Key("namespace"), Message: "the cluster has no such namespace, and no app creates it",
		Next: "check its spelling, add a Namespace, or record the cluster again",
	}}
}

// RefusalBy asks a project about an object. It looks for the CRD of an unknown kind only if its scope decides.
func (j Judge) RefusalBy(ctx context.Context, rules argoproject.Project, a *argocd.Application, id manifest.ID) *argoproject.Refusal {
	ask := func(namespaced bool) *argoproject.Refusal { return rules.RefusesObject(a, id, namespaced, j.ArgoCD) }
	if namespaced, isKnown := scopes().Namespaced(artifact.GroupKind{Group: id.Group, Kind: id.Kind}); isKnown {
		return ask(namespaced)
	}
	if inNamespace := ask(true); (inNamespace == nil) == (ask(false) == nil) {
		return inNamespace
	}
	definitions := j.Definitions.Find(ctx, id.Group, id.Kind)
	if len(definitions) == 0 {
		return nil
	}
	return ask(kubefields.NestedString(definitions[0].Object, "spec", "scope") != "Cluster")
}
