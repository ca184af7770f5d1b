package linesearch

import (
	"cmp"
	"maps"
	"regexp"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/kube/workload"
	"github.com/kubectl-apl/kubectl-apl/internal/model/itempath"
	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/internal/render/kustomize"
	"github.com/kubectl-apl/kubectl-apl/pkg/treediff"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// hashedName matches the name of a ConfigMap or a Secret that Kustomize has generated, and captures it.
var hashedName = regexp.MustCompile(`(?m)^  name: (\S+-` + kustomize.NameHash + `)$`)

// WithNamesOf returns a render in which each generated object has the name that it has in an earlier one. The hash in that name
// changes with the data, so the object could not be found otherwise.
func WithNamesOf(earlier, later []manifest.Text) []manifest.Text {
	namesIn := func(texts []manifest.Text) map[string]string {
		names := map[string]string{}
		for _, text := range texts {
			if id, isGenerated := generatedID(text); isGenerated {
				names[id.Kind+"/"+workload.WithoutHash(id)] = id.Name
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

// GeneratedNames has the name in the generator of each generated ConfigMap and Secret, by the name that Kustomize gives it. A file
// has to use the former, since a name with its hash would no longer follow the data.
type GeneratedNames map[string]string

// GeneratedNames returns those of the app's objects.
func (a *App) GeneratedNames() GeneratedNames { return a.start(nil).generatedNames() }

func (s state) findGeneratedNames() GeneratedNames {
	names := GeneratedNames{}
	for _, text := range s.Objects {
		id, isGenerated := generatedID(text)
		isNamed := func(m place) bool { return m.metadata("name") == id.Name }
		if isGenerated && !slices.ContainsFunc(s.manifestsOf(id), isNamed) { // A manifest can have been built by Kustomize elsewhere.
			names[id.Name] = s.generatorOf(workload.WithoutHash(id))
		}
	}
	return names
}

// generatedID returns the kind and the name of a ConfigMap or a Secret, and reports whether that name ends in a hash.
func generatedID(text manifest.Text) (manifest.ID, bool) {
	for _, kind := range []string{"ConfigMap", "Secret"} {
		_, metadata, hasKind := strings.Cut(text.Content, "\nkind: "+kind+"\n")
		if match := hashedName.FindStringSubmatch(metadata); hasKind && match != nil {
			return manifest.ID{Kind: kind, Name: match[1]}, true
		}
	}
	return manifest.ID{}, false
}

// generatorOf returns the longest name of a generator that is a part of a name, which can have a prefix and a suffix. It returns the
// name itself if no file has such a generator.
func (s state) generatorOf(name string) (longest string) {
	for _, d := range s.documents("Generator") {
		generators := slices.Concat(kubefields.Nested[[]any](d.Values, "configMapGenerator"), kubefields.Nested[[]any](d.Values, "secretGenerator"))
		for _, generator := range generators {
			if own := kubefields.NestedString(generator, "name"); strings.Contains(name, own) && len(own) > len(longest) {
				longest = own
			}
		}
	}
	return cmp.Or(longest, name)
}

// Written returns a value with the name of its generator in place of each generated name, also inside a longer string.
func (g GeneratedNames) Written(value any) any {
	if len(g) == 0 {
		return value
	}
	return values.Rewrite(map[string]any{"": value}, func(_ values.Path, inner any) (any, bool) {
		if text, isText := inner.(string); isText {
			return g.writtenText(text), true
		}
		return inner, true
	})[""]
}

func (g GeneratedNames) writtenText(text string) string {
	for _, built := range slices.Sorted(maps.Keys(g)) {
		text = strings.ReplaceAll(text, built, g[built])
	}
	return text
}

// Built returns an object in which each new reference to a generator's name has the generated name, as it will after a build.
func (g GeneratedNames) Built(before, after map[string]any) map[string]any {
	built := values.Copy(after)
	for _, leaf := range itempath.Leaves(after, nil) {
		if !refersToData(leaf.At) || values.Equal(treediff.At(before, leaf.Path), leaf.Value) {
			continue
		}
		for _, name := range slices.Sorted(maps.Keys(g)) {
			if leaf.Value == g[name] || leaf.Value == name[:strings.LastIndex(name, "-")] {
				kubefields.NestedMap(values.At(built, leaf.At[:len(leaf.At)-1]))[leaf.At[len(leaf.At)-1].Key] = name
			}
		}
	}
	return built
}

// dataReference matches the end of the path of a field that names a ConfigMap or a Secret.
var dataReference = regexp.MustCompile(`\.(secretName|(configMap|secret)(KeyRef|Ref)?\.name|imagePullSecrets\[\d+\]\.name)$`)

func refersToData(field values.Path) bool { return dataReference.MatchString(field.String()) }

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
