package ideschema

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"
	"sync"

	"github.com/kubectl-apl/kubectl-apl/internal/check"
	"github.com/kubectl-apl/kubectl-apl/internal/check/cause"
	"github.com/kubectl-apl/kubectl-apl/internal/check/repotree"
	"github.com/kubectl-apl/kubectl-apl/internal/cluster/facts"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/urlmask"
	"github.com/kubectl-apl/kubectl-apl/internal/mask"
	"github.com/kubectl-apl/kubectl-apl/internal/model/helmversion"
	"github.com/kubectl-apl/kubectl-apl/internal/model/itempath"
	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/model/secret"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/secrets"
	"github.com/kubectl-apl/kubectl-apl/internal/render/helmtemplate"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/inventory"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/secretvalues"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/treediff"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// Query is the input of Search.
type Query struct {
	// Apps is empty to search all apps.
	Apps []string
	// Names holds the names and patterns that have led to Apps. They can also fit apps without a chart.
	Names []string
	// Text holds the words that a key must all have, in its path, its value or its description. Their case does not matter.
	Text  string
	Below treediff.Path
	// Charts is nil to search only the value files.
	Charts check.Charts
	Helm   helmversion.Major
	// Cluster is what is known of the cluster that the apps are rendered for.
	Cluster facts.Cluster
}

// match tells where a key has the words. Better matches are lower.
type match int

const (
	inName match = iota
	inPath
	inDescription
	inValue
	noMatch
)

// Search finds keys in the apps' schemas, defaults and value files, also those of disabled subcharts.
func Search(ctx context.Context, tree *repotree.Tree, query Query) (*KeyList, error) {
	repo, ids, err := selectApps(ctx, tree, query.Apps, query.Helm)
	if err != nil {
		return nil, err
	}
	result := NewKeyList(query)
	for _, id := range ids {
		a, c := appReader{name: id.String(), id: id, findings: &result.Findings}.load(ctx, repo, query.Charts)
		if err := ctx.Err(); err != nil {
			return nil, err
		}
		loaded := Loaded{Name: id.String(), App: a, Searched: a}
		if c != nil {
			loaded.Release = cause.NewApp(a, c, query.Cluster).Input
		}
		result.Add(ctx, loaded, query)
	}
	result.Sort()
	return result, nil
}

// NewKeyList returns the result of a search in no app.
func NewKeyList(query Query) *KeyList {
	return &KeyList{APIVersion: finding.APIVersion, Kind: "KeyList", Search: query.Text, Keys: []Key{}}
}

// Loaded is an app with its chart.
type Loaded struct {
	Name string
	// App has the values that are shown, and Searched those in which secrets are looked for.
	App, Searched inventory.App
	// Release has no chart if only the value files are searched.
	Release helmtemplate.Input
}

// Add searches one app for the text and below the path of a query.
func (l *KeyList) Add(ctx context.Context, loaded Loaded, query Query) {
	l.Searched++
	reader := appReader{name: loaded.Name, findings: &l.Findings}
	b := newBuilder()
	b.forSearch = true
	if loaded.Release.Chart != nil {
		if err := b.addChart(loaded.Release.Chart); err != nil {
			reader.reportChart(err)
		}
	}
	// The builder, which collects the chart's schema, skips each $ref to an external schema.
	if len(b.skipped) > 0 {
		reader.report(finding.Warning, check.RuleSchemaUnchecked, "keys that only an external $ref declares were not searched", "see the chart's documentation")
	}
	s := &searcher{app: loaded.Name, words: strings.Fields(strings.ToLower(query.Text)), below: query.Below}
	noFile := &values.Document{}
	all := layers{values.Plain(b.defaults), cmp.Or(loaded.App.Managed, noFile).Values, cmp.Or(loaded.App.Custom, noFile).Values}
	s.maskerFor = all.maskers(ctx, b, loaded.Searched, loaded.Release)
	s.walk(nil, b.root, all)
	l.Keys = append(l.Keys, s.found...)
}

// Join adds the result of the same search in other apps.
func (l *KeyList) Join(other *KeyList) {
	l.Keys = append(l.Keys, other.Keys...)
	l.Findings = append(l.Findings, other.Findings...)
	l.NotSearched = append(l.NotSearched, other.NotSearched...)
	l.Searched += other.Searched
	l.Sort()
}

