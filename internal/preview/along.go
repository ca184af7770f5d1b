package preview

import (
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/argo/syncrules"
	"github.com/kubectl-apl/kubectl-apl/internal/kube/dryrun"
	"github.com/kubectl-apl/kubectl-apl/pkg/manifest"
)

// along returns the unchanged objects that a sync deletes and creates again, beside the changed ones.
func (c *comparison) along(changed []Object) []Object {
	if c.before.node == nil || c.after.destination() == nil {
		return nil
	}
	return append(c.replacedAlong(changed), c.hooksAlong(changed)...)
}

// startsSync reports whether the changed objects of an app make it out of sync. Hooks alone do not.
func startsSync(changed []Object) bool {
	return slices.ContainsFunc(changed, func(o Object) bool { return !o.Hook && o.Kept == "" || o.Recreated })
}

// unlisted returns the objects of the work tree whose text has a word, apart from the changed ones.
func (c *comparison) unlisted(word string, changed []Object) (objects []manifest.Object) {
	texts := slices.DeleteFunc(slices.Clone(c.after.texts), func(t manifest.Text) bool { return onlyCRDs(t.Content) })
	for _, o := range objectsWith(texts, word) {
		o.ID = c.after.place(o.ID)
		if !slices.ContainsFunc(changed, func(other Object) bool { return other.ID == o.ID }) {
			objects = append(objects, o)
		}
	}
	return objects
}

// replacedAlong returns the unchanged objects that the next sync deletes and creates again, for their sync options.
func (c *comparison) replacedAlong(changed []Object) (replaced []Object) {
	app := c.after.app
	if app.HasSyncOption("ApplyOutOfSyncOnly=true") {
		return nil
	}
	if len(changed) == 0 && c.before.app.HasSyncOption(replace) == app.HasSyncOption(replace) {
		return nil
	}
	for _, o := range c.unlisted(force, changed) {
		if o.Hook || !syncrules.OptionsOf(app).AlwaysRecreates(o.Tree) {
			continue
		}
		_, risks := c.lossInPlace(o.ID, o, o, dryrun.Answer{})
		if !startsSync(changed) {
			if risks == nil {
				risks = []Risk{{Kind: Prune}}
			}
			risks[0].Condition = nextSync
		}
		replaced = append(replaced, Object{ID: o.ID, Change: manifest.Changed, Recreated: true, Risks: risks})
	}
	return replaced
}

// hooksAlong finds the unchanged hooks that a sync runs. It returns those that hold data, and lists the others.
func (c *comparison) hooksAlong(changed []Object) (withData []Object) {
	if !startsSync(changed) {
		return nil
	}
	for _, o := range c.unlisted("/hook", changed) {
		if !runsInSync(o.Tree) {
			continue
		}
		if _, risks := c.lossInPlace(o.ID, o, o, dryrun.Answer{}); risks != nil {
			withData = append(withData, Object{ID: o.ID, Change: manifest.Changed, Hook: true, Risks: risks})
		} else {
			c.Hooks = append(c.Hooks, c.maskedID(o.ID))
		}
	}
	return withData
}

// runsInSync reports whether an object is a hook of a sync. Argo CD's own annotation overrides Helm's.
func runsInSync(tree object) bool {
	key := argoHook
	phases := []string{"PreSync", "Sync", "PostSync"}
	if !slices.ContainsFunc(append(phases, "Skip", "SyncFail", "PostDelete"), func(phase string) bool { return annotated(tree, key, phase) }) {
		key = helmHook
		phases = []string{"pre-install", "pre-upgrade", "post-install", "post-upgrade"}
	}
	return slices.ContainsFunc(phases, func(phase string) bool { return annotated(tree, key, phase) })
}
