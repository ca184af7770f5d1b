package preview

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strconv"

	"github.com/kubectl-apl/kubectl-apl/internal/argo/syncrules"
	"github.com/kubectl-apl/kubectl-apl/internal/kube"
	"github.com/kubectl-apl/kubectl-apl/internal/kube/dryrun"
	"github.com/kubectl-apl/kubectl-apl/internal/text/phrase"
	"github.com/kubectl-apl/kubectl-apl/pkg/argocd"
	"github.com/kubectl-apl/kubectl-apl/pkg/artifact"
	"github.com/kubectl-apl/kubectl-apl/pkg/manifest"
)

// The sync options with which Argo CD deletes an object in order to change it.
const (
	force   = "Force=true"
	replace = "Replace=true"
)

// removed describes an object that is no longer rendered.
func (c *comparison) removed(ctx context.Context, id manifest.ID, o manifest.Object) Object {
	f := c.pair.fateOf(ctx, o.Tree)
	if o.Hook && !isSkipped(o.Tree) && c.pair.after != nil {
		f = fate{kept: "a hook is not pruned"}
	}
	out := Object{ID: id, Change: manifest.Removed, Hook: o.Hook, Kept: f.kept}
	if f.isFinal() {
		return out
	}
	condition, cause := c.pair.conditionOf(f)
	risk := deletionRisk(id, o.Tree)
	if o.Hook {
		if risk.Kind != DataLoss {
			return out
		}
		condition = phrase.Join(", ", condition, "if it exists")
	}
	risk.Condition = condition
	if keptByHelm(o.Tree) {
		cause = "despite helm.sh/resource-policy: keep"
	}
	risk.Detail = phrase.Join("; ", cause, risk.Detail)
	out.Risks = []Risk{risk}
	return out
}

// The annotations that make an object a hook.
const (
	argoHook = "argocd.argoproj.io/hook"
	helmHook = "helm.sh/hook"
)

// nextSync is the condition of a change that starts no sync by itself.
const nextSync = "at the next sync"

// isSkipped reports whether an object has the hook Skip, with which Argo CD does not apply it.
func isSkipped(tree object) bool { return annotated(tree, argoHook, "Skip") }

// PruningLosesData reports whether an app loses data, without anyone's confirmation, once it stops rendering an object.
func PruningLosesData(app *argocd.Application, o manifest.Object) bool {
	isKept := o.Hook || hasOption(o.Tree, neverPrune) || hasOption(o.Tree, confirmPrune)
	return prunes(app) && !isKept && deletionRisk(o.ID, o.Tree).Kind == DataLoss
}

// deletionRisk returns the risk of deleting an object.
func deletionRisk(id manifest.ID, tree object) Risk {
	switch {
	case hasClaims(id, tree) && retention(tree, "whenDeleted") == "Delete":
		return Risk{Kind: DataLoss, Detail: "its claims go with it (whenDeleted: Delete)"}
	case hasClaims(id, tree):
		return Risk{Kind: Prune, Detail: "its claims stay, but a StatefulSet with another name does not get them"}
	case id.Kind == "PersistentVolume" && id.Group == "" && cmp.Or(kube.NestedString(tree, "spec", "persistentVolumeReclaimPolicy"), "Retain") == "Retain":
		return Risk{Kind: Prune, Detail: "its storage stays"}
	case id.Group != argoGroup && artifact.GroupKind{Group: id.Group, Kind: id.Kind}.HoldsData():
		return Risk{Kind: DataLoss}
	}
	return Risk{Kind: Prune}
}

func hasClaims(id manifest.ID, tree object) bool {
	return id.Group == "apps" && id.Kind == "StatefulSet" && len(kube.Nested[[]any](tree, "spec", "volumeClaimTemplates")) > 0
}

func retention(tree object, when string) string {
	return kube.NestedString(tree, "spec", "persistentVolumeClaimRetentionPolicy", when)
}

// ordinals returns the first ordinal of a StatefulSet's pods, and the one after the last.
func ordinals(tree object) (from, to int) {
	number := func(standard int, keys ...string) int {
		n, err := strconv.Atoi(fmt.Sprint(kube.Nested[any](tree, keys...)))
		if err != nil {
			return standard
		}
		return n
	}
	from = number(0, "spec", "ordinals", "start")
	return from, from + number(1, "spec", "replicas")
}

