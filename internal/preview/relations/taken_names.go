package relations

import (
	"context"

	"github.com/kubectl-apl/kubectl-apl/internal/check/syncrisk"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/graph"
	"github.com/kubectl-apl/kubectl-apl/internal/render/appset"
)

// generatedName identifies an Application within the apps that one root deploys.
type generatedName struct {
	root  *graph.Pair
	place string
}

// takenName finds a new Application whose name another ApplicationSet generates too. The ApplicationSet that comes second fails to
// set its owner reference, so its version of the Application is never applied.
func (x *index) takenName(_ context.Context, p *graph.Pair) []Problem {
	if p.Before != nil || !hasCertainName(p) {
		return nil
	}
	for _, other := range x.generatedApps()[generatedName{p.Root(), p.Place()}] {
		if other.Owner != p.Owner {
			reason := "the ApplicationSet " + other.Owner.After.Name + " also generates an Application with this name, and only one ApplicationSet can own it"
			risk := newRisk(syncrisk.Refused, metadataField("name"), reason, "change the name in the template of one ApplicationSet", "")
			return []Problem{{Pair: p, Risk: risk}}
		}
	}
	return nil
}

// findGeneratedApps returns the Applications that the ApplicationSets of the work tree generate, by their names.
func (x *index) findGeneratedApps() map[generatedName][]*graph.Pair {
	apps := map[generatedName][]*graph.Pair{}
	for _, p := range x.Pairs {
		if hasCertainName(p) {
			name := generatedName{p.Root(), p.Place()}
			apps[name] = append(apps[name], p)
		}
	}
	return apps
}

// hasCertainName reports whether an ApplicationSet generates an app after the change, under a name that git fully shows. Only the
// ApplicationSets below one known root are compared, because separate roots can belong to separate Argo CD installations.
func hasCertainName(p *graph.Pair) bool {
	if !p.HasSetAsOwner() || !p.IsCurrent() {
		return false
	}
	return !p.Root().Node().Guessed && !appset.UnknownPart.MatchString(p.After.Name)
}
