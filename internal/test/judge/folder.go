package judge

import (
	"maps"
	"path"
)

// folder stores items as plain manifests.
type folder struct {
	options         tree // the field "directory" of the source
	override        tree // the same field in an override file
	overrideThisApp bool
	others          Files // files that are no manifests
}

func randomFolder(r *repo, a *app) source {
	f := &folder{options: tree{}, others: Files{}}
	if r.chance(80) {
		f.others[".gitkeep"] = "\n"
	}
	for _, it := range a.items {
		if path.Dir(it.meta().file) != "." && r.chance(85) {
			f.options["recurse"] = true
		}
	}
	if r.chance(20) {
		f.editOption(r, a)
	}
	if r.chance(8) {
		f.editOverride(r, a)
	}
	return f
}

// randomFile returns a place for an item. Items that draw all.yaml share it.
func (r *repo) randomFile(name string) string {
	return oneOf(r, name+".yaml", name+".yaml", name+".yaml", name+".yml", name+".json", "all.yaml", "sub/"+name+".yaml")
}

func (f *folder) fields(*app) (tree, bool) {
	if len(f.options) == 0 {
		return nil, false
	}
	return tree{"directory": f.options}, false
}

func (f *folder) write(r *repo, a *app, files Files) {
	own := maps.Clone(f.others)
	if own == nil {
		own = Files{}
	}
	for _, it := range a.items {
		own.addManifest(it.meta().file, it.manifest(r))
	}
	for name, content := range own {
		files[a.dir+"/"+name] = content
	}
	if len(f.override) > 0 {
		files[a.overrideFile(f.overrideThisApp)] = toYAML(tree{"directory": f.override})
	}
}

func (f Files) addManifest(name string, manifest tree) {
	if path.Ext(name) == ".json" {
		f[name] = toJSON(manifest)
	} else {
		f[name] += "---\n" + toYAML(manifest)
	}
}

func (f *folder) editOption(r *repo, a *app) {
	if r.chance(70) {
		f.options = toggleFilter(r, a, f.options)
		return
	}
	skipped := "# +argocd:skip-file-rendering\n" + toYAML(r.newObject(kindConfigMap).manifest(r))
	other := oneOf(r,
		Files{"notes.txt": "Ask before you delete.\n"},
		Files{"settings.yaml": "level: " + r.newValue() + "\n"},
		Files{"package.json": toJSON(tree{"name": r.newValue()})},
		Files{"list.yaml": "- " + r.newValue() + "\n"},
		Files{"skipped.yaml": skipped},
		Files{"draft.yaml.off": toYAML(r.newObject(kindClaim).manifest(r))},
	)
	maps.Copy(f.others, other)
}

func (f *folder) editOverride(r *repo, a *app) {
	f.override = toggleFilter(r, a, f.override)
	f.overrideThisApp = r.chance(50)
}

// toggleFilter returns the options with one of recurse, include and exclude set or cleared.
func toggleFilter(r *repo, a *app, options tree) tree {
	file := "all.yaml"
	if len(a.items) > 0 {
		file = pick(r, a.items).meta().file
	}
	choices := tree{"recurse": true, "include": oneOf(r, "*.yaml", "{*.yaml,*.json}", file), "exclude": oneOf(r, "sub/*", "*.{json,yml}", file, file)}
	key := pick(r, sortedKeys(choices))
	toggled := tree{}
	maps.Copy(toggled, options)
	if options[key] == nil {
		toggled[key] = choices[key]
	} else {
		delete(toggled, key)
	}
	return toggled
}
