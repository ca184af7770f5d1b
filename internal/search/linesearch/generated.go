package linesearch

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/internal/render/kustomize"
	"github.com/kubectl-apl/kubectl-apl/pkg/treediff"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// hashedName matches the name of a ConfigMap that Kustomize has generated, and captures it with and without the hash.
var hashedName = regexp.MustCompile(`(?m)^  name: ((\S+-)` + kustomize.NameHash + `)$`)

// WithNamesOf returns a render in which each generated ConfigMap has the name that it has in an earlier one. The hash in that name
// changes with the data, so the object could not be found otherwise.
func WithNamesOf(earlier, later []manifest.Text) []manifest.Text {
	namesIn := func(texts []manifest.Text) map[string]string {
		names := map[string]string{}
		for _, text := range texts {
			if _, metadata, isConfigMap := strings.Cut(text.Content, "\nkind: ConfigMap\n"); isConfigMap {
				for _, match := range hashedName.FindAllStringSubmatch(metadata, 1) {
					names[match[2]] = match[1]
				}
			}
		}
		return names
	}
	old := namesIn(earlier)
	later = slices.Clone(later)
	for base, name := range namesIn(later) {
		for i := range later {
			later[i].Content = strings.ReplaceAll(later[i].Content, name, cmp.Or(old[base], name))
		}
	}
	return later
}

// nameHash matches the hash at the end of a generated ConfigMap's or Secret's name.
var nameHash = regexp.MustCompile(`-` + kustomize.NameHash + `$`)

// withoutHash returns the name of a generated object as a patch has to write it, and any other text as it is. With its hash, a
// name would no longer follow the data.
func (s state) withoutHash(text string) string {
	namesIt := func(object manifest.Text) bool { return strings.Contains(object.Content, "\n  name: "+text+"\n") }
	if !nameHash.MatchString(text) || !slices.ContainsFunc(s.objects, namesIt) {
		return text
	}
	return nameHash.ReplaceAllString(text, "")
}

// withoutHashes applies withoutHash to each string of a value.
func (s state) withoutHashes(value any) any {
	return values.Rewrite(map[string]any{"": value}, func(_ values.Path, inner any) (any, bool) {
		if text, isText := inner.(string); isText {
			return s.withoutHash(text), true
		}
		return inner, true
	})[""]
}

// newLiterals returns the candidates that give a generated ConfigMap a new key, one for each list of literals that can be its own.
func (s state) newLiterals(o manifest.Object, c treediff.Change) (candidates []candidate) {
	value, isText := c.After.(string)
	isNewKey := len(c.Path) == 2 && c.Path[0].Key == "data" && treediff.IsAbsent(c.Before)
	if o.ID.Kind != "ConfigMap" || !isNewKey || !isText {
		return nil
	}
	for _, d := range s.documents("configMapGenerator") {
		for i, generator := range kubefields.Nested[[]any](d.Values, "configMapGenerator") {
			hasLiterals := len(kubefields.Nested[[]any](generator, "literals")) > 0
			if hasLiterals && strings.Contains(o.ID.Name, kubefields.NestedString(generator, "name")) {
				entry := place{document: d, at: values.PathOf("configMapGenerator").Index(i)}
				candidates = append(candidates, candidate{places: []place{entry.appendTo("literals", c.Path[1].Key+"="+value)}})
			}
		}
	}
	return candidates
}
