package effect

import (
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/argo/syncrules"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/graph"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/rendered"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/result"
	"github.com/kubectl-apl/kubectl-apl/pkg/manifest"
)

// rerunBy returns the unchanged objects that a sync deletes and creates again, because other objects of the app are
// edited. It returns the hooks without data as IDs only.
func rerunBy(c *rendered.Comparison, edited []Object) (objects []Object, hooks []manifest.ID) {
	if c.Before.Node == nil || c.After.Destination() == nil {
		return nil, nil
	}
	objects = replacedUnchanged(c, edited)
	if !startsSync(edited) {
		return objects, nil
	}
	for _, o := range unlisted(c, "/hook", edited) {
		if !graph.RunsInSync(o.Tree) {
			continue
		}
		if risks := lostData(unchanged(c.Pair, o)); risks != nil {
			objects = append(objects, Object{ID: o.ID, Change: manifest.Changed, Hook: true, Risks: risks})
		} else {
			hooks = append(hooks, o.ID)
		}
	}
	return objects, hooks
}

// startsSync reports whether the edited objects of an app make it out of sync. Hooks alone do not.
func startsSync(edited []Object) bool {
	return slices.ContainsFunc(edited, func(o Object) bool { return o.Recreated || (!o.Hook && o.Kept == "") })
}

// unlisted returns the objects of the work tree whose text has a word, apart from the edited ones.
func unlisted(c *rendered.Comparison, word string, edited []Object) (objects []manifest.Object) {
	texts := slices.DeleteFunc(slices.Clone(c.After.Texts), func(t manifest.Text) bool { return graph.OnlyCRDs(t.Content) })
	for _, o := range graph.ObjectsWith(texts, word) {
		o.ID = c.After.Place(o.ID)
		if !slices.ContainsFunc(edited, func(other Object) bool { return other.ID == o.ID }) {
			objects = append(objects, o)
		}
	}
	return objects
}

// unchanged returns an object that a sync applies again as it is.
func unchanged(p *graph.Pair, o manifest.Object) change {
	return newChange(p, Edit{ID: o.ID, Change: manifest.Changed, Before: o, After: o})
}

// replacedUnchanged returns the unchanged objects that the next sync deletes and creates again, for their sync options.
func replacedUnchanged(c *rendered.Comparison, edited []Object) (replaced []Object) {
	app := c.After.App
	if app.HasSyncOption("ApplyOutOfSyncOnly=true") {
		return nil
	}
	if len(edited) == 0 && c.Before.App.HasSyncOption(graph.ReplaceOption) == app.HasSyncOption(graph.ReplaceOption) {
		return nil
	}
	for _, o := range unlisted(c, graph.ForceOption, edited) {
		if o.Hook || !syncrules.OptionsOf(app).AlwaysRecreates(o.Tree) {
			continue
		}
		risks := lostData(unchanged(c.Pair, o))
		if !startsSync(edited) {
			if risks == nil {
				risks = []Risk{newRisk(result.Prune, "", "")}
			}
			risks[0].Condition = graph.NextSync
		}
		replaced = append(replaced, Object{ID: o.ID, Change: manifest.Changed, Recreated: true, Risks: risks})
	}
	return replaced
}
