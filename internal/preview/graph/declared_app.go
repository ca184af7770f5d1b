package graph

import (
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/render"
)

// appDetails holds what follows from the manifest of an Application alone. Its lists must not be modified.
type appDetails struct {
	// sources holds the sources that render objects, unless specErr says why Argo CD refuses the whole spec.
	sources []argocd.Source
	specErr error
	// repoURLs has the URL of every source, also of one that renders nothing.
	repoURLs []string
	// identity is what the sources depend on, apart from their own fields and files.
	identity string
	// isMoved is true for an app of the platform that has moved to git. Only then does its form count.
	isMoved bool
	form    argocd.Form
}

// details returns the details of a declaration that has an App. They are worked out once, because an edit meets each manifest
// of the repo on both sides of two graphs.
func (d *Declaration) details() *appDetails {
	d.findingDetails.Do(func() {
		found := &appDetails{repoURLs: d.App.RepoURLs(), identity: d.identity()}
		found.sources, found.specErr = render.Sources(d.App)
		found.form, found.isMoved = d.App.InNewForm()
		d.foundDetails = found
	})
	return d.foundDetails
}

func (d *Declaration) identity() string {
	identity := []any{d.Name, kubefields.NestedMap(d.Tree, "spec", "destination")}
	sources, _, _ := d.App.Sources() // render.Sources reports the error.
	for _, s := range sources {
		if s.Ref != "" {
			identity = append(identity, s.Ref, s.RepoURL, s.TargetRevision)
		}
	}
	return phrase.JSON(identity)
}
