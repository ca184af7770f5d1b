package preview

import (
	"errors"
	"fmt"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/mask"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/secret"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/changeset"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/graph"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/result"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/source"
	"github.com/kubectl-apl/kubectl-apl/internal/render"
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
func unrendered(p *graph.Pair, changed *changeset.Changes, detector *secret.Detector) (result.App, bool) {
	if url := p.After.ChangedElsewhere(); url != "" {
		entry := entryOf(p)
		entry.Result = result.NotCompared
		entry.Cause = result.CauseUnavailable
		entry.IsUnavailable = true
		url = argocd.RedactURL(url)
		cause := errors.New(url + " matches no remote, but the app's files changed here")
		entry.SetReason(finding.WithNext(cause, finding.Advicef("pass --repo-map %s=. if it is this repo", url)))
		return entry, true
	}
	n := p.After
	err := n.Broken
	var hidden error // why the Applications of a source that is likely to have some are unknown
	for _, in := range n.Inputs {
		if mayHideApps(in) {
			hidden = in.Hidden
		}
		if !errors.Is(in.Err, source.ErrUnavailable) { // A chart that is not here is still the same on both sides.
			err = graph.Worse(err, in.Err)
		}
	}
	if !graph.IsSkipped(n.Hidden) {
		err = graph.Worse(err, n.Hidden)
	}
	if hidden != nil {
		err = fmt.Errorf("the Applications that it renders are unknown: %w", hidden)
	}
	if err == nil && n.Guessed && changed.AnyDeployable() { // With its real values, it may own more apps.
		entry := entryOf(p)
		entry.Result = result.Same
		entry.Assume(n.Assumptions...)
		entry.MayHideApps = true
		entry.IsBystander = true
		return entry, true
	}
	if err == nil {
		return result.App{}, false
	}
	entry := entryOf(p)
	entry.Result = result.NotCompared
	entry.SetReason(err)
	entry.MaskReason(mask.Find(detector, n.Tree).Hide)
	entry.Cause = graph.CauseOf(err)
	entry.IsBystander = !n.HasChangeInScope()
	entry.Untouched = !n.MayBeReached() && (hidden == nil || !changed.AnyDeployable())
	return entry, true
}

// mayHideApps reports whether a source that is not available is likely to have unknown Applications. Those in the files of
// a kustomization are known as they are written, unless a patch can make them read other files.
func mayHideApps(in *graph.Input) bool {
	if in.Declares != render.Likely || !errors.Is(in.Hidden, source.ErrUnavailable) {
		return false
	}
	hasThemInFiles := slices.ContainsFunc(in.Parts, func(part render.File) bool { return graph.Declares(part.Text) })
	return in.ReadsAnything || !hasThemInFiles
}
