package overrides

import (
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/group"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/result"
	"github.com/kubectl-apl/kubectl-apl/pkg/argocd"
	"github.com/kubectl-apl/kubectl-apl/pkg/manifest"
)

// OwnEffect splits the Effect. The report has the edited apps and the readers of their files, and decides the first line and
// the question before a push. The rest has what is only assumed of their owners, and the other apps that could not be rendered.
// The report is nil if the Effect is.
func (e *Edits) OwnEffect() (own *result.Report, rest []result.App) {
	if e.Effect == nil {
		return nil, nil
	}
	own = new(*e.Effect)
	own.Apps = nil
	for _, a := range e.Effect.Apps {
		if a.IsBystander {
			rest = append(rest, a)
			continue
		}
		hadObjects := len(a.Objects) > 0
		a.Objects = slices.DeleteFunc(slices.Clone(a.Objects), e.holdsInlineValues)
		onlyPassesOn := hadObjects && len(a.Objects)+len(a.Risks)+len(a.Findings)+len(a.Settings) == 0
		if onlyPassesOn {
			continue
		}
		if a.OfOwners != nil {
			rest = append(rest, result.App{Name: a.Name, Assumptions: a.OfOwners})
			isOwn := func(one result.Assumption) bool { return !slices.Contains(a.OfOwners, one) }
			a.Assumptions = slices.Concat(group.Where(a.Assumptions, isOwn)) // It has to be nil if it is empty.
		}
		own.Apps = append(own.Apps, a)
	}
	return own, rest
}

// holdsInlineValues reports whether a changed object is the Application of an edited app, whose own entry shows the change.
func (e *Edits) holdsInlineValues(o result.Object) bool {
	return e.isEditedApplication(o) && len(o.Risks) == 0
}

func (e *Edits) isEditedApplication(o result.Object) bool {
	isEdited := func(edited *EditResult) bool {
		return edited.before.Argo != nil && edited.before.Argo.Pair.After.Name == o.Name
	}
	return o.Kind == argocd.Kind && o.Change == manifest.Changed && slices.ContainsFunc(e.Apps, isEdited)
}
