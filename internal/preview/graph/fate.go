package graph

import (
	"cmp"
	"context"
	"path"
	"slices"
	"sync"

	"github.com/kubectl-apl/kubectl-apl/internal/argo/argoversion"
	"github.com/kubectl-apl/kubectl-apl/internal/argo/syncrules"
	"github.com/kubectl-apl/kubectl-apl/internal/kube/dryrun"
	"github.com/kubectl-apl/kubectl-apl/internal/text/phrase"
	"github.com/kubectl-apl/kubectl-apl/pkg/manifest"
)

// Fate is what happens to an object that its owner no longer has. The zero fate is a certain deletion.
type Fate struct {
	// Kept is why the object stays after the merge. With a condition, it only stays until that is met.
	Kept      string
	condition string
	// race is the condition of an app that another owner declares, and detail says so. All that the app owns shares them.
	race, detail string
	// finalized is true for an app that gets the resources finalizer just before it is deleted.
	finalized bool
}

// IsFinal reports whether the object stays whatever happens.
func (f Fate) IsFinal() bool { return f.Kept != "" && f.condition == "" }

// fateOfRoot returns the fate of a root that its folder no longer has.
func fateOfRoot(n *Node) Fate {
	if HasOption(n.Tree, NeverPrune) {
		return Fate{Kept: "it has " + NeverPrune}
	}
	return Fate{condition: "if the unknown owner of " + path.Dir(n.File) + "/ deletes " + n.Name}
}

// FateOf returns the fate of an object that the pair has only in the base. It follows shouldBeDeleted and autoSync of
// the application controller, pruneObject of gitops-engine, and the ApplicationSet controller.
func (p *Pair) FateOf(ctx context.Context, tree object) Fate {
	switch {
	case p.IsSet():
		return p.fateInSet()
	case tree["kind"] == dryrun.DefinitionKind:
		return Fate{Kept: "Argo CD does not delete CRDs"}
	case p.After == nil:
		return p.fateInDeletion(ctx, tree)
	}
	return p.fateInSync(ctx, tree)
}

func (p *Pair) fateInSet() Fate {
	if p.After != nil {
		if !setMay(p.After, "delete") {
			return Fate{Kept: "the applicationsSync policy of its set deletes nothing"}
		}
		return Fate{condition: p.AwaitedSync()}
	}
	f := p.inherited()
	if !f.IsFinal() && !setMay(p.Before, "delete") { // The controller races the garbage collector.
		f.condition = phrase.Join(", ", f.condition, "unless applicationsSync releases the app before its set is gone")
	}
	return f
}

func (p *Pair) fateInDeletion(ctx context.Context, tree object) Fate {
	f := p.inherited()
	switch {
	case f.IsFinal():
	case !cascades(p.Before) && !p.Fate.finalized && !p.Before.Side.Graph.operatorDeletes(p.Before):
		return Fate{Kept: "the Application has no resources finalizer"}
	case p.Before.hasDeletionOption(tree, neverDelete), KeptByHelm(tree):
		return Fate{Kept: "it is protected from deletion"}
	case p.losesCluster():
		return p.fateWithoutCluster(f)
	case f.Kept == "" && p.HoldsBack(ctx).Confirm:
		return Fate{Kept: p.HoldsBack(ctx).reason, condition: "once the deletion is confirmed"}
	}
	return f
}

// cascades reports whether deleting an Application or set deletes what it owns.
func cascades(n *Node) bool { return n.App == nil || len(n.App.CascadeFinalizers()) > 0 }

// fateInPlace reports whether a sync of the pair deletes a child that both sides have, with all that the child owns.
func (p *Pair) fateInPlace(child *Pair) (Fate, bool) {
	app := p.After.App
	if app == nil || p.SameInput() || !cascades(child.Before) {
		return Fate{}, false
	}
	f := Fate{}
	waits := !app.Automated() || child.SameSpec()
	switch {
	case isHook(child.After.Tree):
		f.detail = child.After.Name + " is a hook"
		waits = waits || !Prunes(app) || isHook(child.Before.Tree)
	case syncrules.OptionsOf(app).AlwaysRecreates(child.After.Tree):
		f.detail = child.After.Name + " has " + ForceOption + " and " + ReplaceOption
	}
	if waits {
		f.condition = NextSync + " of " + p.After.Name
	}
	return f, f.detail != ""
}

// inherited returns the fate that a deleted Application or set passes on to what it owns.
func (p *Pair) inherited() Fate {
	f := p.Fate
	f.finalized = false
	if f.Kept != "" {
		f.Kept = "its owner stays"
	}
	return f
}

