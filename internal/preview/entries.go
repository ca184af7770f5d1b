package preview

import (
	"errors"
	"fmt"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/mask"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/secret"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/assume"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/graph"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/result"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/source"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// entries returns the results that the report lists.
func entries(descriptions []*description) (apps []result.App) {
	hasApps := map[*graph.Pair]bool{}
	for _, c := range descriptions {
		hasApps[c.Pair.Owner] = true
	}
	for _, c := range descriptions {
		p := c.Pair
		isKnown := c.Result != result.Failed && c.Reason == "" && c.Risks == nil
		shownByItsApps := hasApps[p] && c.Result != result.Changed
		shownByOthers := p.IsSet() && (p.Owner != nil || shownByItsApps)
		if c.Assumptions != nil && !hasApps[p] { // The set may have apps that the assumption hides.
			shownByOthers = false
		}
		losesOwner := p.Owner != nil && p.Owner.After == nil
		staysWithoutOwner := p.After == nil && p.Fate.IsFinal() && losesOwner
		isOrphan := p.IsAtOrBelow(func(above *graph.Pair) bool { return above.Orphan })
		switch {
		case isKnown && (p.Interest == graph.IfUnknown || shownByOthers), staysWithoutOwner:
		case isOrphan && (c.Result == result.Failed || c.Result == result.Same): // Its files usually go with its manifest.
		case p.Recreated:
			dropped := entryOf(&graph.Pair{Before: p.Before})
			dropped.LongName = c.LongName
			dropped.Result = result.Removed
			apps = append(apps, dropped, c.App)
		default:
			apps = append(apps, c.App)
		}
	}
	return apps
}

// entryOf returns the entry of a pair, without a result.
func entryOf(p *graph.Pair) result.App {
	n := p.Node()
	entry := result.App{Name: p.Name(), Set: n.Set, File: n.File, Line: n.Line, IsAssumed: n.IsOnDemand, IsIgnored: p.IsIgnored()}
	if p.LongName() != entry.Name {
		entry.LongName = p.LongName()
	}
	if n.App != nil && !n.Guessed {
		entry.Application = n.Name
	}
	return entry
}

// unrendered returns the entry for an app with the same input on both sides, and reports whether it needs one. It does
// if the app is known to fail or to be unsupported, or if the change can affect it in a way that we cannot follow.
func unrendered(found *assume.Map, p *graph.Pair, shown witnesses, detector *secret.Detector) (result.App, bool) {
	n := p.After
	entry := entryOf(p)
	entry.Result = result.NotCompared
	if url := n.ChangedElsewhere(); url != "" {
		entry.Cause = result.CauseUnavailable
		entry.IsUnavailable = true
		url = argocd.RedactURL(url)
		cause := errors.New("the app deploys from " + url + ", which is not a remote of this clone")
		entry.SetReason(finding.WithNext(cause, finding.Advicef("pass --repo-map %s=. if that URL is this repository", url)))
		return entry, true
	}
	err := whyUnknown(n)
	if err == nil && !n.MayHideApps() {
		return result.App{}, false
	}
	entry.Reach = found.Reach(p)
	if err == nil { // With its real values, the chart may own more apps.
		entry.Result = result.Same
		entry.Assume(n.Assumptions...)
		return entry, entry.MayBeAffected()
	}
	entry.SetReason(err)
	entry.MaskReason(mask.Find(detector, n.Tree).Hide)
	entry.Cause = graph.CauseOf(err)
	if p.IsSet() && entry.Cause == result.CauseUnavailable && entry.Reach == result.Reached {
		entry.Rendering = result.FailsAlike
		entry.Unproven = shown.rendered().Missing(p)
	}
	return entry, true
}

// whyUnknown returns why the files of a node show that some of its objects or Applications are unknown, or nil.
func whyUnknown(n *graph.Node) error {
	err := n.Broken
	for _, in := range slices.Backward(n.Inputs) {
		if in.HidesApps() {
			return fmt.Errorf("its child Applications cannot be listed, because %w", in.Hidden)
		}
	}
	for _, in := range n.Inputs {
		if !errors.Is(in.Err, source.ErrUnavailable) { // A chart that is not here is still the same on both sides.
			err = graph.Worse(err, in.Err)
		}
	}
	if !graph.IsSkipped(n.Hidden) {
		err = graph.Worse(err, n.Hidden)
	}
	return err
}
