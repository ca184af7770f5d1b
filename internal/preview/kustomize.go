package preview

import (
	"maps"
	"regexp"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/kube"
	"github.com/kubectl-apl/kubectl-apl/pkg/manifest"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// declaration returns the declaration of an object that a source renders, or nil. One that Kustomize takes from a file
// has its place there, and any other that of its owner.
func (n *node) declaration(tree object, in *input) *declared {
	r := n.side.run
	d := r.generate(tree, n.declared)
	if d == nil || len(in.Parts) == 0 {
		return d
	}
	isSame := func(other *declared) bool { return other.name == d.name && other.tree["kind"] == tree["kind"] }
	if isSame(n.declared) && n.spec() == d.spec() { // The app applies itself, perhaps with a namespace or labels added.
		return n.declared
	}
	for _, file := range in.Parts {
		for _, written := range r.parse(file).declared {
			switch {
			case !isSame(written):
			case values.Equal(written.tree, tree):
				return written
			default:
				return r.generate(tree, &declared{name: n.name, file: written.file, line: written.line})
			}
		}
	}
	return d
}

// assumeBuildOptions states the build options that the app newly needs, if it is unknown whether Argo CD has them.
func (c *comparison) assumeBuildOptions() {
	old := buildOptions(c.pair.before)
	for _, option := range buildOptions(c.pair.after) {
		if !slices.Contains(old, option) && c.Reason == "" {
			c.assume(Assumption{Kind: AssumedBuildOption, Detail: "Argo CD runs Kustomize with " + option, Flag: "--build-options OPTIONS"})
		}
	}
}

// buildOptions returns the options that a node is taken to have. The node may be nil.
func buildOptions(n *node) (options []string) {
	if n == nil {
		return nil
	}
	for _, in := range n.inputs {
		options = append(options, in.BuildOptions...)
	}
	return options
}

// nameHash matches the suffix that Kustomize derives from the content of a generated ConfigMap or Secret.
var nameHash = regexp.MustCompile(`-[245-9bcdfghkmt]{10}$`)

// joinRehashed turns the removal of a generated object, and the addition of one with another hash, into a change.
func (c *comparison) joinRehashed(edits []edit) []edit {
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
		if !isHashed || !wasThere || e.change != manifest.Added || e.after.Tree == nil {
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
	return id, id.Name != name && id.Group == "" && (id.Kind == "ConfigMap" || id.Kind == "Secret")
}

// rehashed describes a generated object that replaces one with another hash. The API server gets it as a new object.
func (c *comparison) rehashed(e edit) Object {
	out := c.added(e)
	out.Change = manifest.Changed
	renamed := maps.Clone(e.replaces.Tree)
	metadata := maps.Clone(kube.NestedMap(renamed, "metadata"))
	name := manifest.Difference{Change: manifest.Changed, Path: values.Path{}.Key("metadata").Key("name"), Before: metadata["name"], After: e.id.Name}
	metadata["name"] = e.id.Name
	renamed["metadata"] = metadata
	differences, _ := manifest.Compare(asText(manifest.Object{Tree: renamed}), asText(e.after)) // Both have been compared before.
	found := c.values.For(e.replaces.Tree, e.after.Tree)
	for _, d := range append(differences, name) {
		out.Fields = append(out.Fields, c.objectField(e.id, d, found))
	}
	return out
}
