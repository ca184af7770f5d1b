package relations

import (
	"context"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/check/syncrisk"
	"github.com/kubectl-apl/kubectl-apl/internal/kube/dryrun"
	"github.com/kubectl-apl/kubectl-apl/internal/model/artifact"
	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/graph"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// findChangedDefinitions returns the kinds whose CRDs get another spec, by the app that applies them.
func (x *index) findChangedDefinitions() map[*graph.Pair][]artifact.GroupKind {
	kinds := map[*graph.Pair][]artifact.GroupKind{}
	for _, c := range x.Compared {
		changed := map[manifest.ID]bool{}
		for _, d := range c.Differences {
			if d.Object.Kind == dryrun.DefinitionKind && d.Path.HasPrefix(values.Path{}.Key("spec")) {
				changed[d.Object] = true
			}
		}
		if len(changed) == 0 {
			continue
		}
		isOther := func(t manifest.Text) bool {
			return !strings.Contains(t.Content, dryrun.DefinitionKind) || slices.Contains(c.Before.Texts, t)
		}
		for _, o := range syncrisk.ObjectsWith(slices.DeleteFunc(slices.Clone(c.After.Texts), isOther), "") {
			if changed[o.ID] {
				kind := artifact.GroupKind{Group: kubefields.NestedString(o.Tree, "spec", "group"), Kind: kubefields.NestedString(o.Tree, "spec", "names", "kind")}
				kinds[c.Pair] = append(kinds[c.Pair], kind)
			}
		}
	}
	return kinds
}

// brokenByDefinitions judges the unchanged objects of an app again, if the change edits their CRD.
func (x *index) brokenByDefinitions(ctx context.Context, p *graph.Pair) (problems []Problem) {
	kinds := map[artifact.GroupKind]bool{}
	for owner, changed := range x.changedDefinitions() {
		if owner != p && !x.areNeighbours(p, owner) {
			continue
		}
		for _, kind := range changed {
			if x.synced[p] != nil || x.mentions(p, kind.Group, kind.Kind) {
				kinds[kind] = true
			}
		}
	}
	if len(kinds) == 0 {
		return nil
	}
	objects := x.objectsOf(ctx, p, x.Apps.Work)
	for _, o := range objects {
		isEdited := slices.ContainsFunc(x.edits(p), func(e syncrisk.Edit) bool { return e.ID == o.ID })
		if kinds[artifact.GroupKind{Group: o.ID.Group, Kind: o.ID.Kind}] && !isEdited {
			problems = append(problems, problemsOfAnswer(p, o, x.Judge.AskAsNew(ctx, p.Change(), o, o.Tree))...)
		}
	}
	return problems
}

// problemsOfAnswer describes what a new CRD has against an unchanged object. The API server lets an update keep an invalid
// value, so only an unknown field or version is certain to fail.
func problemsOfAnswer(p *graph.Pair, o manifest.Object, answer dryrun.Answer) (problems []Problem) {
	for _, problem := range answer.Invalid[:min(len(answer.Invalid), syncrisk.MaxReasons)] {
		condition := "at the latest when the field is edited, or the object is created again"
		if problem.Type == dryrun.Dropped || problem.At.String() == "apiVersion" {
			condition = ""
		}
		reason := "the new CRD rejects this field: " + problem.Message
		if problem.Type == dryrun.Dropped {
			reason = "the new CRD does not define this field"
		}
		risk := newRisk(syncrisk.Refused, problem.At, reason, problem.Next, condition)
		problems = append(problems, Problem{Pair: p, Object: o, Risk: risk})
	}
	for _, problem := range answer.Dropped[:min(len(answer.Dropped), syncrisk.MaxReasons)] {
		note := newNote(p, dryrun.RuleDropped, finding.Warning, nameOf(o.ID)+": with the new CRD, "+dryrun.DropsField, problem.Next)
		note.Note.At = problem.At
		note.Note.Tree = o.Tree
		problems = append(problems, note)
	}
	return problems
}
