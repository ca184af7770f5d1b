package preview

import (
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/argo/syncrules"
	"github.com/kubectl-apl/kubectl-apl/pkg/manifest"
)

// rerunBy returns the unchanged objects that a sync deletes and creates again, because other objects of the app are edited.
// It returns the hooks without data as IDs only.
func rerunBy(c *comparison, edited []objectEffect) (objects []objectEffect, hooks []manifest.ID) {
	if c.before.node == nil || c.after.destination() == nil {
		return nil, nil
	}
	objects = replacedUnchanged(c, edited)
	if !startsSync(edited) {
		return objects, nil
	}
	for _, o := range unlisted(c, "/hook", edited) {
		if !runsInSync(o.Tree) {
			continue
		}
		if risks := lostData(unchanged(c.pair, o)); risks != nil {
			objects = append(objects, objectEffect{id: o.ID, change: manifest.Changed, hook: true, risks: risks})
		} else {
			hooks = append(hooks, o.ID)
		}
	}
	return objects, hooks
}

// startsSync reports whether the edited objects of an app make it out of sync. Hooks alone do not.
func startsSync(edited []objectEffect) bool {
	return slices.ContainsFunc(edited, func(o objectEffect) bool { return o.recreated || (!o.hook && o.kept == "") })
}

// unlisted returns the objects of the work tree whose text has a word, apart from the edited ones.
func unlisted(c *comparison, word string, edited []objectEffect) (objects []manifest.Object) {
	texts := slices.DeleteFunc(slices.Clone(c.after.texts), func(t manifest.Text) bool { return onlyCRDs(t.Content) })
	for _, o := range objectsWith(texts, word) {
		o.ID = c.after.place(o.ID)
		if !slices.ContainsFunc(edited, func(other objectEffect) bool { return other.id == o.ID }) {
			objects = append(objects, o)
		}
	}
	return objects
}

// unchanged returns an object that a sync applies again as it is.
func unchanged(p *pair, o manifest.Object) objectChange {
	return newChange(p, edit{id: o.ID, change: manifest.Changed, before: o, after: o})
}

// replacedUnchanged returns the unchanged objects that the next sync deletes and creates again, for their sync options.
func replacedUnchanged(c *comparison, edited []objectEffect) (replaced []objectEffect) {
	app := c.after.app
	if app.HasSyncOption("ApplyOutOfSyncOnly=true") {
		return nil
	}
	if len(edited) == 0 && c.before.app.HasSyncOption(replace) == app.HasSyncOption(replace) {
		return nil
	}
	for _, o := range unlisted(c, force, edited) {
		if o.Hook || !syncrules.OptionsOf(app).AlwaysRecreates(o.Tree) {
			continue
		}
		risks := lostData(unchanged(c.pair, o))
		if !startsSync(edited) {
			if risks == nil {
				risks = []risk{newRisk(Prune, "", "")}
			}
			risks[0].Condition = nextSync
		}
		replaced = append(replaced, objectEffect{id: o.ID, change: manifest.Changed, recreated: true, risks: risks})
	}
	return replaced
}
