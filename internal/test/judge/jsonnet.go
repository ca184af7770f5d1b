package judge

import (
	"fmt"
	"path"
	"strings"
)

// The places that can hold the values of a Jsonnet program, apart from the override files.
const (
	importInFolder layer = "an import in the folder"
	importOutside  layer = "an import by a path out of the folder"
	importedText   layer = "importstr"
	library        layer = "a file of libs"
	libraryShadow  layer = "a file in the folder that hides that of libs"
	extVars        layer = "extVars"
	arguments      layer = "tlas"
)

// program stores items as Jsonnet. As in a chart, the value "suffix" goes into each object, and "without" names an item
// to leave out.
type program struct {
	layers map[layer]tree
	// asCode is true if variables and arguments are Jsonnet code instead of strings.
	asCode bool
	// itemsDir is "" if the items are in the program's text, or else the subfolder of the JSON files that it imports.
	itemsDir string
	// usesCommon is true if it imports the file that apps share.
	usesCommon bool
}

func randomProgram(r *repo, a *app) source {
	p := &program{layers: map[layer]tree{}, asCode: r.chance(40), itemsDir: oneOf(r, "", "", "objects"), usesCommon: r.chance(30)}
	for range 1 + r.random.IntN(3) {
		p.layers[randomInput(r)] = tree{"suffix": r.newValue()}
	}
	if r.chance(15) {
		p.editOption(r, a)
	}
	if r.chance(10) {
		p.editOverride(r, a)
	}
	return p
}

func randomInput(r *repo) layer {
	return oneOf(r, importInFolder, importOutside, importedText, library, library, libraryShadow, extVars, arguments)
}

func (p *program) editOption(r *repo, a *app) {
	place := randomInput(r)
	if len(p.layers) > 0 && r.chance(70) {
		place = pick(r, sortedKeys(p.layers))
	}
	if place == library && r.chance(30) {
		place = libraryShadow
	}
	editValues(r, a, p.layers, place)
}

func (p *program) editOverride(r *repo, a *app) {
	editValues(r, a, p.layers, oneOf(r, folderFile, appFile))
}

func (p *program) fields(a *app) (tree, bool) {
	options := tree{}
	if p.layers[library] != nil {
		options["libs"] = []any{a.sharedDir() + "/vendor"}
	}
	if p.layers[extVars] != nil {
		options["extVars"] = append(p.variables(extVars), tree{"name": "app", "value": "$ARGOCD_APP_NAME"})
	}
	if p.layers[arguments] != nil {
		options["tlas"] = p.variables(arguments)
	}
	if len(options) == 0 {
		return nil, false
	}
	return tree{"directory": tree{"jsonnet": options}}, false
}

func (p *program) variables(place layer) []any {
	list := asParameters(p.layers[place])
	for _, variable := range list {
		if v := variable.(tree); p.asCode {
			v["value"] = fmt.Sprintf("std.toString(%q)", v["value"])
			v["code"] = true
		}
	}
	return list
}

// Each layer adds to the suffix, so that none hides a change of another.
const programText = `function(suffix='none', without='nothing')
  local layers = [
%s  ];
  local all(name) = [layer[name] for layer in layers if name in layer];
  local items = [
%s  ];
  [
    item { metadata+: { labels+: { suffix: std.substr(std.md5(std.join(' ', all('suffix'))), 0, 8) } } }
    for item in items
    if !std.member(all('without'), item.metadata.name)
  ]
`

func (p *program) write(r *repo, a *app, files Files) {
	var items []string
	for _, it := range a.items {
		text := toJSON(it.manifest(r))
		if p.itemsDir != "" {
			name := path.Join(p.itemsDir, it.meta().name+".json")
			files[a.dir+"/"+name] = text
			text = fmt.Sprintf("import %q", name)
		}
		items = append(items, text)
	}
	files[a.dir+"/main.jsonnet"] = fmt.Sprintf(programText, asElements(p.writeInputs(r, a, files)), asElements(items))

	for _, place := range []layer{folderFile, appFile} {
		if p.layers[place] != nil {
			files[a.overrideFile(place == appFile)] = toYAML(tree{"directory": tree{"jsonnet": tree{"tlas": p.variables(place)}}})
		}
	}
}

// writeInputs writes the files that the program imports, and returns an expression for each layer of values.
func (p *program) writeInputs(r *repo, a *app, files Files) []string {
	expressions := []string{"{ suffix: suffix, without: without }"}
	add := func(place layer, file, expression string) {
		if p.layers[place] != nil {
			files[file] = toJSON(p.layers[place])
			expressions = append(expressions, expression)
		}
	}
	outside := a.sharedDir() + "/values.libsonnet"
	add(importInFolder, a.dir+"/values.libsonnet", "import 'values.libsonnet'")
	add(importOutside, outside, fmt.Sprintf("import %q", a.relative(outside)))
	add(importedText, a.dir+"/values.txt", "std.parseJson(importstr 'values.txt')")
	if p.usesCommon {
		files[commonDir+"/common.libsonnet"] = toJSON(tree{"suffix": r.commonValue})
		expressions = append(expressions, fmt.Sprintf("import %q", a.relative(commonDir+"/common.libsonnet")))
	}
	if a.inSet { // The template of a set has neither libs nor extVars.
		return expressions
	}
	add(library, a.sharedDir()+"/vendor/team/values.libsonnet", "import 'team/values.libsonnet'")
	if p.layers[libraryShadow] != nil {
		files[a.dir+"/team/values.libsonnet"] = toJSON(p.layers[libraryShadow])
	}
	for _, name := range sortedKeys(p.layers[extVars]) {
		expressions = append(expressions, fmt.Sprintf("{ %s: std.extVar(%[1]q) }", name), "{ suffix: std.extVar('app') }")
	}
	return expressions
}

func asElements(expressions []string) string {
	var text strings.Builder
	for _, expression := range expressions {
		fmt.Fprintf(&text, "    %s,\n", strings.TrimSpace(expression))
	}
	return text.String()
}