// Sort puts the best matches first.
func (l *KeyList) Sort() {
	slices.SortStableFunc(l.Keys, func(a, b Key) int { return cmp.Compare(a.match, b.match) })
}

// layers holds the maps at one path of the defaults, the managed values and the custom values.
type layers [3]map[string]any

// masker returns a masker that hides the secrets of all three layers.
func (l layers) masker(detector *secret.Detector) *mask.Masker {
	defaults, managed, custom := l[0], l[1], l[2]
	user := values.Merge(managed, custom)
	m := mask.New(detector, managed, custom, user)
	// A default such as "admin" is public. Hide it only at its own path, not wherever the text appears.
	for _, path := range mask.Find(detector, defaults, values.Merge(defaults, user)).Paths {
		m.Add(path)
	}
	return m
}

// maskers returns a function that gives the masker for a value. release.Chart may be nil.
//
// Some values are secret only because they end up in a Secret, which takes a slow render to find out. So the app is
// rendered only when the function first meets such a value. All calls share one masker, which learns from these renders.
func (l layers) maskers(ctx context.Context, b *builder, a inventory.App, release helmtemplate.Input) func(values.Path, any) *mask.Masker {
	allValues := []values.Path{nil} // The empty path is the root.
	sharedMasker := sync.OnceValue(func() *mask.Masker { return l.masker(b.detector) })
	// A candidate is a text that looks generated, such as a random password.
	candidates := sync.OnceValue(func() urlmask.Index { return urlmask.NewIndex(secretvalues.Candidates(a, b.coalesced)) })
	maskRenderedSecrets := sync.OnceFunc(func() {
		found, _ := secretvalues.Find(ctx, a, release, allValues)
		sharedMasker().AddTexts(secretvalues.Texts(found))
	})
	maskSecretWords := sync.OnceFunc(func() { sharedMasker().AddTexts(secrets.Words(ctx, a, release, allValues)) })
	return func(path values.Path, value any) *mask.Masker {
		// A plain word can end up in a Secret too.
		if secrets.MayHaveWords(a, path) {
			maskSecretWords()
		}
		isCandidate := func(step values.Step) bool { return candidates().In(step.Key) }
		if release.Chart != nil && (candidates().In(value) || slices.ContainsFunc(path, isCandidate)) {
			maskRenderedSecrets()
		}
		return sharedMasker()
	}
}

type searcher struct {
	app   string
	words []string
	below treediff.Path
	// maskerFor returns a masker that can show a value and its path.
	maskerFor func(values.Path, any) *mask.Masker
	found     []Key
}

// walk searches the keys of a map recursively, and adds the matches to s.found. mapPath and n are the map's path and
// schema. contents has the map's entries, once for each layer.
func (s *searcher) walk(mapPath values.Path, n node, contents layers) {
	properties := propertiesOf(n)
	defaults, managed, custom := contents[0], contents[1], contents[2]
	names := slices.Concat(values.Keys(properties, defaults), values.Keys(managed, custom))
	slices.Sort(names)
	for _, name := range slices.Compact(names) {
		path := mapPath.Key(name)
		child, _ := properties[name].(node)
		hasChildren := len(propertiesOf(child)) > 0
		var next layers
		for i, layer := range contents {
			next[i], _ = layer[name].(map[string]any)
			hasChildren = hasChildren || len(next[i]) > 0
		}
		description := cmp.Or(kubefields.NestedString(child, "description"), kubefields.NestedString(child, "title"))
		found := s.match(itempath.Of(path), description)
		if found == noMatch && !hasChildren {
			found = s.searchValue(path, contents)
		}
		isWorthListing := !hasChildren || description != ""
		if found != noMatch && isWorthListing {
			s.add(path, child, contents, Key{Description: description, match: found})
		}
		s.walk(path, child, next)
	}
}

// propertiesOf returns the keys that a schema or one of its alternatives declares.
func propertiesOf(n node) node {
	all := node{}
	alternatives, _ := n["anyOf"].([]node)
	for _, alternative := range alternatives {
		maps.Copy(all, propertiesOf(alternative))
	}
	maps.Copy(all, kubefields.NestedMap(n, "properties"))
	return all
}

