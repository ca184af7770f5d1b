package appset

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/helm/proof"
	"github.com/kubectl-apl/kubectl-apl/pkg/argocd"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/live"
)

// The results of a comparison.
const (
	SameSources = "same-sources" // not rendered, because Argo CD gets the same input
	Equal       = "equal"
	Differs     = "differs"
	Unproven    = "unproven"
)

// Compared describes how the new set changes the objects of one Application.
type Compared struct {
	Application string             `json:"application"`
	Result      string             `json:"result"`
	Differences []proof.Difference `json:"differences,omitempty"`
	Random      []string           `json:"random,omitempty"`
}

// MayChangeObjects reports whether any Application has objects that differ, or that could not be compared.
func (p *Plan) MayChangeObjects() bool {
	return slices.ContainsFunc(p.Compared, func(c Compared) bool { return c.Result == Differs || c.Result == Unproven })
}

// compare renders the live Application and the one that the new set generates. The old set is not evaluated: it may use
// any generator, and it no longer exists when a run resumes.
func (p *Plan) compare(ctx context.Context, now, next *argocd.Application) Compared {
	before, errBefore := split(now)
	after, errAfter := split(next)
	err := cmp.Or(errBefore, errAfter)
	if err == nil && slices.EqualFunc(before, after, func(a, b part) bool { return a.key == b.key }) {
		return Compared{Application: now.Name(), Result: SameSources}
	}
	p.checkValueFiles(ctx, now.Name(), before, after)
	var result proof.Result
	if err == nil {
		result, err = p.prove(ctx, now.Name(), before, after)
	}
	out := Compared{Application: now.Name(), Result: Equal, Differences: result.Differences, Random: result.Random}
	if err != nil {
		out.Result = Unproven
		p.add(ruleUnproven, finding.Warning, now.Name(), "cannot compare the objects: "+err.Error(), "correct that, or compare them yourself")
	} else if result.Count > 0 {
		out.Result = Differs
	}
	for _, text := range slices.Concat(result.Breaking, result.Immutable) {
		p.add(ruleChanges, finding.Warning, now.Name(), "this change cannot be applied in place: "+text, "keep it the same in "+p.New)
	}
	return out
}

// prove compares the rendered objects of all sources at once, because an object can move between sources.
func (p *Plan) prove(ctx context.Context, application string, before, after []part) (proof.Result, error) {
	warn := func(f finding.Finding) {
		if f.App = application; !slices.Contains(p.Findings, f) {
			p.Findings = append(p.Findings, f)
		}
	}
	c := proof.Comparison{Detector: p.in.Detector}
	side := func(set string, parts, others []part) (proof.Side, error) {
		var charts []proof.Side
		for _, s := range parts {
			loaded, err := p.load(ctx, s)
			if loaded.Name = set; err == nil {
				if err := loaded.Prepare(p.in.Schemas, warn); err != nil {
					return loaded, err
				}
				charts, c.Layers = append(charts, loaded), append(c.Layers, loaded.Values)
			} else if !slices.ContainsFunc(others, func(other part) bool { return other.key == s.key }) { // ignore if unchanged
				return loaded, fmt.Errorf("%s of %s: %w", s.At, set, err)
			}
		}
		if len(charts) == 0 {
			return proof.Side{}, fmt.Errorf("%s has no chart that can be rendered", set)
		}
		charts[0].More = charts[1:]
		return charts[0], nil
	}
	var errBefore, errAfter error
	c.Before, errBefore = side(p.Old, before, after)
	c.After, errAfter = side(p.New, after, before)
	if err := cmp.Or(errBefore, errAfter); err != nil {
		return proof.Result{}, err
	}
	return c.Run(ctx)
}

// checkValueFiles reports value files that only the old set reads, even if the objects are equal today: the next
// release may be written to such a file.
func (p *Plan) checkValueFiles(ctx context.Context, application string, before, after []part) {
	kept := valueFiles(after)
	for _, file := range valueFiles(before) {
		if slices.ContainsFunc(kept, file.same) {
			continue
		}
		severity, message := finding.Error, p.New+" does not read the value file "+file.name
		next := "add it to the valueFiles of " + p.New + ", or pass --accept-unread-values"
		if file.Optional {
			if _, _, err := (live.Places{Application: file.of.alone, Charts: p.in.Repos}).File(ctx, file.ValueFile); errors.Is(err, fs.ErrNotExist) {
				severity, message, next = finding.Warning, message+", which does not exist yet", "check that nothing will write it"
			}
		}
		if p.in.AcceptUnreadValues {
			severity, next = finding.Warning, ""
		}
		p.add(ruleValueFile, severity, application, message, next)
	}
}
