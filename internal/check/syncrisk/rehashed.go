package syncrisk

import (
	"maps"
	"regexp"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// nameHash matches the suffix that Kustomize derives from the content of a generated ConfigMap or Secret.
var nameHash = regexp.MustCompile(`-[245-9bcdfghkmt]{10}$`)

// joinRehashed turns the removal of a generated object, and the addition of one with another hash, into a change.
func joinRehashed(edits []Edit) []Edit {
	removed := map[manifest.ID]int{}
	for i, e := range edits {
		if id, isHashed := withoutHash(e.ID); isHashed && e.Change == manifest.Removed && e.Before.Tree != nil {
			removed[id] = i
		}
	}
	joined := map[manifest.ID]bool{}
	for i, e := range edits {
		id, isHashed := withoutHash(e.ID)
		old, wasThere := removed[id]
		isAdded := e.Change == manifest.Added && e.After.Tree != nil
		if !isHashed || !wasThere || !isAdded {
			continue
		}
		delete(removed, id)
		joined[edits[old].ID] = true
		edits[i].replaces = edits[old].Before
	}
	return slices.DeleteFunc(edits, func(e Edit) bool { return e.Change == manifest.Removed && joined[e.ID] })
}

func withoutHash(id manifest.ID) (manifest.ID, bool) {
	name := id.Name
	id.Name = nameHash.ReplaceAllString(name, "")
	isGenerated := id.Group == "" && (id.Kind == "ConfigMap" || id.Kind == "Secret")
	return id, id.Name != name && isGenerated
}

// rehashedFields returns how a generated object differs from the one with another hash that it replaces.
func rehashedFields(e Edit) []Field {
	renamed := maps.Clone(e.replaces.Tree)
	metadata := maps.Clone(kubefields.NestedMap(renamed, "metadata"))
	name := manifest.Difference{Change: manifest.Changed, Path: values.Path{}.Key("metadata").Key("name"), Before: metadata["name"], After: e.ID.Name}
	metadata["name"] = e.ID.Name
	renamed["metadata"] = metadata
	differences, _ := manifest.Compare(AsText(manifest.Object{Tree: renamed}), AsText(e.After)) // Both have been compared before.
	return asFields(append(differences, name))
}