func (p *Pair) fateInSync(ctx context.Context, tree object) Fate {
	const byHand = "at the next sync with pruning"
	moves, unsure := p.MovesCluster()
	switch app := p.After.App; {
	case moves:
		return Fate{Kept: "the Application leaves its cluster"}
	case HasOption(tree, NeverPrune):
		return Fate{Kept: "it has " + NeverPrune}
	case p.After.hasDeletionOption(tree, NeverPrune) && p.Before.prunesAtOnce(tree):
		return Fate{condition: "if the app syncs before it gets " + NeverPrune}
	case p.After.hasDeletionOption(tree, NeverPrune):
		return Fate{Kept: "the Application has " + NeverPrune}
	case app != nil && p.Before.App != nil && Prunes(p.Before.App) && !Prunes(app):
		return Fate{condition: "if the app syncs before it gets its new policy, or else " + byHand}
	case app == nil, !Prunes(app):
		return Fate{Kept: "automated sync does not prune it", condition: byHand}
	case p.HoldsBack(ctx).empty && app.Automation()["allowEmpty"] != true:
		return Fate{Kept: "automated sync does not prune all objects without allowEmpty", condition: byHand}
	case p.HoldsBack(ctx).Confirm:
		return Fate{Kept: p.HoldsBack(ctx).reason, condition: "once the pruning is confirmed"}
	case unsure:
		return Fate{condition: "if the old and the new destination are one cluster"}
	}
	return Fate{condition: p.AwaitedSync()}
}

// prunesAtOnce reports whether the node's own sync would prune an object.
func (n *Node) prunesAtOnce(tree object) bool {
	return n.App != nil && Prunes(n.App) && !n.hasDeletionOption(tree, NeverPrune)
}

// AwaitedSync returns the condition for a change that needs the new spec of the pair, if an owner only applies that in
// a sync by hand. Otherwise it returns "".
func (p *Pair) AwaitedSync() string {
	if p.SameSpec() || p.Owner == nil || p.Owner.After == nil {
		return ""
	}
	if owner := p.Owner.After; owner.App != nil && !owner.App.Automated() {
		return "once " + owner.Name + " is synced"
	}
	return p.Owner.AwaitedSync()
}

// ConditionOf returns all that the deletion of an object of the pair depends on, and its cause if that is not plain.
func (p *Pair) ConditionOf(f Fate) (condition, detail string) {
	race := ""
	for above := p; above != nil && above.After == nil; above = above.Owner {
		race = cmp.Or(race, above.Fate.race)
		detail = cmp.Or(detail, above.Fate.detail)
	}
	root := p
	for root.Owner != nil {
		root = root.Owner
	}
	return phrase.Join(", ", root.Doubt, p.awaitedBranch(), f.condition, race), detail
}

// awaitedBranch returns the condition for an app that follows a branch which the change may not be for, or "".
func (p *Pair) awaitedBranch() string {
	if p.After == nil || !p.SameSpec() {
		return ""
	}
	for _, reader := range p.After.Readers() {
		for _, branch := range reader.Branches {
			if !p.After.Side.Graph.Repo.IsTarget(branch) {
				return "once " + branch + " has the change"
			}
		}
	}
	return ""
}

// heldBack holds the reasons for which an app deletes none of its objects by itself.
type heldBack struct {
	once sync.Once
	// empty is true if only hooks are left, and Confirm if one that goes must be confirmed.
	empty, Confirm bool
	// reason says what asks for the confirmation.
	reason string
}

// HoldsBack returns the reasons for which the app deletes none of its objects by itself.
func (p *Pair) HoldsBack(ctx context.Context) *heldBack {
	h := &p.held
	h.once.Do(func() {
		if p.After == nil {
			h.reason = p.confirmationFor(ctx, confirmDelete, nil)
			forPruning := p.confirmationFor(ctx, ConfirmPrune, nil)
			if h.reason == "" && forPruning != "" && p.Before.Side.Graph.Loader.ArgoCD.Has(argoversion.PruneConfirmsDeletion) {
				h.reason = forPruning
			}
		} else {
			after, err := p.After.Objects(ctx)
			h.empty = err == nil && hasOnlyHooks(after)
			h.reason = p.confirmationFor(ctx, ConfirmPrune, after)
		}
		h.Confirm = h.reason != ""
	})
	return h
}

// confirmationFor says what has an option, if that applies to an object of the base which does not stay. Otherwise it
// returns "".
func (p *Pair) confirmationFor(ctx context.Context, option string, staying []manifest.Text) string {
	before, _ := p.Before.Objects(ctx)
	word, holder := option, "an object"
	if p.Node().hasDeletionOption(nil, option) {
		word, holder = "", "the Application"
	}
	for _, o := range ObjectsWith(before, word) {
		isSame := func(other manifest.Object) bool { return other.ID == o.ID }
		if p.Node().hasDeletionOption(o.Tree, option) && !slices.ContainsFunc(ObjectsWith(staying, o.ID.Name), isSame) {
			return holder + " has " + option
		}
	}
	return ""
}

// hasOnlyHooks reports whether a sync has nothing but hooks to apply. It stops parsing at the first other object.
func hasOnlyHooks(texts []manifest.Text) bool {
	bySize := slices.SortedFunc(slices.Values(texts), func(a, b manifest.Text) int { return cmp.Compare(len(a.Content), len(b.Content)) })
	return !slices.ContainsFunc(bySize, func(t manifest.Text) bool {
		objects, _ := manifest.Objects([]manifest.Text{t}) // The comparison reports an invalid document.
		return slices.ContainsFunc(objects, func(o manifest.Object) bool { return !o.Hook || HasSkipHook(o.Tree) })
	})
}
