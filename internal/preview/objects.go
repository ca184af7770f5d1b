package preview

import (
	"context"

	"github.com/kubectl-apl/kubectl-apl/internal/concurrent"
	"github.com/kubectl-apl/kubectl-apl/pkg/manifest"
)

// syncEffect is what the sync of one app does. Nothing in it is masked.
type syncEffect struct {
	// edits holds the objects that the sync applies or deletes because of the change, with the API server's answers.
	edits []edit
	// objects describes those that change in the cluster, and the unchanged ones that the sync creates again.
	objects []objectEffect
	// hooks lists the unchanged hooks that run again.
	hooks []manifest.ID
}

// objectEffect is what a sync does to one object. The fields that a result.Object has too mean the same.
type objectEffect struct {
	id     manifest.ID
	change manifest.Change
	// before and after are the manifests that the fields and risks are about. They can be nil.
	before, after               object
	hook, recreated, mayRestart bool
	// isNew is true if a report can show the whole manifest.
	isNew  bool
	kept   string
	fields []fieldEffect
	risks  []risk

	// onlyIgnored is true if ignoreDifferences covers all fields that change.
	onlyIgnored bool
}

// fieldEffect is a changed field, and what ignoreDifferences does to it.
type fieldEffect struct {
	manifest.Difference
	ignored, notSynced bool
}

func asFields(differences []manifest.Difference) (fields []fieldEffect) {
	for _, d := range differences {
		fields = append(fields, fieldEffect{Difference: d})
	}
	return fields
}

// predict returns the effect of each app. The answers are those about the Applications and sets themselves.
func predict(ctx context.Context, j judge, apps []*comparison, answers declarationAnswers) []syncEffect {
	effects := make([]syncEffect, len(apps))
	_ = concurrent.Each(ctx, apps, func(i int, c *comparison) {
		if c.hasObjects() {
			effects[i] = effectOf(ctx, c, j.judgeEdits(ctx, c))
			awaitCorrection(c.pair, effects[i].objects, answers)
		}
	})
	noteTakeovers(apps, effects)
	return effects
}

func effectOf(ctx context.Context, c *comparison, edits []edit) syncEffect {
	out := syncEffect{edits: edits}
	ignored := findIgnoring(c)
	for _, e := range edits {
		switch {
		case e.change == manifest.Removed:
			out.objects = append(out.objects, removed(ctx, c.pair, e.id, e.before))
		case e.change == manifest.Added:
			out.objects = append(out.objects, added(c.pair, e))
		case len(e.differences) > 0 || len(e.answer.Invalid) > 0:
			out.objects = append(out.objects, changed(c.pair, e, ignored))
		}
	}
	rerun, hooks := rerunBy(c, out.objects)
	if !awaitSync(out.objects, rerun) {
		out.hooks = hooks
	}
	out.objects = append(out.objects, rerun...)
	awaitConfirmation(ctx, c.pair, out.objects)
	return out
}

// added describes a new object. The API server also gets a generated object with a new hash as one.
func added(p *pair, e edit) objectEffect {
	out := objectEffect{id: e.id, change: manifest.Added, after: e.after.Tree, hook: e.after.Hook, isNew: e.isNewObject()}
	out.risks = risksOf(newChange(p, e))
	if e.replaces.Tree != nil {
		out.change = manifest.Changed
		out.before = e.replaces.Tree
		out.fields = rehashedFields(e)
	}
	return out
}

func changed(p *pair, e edit, ignored ignoring) objectEffect {
	c := newChange(p, e)
	out := objectEffect{id: e.id, change: manifest.Changed, before: e.before.Tree, after: e.after.Tree, hook: e.after.Hook}
	out.recreated = c.recreatedFor != ""
	out.mayRestart = mayRestart(c)
	out.fields = asFields(c.differences)
	out.risks = risksOf(c)
	if len(out.fields) > 0 {
		ignored.mark(&out, e)
	}
	return out
}
