// Package effect works out what the sync of a changed app refuses, deletes and risks. Its results are not masked.
package effect

import (
	"context"

	"github.com/kubectl-apl/kubectl-apl/internal/concurrent"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/graph"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/rendered"
	"github.com/kubectl-apl/kubectl-apl/pkg/manifest"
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
			effects[i] = effectOf(ctx, c, j.judgeEdits(ctx, c))
			awaitCorrection(c.Pair, effects[i].Objects, answers)
		}
	})
	noteTakeovers(apps, effects)
	return effects
}

func effectOf(ctx context.Context, c *rendered.Comparison, edits []Edit) Sync {
	out := Sync{Edits: edits}
	ignored := findIgnoring(c)
	for _, e := range edits {
		switch {
		case e.Change == manifest.Removed:
			out.Objects = append(out.Objects, removed(ctx, c.Pair, e.ID, e.Before))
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
