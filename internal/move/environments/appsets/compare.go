package appsets

import (
	"context"
	"fmt"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/check/cause"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/render/proof"
	"github.com/kubectl-apl/kubectl-apl/internal/render/random"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// The results of a comparison.
const (
	SameSources = "same-sources" // not rendered, because Argo CD gets the same input
	Equal       = "equal"
	Differs     = "differs"
	Unproven    = "unproven"
)

// Compared describes how the new ApplicationSet changes the objects of one Application.
type Compared struct {
	// Application is the name of the Application.
	Application string `json:"application"`
	// Result is `same-sources` (not rendered, because Argo CD gets the same input), `equal`, `differs` or `unproven`.
	Result string `json:"result"`
	// Differences lists the differences in the rendered objects.
	Differences []proof.Difference `json:"differences,omitempty"`
	// Random lists the fields that were not compared, because they differ each time the chart is rendered.
	Random []string `json:"random,omitempty"`
}

// compare renders the live Application and the one that the new set generates. The old set is not evaluated: it may use
// any generator, and it no longer exists when a run resumes.
func (p *Plan) compare(ctx context.Context, now, next *argocd.Application) Compared {
	before, errBefore := sourcesOf(now)
	after, errAfter := sourcesOf(next)
	if errBefore == nil && errAfter == nil && slices.EqualFunc(before, after, (*source).sameInput) {
		return Compared{Application: now.Name(), Result: SameSources}
	}
	p.load(ctx, before)
	p.load(ctx, after)
	p.checkValueFiles(ctx, now.Name(), before, after)
	if errBefore != nil {
		return p.unproven(now.Name(), errBefore)
	}
	if errAfter != nil {
		return p.unproven(now.Name(), errAfter)
	}
	earlier, later := cause.App{Application: now}, cause.App{Application: next}
	result, err := p.prove(ctx, before, after, func(before, after random.Side) {
		earlier.Output = &before
		later.Output = &after
	})
	if err == nil && result.Count > 0 {
		err = p.checkLosses(ctx, earlier, later)
	}
	if err != nil {
		return p.unproven(now.Name(), err)
	}
	out := Compared{Application: now.Name(), Result: Equal, Differences: result.Differences, Random: result.Random}
	if result.Count > 0 {
		out.Result = Differs
		p.add(ruleObjects, finding.Warning, now.Name(), "its objects change", "")
	}
	for _, text := range slices.Concat(result.Breaking, result.Immutable) {
		p.add(ruleChanges, finding.Warning, now.Name(), "this change cannot be applied in place: "+text, finding.Prose("keep it the same in "+p.New))
	}
	return out
}

// checkLosses adds each loss of data that the new objects bring, since the consent to other changes does not cover it.
func (p *Plan) checkLosses(ctx context.Context, earlier, later cause.App) error {
	judged, err := p.in.Checker.CheckChange(ctx, earlier, later)
	for _, risk := range judged.Risks(p.in.Detector) {
		if risk.Lost != "" {
			risk.App = earlier.Application.Name()
			p.Findings = append(p.Findings, risk)
		}
	}
	return err
}

func (p *Plan) unproven(application string, err error) Compared {
	p.add(ruleUnproven, finding.Warning, application, "cannot compare the objects: "+err.Error(), "correct that, or compare them yourself")
	return Compared{Application: application, Result: Unproven}
}

// prove compares the rendered objects of all sources at once, because an object can move between sources.
func (p *Plan) prove(ctx context.Context, before, after []*source, rendered func(before, after random.Side)) (proof.Result, error) {
	oldSide, err := p.side(ctx, p.Old, before, after)
	if err != nil {
		return proof.Result{}, err
	}
	newSide, err := p.side(ctx, p.New, after, before)
	if err != nil {
		return proof.Result{}, err
	}
	c := proof.Comparison{Before: oldSide, After: newSide, Detector: p.in.Detector, Rendered: rendered}
	for _, s := range slices.Concat(before, after) {
		release, _ := s.loaded.Release() // A source with an error shows no object.
		if release != nil {
			c.Layers = append(c.Layers, release.Values)
		}
	}
	return c.Run(ctx)
}

// side returns all the sources that one set gives an Application. It leaves out a source that cannot be rendered, if
// the other set has it too.
func (p *Plan) side(ctx context.Context, set string, sources, others []*source) (proof.Side, error) {
	whole := proof.Side{Name: set}
	for _, s := range sources {
		side, err := s.side(ctx)
		if err != nil && slices.ContainsFunc(others, s.sameSpec) {
			continue
		}
		if err != nil {
			return whole, fmt.Errorf("%s of %s: %w", s.At, set, err)
		}
		side.Name = set
		if side.Chart != nil {
			if err := side.Prepare(p.in.Schemas, p.warnOnce(s.app.Name())); err != nil {
				return whole, err
			}
		}
		whole.Namespace = s.app.DestinationNamespace()
		whole.More = append(whole.More, side)
	}
	if len(whole.More) == 0 {
		return whole, fmt.Errorf("%s has no source that can be rendered", set)
	}
	return whole, nil
}

// warnOnce returns a function that adds a finding of an Application, unless the plan has it.
func (p *Plan) warnOnce(application string) func(finding.Finding) {
	return func(f finding.Finding) {
		f.App = application
		if !slices.Contains(p.Findings, f) {
			p.Findings = append(p.Findings, f)
		}
	}
}

// checkValueFiles reports value files that only the old set reads, even if the objects are equal today: the next
// release may be written to such a file.
func (p *Plan) checkValueFiles(ctx context.Context, application string, before, after []*source) {
	kept := valueFiles(after)
	for _, file := range valueFiles(before) {
		if slices.ContainsFunc(kept, file.same) {
			continue
		}
		severity, message := finding.Error, p.New+" does not read the value file "+file.name
		next := "add it to the valueFiles of " + p.New + ", or pass --accept-unread-values"
		if file.Optional && p.isMissing(ctx, file) {
			severity = finding.Warning
			message += ", which does not exist yet"
			next = "check that nothing will write it"
		}
		if p.in.AcceptUnreadValues {
			severity, next = finding.Warning, ""
		}
		p.add(ruleValueFile, severity, application, message, finding.Prose(next))
	}
}
