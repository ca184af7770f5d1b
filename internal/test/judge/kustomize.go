package judge

import (
	"maps"
	"path"
	"slices"
	"strings"
)

// The places that can hold the settings of a kustomization, apart from the override files.
const (
	inBase          layer = "the base"
	inOverlay       layer = "the kustomization in the app's folder"
	inComponent     layer = "a component of that kustomization"
	inSpecComponent layer = "a component that the Application names"
	inSpec          layer = "spec.source.kustomize"
)

// kustomization stores items as the resources of a kustomization.
type kustomization struct {
	file string // the name of each kustomization file
	// hasBase is true if the items are in a base outside the app's folder.
	hasBase bool
	// usesCommon is true if it includes the component that apps share.
	usesCommon bool
	// optional is true if the Application names its component even while that is absent.
	optional  bool
	layers    map[layer]*settings
	generated []*generated
}

func randomKustomization(r *repo, a *app) source {
	k := &kustomization{
		file:    oneOf(r, "kustomization.yaml", "kustomization.yaml", "kustomization.yml", "Kustomization"),
		hasBase: r.chance(65), usesCommon: r.chance(30), optional: r.chance(15), layers: map[layer]*settings{},
	}
	for range r.random.IntN(3) {
		k.editOption(r, a)
	}
	if r.chance(10) {
		k.editOverride(r, a)
	}
	if r.chance(35) {
		k.generated = append(k.generated, r.randomGenerated())
	}
	return k
}

// at returns the settings of a place, and adds them if they are missing.
func (k *kustomization) at(place layer) *settings {
	if k.layers[place] == nil {
		k.layers[place] = &settings{}
	}
	return k.layers[place]
}

func (k *kustomization) randomPlace(r *repo) layer {
	place := oneOf(r, inBase, inOverlay, inOverlay, inComponent, inSpecComponent, inSpec, inSpec)
	if place == inBase && !k.hasBase {
		return inOverlay
	}
	return place
}

func (k *kustomization) editOption(r *repo, a *app) { k.editLayer(r, a, k.randomPlace(r)) }

func (k *kustomization) editOverride(r *repo, a *app) {
	k.editLayer(r, a, oneOf(r, folderFile, appFile))
}

func (k *kustomization) editLayer(r *repo, a *app, place layer) {
	if k.layers[place] != nil && r.chance(30) {
		delete(k.layers, place)
		return
	}
	k.at(place).edit(r, a)
}

func (k *kustomization) fields(a *app) (tree, bool) {
	options := k.layers[inSpec].asOptions(a)
	if k.layers[inSpecComponent] != nil || k.optional {
		options["components"] = []any{a.relative(a.sharedDir() + "/optional")}
	}
	if k.optional {
		options["ignoreMissingComponents"] = true
	}
	if len(options) == 0 {
		return nil, false
	}
	return tree{"kustomize": options}, false
}

func (k *kustomization) write(r *repo, a *app, files Files) {
	// add writes the kustomization file of a place, with its settings.
	add := func(place layer, dir string, content tree) {
		maps.Copy(content, k.layers[place].asKustomization(a, dir, files))
		files[dir+"/"+k.file] = toYAML(content)
	}
	overlay := k.writeResources(r, a, files)
	if k.hasBase {
		add(inBase, k.resourcesDir(a), overlay)
		overlay = tree{"resources": []any{a.relative(k.resourcesDir(a))}}
	}
	for _, g := range k.generated {
		g.writeMerge(k.hasBase, overlay)
	}

	var components []any
	if k.usesCommon {
		common := newComponent()
		common["commonAnnotations"] = tree{"common": r.commonValue}
		files[commonDir+"/component/kustomization.yaml"] = toYAML(common)
		components = append(components, a.relative(commonDir+"/component"))
	}
	if k.layers[inComponent] != nil {
		add(inComponent, a.sharedDir()+"/component", newComponent())
		components = append(components, a.relative(a.sharedDir()+"/component"))
	}
	if k.layers[inSpecComponent] != nil {
		add(inSpecComponent, a.sharedDir()+"/optional", newComponent())
	}
	if components != nil {
		overlay["components"] = components
	}
	add(inOverlay, a.dir, overlay)

	for _, place := range []layer{folderFile, appFile} {
		if k.layers[place] != nil {
			files[a.overrideFile(place == appFile)] = toYAML(tree{"kustomize": k.layers[place].asOptions(a)})
		}
	}
}

