package syncrisk

import (
	"cmp"
	"slices"
	"sync"

	"github.com/kubectl-apl/kubectl-apl/internal/kube/dryrun"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/concurrent"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argoversion"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/internal/model/syncrules"
)

// KeptDefinition is why a CRD stays.
const KeptDefinition = "Argo CD does not delete CRDs"

// Fate is what happens to an object that its app no longer has. The zero fate is a certain deletion.
type Fate struct {
	// Kept is why the object stays. With a Condition, it only stays until that is met.
	Kept, Condition string
	// Cause says why the object goes, if that is not plain.
	Cause string
	// Runs is true for a hook that the deletion of its app creates.
	Runs bool
}

// IsFinal reports whether the object stays whatever happens.
func (f Fate) IsFinal() bool { return f.Kept != "" && f.Condition == "" }

// Pruning decides what a sync does with the objects that an app no longer renders. It follows autoSync of the
// application controller, and pruneObject of gitops-engine. It is safe for concurrent use.
type Pruning struct {
	change        Change
	before, after syncrules.Policy
	version       argoversion.Version
	isEmpty       func() bool
	confirmations concurrent.Cache[string, string]
}

// NewPruning returns the pruning of a change, by a version of Argo CD.
func NewPruning(c Change, version argoversion.Version) *Pruning {
	isEmpty := sync.OnceValue(func() bool { return hasOnlyHooks(c.After.Texts) })
	p := &Pruning{change: c, before: c.Before.policy(), after: c.After.policy(), version: version, isEmpty: isEmpty}
	if c.IsSyncedBySet && version.Peek().MayHave(argoversion.ManualDefaults) {
		p.before = p.before.WithManualDefaults()
		p.after = p.after.WithManualDefaults()
	}
	return p
}

// FateOf returns the fate of an object that only the earlier side has.
func (p *Pruning) FateOf(tree object) Fate {
	const byHand = "at the next sync with pruning"
	const neverPrune = syncrules.NeverPrune
	isProtectedBy := func(policy syncrules.Policy) bool { return policy.HasDeletionOption(tree, neverPrune, p.version) }
	switch {
	case tree["kind"] == dryrun.DefinitionKind:
		return Fate{Kept: KeptDefinition}
	case p.change.MovesCluster:
		return Fate{Kept: "the Application moves to another cluster"}
	case syncrules.HasOption(tree, neverPrune):
		return Fate{Kept: "it has " + neverPrune}
	case isProtectedBy(p.after) && p.before.Prunes && !isProtectedBy(p.before):
		return Fate{Condition: "if the app syncs before it gets " + neverPrune}
	case isProtectedBy(p.after):
		return Fate{Kept: "the Application has " + neverPrune}
	case p.change.After.App != nil && p.before.Prunes && !p.after.Prunes:
		return Fate{Condition: "if the app syncs before it gets its new policy, or else " + byHand}
	case !p.after.Prunes:
		return Fate{Kept: "automated sync does not prune it", Condition: byHand}
	case p.isEmpty() && !p.after.AllowsEmpty:
		return Fate{Kept: "automated sync does not prune all objects without allowEmpty", Condition: byHand}
	case p.Confirmation(syncrules.ConfirmPrune) != "":
		return Fate{Kept: p.Confirmation(syncrules.ConfirmPrune), Condition: "once the pruning is confirmed"}
	case p.change.MayMoveCluster:
		return Fate{Condition: "if the old and the new destination are the same cluster"}
	}
	return Fate{Condition: p.change.AwaitedSync}
}

// Confirmation says what has an option such as Prune=confirm, if that applies to an object which goes. Otherwise it
// returns "".
func (p *Pruning) Confirmation(option string) string {
	return p.confirmations.Get(option, func() string {
		policy := syncrules.PolicyOf(cmp.Or(p.change.After.App, p.change.Before.App))
		word, holder := option, "an object"
		if policy.HasDeletionOption(nil, option, p.version) {
			word, holder = "", "the Application"
		}
		for _, o := range ObjectsWith(p.change.Before.Texts, word) {
			isSame := func(other manifest.Object) bool { return other.ID == o.ID }
			if policy.HasDeletionOption(o.Tree, option, p.version) && !slices.ContainsFunc(ObjectsWith(p.change.After.Texts, o.ID.Name), isSame) {
				return holder + " has " + option
			}
		}
		return ""
	})
}

// hasOnlyHooks reports whether a sync has nothing but hooks to apply. It stops parsing at the first other object.
func hasOnlyHooks(texts []manifest.Text) bool {
	bySize := slices.SortedFunc(slices.Values(texts), func(a, b manifest.Text) int { return cmp.Compare(len(a.Content), len(b.Content)) })
	return !slices.ContainsFunc(bySize, func(t manifest.Text) bool {
		objects, _ := manifest.Objects([]manifest.Text{t}) // The comparison reports an invalid document.
		return slices.ContainsFunc(objects, func(o manifest.Object) bool { return !o.Hook || syncrules.IsSkipped(o.Tree) })
	})
}