// lossInPlace reports whether a sync deletes an object that both sides have, and returns the risks for its data.
func (c *comparison) lossInPlace(id manifest.ID, before, after manifest.Object, answer dryrun.Answer) (recreated bool, risks []Risk) {
	condition := c.pair.awaitedSync()
	app := c.after.app
	cause := ""
	switch {
	case id.Kind == kindCRD, isSkipped(after.Tree):
	case before.Hook && after.Hook:
		risk := deletionRisk(id, before.Tree)
		if risk.Kind != DataLoss || !runsInSync(after.Tree) {
			return false, nil
		}
		return false, []Risk{{Kind: DataLoss, Detail: "each sync deletes this hook", Condition: "if it exists"}}
	case after.Hook:
		cause = "it becomes a hook"
		if !prunes(app) || hasOption(before.Tree, neverPrune) { // Nothing else makes the app sync.
			condition = nextSync
		}
	case syncrules.OptionsOf(app).AlwaysRecreates(after.Tree):
		cause = "it has " + force + " and " + replace
	case !syncrules.OptionsOf(app).Forces(after.Tree):
	case answer.Forced, len(answer.Immutable) > 0:
		cause = "it has " + force + ", and an immutable field changes"
	case len(answer.Invalid) > 0:
		cause = "it has " + force + ", and its update is refused"
	}
	if !app.Automated() {
		condition = nextSync
	}
	condition, _ = c.pair.conditionOf(fate{condition: condition})
	if risk := deletionRisk(id, before.Tree); cause != "" && risk.Kind == DataLoss {
		risks = append(risks, Risk{Kind: DataLoss, Detail: phrase.Join("; ", cause, risk.Detail), Condition: condition})
	} else if hasClaims(id, before.Tree) && retention(after.Tree, "whenScaled") == "Delete" {
		wasFrom, wasTo := ordinals(before.Tree)
		if from, to := ordinals(after.Tree); wasFrom < wasTo && (from > wasFrom || to < wasTo) {
			if answer.Refused() && cause == "" {
				condition = phrase.Join(", ", condition, "once the API server takes it")
			}
			risks = append(risks, Risk{Kind: DataLoss, Detail: "the claims of the pods that go (whenScaled: Delete)", Condition: condition})
		}
	}
	if cause != "" && risks == nil && condition != "" {
		risks = append(risks, Risk{Kind: Prune, Detail: cause, Condition: condition})
	}
	return cause != "", risks
}

// awaitConfirmation gives a condition to the losses of changed objects, if their sync stops to have a prune confirmed.
// Only an earlier wave, or PruneLast, lets them happen before that.
func (c *comparison) awaitConfirmation(ctx context.Context, objects []Object) {
	const condition = "at the latest once the pruning is confirmed"
	for i := range objects {
		o := &objects[i]
		losesData := slices.ContainsFunc(o.Risks, func(r Risk) bool { return r.Kind == DataLoss })
		if o.Change != manifest.Changed || !o.Recreated && !losesData {
			continue
		}
		if !prunes(c.after.app) || !c.pair.holdsBack(ctx).confirm {
			return
		}
		isLoss := func(r Risk) bool { return r.Kind == DataLoss || r.Kind == Prune }
		if at := slices.IndexFunc(o.Risks, isLoss); at >= 0 {
			o.Risks[at].Condition = cmp.Or(o.Risks[at].Condition, condition)
		} else {
			o.Risks = append(o.Risks, Risk{Kind: Prune, Detail: "it is created again", Condition: condition})
		}
	}
}

// noteTakeovers adds a condition to the loss of each object that passes to another app. If that app syncs first, the
// object is its own, and the old app leaves it alone.
func noteTakeovers(comparisons []*comparison) {
	type place struct {
		cluster string
		id      manifest.ID
	}
	takers := map[place]*comparison{}
	for _, c := range comparisons {
		for _, o := range c.Objects {
			if o.Change == manifest.Added {
				takers[place{c.after.cluster(), o.ID}] = c
			}
		}
	}
	for _, c := range comparisons {
		for _, o := range c.Objects {
			taker := takers[place{c.before.cluster(), o.ID}]
			// An app of the same name can only be created after the old one is gone.
			if o.Change != manifest.Removed || taker == nil || taker.pair.node().id() == c.pair.node().id() {
				continue
			}
			for i, risk := range o.Risks {
				o.Risks[i].Condition = phrase.Join(", ", risk.Condition, "unless "+taker.Name+" syncs first")
			}
		}
	}
}
