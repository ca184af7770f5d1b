package graph

import (
	"cmp"
	"context"
	"path"

	"github.com/kubectl-apl/kubectl-apl/internal/check/syncrisk"
	"github.com/kubectl-apl/kubectl-apl/internal/kube/dryrun"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argoversion"
	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/model/syncrules"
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
	if syncrules.HasOption(n.Tree, syncrules.NeverPrune) {
		return Fate{Kept: "it has " + syncrules.NeverPrune}
	}
	return Fate{condition: "if the unknown app that manages " + path.Dir(n.File) + "/ deletes " + n.Name}
}

// FateOf returns the fate of an object that the pair has only in the base. It follows shouldBeDeleted of the
// application controller, and the ApplicationSet controller.
func (p *Pair) FateOf(ctx context.Context, tree object) Fate {
	switch {
	case p.IsSet():
		return p.fateInSet()
	case tree["kind"] == dryrun.DefinitionKind:
		return Fate{Kept: syncrisk.KeptDefinition}
	case p.After == nil:
		return p.fateInDeletion(ctx, tree)
	}
	f := p.pruning(ctx).FateOf(tree)
	return Fate{Kept: f.Kept, condition: f.Condition}
}

func (p *Pair) fateInSet() Fate {
	if p.After != nil {
		if !setMay(p.After, "delete") {
			return Fate{Kept: "the applicationsSync policy of its ApplicationSet prevents deletion"}
		}
		return Fate{condition: p.AwaitedSync()}
	}
	f := p.inherited()
	if !f.IsFinal() && !setMay(p.Before, "delete") { // The controller races the garbage collector.
		f.condition = phrase.Join(", ", f.condition, "unless applicationsSync orphans the app before its ApplicationSet is deleted")
	}
	return f
}

func (p *Pair) fateInDeletion(ctx context.Context, tree object) Fate {
	f := p.inherited()
	switch {
	case f.IsFinal():
	case !cascades(p.Before) && !p.Fate.finalized && !p.Before.Side.Graph.operatorDeletes(p.Before):
		return Fate{Kept: "the Application has no resources finalizer"}
	case syncrules.PolicyOf(p.Before.App).HasDeletionOption(tree, syncrules.NeverDelete, p.argoCD()), syncrules.KeptByHelm(tree):
		return Fate{Kept: "it is protected from deletion"}
	case p.losesCluster():
		return p.fateWithoutCluster(f)
	case f.Kept == "" && p.confirmation(ctx) != "":
		return Fate{Kept: p.confirmation(ctx), condition: "once the deletion is confirmed"}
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
	case syncrules.IsHook(child.After.Tree):
		f.detail = child.After.Name + " is a hook"
		waits = waits || !syncrules.PolicyOf(app).Prunes || syncrules.IsHook(child.Before.Tree)
	case syncrules.OptionsOf(app).WithLive(child.Before.Tree, child.After.Tree, p.argoCD()).AlwaysRecreates(child.After.Tree):
		f.detail = child.After.Name + " has " + syncrules.ForceOption + " and " + syncrules.ReplaceOption
	}
	if waits {
		f.condition = syncrisk.NextSync + " of " + p.After.Name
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

// FateOfDeployed is like FateOf for an object of a deleted app, with all that its deletion depends on.
func (p *Pair) FateOfDeployed(ctx context.Context, tree object) syncrisk.Fate {
	if p.Fate.Kept == "" && syncrules.RunsOnDeletion(tree, p.argoCD()) {
		return syncrisk.Fate{Runs: true}
	}
	f := p.FateOf(ctx, tree)
	if f.IsFinal() {
		return syncrisk.Fate{Kept: f.Kept}
	}
	condition, cause := p.ConditionOf(f)
	return syncrisk.Fate{Kept: f.Kept, Condition: condition, Cause: cause}
}

// Change returns the pair for package syncrisk, without its objects.
func (p *Pair) Change() syncrisk.Change {
	c := syncrisk.Change{Before: p.Before.State(), After: p.After.State(), AwaitedSync: p.AwaitedSync()}
	c.MovesCluster, c.MayMoveCluster = p.MovesCluster()
	return c
}

// State returns a node for package syncrisk, without its objects. The node may be nil.
func (n *Node) State() syncrisk.State {
	if n == nil {
		return syncrisk.State{}
	}
	return syncrisk.State{
		App: n.App, Namespace: kubefields.NestedString(n.Destination(), "namespace"), Cluster: n.Cluster(),
		SeveralSources: len(n.Inputs) > 1, Encrypted: EncryptedFiles(n) != nil,
	}
}

func (p *Pair) argoCD() argoversion.Version { return p.Node().Side.Loader.ArgoCD }

// pruning renders both sides of the pair on its first call. A source that fails has no objects.
func (p *Pair) pruning(ctx context.Context) *syncrisk.Pruning {
	return p.prunings.Get(struct{}{}, func() *syncrisk.Pruning {
		c := p.Change()
		c.Before.Texts, _ = p.Before.Objects(ctx)
		if p.After != nil {
			c.After.Texts, _ = p.After.Objects(ctx)
		}
		return syncrisk.NewPruning(c, p.argoCD())
	})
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
	return phrase.Join(", ", p.Root().Doubt, p.awaitedBranch(), f.condition, race), detail
}

// awaitedBranch returns the condition for an app that follows a branch which the change may not be for, or "".
func (p *Pair) awaitedBranch() string {
	if p.After == nil {
		return ""
	}
	if staging := kubefields.NestedString(p.After.Tree, "spec", "sourceHydrator", "hydrateTo", "targetBranch"); staging != "" {
		return "once " + staging + " is promoted"
	}
	if !p.SameSpec() {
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

// confirmation says what asks for the deletion of an app to be confirmed, or returns "".
func (p *Pair) confirmation(ctx context.Context) string {
	pruning := p.pruning(ctx)
	if reason := pruning.Confirmation(syncrules.ConfirmDelete); reason != "" {
		return reason
	}
	if reason := pruning.Confirmation(syncrules.ConfirmPrune); reason != "" && p.argoCD().Has(argoversion.PruneConfirmsDeletion) {
		return reason
	}
	return ""
}
