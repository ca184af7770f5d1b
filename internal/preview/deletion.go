package preview

import (
	"cmp"
	"context"
	"path"
	"slices"
	"sync"

	"github.com/kubectl-apl/kubectl-apl/internal/argo/syncrules"
	"github.com/kubectl-apl/kubectl-apl/internal/kube/dryrun"
	"github.com/kubectl-apl/kubectl-apl/internal/text/phrase"
	"github.com/kubectl-apl/kubectl-apl/pkg/manifest"
)

// fate is what happens to an object that its owner no longer has. The zero fate is a certain deletion.
type fate struct {
	// kept is why the object stays after the merge. With a condition, it only stays until that is met.
	kept      string
	condition string
	// race is the condition of an app that another owner declares, and detail says so. All that the app owns shares them.
	race, detail string
	// finalized is true for an app that gets the resources finalizer just before it is deleted.
	finalized bool
}

// isFinal reports whether the object stays whatever happens.
func (f fate) isFinal() bool { return f.kept != "" && f.condition == "" }

// fateOfRoot returns the fate of a root that its folder no longer has.
func fateOfRoot(n *node) fate {
	if hasOption(n.tree, neverPrune) {
		return fate{kept: "it has " + neverPrune}
	}
	return fate{condition: "if the unknown owner of " + path.Dir(n.file) + "/ deletes " + n.name}
}

// fateOf returns the fate of an object that the pair has only in the base. It follows shouldBeDeleted and autoSync of
// the application controller, pruneObject of gitops-engine, and the ApplicationSet controller.
func (p *pair) fateOf(ctx context.Context, tree object) fate {
	switch {
	case p.isSet():
		return p.fateInSet()
	case tree["kind"] == dryrun.DefinitionKind:
		return fate{kept: "Argo CD does not delete CRDs"}
	case p.after == nil:
		return p.fateInDeletion(ctx, tree)
	}
	return p.fateInSync(ctx, tree)
}

func (p *pair) fateInSet() fate {
	if p.after != nil {
		if !setMay(p.after, "delete") {
			return fate{kept: "the applicationsSync policy of its set deletes nothing"}
		}
		return fate{condition: p.awaitedSync()}
	}
	f := p.inherited()
	if !f.isFinal() && !setMay(p.before, "delete") { // The controller races the garbage collector.
		f.condition = phrase.Join(", ", f.condition, "unless applicationsSync releases the app before its set is gone")
	}
	return f
}

func (p *pair) fateInDeletion(ctx context.Context, tree object) fate {
	f := p.inherited()
	switch {
	case f.isFinal():
	case !cascades(p.before) && !p.fate.finalized && !p.before.side.graph.operatorDeletes(p.before):
		return fate{kept: "the Application has no resources finalizer"}
	case hasOption(tree, neverDelete), keptByHelm(tree):
		return fate{kept: "it is protected from deletion"}
	case p.losesCluster():
		return p.fateWithoutCluster(f)
	case f.kept == "" && p.holdsBack(ctx).confirm:
		return fate{kept: "an object has " + confirmDelete, condition: "once the deletion is confirmed"}
	}
	return f
}

// cascades reports whether deleting an Application or set deletes what it owns.
func cascades(n *node) bool { return n.app == nil || len(n.app.CascadeFinalizers()) > 0 }

// fateInPlace reports whether a sync of the pair deletes a child that both sides have, with all that the child owns.
func (p *pair) fateInPlace(child *pair) (fate, bool) {
	app := p.after.app
	if app == nil || p.sameInput() || !cascades(child.before) {
		return fate{}, false
	}
	f := fate{}
	waits := !app.Automated() || child.sameSpec()
	switch {
	case isHook(child.after.tree):
		f.detail = child.after.name + " is a hook"
		waits = waits || !prunes(app) || isHook(child.before.tree)
	case syncrules.OptionsOf(app).AlwaysRecreates(child.after.tree):
		f.detail = child.after.name + " has " + force + " and " + replace
	}
	if waits {
		f.condition = nextSync + " of " + p.after.name
	}
	return f, f.detail != ""
}

// inherited returns the fate that a deleted Application or set passes on to what it owns.
func (p *pair) inherited() fate {
	f := p.fate
	f.finalized = false
	if f.kept != "" {
		f.kept = "its owner stays"
	}
	return f
}

