package keysearch

import (
	"fmt"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/check/overridestate"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/urlmask"
	"github.com/kubectl-apl/kubectl-apl/internal/model/itempath"
	"github.com/kubectl-apl/kubectl-apl/internal/model/secret"
	"github.com/kubectl-apl/kubectl-apl/pkg/treediff"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// maxCandidates limits the keys that one field gets from one kind of evidence.
const maxCandidates = 400

// node is a key of the values, outside of lists.
type node struct {
	key   values.Path
	value any
}

func (n node) name() string { return n.key[len(n.key)-1].Key }

// PrivateKeys returns the top-level maps whose name begins with an underscore. A chart keeps defaults there that its templates
// merge below the user's values, and that nobody is meant to set.
func PrivateKeys(tree map[string]any) []string {
	return slices.DeleteFunc(values.Keys(tree, nil), func(name string) bool {
		_, isMap := tree[name].(map[string]any)
		isPrivate := isMap && strings.HasPrefix(name, "_")
		return !isPrivate
	})
}

// withoutPrivate returns the values as the templates see them. It moves the content of each private map (see PrivateKeys)
// to the top level. A key that is set there already wins.
func withoutPrivate(tree map[string]any) map[string]any {
	for _, name := range PrivateKeys(tree) {
		defaults, _ := tree[name].(map[string]any)
		tree = values.Merge(defaults, tree)
		delete(tree, name)
	}
	return tree
}

// addNodes adds each key of tree to s.nodes, at any depth, except for the subcharts' copies of globals. The parameter at
// is the path of tree in the values.
func (s *search) addNodes(tree map[string]any, at values.Path) {
	for _, name := range values.Keys(tree, nil) {
		key := at.Key(name)
		if s.isCopyOfGlobal(key) {
			continue
		}
		s.nodes = append(s.nodes, node{key: key, value: tree[name]})
		if inner, isMap := tree[name].(map[string]any); isMap {
			s.addNodes(inner, key)
		}
	}
}

// isCopyOfGlobal reports whether a subchart's key only holds Helm's copy of a global. For example, Helm overwrites
// redis.global.tag if global.tag is set.
func (s *search) isCopyOfGlobal(key values.Path) bool {
	i := slices.Index(key, values.Step{Key: "global"})
	if i <= 0 {
		return false
	}
	global, isSet := values.Lookup(s.effective, key[i:])
	entries, _ := global.(map[string]any)
	return isSet && len(entries) == 0 // A map with entries is merged, not overwritten.
}

// synonyms returns the other words with which charts end the key for a field of Kubernetes.
func synonyms(field string) []string {
	switch field {
	case "env":
		return []string{"envs", "envVars"}
	case "replicas", "instances":
		return []string{"replicas", "replicaCount", "instances"}
	case "image", "imageName":
		return []string{"image", "repository", "tag"}
	}
	return nil
}

// fitsByName reports whether a key is named like the field that it stands for, which has the first depth steps of the goal's.
func (g *goal) fitsByName(key treediff.Path, depth int) bool {
	if depth == 0 {
		return false
	}
	field := g.Path[depth-1].Key
	return fitting(append(synonyms(field), field)...)(key[len(key)-1].Key)
}

// fitting returns a function that reports whether the name of a key ends in one of words. The word must be the whole name,
// or start with a capital or after a separator: env, extraEnv and extra_env fit "env", but dotenv does not.
func fitting(words ...string) func(name string) bool {
	return func(name string) bool {
		return slices.ContainsFunc(words, func(word string) bool {
			start := len(name) - len(word)
			if word == "" || start < 0 || !strings.EqualFold(name[start:], word) {
				return false
			}
			if start == 0 {
				return true
			}
			isUpper := 'A' <= name[start] && name[start] <= 'Z'
			followsSeparator := strings.Contains("_-.", name[start-1:start])
			return isUpper || followsSeparator
		})
	}
}

// keysNamed returns the keys of the values whose last name fits the name of a field. The name of a list may also
// begin with the field's name, as envFrom does with env.
func (s *search) keysNamed(field string) []node {
	found, isKnown := s.named[field]
	if isKnown {
		return found
	}
	fits := fitting(append(synonyms(field), field)...)
	for _, n := range s.nodes {
		_, isList := n.value.([]any)
		isListWithPrefix := isList && strings.HasPrefix(n.name(), field)
		if fits(n.name()) || isListWithPrefix {
			found = append(found, n)
		}
	}
	s.named[field] = slices.Clip(found[:min(len(found), maxCandidates)])
	return s.named[field]
}

// routesByName returns a route for each key of the values that is named like the goal's field, or like a map or list
// around the field. For resources.limits.cpu, the names are resources, limits and cpu. The shapes function returns the
// shapes in which a key is tried.
func (s *search) routesByName(g *goal, shapes func(present any, field string, rest treediff.Path) []shape) (routes []route) {
	for i, step := range g.Path {
		if step.Key == "" {
			continue
		}
		for _, n := range s.keysNamed(step.Key) {
			for _, form := range shapes(n.value, step.Key, g.Path[i+1:]) {
				// The key stands for the first i+1 steps of the field's path.
				routes = append(routes, route{valuesPath: itempath.Of(n.key), depth: i + 1, shape: form})
			}
		}
	}
	return routes
}

// guessedRoutes returns the routes of the keys that resemble the goal's field, by their name or by their value.
func (s *search) guessedRoutes(g *goal) []route {
	if treediff.IsScalar(g.Before) {
		return append(s.routesByName(g, presentShape), s.routesByValue(g)...)
	}
	// For a field that has no scalar yet, try the keys that share content with the map or list around it.
	holder := parentOf(g.Path)
	if g.IsOfWholeList() {
		holder = g.Path
	}
	around := treediff.At(g.objectBefore, holder)
	var neighbours []route
	for _, n := range s.nodes {
		if sharesContent(n.value, around) {
			neighbours = append(neighbours, route{valuesPath: itempath.Of(n.key), depth: len(holder)})
		}
	}
	return append(s.routesByName(g, presentShape), neighbours[:min(len(neighbours), maxCandidates)]...)
}

// sharesContent reports whether two maps have an equal scalar entry, or two lists an equal item.
func sharesContent(value, field any) bool {
	entries, _ := value.(map[string]any)
	fields, _ := field.(map[string]any)
	for name, entry := range entries {
		areScalars := treediff.IsScalar(entry) && treediff.IsScalar(fields[name])
		if areScalars && fmt.Sprint(entry) == fmt.Sprint(fields[name]) {
			return true
		}
	}
	items, _ := value.([]any)
	others, _ := field.([]any)
	return slices.ContainsFunc(others, func(other any) bool { return count(items, other) > 0 })
}

// routesByValue guesses the keys for a scalar field from the field's current value. For example, the image nginx:v1 suggests
// a key with the value v1.
func (s *search) routesByValue(g *goal) []route {
	if s.leaves == nil {
		s.leaves = itempath.Leaves(s.effective, nil)
	}
	byShare := map[share][]route{}
	for _, leaf := range s.leaves {
		if form, held := g.shareOf(leaf.At, leaf.Value, false); held != noShare && !s.isCopyOfGlobal(leaf.At) {
			byShare[held] = append(byShare[held], route{valuesPath: leaf.Path, depth: len(g.Path), shape: form})
		}
	}
	routes := append(byShare[wholeField], byShare[pieceOfField]...)
	return routes[:min(len(routes), maxCandidates)]
}

// share says how much of a field's present value a key holds.
type share int

const (
	noShare share = iota
	// pieceOfField is a part of a changed line, such as the tag of an image.
	pieceOfField
	wholeField
)

// shareOf compares the value of a key with the goal's scalar. isRead is true if the template prints the key in the field.
func (g *goal) shareOf(key values.Path, value any, isRead bool) (shape, share) {
	if !treediff.IsScalar(value) || isEmpty(value) {
		return asInObject, noShare
	}
	if g.changedText == "" {
		g.text = fmt.Sprint(g.Before)
		g.changedText = strings.Join(changedLines(g.Change), "\n")
	}
	text := fmt.Sprint(value)
	_, isSwitch := value.(bool)
	isCertain := isRead && !overridestate.IsMergeable(g.Before) // A text of several lines can print many switches.
	switch {
	case overridestate.IsMergeable(value):
		if _, shares := indentOf(text, g.text); shares {
			return asLines, wholeField
		}
	case isSwitch && !isCertain && !mentionsKey(itempath.String(lastKeys(g.Path))+g.changedText, key):
		// A marker would turn an unrelated switch on.
	case text == g.text:
		return asInObject, wholeField
	case indexOfToken(g.changedText, text) >= 0:
		return asInObject, pieceOfField
	}
	return asInObject, noShare
}

// mentionsKey reports whether a text has the last name of a key, in any case and with any separators.
func mentionsKey(text string, key values.Path) bool {
	plain := strings.NewReplacer("_", "", "-", "", ".", "")
	normalise := func(s string) string { return strings.ToLower(plain.Replace(s)) }
	return strings.Contains(normalise(text), normalise(key[len(key)-1].Key))
}

// changedLines returns the lines of c.Before that are not in c.After. If c.After has all of them, it returns all lines of
// c.Before.
func changedLines(c treediff.Change) []string {
	lines := treediff.SplitLines(fmt.Sprint(c.Before))
	stays := map[string]bool{}
	for _, line := range treediff.SplitLines(fmt.Sprint(c.After)) {
		stays[line] = true
	}
	changed := slices.DeleteFunc(slices.Clone(lines), func(line string) bool { return stays[line] })
	if len(changed) > 0 {
		return changed
	}
	return lines
}

// addProbesInOtherShapes adds probes that try the empty keys in other shapes, such as a list in place of {}, and returns
// the new probes. It skips the keys that work in their present shape.
func (s *search) addProbesInOtherShapes(g *goal) []*probe {
	workingKeys := map[string]bool{}
	for _, p := range g.probesWith(isAccepted) {
		if p.wasRenderedAsValue {
			workingKeys[itempath.String(p.valuesPath)] = true
		}
	}
	var routes []route
	for _, key := range slices.Concat(g.read.Printed, g.read.Ranged) {
		if key.Depth == 0 {
			continue
		}
		for _, form := range otherShapes(treediff.At(s.effective, key.Path), g.Path[key.Depth-1].Key, g.Path[key.Depth:]) {
			routes = append(routes, route{valuesPath: key.Path, depth: key.Depth, shape: form, isRead: true, guards: key.Guards})
		}
	}
	routes = append(routes, s.routesByName(g, otherShapes)...)
	routes = slices.DeleteFunc(routes, func(r route) bool { return workingKeys[itempath.String(r.valuesPath)] })
	return s.addProbes(g, routes)
}

// HasMask reports whether a value, or a part of it, has the placeholder that an editor shows for a secret.
func HasMask(value any) bool { return secret.Texts{urlmask.Mask}.In(value) }
