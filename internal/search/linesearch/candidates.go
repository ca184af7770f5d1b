package linesearch

import (
	"encoding/json"
	"fmt"
	"path"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/internal/model/itempath"
	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/pkg/treediff"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
	"github.com/kubectl-apl/kubectl-apl/pkg/yamltext"
)

// candidatesFor returns the edits that may make a change of an object where the field is set, the likeliest first. The wanted
// object gives a new item its place.
func (s state) candidatesFor(o manifest.Object, c treediff.Change, wanted map[string]any) []candidate {
	if !treediff.IsScalar(c.Before) || !treediff.IsScalar(c.After) {
		return slices.Concat(s.inManifests(o, c, wanted), s.inOperations(o, c, wanted), s.removalsInKustomizations(o, c), s.newLiterals(o, c))
	}
	if change, isImage := imageChangeOf(c); isImage {
		return s.imageCandidates(o, c, change)
	}
	return slices.Concat(s.wholeFiles(o, c), s.byValue(o, c))
}

// wholeFiles returns a candidate for each file of a configMapGenerator that has the old text of a ConfigMap's entry. Git can have
// checked the file out with other line endings.
func (s state) wholeFiles(o manifest.Object, c treediff.Change) (candidates []candidate) {
	old, wasText := c.Before.(string)
	_, isText := c.After.(string)
	if o.ID.Kind != "ConfigMap" || !wasText || !isText {
		return nil
	}
	for _, d := range s.documents("configMapGenerator") {
		for _, generator := range kubefields.Nested[[]any](d.Values, "configMapGenerator") {
			for _, entry := range kubefields.Nested[[]any](generator, "files") {
				key, name, hasKey := strings.Cut(fmt.Sprint(entry), "=")
				if !hasKey {
					key, name = path.Base(key), key
				}
				file := path.Join(path.Dir(d.file), name)
				if text := s.text(file); text != nil && yamltext.SameText(text, []byte(old)) && key == c.Path[len(c.Path)-1].Key {
					whole := &document{Document: &values.Document{Values: map[string]any{key: old}}, file: file, isWhole: true}
					candidates = append(candidates, candidate{places: []place{whole.set(values.PathOf(key), c.After)}})
				}
			}
		}
	}
	return candidates
}

func (s state) byValue(o manifest.Object, c treediff.Change) []candidate {
	old := fmt.Sprint(c.Before)
	written := fmt.Sprint(s.withoutHashes(old))
	replace := func(text string) (any, bool) { return c.After, text == old || text == written }
	return byRank(scalarCandidates(o, c, s.documents(plainPart(old), plainPart(written)), replace))
}

// removalsInKustomizations returns the candidates that remove a scalar which no manifest has, such as a literal or a
// common annotation.
func (s state) removalsInKustomizations(o manifest.Object, c treediff.Change) []candidate {
	if !treediff.IsScalar(c.Before) || !treediff.IsAbsent(c.After) {
		return nil
	}
	return group.Where(s.byValue(o, c), func(option candidate) bool {
		return slices.Contains([]string{linesKey, "configMapGenerator", "commonAnnotations"}, option.places[0].at[0].Key)
	})
}

// plainPart returns the start of a value that no quotes or line breaks can alter.
func plainPart(value string) string { return value[:strings.IndexAny(value+" ", " \t\n\"'\\")] }

func byRank(candidates []candidate) []candidate {
	slices.SortStableFunc(candidates, func(a, b candidate) int { return b.rank - a.rank })
	return candidates
}

// scalarCandidates returns a candidate for each scalar that a function gives a new value. It also offers the function what follows
// NAME=, as in a literal of a generator.
func scalarCandidates(o manifest.Object, c treediff.Change, documents []*document, replace func(text string) (any, bool)) (candidates []candidate) {
	const shortestDistinct = 6 // A shorter value, such as 1 or true, is a candidate only if its path is similar.
	for _, d := range documents {
		for _, leaf := range d.leaves {
			if !treediff.IsScalar(leaf.Value) || slices.Contains([]string{"secretGenerator", "helmCharts"}, leaf.At[0].Key) {
				continue
			}
			text := fmt.Sprint(leaf.Value)
			value, fits := replace(text)
			if name, rest, isEntry := strings.Cut(text, "="); !fits && isEntry {
				value, fits = replaceInEntry(name, rest, replace)
				leaf.Path = treediff.Path{{Key: name}}
			}
			if !fits {
				continue
			}
			if shared := sharedSteps(d, leaf, c.Path); shared > 0 || len(text) >= shortestDistinct {
				for _, spelling := range spellingsFor(leaf.Value, value) {
					candidates = append(candidates, candidate{places: []place{d.set(leaf.At, spelling)}, rank: 2*shared + d.likeness(o.ID)})
				}
			}
		}
	}
	return candidates
}

// replaceInEntry gives the entry NAME=TEXT a new value, within the quotes that Kustomize takes off a literal.
func replaceInEntry(name, text string, replace func(string) (any, bool)) (any, bool) {
	for _, quote := range []string{"", `"`, "'"} {
		switch value, fits := replace(strings.Trim(text, quote)); {
		case fits && treediff.IsAbsent(value):
			return value, true
		case fits:
			return name + "=" + quote + fmt.Sprint(value) + quote, true
		}
	}
	return nil, false
}

// spellingsFor returns the ways to write a value in place of an old one, the likeliest first. An amount such as "cpu: 2" stays a
// number, but a field that is to become a string needs the quotes.
func spellingsFor(old, value any) []any {
	read, _ := values.DecodeObject("", fmt.Append(nil, "a: ", value)) // Any other text stays as it is.
	_, wasNumber := old.(json.Number)
	if number, isNumber := read["a"].(json.Number); wasNumber && isNumber && number.String() == value {
		return []any{number, value}
	}
	return []any{value}
}

