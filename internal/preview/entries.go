package preview

import (
	"errors"
	"fmt"

	"github.com/kubectl-apl/kubectl-apl/internal/argo/render"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/source"
	"github.com/kubectl-apl/kubectl-apl/internal/redact/mask"
	"github.com/kubectl-apl/kubectl-apl/pkg/argocd"
	"github.com/kubectl-apl/kubectl-apl/pkg/secret"
)

// entries returns the results that the report lists.
func entries(descriptions []*description) (apps []App) {
	hasApps := map[*pair]bool{}
	for _, c := range descriptions {
		hasApps[c.pair.owner] = true
	}
	for _, c := range descriptions {
		p := c.pair
		isKnown := c.Result != Failed && c.Reason == "" && c.Risks == nil
		shownByItsApps := hasApps[p] && c.Result != Changed
		shownByOthers := p.isSet() && (p.owner != nil || shownByItsApps)
		if c.Assumptions != nil && !hasApps[p] { // The set may have apps that the assumption hides.
			shownByOthers = false
		}
		losesOwner := p.owner != nil && p.owner.after == nil
		staysWithoutOwner := p.after == nil && p.fate.isFinal() && losesOwner
		isOrphan := p.isAtOrBelow(func(above *pair) bool { return above.orphan })
		switch {
		case isKnown && (p.interest == ifUnknown || shownByOthers), staysWithoutOwner:
		case isOrphan && (c.Result == Failed || c.Result == Same): // Its files usually go with its manifest.
		case p.recreated:
			dropped := entryOf(&pair{before: p.before})
			dropped.Result = Removed
			apps = append(apps, dropped, c.App)
		default:
			apps = append(apps, c.App)
		}
	}
	return apps
}

// entryOf returns the entry of a pair, without a result.
func entryOf(p *pair) App {
	n := p.node()
	entry := App{Name: p.name(), Set: n.set, File: n.file, Line: n.line}
	if n.app != nil && !n.guessed {
		entry.Application = n.name
	}
	return entry
}

// unrendered returns the entry for an app with the same input on both sides, and reports whether it needs one. It does
// if the app is known to fail or to be unsupported, or if the change can affect it in a way that we cannot follow.
func unrendered(p *pair, changed *changes, detector *secret.Detector) (App, bool) {
	if url := p.after.changedElsewhere(); url != "" {
		entry := entryOf(p)
		entry.Result = NotCompared
		entry.Cause = CauseUnavailable
		entry.Reason = fmt.Sprintf("%s matches no remote, but the app's files changed here; pass --repo-map %[1]s=. if it is this repo", argocd.RedactURL(url))
		return entry, true
	}
	n := p.after
	err := n.broken
	mayHideApps := false
	for _, in := range n.inputs {
		if in.Declares == render.Likely && errors.Is(n.hidden, source.ErrUnavailable) {
			mayHideApps = true
		}
		if !errors.Is(in.Err, source.ErrUnavailable) { // A chart that is not here is still the same on both sides.
			err = worse(err, in.Err)
		}
	}
	if !skipped(n.hidden) {
		err = worse(err, n.hidden)
	}
	if mayHideApps {
		err = fmt.Errorf("the Applications that it renders are unknown: %w", n.hidden)
	}
	if err == nil && n.guessed && changed.anyDeployable() { // With its real values, it may own more apps.
		entry := entryOf(p)
		entry.Result = Same
		entry.assume(n.assumptions...)
		return entry, true
	}
	if err == nil {
		return App{}, false
	}
	entry := entryOf(p)
	entry.Result = NotCompared
	entry.Reason = mask.Find(detector, n.tree).Hide(err.Error())
	entry.Cause = causeOf(err)
	entry.Untouched = !n.mayBeReached() && (!mayHideApps || !changed.anyDeployable())
	return entry, true
}
