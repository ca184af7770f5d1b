package relations

import (
	"context"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/check/syncrisk"
	"github.com/kubectl-apl/kubectl-apl/internal/kube/references"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/internal/model/syncrules"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/graph"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// This file finds what an app provides too late, and the variables that it no longer provides.

// lateObjects finds the pods of a hook or of an early wave that need a new object of a later step. The sync waits for those pods,
// so it never gets to that step.
func (x *index) lateObjects(ctx context.Context, p *graph.Pair) (problems []Problem) {
	added := x.added(p)
	if x.IsValidation || len(added) == 0 || !x.ordersObjects(ctx, p) {
		return nil
	}
	objects := x.objectsOf(ctx, p, x.Apps.Work)
	for _, o := range objects {
		for _, r := range references.NeededToStart(o) {
			serves := func(provider manifest.Object) bool {
				return slices.ContainsFunc(references.Offers(provider), func(offer references.Offer) bool { return offer.Has(r) })
			}
			isInTime := func(provider manifest.Object) bool {
				return !syncrules.StepOf(provider.Tree).IsAfter(syncrules.StepOf(o.Tree))
			}
			if !slices.ContainsFunc(added, serves) || slices.ContainsFunc(group.Where(objects, serves), isInTime) {
				continue
			}
			if alike, isOld := x.resolves(ctx, p, x.Apps.Base, r); isOld || r.Holder(alike) != nil {
				continue
			}
			reason := "it needs the " + r.String() + ", which the sync creates only after it"
			next := "give the " + r.String() + " the same hook or an earlier wave"
			risk := newRisk(syncrisk.BrokenReference, r.At, reason, finding.Prose(next), "unless the cluster has that already")
			problems = append(problems, Problem{Pair: p, Object: o, Risk: risk})
		}
	}
	return onePerReason(problems)
}

// ordersObjects reports whether the sync of an app can have several steps. It saves parsing all objects of the others.
func (x *index) ordersObjects(ctx context.Context, p *graph.Pair) bool {
	texts, _ := p.After.Objects(ctx) // The comparison has the error.
	return slices.ContainsFunc(texts, func(t manifest.Text) bool {
		return strings.Contains(t.Content, "/hook") || strings.Contains(t.Content, syncrules.WaveAnnotation)
	})
}

// lateVariables finds a variable that refers to one further down its list, so that the pod gets the text $(NAME). That is a risk if
// the reference has worked before. Otherwise the text may be meant, and it is a warning.
func (x *index) lateVariables(_ context.Context, p *graph.Pair) (problems []Problem) {
	for _, e := range x.edits(p) {
		if !e.IsSent() {
			continue
		}
		o := e.Placed()
		earlier := references.VariableUses(e.PlacedBefore())
		for _, use := range references.VariableUses(o) {
			old := slices.IndexFunc(earlier, use.Same)
			if !use.IsEarly || (old >= 0 && earlier[old].IsEarly) {
				continue
			}
			reason := "the variable " + use.In + " stands before " + use.Name + ", so it gets the text $(" + use.Name + ")"
			next := "put " + use.Name + " first, also in a patch that has " + use.In
			if old >= 0 && !use.HasEnvFrom {
				problems = append(problems, Problem{Pair: p, Object: o, Risk: newRisk(syncrisk.BrokenReference, use.At, reason, finding.Prose(next), "")})
				continue
			}
			if use.HasEnvFrom {
				reason += ", or the value from envFrom"
			}
			note := newNote(p, RuleVariableOrder, finding.Warning, nameOf(o.ID)+": "+reason, finding.Prose(next)).about(o)
			note.Note.At = use.At
			problems = append(problems, note)
		}
	}
	return onePerReason(problems)
}

// lostVariables finds a $(NAME) whose container no longer defines NAME, and cannot get it from envFrom.
func (x *index) lostVariables(_ context.Context, p *graph.Pair) (problems []Problem) {
	for _, e := range x.edits(p) {
		if !e.IsSent() {
			continue
		}
		o := e.Placed()
		for _, v := range references.UndefinedVariables(o) {
			if v.HasEnvFrom || !v.IsDefinedIn(e.PlacedBefore()) {
				continue
			}
			reason := "the container " + v.Container + " no longer has the variable " + v.Name + ", so it gets the text $(" + v.Name + ")"
			next := finding.Prose("keep " + v.Name + ", or change what refers to it too")
			problems = append(problems, Problem{Pair: p, Object: o, Risk: newRisk(syncrisk.BrokenReference, v.At, reason, next, "")})
		}
	}
	return onePerReason(problems)
}
