package render

import (
	"context"
	"fmt"
	"io/fs"
	"maps"
	"path"
	"reflect"
	"slices"
	"strings"

	"sigs.k8s.io/kustomize/api/types"

	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/render/kustomize"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// plugins reads the configurations of generators, transformers or validators, and returns the references to those that
// the library may run. Like Kustomize, it puts the inline ones first.
func (w *kustomizeWalk) plugins(ctx context.Context, k *kustomization, entries []string) (references []string) {
	var inline, inFiles []File
	for _, entry := range entries {
		if kustomize.IsInline(entry) {
			inline = append(inline, File{k.file.Name, []byte(entry)})
		} else {
			inFiles = append(inFiles, w.pluginFiles(ctx, k, entry)...)
		}
	}
	for i, file := range append(inline, inFiles...) {
		config := file
		if i < len(inline) { // Lines count from the start of the file.
			config = k.file
		}
		plugins, err := kustomize.Plugins(file.Text)
		if err != nil {
			w.refuse(fmt.Errorf("%s: %w", file.Name, err))
		}
		for _, plugin := range plugins {
			switch {
			case plugin.IsChart():
				w.noteChart(k, file, plugin)
			case plugin.IsBuiltIn():
				w.followBuiltIn(ctx, k, config, plugin)
			default:
				w.followExternal(k, file, plugin)
			}
		}
		forLibrary := slices.DeleteFunc(slices.Clone(plugins), func(p kustomize.Plugin) bool { return !p.IsBuiltIn() || p.IsChart() })
		switch len(forLibrary) {
		case 0:
		case len(plugins):
			references = append(references, w.addFile(k, file.Text))
		default:
			w.skip(Unsupported("%s: a chart or an external plugin in one file with a built-in plugin is not supported", file.Name))
		}
	}
	return references
}

// pluginFiles returns the files of an entry. A kustomization may only list them, since a patch could hide a URL.
func (w *kustomizeWalk) pluginFiles(ctx context.Context, from *kustomization, entry string) (files []File) {
	folder, file := w.resolve(ctx, from, entry)
	if file != nil {
		return []File{file.File}
	}
	if folder == nil || !w.count(folderCost) {
		return nil
	}
	plain := types.Kustomization{TypeMeta: folder.TypeMeta, MetaData: folder.MetaData, Resources: folder.Resources}
	if !reflect.DeepEqual(*folder.Kustomization, plain) {
		w.skip(Unsupported("%s builds plugin configurations, which is supported only for a kustomization that has just resources", folder.file.Name))
		w.follow(ctx, folder)
		return nil
	}
	for _, entry := range folder.Resources {
		files = append(files, w.pluginFiles(ctx, folder, entry)...)
	}
	return files
}

func (w *kustomizeWalk) noteChart(k *kustomization, config File, plugin kustomize.Plugin) {
	chart, err := plugin.Chart()
	if err != nil {
		w.refuse(fmt.Errorf("%s: %w", config.Name, err))
		return
	}
	k.charts = append(k.charts, chart)
}

// followBuiltIn reads the files of a built-in plugin. Its configuration is not rewritten, so it must have no URL.
func (w *kustomizeWalk) followBuiltIn(ctx context.Context, k *kustomization, config File, plugin kustomize.Plugin) {
	inputs, err := plugin.Inputs()
	if err != nil {
		w.refuse(fmt.Errorf("%s: %w", config.Name, err))
	}
	paths := slices.Concat(inputs.Parsed, inputs.Data.EnvSources)
	for _, entry := range inputs.Data.FileSources {
		_, name := splitFileSource(entry)
		paths = append(paths, name)
	}
	if slices.ContainsFunc(paths, kustomize.IsWebAddress) {
		w.skip(Unsupported("%s: a URL in the configuration of a %s is not supported", config.Name, phrase.Printable(plugin.Kind)))
		return
	}
	for _, entry := range inputs.Parsed {
		w.parsedFile(ctx, k, entry)
	}
	var secret *secretGenerator
	if plugin.Kind == "SecretGenerator" {
		secret = &secretGenerator{plugin.Name, config}
	}
	w.followData(ctx, k, inputs.Data, secret)
	for _, patch := range inputs.Inline {
		w.noteInline(config, []byte(patch))
	}
}

// followExternal skips the source for a plugin that is a program, unless placeholders can replace what ksops decrypts.
// It reads the files that the configuration names, which are all that ksops reads.
func (w *kustomizeWalk) followExternal(k *kustomization, config File, plugin kustomize.Plugin) {
	tree, _ := values.DecodeObject(config.Name, plugin.YAML) // The library has written it.
	if plugin.Kind == kindKsops && w.loader.Assume && w.followKsops(k, tree) {
		return
	}
	w.skip(refusalError{ErrPlugin, fmt.Sprintf("the Kustomize plugin %s is not run", phrase.Printable(plugin.Kind))})
	w.ReadsAnything = w.ReadsAnything || plugin.Kind != kindKsops
	readNamed(k, tree)
}

// readNamed takes each string of a value for the path of a file, which can also be written as KEY=PATH.
func readNamed(k *kustomization, value any) {
	switch v := value.(type) {
	case map[string]any:
		for _, key := range slices.Sorted(maps.Keys(v)) {
			readNamed(k, v[key])
		}
	case []any:
		for _, item := range v {
			readNamed(k, item)
		}
	case string:
		name := path.Join(k.dir, v[strings.Index(v, "=")+1:])
		if info, err := fs.Stat(k.repo.files, name); err == nil && !info.IsDir() {
			_, _ = fs.ReadFile(k.repo.files, name) // The attempt counts as a read.
		}
	}
}
