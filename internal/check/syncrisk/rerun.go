package syncrisk

import (
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/internal/model/syncrules"
)

// rerunBy returns the unchanged objects that a sync deletes and creates again, because other objects of the app are
// edited. It returns the hooks without data as IDs only.
func (s *syncing) rerunBy(edited []Object) (objects []Object, hooks []manifest.ID) {
	if s.Before.App == nil || s.After.destination() == nil {
		return nil, nil
	}
	objects = s.replacedUnchanged(edited)
	if !startsSync(edited) {
		return objects, nil
	}
	for _, o := range s.unlisted("/hook", edited) {
		if !syncrules.RunsInSync(o.Tree) {
			continue
		}
		if risks := lostData(s.unchanged(o)); risks != nil {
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

// unlisted returns the objects of the later side whose text has a word, apart from the edited ones.
func (s *syncing) unlisted(word string, edited []Object) (objects []manifest.Object) {
	texts := slices.DeleteFunc(slices.Clone(s.After.Texts), func(t manifest.Text) bool { return OnlyCRDs(t.Content) })
	for _, o := range ObjectsWith(texts, word) {
		o.ID = s.After.Place(o.ID)
		if !slices.ContainsFunc(edited, func(other Object) bool { return other.ID == o.ID }) {
			objects = append(objects, o)
		}
	}
	return objects
}

// unchanged returns an object that a sync applies again as it is.
func (s *syncing) unchanged(o manifest.Object) change {
	return s.changeOf(Edit{ID: o.ID, Change: manifest.Changed, Before: o, After: o})
}

// replacedUnchanged returns the unchanged objects that the next sync deletes and creates again, for their sync options.
func (s *syncing) replacedUnchanged(edited []Object) (replaced []Object) {
	if s.policy.OnlyOutOfSync {
		return nil
	}
	if len(edited) == 0 && s.earlierOptions.Replace == s.options.Replace {
		return nil
	}
	for _, o := range s.unlisted(syncrules.ForceOption, edited) {
		if o.Hook || !s.options.AlwaysRecreates(o.Tree) {
			continue
		}
		risks := lostData(s.unchanged(o))
		if !startsSync(edited) {
			if risks == nil {
				risks = []Risk{newRisk(Prune, "", "")}
			}
			risks[0].Condition = NextSync
		}
		replaced = append(replaced, Object{ID: o.ID, Change: manifest.Changed, Recreated: true, Risks: risks})
	}
	return replaced
}
