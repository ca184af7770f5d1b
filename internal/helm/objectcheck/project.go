package objectcheck

import (
	"github.com/kubectl-apl/kubectl-apl/internal/argo/argoversion"
	"github.com/kubectl-apl/kubectl-apl/internal/argo/project"
	"github.com/kubectl-apl/kubectl-apl/internal/kube/dryrun"
	"github.com/kubectl-apl/kubectl-apl/pkg/argocd"
	"github.com/kubectl-apl/kubectl-apl/pkg/artifact"
	"github.com/kubectl-apl/kubectl-apl/pkg/manifest"
)

// notPermitted returns what the app's AppProject has against an object, if the repo's manifests have that project.
// A kind whose scope is unknown passes. The repo and the Application may be nil.
func (r *Repo) notPermitted(a *argocd.Application, id manifest.ID) []dryrun.Problem {
	if r == nil || a == nil {
		return nil
	}
	r.manifestsOnce.Do(r.readManifests)
	rules, isKnown := r.projects[a.Project()]
	if !isKnown {
		return nil
	}
	namespaced, hasScope := r.scopes.Namespaced(artifact.GroupKind{Group: id.Group, Kind: id.Kind})
	refusal := rules.RefusesObject(a, id, namespaced, argoversion.Version{})
	if !hasScope || refusal == nil {
		return nil
	}
	return []dryrun.Problem{{At: refusal.At, Message: refusal.Message, Next: "change the AppProject, or the object"}}
}

// addProjects keeps the AppProjects of a manifest.
func (r *Repo) addProjects(text []byte) {
	objects, _ := manifest.Objects([]manifest.Text{{Content: string(text)}}) // The checks of manifests report an invalid one.
	for _, o := range objects {
		if found, isProject := project.Of(o); isProject {
			r.projects[found.Name] = found
		}
	}
}
