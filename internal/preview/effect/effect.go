// Package effect works out what the sync of a changed app refuses, deletes and risks. Its results are not masked.
package effect

import (
	"context"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/concurrent"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/graph"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/rendered"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/result"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/manifest"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

type object = map[string]any

// Sync is what the sync of one app does. Nothing in it is masked.
type Sync struct {
	// Edits holds the objects that the sync applies or deletes because of the change, with the API server's answers.
	Edits []Edit
	// Objects describes those that change in the cluster, and the unchanged ones that the sync creates again.
	Objects []Object
	// Hooks lists the unchanged hooks that run again.
	Hooks []manifest.ID
	// Risks holds the risks of the Application itself, and Notes what is no risk.
	Risks []Risk
	Notes []Note
}

// Note is a finding whose texts are not masked yet.
type Note struct {
	finding.Finding
	// At is a field of the manifest in Tree. Both may be nil.
	At   values.Path
	Tree object
}

// Starts reports whether the change makes the app out of sync.
func (s *Sync) Starts() bool { return startsSync(s.Objects) }

// AddRisk adds a risk to an object, which is listed from then on even if it is unchanged.
func (s *Sync) AddRisk(o manifest.Object, r Risk) {
	i := slices.IndexFunc(s.Objects, func(other Object) bool { return other.ID == o.ID && other.Change != manifest.Removed })
	if i < 0 {
		i = len(s.Objects)
		s.Objects = append(s.Objects, Object{ID: o.ID, Change: manifest.Changed, Before: o.Tree, After: o.Tree, Hook: o.Hook})
	}
	s.Objects[i].Risks = append(s.Objects[i].Risks, r)
}

// AwaitLosses adds a condition to all that the sync deletes.
func (s *Sync) AwaitLosses(condition string) {
	for i, o := range s.Objects {
		isLoss := func(r Risk) bool { return r.Kind == result.DataLoss || r.Kind == result.Prune }
		if o.Recreated && !slices.ContainsFunc(o.Risks, isLoss) {
			s.Objects[i].Risks = append(o.Risks, newRisk(result.Prune, "it is created again", ""))
		}
		for at, r := range s.Objects[i].Risks {
			if isLoss(r) {
				s.Objects[i].Risks[at].await(condition)
			}
		}
	}
}

// Object is what a sync does to one object. The fields that a result.Object has too mean the same.
type Object struct {
	ID     manifest.ID
	Change manifest.Change
	// Before and After are the manifests that the fields and risks are about. They can be nil.
	Before, After               object
	Hook, Recreated, MayRestart bool
	RunsOnDeletion              bool
	// IsNew is true if a report can show the whole manifest.
	IsNew  bool
	Kept   string
	Fields []Field
	Risks  []Risk

	// onlyIgnored is true if ignoreDifferences covers all fields that change.
	onlyIgnored bool
}

// Field is a changed field, and what ignoreDifferences does to it.
type Field struct {
	manifest.Difference
	Ignored, NotSynced bool
}

func asFields(differences []manifest.Difference) (fields []Field) {
	for _, d := range differences {
		fields = append(fields, Field{Difference: d})
	}
	return fields
}

// Predict returns the effect of each app. The answers are those about the Applications and sets themselves.
func Predict(ctx context.Context, j Judge, apps []*rendered.Comparison, answers Answers) []Sync {
	effects := make([]Sync, len(apps))
	_ = concurrent.Each(ctx, apps, func(i int, c *rendered.Comparison) {
		if c.HasObjects() {
			ignored := findIgnoring(c)
			effects[i] = effectOf(ctx, c, j.judgeEdits(ctx, c, ignored), ignored)
			effects[i].Objects = append(effects[i].Objects, j.resent(ctx, c, effects[i])...)
			awaitCorrection(c.Pair, effects[i].Objects, answers)
		}
	})
	noteTakeovers(apps, effects)
	return effects
}

func effectOf(ctx context.Context, c *rendered.Comparison, edits []Edit, ignored ignoring) Sync {
	out := Sync{Edits: edits}
	for _, e := range edits {
		switch {
		case e.Change == manifest.Removed:
			out.Objects = append(out.Objects, removed(ctx, c, e.ID, e.Before))
		case e.Change == manifest.Added:
			out.Objects = append(out.Objects, added(c.Pair, e))
		case len(e.differences) > 0 || len(e.Answer.Invalid) > 0:
			out.Objects = append(out.Objects, changed(c.Pair, e, ignored))
		}
	}
	rerun, hooks := rerunBy(c, out.Objects)
	if !awaitSync(out.Objects, rerun) {
		out.Hooks = hooks
	}
	out.Objects = append(out.Objects, rerun...)
	awaitConfirmation(ctx, c.Pair, out.Objects)
	if i := slices.IndexFunc(edits, func(e Edit) bool { return e.Answer.DiffFails }); i >= 0 {
		out.AwaitLosses("once the " + edits[i].ID.Kind + " can be compared")
	}
	return out
}

// added describes a new object. The API server also gets a generated object with a new hash as one.
func added(p *graph.Pair, e Edit) Object {
	out := Object{ID: e.ID, Change: manifest.Added, After: e.After.Tree, Hook: e.After.Hook, IsNew: e.IsNewObject()}
	out.Risks = risksOf(newChange(p, e))
	if e.replaces.Tree != nil {
		out.Change = manifest.Changed
		out.Before = e.replaces.Tree
		out.Fields = rehashedFields(e)
	}
	return out
}

func changed(p *graph.Pair, e Edit, ignored ignoring) Object {
	c := newChange(p, e)
	out := Object{ID: e.ID, Change: manifest.Changed, Before: e.Before.Tree, After: e.After.Tree, Hook: e.After.Hook}
	out.Recreated = c.recreatedFor != ""
	out.MayRestart = mayRestart(c)
	out.Fields = asFields(c.differences)
	out.Risks = risksOf(c)
	if len(out.Fields) > 0 {
		ignored.mark(&out, e)
	}
	return out
}
