package linesearch

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/kube/workload"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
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

// GeneratedNames holds the generated ConfigMaps and Secrets of an app.
type GeneratedNames []generatedName

// generatedName is an object as Kustomize names it, with the name of its generator. A file has to use the latter, since a name with
// its hash would no longer follow the data.
type generatedName struct {
	manifest.ID
	generator string
}

// GeneratedNames returns those of the app's objects.
func (a *App) GeneratedNames() GeneratedNames { return a.start(nil).generatedNames() }

func (s state) findGeneratedNames() GeneratedNames {
	names := GeneratedNames{}
	for _, text := range s.Objects {
		id, isGenerated := generatedID(text)
		isNamed := func(m place) bool { return m.metadata("name") == id.Name }
		if isGenerated && !slices.ContainsFunc(s.manifestsOf(id), isNamed) { // A manifest can have been built by Kustomize elsewhere.
			names = append(names, generatedName{ID: id, generator: s.generatorOf(workload.WithoutHash(id))})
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

// anyHash matches a text that can have a generated name.
var anyHash = regexp.MustCompile(`-` + kustomize.NameHash + `\b`)

// withoutHashes is GeneratedNames.Written. Most values have no hash, and then it does not look for the app's generators.
func (s state) withoutHashes(value any) any {
	if !anyHash.MatchString(fmt.Sprint(value)) {
		return value
	}
	return s.generatedNames().Written(value)
}

// Written returns a value with the name of its generator in place of each generated name, also inside a longer string.
func (g GeneratedNames) Written(value any) any {
	return values.Rewrite(map[string]any{"": value}, func(_ values.Path, inner any) (any, bool) {
		text, isText := inner.(string)
		if !isText {
			return inner, true
		}
		for _, name := range g {
			text = strings.ReplaceAll(text, name.Name, name.generator)
		}
		return text, true
	})[""]
}

// dataReference matches the end of the path of a field that names a ConfigMap or a Secret. It captures the word for a ConfigMap.
var dataReference = regexp.MustCompile(`\.(?:secretName|(?:(configMap)|secret)(?:KeyRef|Ref)?\.name|imagePullSecrets\[\d+\]\.name)$`)

// NewReferences returns the fields of a wanted object that get the name of a ConfigMap or a Secret.
func NewReferences(before, after map[string]any) []itempath.Leaf {
	return group.Where(itempath.Leaves(after, nil), func(leaf itempath.Leaf) bool {
		return dataReference.MatchString(leaf.At.String()) && !values.Equal(treediff.At(before, leaf.Path), leaf.Value)
	})
}

// Built returns an object in which some of its NewReferences have the generated name, as they will after a build.
func (g GeneratedNames) Built(object map[string]any, references []itempath.Leaf) map[string]any {
	built := values.Copy(object)
	for _, field := range references {
		isOfConfigMap := dataReference.FindStringSubmatch(field.At.String())[1] != ""
		for _, name := range g {
			hasName := field.Value == name.generator || field.Value == workload.WithoutHash(name.ID)
			if hasName && isOfConfigMap == (name.Kind == "ConfigMap") {
				last := len(field.At) - 1
				kubefields.NestedMap(values.At(built, field.At[:last]))[field.At[last].Key] = name.Name
			}
		}
	}
	return built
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