// newComponent returns a component that does nothing. Kustomize would refuse one without any field.
func newComponent() tree {
	return tree{"apiVersion": "kustomize.config.k8s.io/v1alpha1", "kind": "Component", "resources": []any{}}
}

func (k *kustomization) resourcesDir(a *app) string {
	if k.hasBase {
		return a.sharedDir() + "/base"
	}
	return a.dir
}

// writeResources writes the items and the inputs of the generators, and returns a kustomization that names them.
func (k *kustomization) writeResources(r *repo, a *app, files Files) tree {
	dir := k.resourcesDir(a)
	own := Files{}
	for _, it := range a.items {
		m := it.manifest(r)
		if m["kind"] == kindStatefulSet && len(k.generated) > 0 {
			k.generated[0].mountIn(m)
		}
		own.addManifest(it.meta().file, m)
	}
	resources := []any{}
	for _, name := range sortedKeys(own) {
		files[dir+"/"+name] = own[name]
		if path.Ext(name) != ".off" {
			resources = append(resources, name)
		}
	}
	content := tree{"apiVersion": "kustomize.config.k8s.io/v1beta1", "kind": "Kustomization", "resources": resources}
	for _, g := range k.generated {
		g.write(r, dir, content, files)
	}
	return content
}

// generated is a ConfigMap or a Secret that Kustomize generates.
type generated struct {
	name, value string
	secret      bool
	from        string // literals, envs or files
	merged      string // a value that the overlay merges into it
	withoutHash bool
	annotations tree
}

func (r *repo) randomGenerated() *generated {
	g := &generated{name: r.unique("generated"), value: firstValue, secret: r.chance(35), from: oneOf(r, "literals", "envs", "files")}
	g.withoutHash = r.chance(15)
	if r.chance(20) {
		g.annotations = tree{syncOptions: oneOf(r, "Prune=false", "Prune=confirm")}
	}
	return g
}

func (k *kustomization) editGenerated(r *repo) {
	if len(k.generated) == 0 {
		k.generated = append(k.generated, r.randomGenerated())
		return
	}
	g := pick(r, k.generated)
	switch r.random.IntN(8) {
	case 0:
		k.generated = slices.DeleteFunc(k.generated, func(other *generated) bool { return other == g })
	case 1:
		g.withoutHash = !g.withoutHash
	case 2, 3:
		g.merged = r.newValue()
	default:
		g.value = r.newValue()
	}
}

func (g *generated) field() string {
	if g.secret {
		return "secretGenerator"
	}
	return "configMapGenerator"
}

func (g *generated) write(r *repo, dir string, content tree, files Files) {
	options := tree{"labels": tree{Label: r.name}}
	if g.withoutHash {
		options["disableNameSuffixHash"] = true
	}
	if g.annotations != nil {
		options["annotations"] = g.annotations
	}
	input := "LEVEL=" + g.value
	if g.from != "literals" {
		name := g.name + "." + strings.TrimSuffix(g.from, "s")
		files[dir+"/"+name] = input + "\n"
		input = name
	}
	appendTo(content, g.field(), tree{"name": g.name, g.from: []any{input}, "options": options})
}

func (g *generated) writeMerge(hasBase bool, overlay tree) {
	if hasBase && g.merged != "" {
		appendTo(overlay, g.field(), tree{"name": g.name, "behavior": "merge", "literals": []any{"MODE=" + g.merged}})
	}
}

// mountIn makes a StatefulSet refer to the object, so that Kustomize writes the hash there too.
func (g *generated) mountIn(statefulSet tree) {
	reference := "configMapRef"
	if g.secret {
		reference = "secretRef"
	}
	pod := statefulSet["spec"].(tree)["template"].(tree)["spec"].(tree)
	pod["containers"].([]any)[0].(tree)["envFrom"] = []any{tree{reference: tree{"name": g.name}}}
}

func appendTo(t tree, key string, value any) {
	list, _ := t[key].([]any)
	t[key] = append(list, value)
}
