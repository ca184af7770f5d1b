package judge

import (
	"fmt"
	"maps"
	"strings"
)

// layer is a place that can hold the values or settings of a source.
type layer string

const (
	chartDefaults layer = "values.yaml"
	fileInChart   layer = "a value file in the chart"
	fileInRepo    layer = "a value file by its path in the repo"
	fileByRef     layer = "a value file by $values"
	inlineText    layer = "values"
	inlineObject  layer = "valuesObject"
	parameters    layer = "parameters"
	folderFile    layer = "the override file of the folder"
	appFile       layer = "the override file of the app"
)

// chart stores items as a Helm chart. Its value "suffix" goes into each object, and "without" names an item to leave out.
type chart struct {
	layers map[layer]tree
	// generic is true if the items are a list in values.yaml, so that no template names a kind.
	generic bool
	// optional is true if the Application names the value file in the chart even while that is absent.
	optional bool
}

func randomChart(r *repo, a *app) source {
	c := &chart{layers: map[layer]tree{}, generic: r.chance(20), optional: r.chance(20)}
	for range r.random.IntN(3) {
		c.layers[randomLayer(r)] = tree{"suffix": r.newValue()}
	}
	if r.chance(15) {
		c.editOption(r, a)
	}
	if r.chance(12) {
		c.editOverride(r, a)
	}
	return c
}

func randomLayer(r *repo) layer {
	return oneOf(r, chartDefaults, fileInChart, fileInRepo, fileByRef, fileByRef, inlineText, inlineObject, parameters)
}

func (c *chart) editOption(r *repo, a *app) {
	place := randomLayer(r)
	for range 5 {
		if c.layers[place] == nil {
			place = randomLayer(r)
		}
	}
	editValues(r, a, c.layers, place)
}

func (c *chart) editOverride(r *repo, a *app) {
	editValues(r, a, c.layers, oneOf(r, folderFile, appFile))
}

func editValues(r *repo, a *app, layers map[layer]tree, place layer) {
	switch {
	case layers[place] != nil && r.chance(25):
		delete(layers, place)
	case len(a.items) > 0 && r.chance(50):
		layers[place] = tree{"without": pick(r, a.items).meta().name}
	default:
		layers[place] = tree{"suffix": r.newValue()}
	}
}

func (c *chart) fields(a *app) (tree, bool) {
	helm := tree{}
	var valueFiles []any
	if c.layers[fileInChart] != nil || c.optional {
		valueFiles = append(valueFiles, "values-live.yaml")
	}
	if c.optional {
		helm["ignoreMissingValueFiles"] = true
	}
	if c.layers[fileInRepo] != nil {
		valueFiles = append(valueFiles, "/values/"+a.name+".yaml")
	}
	if c.layers[fileByRef] != nil {
		valueFiles = append(valueFiles, "$values/clusters/"+a.name+".yaml")
	}
	if len(valueFiles) > 0 {
		helm["valueFiles"] = valueFiles
	}
	if c.layers[inlineText] != nil {
		helm["values"] = toYAML(c.layers[inlineText])
	}
	if c.layers[inlineObject] != nil {
		helm["valuesObject"] = c.layers[inlineObject]
	}
	if c.layers[parameters] != nil {
		helm["parameters"] = asParameters(c.layers[parameters])
	}
	if len(helm) == 0 {
		return nil, false
	}
	return tree{"helm": helm}, c.layers[fileByRef] != nil
}

func asParameters(values tree) (list []any) {
	for _, name := range sortedKeys(values) {
		list = append(list, tree{"name": name, "value": values[name]})
	}
	return list
}

const genericTemplate = `{{- range .Values.extraObjects }}
{{- if ne .metadata.name $.Values.without }}
---
{{ toYaml . | replace "SUFFIX" $.Values.suffix }}
{{- end }}
{{- end }}
`

func (c *chart) write(r *repo, a *app, files Files) {
	files[a.dir+"/Chart.yaml"] = "apiVersion: v2\nname: chart\nversion: 1.0.0\n"
	defaults := tree{"suffix": "default", "without": "nothing"}
	maps.Copy(defaults, c.layers[chartDefaults])
	var manifests []any
	for _, it := range a.items {
		m := it.manifest(r)
		m["metadata"].(tree)["labels"].(tree)["suffix"] = "SUFFIX"
		manifests = append(manifests, m)
		if !c.generic {
			// The template of a set has braces of its own.
			text := strings.NewReplacer("{{", `{{ "{{" }}`, "SUFFIX", "{{ .Values.suffix }}").Replace(toYAML(m))
			name := it.meta().name
			files[a.dir+"/templates/"+name+".yaml"] = fmt.Sprintf("{{- if ne .Values.without %q }}\n%s{{- end }}\n", name, text)
		}
	}
	if c.generic {
		defaults["extraObjects"] = manifests
		files[a.dir+"/templates/extra.yaml"] = genericTemplate
	}
	files[a.dir+"/values.yaml"] = toYAML(defaults)

	for place, path := range map[layer]string{fileInChart: a.dir + "/values-live.yaml", fileInRepo: "values/" + a.name + ".yaml", fileByRef: "clusters/" + a.name + ".yaml"} {
		if c.layers[place] != nil {
			files[path] = toYAML(c.layers[place])
		}
	}
	for _, place := range []layer{folderFile, appFile} {
		if c.layers[place] != nil {
			files[a.overrideFile(place == appFile)] = toYAML(tree{"helm": tree{"parameters": asParameters(c.layers[place])}})
		}
	}
}
