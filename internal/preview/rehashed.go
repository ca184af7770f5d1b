package preview

import (
	"maps"
	"regexp"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/kube"
	"github.com/kubectl-apl/kubectl-apl/pkg/manifest"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// nameHash matches the suffix that Kustomize derives from the content of a generated ConfigMap or Secret.
var nameHash = regexp.MustCompile(`-[245-9bcdfghkmt]{10}$`)

// joinRehashed turns the removal of a generated object, and the addition of one with another hash, into a change.
func joinRehashed(c *comparison, edits []edit) []edit {
	if moves, _ := c.pair.movesCluster(); moves {
		return edits
	}
	removed := map[manifest.ID]int{}
	for i, e := range edits {
		if id, isHashed := withoutHash(e.id); isHashed && e.change == manifest.Removed && e.before.Tree != nil {
			removed[id] = i
		}
	}
	joined := map[manifest.ID]bool{}
	for i, e := range edits {
		id, isHashed := withoutHash(e.id)
		old, wasThere := removed[id]
		isAdded := e.change == manifest.Added && e.after.Tree != nil
		if !isHashed || !wasThere || !isAdded {
			continue
		}
		delete(removed, id)
		joined[edits[old].id] = true
		edits[i].replaces = edits[old].before
	}
	return slices.DeleteFunc(edits, func(e edit) bool { return e.change == manifest.Removed && joined[e.id] })
}

func withoutHash(id manifest.ID) (manifest.ID, bool) {
	name := id.Name
	id.Name = nameHash.ReplaceAllString(name, "")
	isGenerated := id.Group == "" && (id.Kind == "ConfigMap" || id.Kind == "Secret")
	return id, id.Name != name && isGenerated
}

// rehashedFields returns how a generated object differs from the one with another hash that it replaces.
func rehashedFields(e edit) []fieldEffect {
	renamed := maps.Clone(e.replaces.Tree)
	metadata := maps.Clone(kube.NestedMap(renamed, "metadata"))
	name := manifest.Difference{Change: manifest.Changed, Path: values.Path{}.Key("metadata").Key("name"), Before: metadata["name"], After: e.id.Name}
	metadata["name"] = e.id.Name
	renamed["metadata"] = metadata
	differences, _ := manifest.Compare(asText(manifest.Object{Tree: renamed}), asText(e.after)) // Both have been compared before.
	return asFields(append(differences, name))
}