// hasAll reports whether text contains every search word, ignoring case.
func (s *searcher) hasAll(text string) bool {
	text = strings.ToLower(text)
	return !slices.ContainsFunc(s.words, func(word string) bool { return !strings.Contains(text, word) })
}

// match returns where a key has all the search words: in its name, in its path, or in its path and description together. A
// key outside s.below never matches.
func (s *searcher) match(path treediff.Path, description string) match {
	text := itempath.String(path)
	switch {
	case !s.isBelow(path), !s.hasAll(text + " " + description):
		return noMatch
	case s.hasAll(path[len(path)-1].Key):
		return inName
	case s.hasAll(text):
		return inPath
	}
	return inDescription
}

func (s *searcher) isBelow(path treediff.Path) bool {
	return len(path) >= len(s.below) && itempath.String(path[:len(s.below)]) == itempath.String(s.below)
}

// searchValue looks for the search words in the value at path. It returns inValue if the value itself matches.
// A matching field inside a list is a result of its own: it is added to s.found, and searchValue returns noMatch.
func (s *searcher) searchValue(path values.Path, parent layers) match {
	name := path[len(path)-1].Key
	layer, value := -1, any(nil)
	for i, entries := range parent { // The last layer that sets the key wins.
		if found, isSet := entries[name]; isSet {
			layer, value = i, found
		}
	}
	matches := func(leaf itempath.Leaf) bool {
		return s.isBelow(leaf.Path) && s.hasAll(itempath.String(leaf.Path)+" "+fmt.Sprint(leaf.Value))
	}
	if value == nil || !slices.ContainsFunc(itempath.Leaves(value, path), matches) {
		return noMatch
	}
	// The value must also match after masking, or a user could guess a secret by searching for it.
	masker := s.maskerFor(path, value)
	shown := masker.Path(path)
	for _, leaf := range itempath.Leaves(masker.Tree(shown, value), shown) {
		if !matches(leaf) {
			continue
		}
		leafDepth := len(leaf.At)
		if leafDepth == len(path) { // The leaf is the value itself, not a field inside it.
			return inValue
		}
		where := s.match(leaf.Path, "")
		if where == noMatch { // The path alone lacks a word, so the value has it.
			where = inValue
		}
		key := Key{App: s.app, Path: itempath.String(leaf.Path), Type: cmp.Or(typeOf(leaf.Value), "any"), match: where}
		key.setLayerValue(layer, leaf.Value)
		s.found = append(s.found, key)
	}
	return noMatch
}

// add completes a matching key and appends it to s.found. It fills in the path, the type and the masked value in each layer.
// n is the key's schema. parent has the map that contains the key, once for each layer.
func (s *searcher) add(path values.Path, n node, parent layers, key Key) {
	// The keys in a path can be secret too.
	shown := s.maskerFor(path, nil).Path(path)
	key.App = s.app
	key.Path = shown.String()
	key.Type = strings.Join(declaredTypes(n), " or ")
	name := path[len(path)-1].Key
	for layer, entries := range parent {
		if value, found := entries[name]; found {
			masked := s.maskerFor(path, value).Tree(shown, value)
			key.setLayerValue(layer, masked)
			key.Type = cmp.Or(key.Type, typeOf(value))
		}
	}
	key.Type = cmp.Or(key.Type, "any")
	key.Enum = slices.DeleteFunc(slices.Clone(list(n["enum"])), func(value any) bool { return value == nil })
	s.found = append(s.found, key)
}

// declaredTypes returns the sorted names of the types that a schema or its anyOf alternatives allow. It leaves out null,
// because a custom file may set any key to null.
func declaredTypes(n node) (types []string) {
	for _, item := range list(n["type"]) {
		if name, ok := item.(string); ok && name != "null" {
			types = append(types, name)
		}
	}
	alternatives, _ := n["anyOf"].([]node)
	for _, alternative := range alternatives {
		types = append(types, declaredTypes(alternative)...)
	}
	slices.Sort(types)
	return slices.Compact(types)
}

// typeOf names a value's type as a JSON schema does, or returns "" for null.
func typeOf(value any) string {
	switch value.(type) {
	case nil:
		return ""
	case map[string]any:
		return "object"
	case []any:
		return "array"
	}
	return strings.TrimPrefix(phrase.Type(value), "a ")
}
