package syncrisk

import (
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/kube/dryrun"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argoversion"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/model/syncrules"
)

// syncWithoutRespect is the condition of a change that the app's own syncs leave out. One by hand can have other options.
const syncWithoutRespect = "in a sync without RespectIgnoreDifferences"

// ignoring is what the ignoreDifferences of an app do.
type ignoring struct {
	rules []*manifest.Ignore
	// respected is true if a sync keeps the live value of an ignored field. Otherwise the field only starts no sync.
	respected bool
}

// findIgnoring returns the rules that both sides have. The app can sync before it gets a new one, and the jq
// expressions of a change are not to be run.
func findIgnoring(c Change) ignoring {
	if !c.keepsApp() {
		return ignoring{}
	}
	before, after := c.Before.App, c.After.App
	found := ignoring{respected: c.Before.policy().RespectsIgnored && c.After.policy().RespectsIgnored}
	old := before.Ignored()
	for _, entry := range after.Ignored() {
		isSame := func(other argocd.Ignored) bool { return phrase.JSON(other) == phrase.JSON(entry) }
		if !slices.ContainsFunc(old, isSame) {
			continue
		}
		// Only the cluster knows the fields of a manager. A rule that is invalid marks nothing.
		rule, err := manifest.NewIgnore(entry.Group, entry.Kind, entry.Namespace, entry.Name, entry.Pointers, entry.Expressions)
		if err == nil {
			found.rules = append(found.rules, rule)
		}
	}
	return found
}

// ignoringOf returns the rules for the object of an edit.
func (s *syncing) ignoringOf(e Edit) ignoring {
	if annotated, found := s.ignored.withAnnotationOf(e); found && s.ArgoCD.Has(argoversion.IgnoreAnnotation) {
		return annotated
	}
	return s.ignored
}

// withAnnotationOf adds the rule that an object has in its annotation, and reports whether there is one. Argo CD reads it from
// the new manifest, so it already counts for the change that adds it.
func (g ignoring) withAnnotationOf(e Edit) (_ ignoring, found bool) {
	pointers := syncrules.IgnoredPointers(e.After.Tree)
	if len(pointers) == 0 {
		return g, false
	}
	rule, _ := manifest.NewIgnore("*", "*", "", "", pointers, nil) // Only a pattern or an expression can be invalid.
	g.rules = append(slices.Clip(g.rules), rule)
	return g, true
}

// compared returns an edit as Argo CD compares it, without the ignored fields. Hooks are applied whole.
func (g ignoring) compared(e Edit) Edit {
	isParsed := e.Before.Tree != nil && e.After.Tree != nil
	areHooks := e.Before.Hook || e.After.Hook
	if g.rules == nil || !isParsed || areHooks {
		return e
	}
	ignored := dryrun.Ignore(e.ID, g.rules, e.Before.Tree, e.After.Tree)
	e.Before.Tree, e.After.Tree = ignored.Left()
	e.differences = slices.DeleteFunc(slices.Clone(e.differences), func(d manifest.Difference) bool { return ignored.Covers(d.Path) })
	return e
}

// synced returns an edit without the fields whose live values a sync keeps.
func (g ignoring) synced(e Edit) Edit {
	if !g.respected {
		return e
	}
	return g.compared(e)
}

// mark marks the fields of a changed object that the rules ignore. It removes no field and no risk, since some sync can
// always apply them.
func (g ignoring) mark(o *Object, e Edit) {
	compared := g.compared(e)
	if len(compared.differences) == len(e.differences) {
		return
	}
	o.onlyIgnored = len(compared.differences) == 0
	for i, field := range o.Fields {
		isCompared := slices.ContainsFunc(compared.differences, func(other manifest.Difference) bool { return SameField(field.Difference, other) })
		o.Fields[i].Ignored = !isCompared
		o.Fields[i].NotSynced = !isCompared && g.respected
		o.Fields[i].IsHandedOver = o.Fields[i].NotSynced && slices.Equal(field.Path, replicasField()) && e.dropsReplicas()
	}
	if !g.respected || o.Recreated {
		return
	}
	synced := change{id: e.ID, before: compared.Before, after: compared.After, differences: compared.differences, answer: e.Answer}
	needsIgnored := map[RiskKind]bool{
		OlderDatabase: olderDatabase(synced) == nil, NewerDatabase: newerDatabase(synced) == nil,
		LeavesNodes: leftNodes(synced) == nil, Restart: restart(synced) == nil, Image: newImages(synced) == nil,
	}
	for i, r := range o.Risks {
		if o.onlyIgnored || needsIgnored[r.Kind] {
			o.Risks[i].await(syncWithoutRespect)
		}
	}
}
