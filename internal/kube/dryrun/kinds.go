package dryrun

import (
	"maps"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/pkg/yamltext"
)

// Kinds holds the kinds for which MayDefine can report true on some texts, sorted, by their API group. The zero value is empty.
type Kinds map[string][]string

// Add records the kinds of a text that has the word CustomResourceDefinition.
func (k *Kinds) Add(text string) {
	for _, document := range yamltext.Split(text) {
		k.addDocument(document)
	}
}

func (k *Kinds) addDocument(text string) {
	kinds := slices.Collect(maps.Keys(valuesOf(text, "kind")))
	for i, kind := range kinds {
		kinds[i] = strings.Clone(kind) // A substring would keep the whole text in memory.
	}
	for group := range valuesOf(text, "group") {
		if strings.Contains(strings.Trim(group, "."), ".") { // The group of a CRD has a dot, and most prose has none.
			k.Merge(Kinds{strings.Clone(group): kinds})
		}
	}
}

// Merge adds the kinds of another set.
func (k *Kinds) Merge(other Kinds) {
	for group, kinds := range other {
		if *k == nil {
			*k = Kinds{}
		}
		all := slices.Concat((*k)[group], kinds)
		slices.Sort(all)
		(*k)[group] = slices.Compact(all)
	}
}

// Has reports whether the CRD of a kind may be among the texts.
func (k Kinds) Has(group, kind string) bool { return slices.Contains(k[group], kind) }