// sharedSteps counts the last steps in which the path of a scalar equals that of a field. All steps count if a JSON patch points to
// the field, or to a map above it, as /spec/resources does with the value limits.memory.
func sharedSteps(d *document, leaf itempath.Leaf, field treediff.Path) (count int) {
	isCount := field[len(field)-1].Key == "replicas" && leaf.At[len(leaf.At)-1].Key == "count"
	if isCount || d.pointsTo(leaf.At, field) {
		return len(field)
	}
	for ; count < min(len(field), len(leaf.Path)); count++ {
		own, other := leaf.Path[len(leaf.Path)-1-count], field[len(field)-1-count]
		areItems := own.IsIndex && other.IsIndex
		if !areItems && itempath.String(treediff.Path{own}) != itempath.String(treediff.Path{other}) {
			break
		}
	}
	isBelowValue := count < min(len(field), len(leaf.At)) && leaf.At[len(leaf.At)-1-count].Key == "value"
	if isBelowValue && d.pointsTo(leaf.At[:len(leaf.At)-count], field[:len(field)-count]) {
		return len(field)
	}
	return count
}

// pointsTo reports whether a value belongs to an operation of a JSON patch whose path ends in the last key of a field.
func (d *document) pointsTo(value values.Path, field treediff.Path) bool {
	operation := values.At(d.Values, value[:len(value)-1])
	name := field[len(field)-1].Key
	return strings.HasSuffix(kubefields.NestedString(operation, "path"), "/"+strings.ReplaceAll(name, "/", "~1"))
}

// likeness rates whether a document is about an object. It outweighs any likeness of paths.
func (d *document) likeness(id manifest.ID) int {
	const ofAnyObject, ofThisObject = 100, 101
	switch {
	case MayDeclare(d.Values, id.Kind, id.Name):
		return ofThisObject
	case d.Values["kind"] == id.Kind && d.holder == nil:
		return 0
	}
	return ofAnyObject
}

// MayDeclare reports whether a manifest or a patch can be that of an object. Kustomize can add a prefix or a suffix to its name.
func MayDeclare(written map[string]any, kind, name string) bool {
	own := kubefields.NestedString(written, "metadata", "name")
	return written["kind"] == kind && own != "" && strings.Contains(name, own)
}

// manifestsOf returns the manifests and patches that may be an object's, with the best name and namespace first. Of those, the one
// with the most fields comes first, since that declares the object.
func (s state) manifestsOf(id manifest.ID) []place {
	return manifestsAmong(s.manifestsWith(id.Kind), id)
}

// manifestsWith returns the documents that have a word, and the items of those that are lists.
func (s state) manifestsWith(word string) (found []place) {
	for _, d := range s.documents(word) {
		found = append(found, place{document: d})
		for i := range kubefields.Nested[[]any](d.Values, "items") {
			found = append(found, place{document: d, at: values.PathOf("items").Index(i)})
		}
	}
	return found
}

func manifestsAmong(candidates []place, id manifest.ID) []place {
	found := group.Where(candidates, func(p place) bool { return MayDeclare(p.object(), id.Kind, id.Name) })
	rank := func(p place) []int {
		namespaces := []string{"", id.Namespace}
		return []int{len(p.metadata("name")), min(0, slices.Index(namespaces, p.metadata("namespace"))), len(itempath.Leaves(p.object(), nil))}
	}
	slices.SortStableFunc(found, func(a, b place) int { return slices.Compare(rank(b), rank(a)) })
	return found
}

func (p place) object() map[string]any { return kubefields.NestedMap(p.value()) }

func (p place) metadata(name string) string {
	return kubefields.NestedString(p.object(), "metadata", name)
}

// isBeside reports whether two manifests or patches can be for the same object.
func (p place) isBeside(other place) bool {
	a, b := p.metadata("namespace"), other.metadata("namespace")
	mayShareNamespace := a == "" || b == "" || a == b
	return mayShareNamespace && p.metadata("name") == other.metadata("name")
}

// below returns the place of a field of a manifest, and reports whether the manifest has the items that lead to it.
func (p place) below(field treediff.Path) (place, bool) {
	at, err := itempath.Resolve(p.object(), field)
	p.at = slices.Concat(p.at, at)
	return p, err == nil
}

// inManifests returns the candidates that add, remove or replace a field in the manifests of its object. Its
// patches count only for a removal.
func (s state) inManifests(o manifest.Object, c treediff.Change, wanted map[string]any) (candidates []candidate) {
	var fromAll candidate
	manifests := s.manifestsOf(o.ID)
	if !treediff.IsAbsent(c.After) {
		patches := s.patchesOf(o.ID)
		manifests = slices.DeleteFunc(manifests, func(m place) bool { return slices.ContainsFunc(patches, m.isSameAs) })
	}
	for _, m := range manifests {
		edit, fits := editOf(m.object(), o.Tree, c, wanted)
		p, hasItems := m.below(edit.Path)
		if !fits || !hasItems || edit.Operation == "" {
			continue
		}
		if edited, err := edit.Apply(m.object()); err != nil || values.Equal(edited, m.object()) {
			continue
		}
		p.edit = edit
		p.edit.Path = itempath.Of(p.at)
		candidates = append(candidates, candidate{places: []place{p}})
		if m.isBeside(manifests[0]) {
			fromAll.places = append(fromAll.places, p)
		}
	}
	if treediff.IsAbsent(c.After) && len(fromAll.places) > 1 { // The value of the base comes back when that of a patch goes.
		candidates = append(candidates, fromAll)
	}
	return candidates
}