func (p *pair) fateInSync(ctx context.Context, tree object) fate {
	const byHand = "at the next sync with pruning"
	moves, unsure := p.movesCluster()
	switch app := p.after.app; {
	case moves:
		return fate{kept: "the Application leaves its cluster"}
	case hasOption(tree, neverPrune):
		return fate{kept: "it has " + neverPrune}
	case app != nil && p.before.app != nil && prunes(p.before.app) && !prunes(app):
		return fate{condition: "if the app syncs before it gets its new policy, or else " + byHand}
	case app == nil, !prunes(app):
		return fate{kept: "automated sync does not prune it", condition: byHand}
	case p.holdsBack(ctx).empty && app.Automation()["allowEmpty"] != true:
		return fate{kept: "automated sync does not prune all objects without allowEmpty", condition: byHand}
	case p.holdsBack(ctx).confirm:
		return fate{kept: "an object has " + confirmPrune, condition: "once the pruning is confirmed"}
	case unsure:
		return fate{condition: "if the old and the new destination are one cluster"}
	}
	return fate{condition: p.awaitedSync()}
}

// awaitedSync returns the condition for a change that needs the new spec of the pair, if an owner only applies that in a
// sync by hand. Otherwise it returns "".
func (p *pair) awaitedSync() string {
	if p.sameSpec() || p.owner == nil || p.owner.after == nil {
		return ""
	}
	if owner := p.owner.after; owner.app != nil && !owner.app.Automated() {
		return "once " + owner.name + " is synced"
	}
	return p.owner.awaitedSync()
}

// conditionOf returns all that the deletion of an object of the pair depends on, and its cause if that is not plain.
func (p *pair) conditionOf(f fate) (condition, detail string) {
	race := ""
	for above := p; above != nil && above.after == nil; above = above.owner {
		race = cmp.Or(race, above.fate.race)
		detail = cmp.Or(detail, above.fate.detail)
	}
	root := p
	for root.owner != nil {
		root = root.owner
	}
	return phrase.Join(", ", root.doubt, p.awaitedBranch(), f.condition, race), detail
}

// awaitedBranch returns the condition for an app that follows a branch which the change may not be for, or "".
func (p *pair) awaitedBranch() string {
	if p.after == nil || !p.sameSpec() {
		return ""
	}
	for _, reader := range p.after.readers() {
		for _, branch := range reader.Branches {
			if !p.after.side.graph.repo.IsTarget(branch) {
				return "once " + branch + " has the change"
			}
		}
	}
	return ""
}

// heldBack holds the reasons for which an app deletes none of its objects by itself.
type heldBack struct {
	once sync.Once
	// empty is true if only hooks are left, and confirm if one that goes must be confirmed.
	empty, confirm bool
}

// holdsBack returns the reasons for which the app deletes none of its objects by itself.
func (p *pair) holdsBack(ctx context.Context) *heldBack {
	h := &p.held
	h.once.Do(func() {
		option := confirmDelete
		var after []manifest.Text
		if p.after != nil {
			option = confirmPrune
			var err error
			after, err = p.after.objects(ctx)
			h.empty = err == nil && hasOnlyHooks(after)
		}
		before, _ := p.before.objects(ctx)
		for _, o := range objectsWith(before, option) {
			stays := slices.ContainsFunc(objectsWith(after, o.ID.Name), func(other manifest.Object) bool { return other.ID == o.ID })
			if hasOption(o.Tree, option) && !stays {
				h.confirm = true
			}
		}
	})
	return h
}

// hasOnlyHooks reports whether a sync has nothing but hooks to apply. It stops parsing at the first other object.
func hasOnlyHooks(texts []manifest.Text) bool {
	bySize := slices.SortedFunc(slices.Values(texts), func(a, b manifest.Text) int { return cmp.Compare(len(a.Content), len(b.Content)) })
	return !slices.ContainsFunc(bySize, func(t manifest.Text) bool {
		objects, _ := manifest.Objects([]manifest.Text{t}) // The comparison reports an invalid document.
		return slices.ContainsFunc(objects, func(o manifest.Object) bool { return !o.Hook || isSkipped(o.Tree) })
	})
}
