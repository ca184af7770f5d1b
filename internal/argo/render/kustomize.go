package render

import (
	"cmp"
	"io/fs"
	"maps"
	"path"
	"regexp"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/kube"
	"github.com/kubectl-apl/kubectl-apl/internal/text/phrase"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// KustomizationFiles returns the names that make a folder a kustomization.
func KustomizationFiles() []string {
	return []string{"kustomization.yaml", "kustomization.yml", "Kustomization"}
}

// IsKustomization reports whether a file name is one of those.
func IsKustomization(name string) bool { return slices.Contains(KustomizationFiles(), name) }

var (
	// editsObjects matches the fields of a kustomization that can change other objects.
	editsObjects = regexp.MustCompile(`^(patch\w*|replacements|transformers)$`)
	// namesSource matches a patch for the source of an Application: as a path, or as a key in YAML or JSON.
	namesSource = regexp.MustCompile(`spec[./]source|\bsources?\\?"?:`)
)

// readsFiles matches the settings of a generator or transformer that names more files.
var readsFiles = regexp.MustCompile(`(?m)^apiVersion: *["']?(builtin|viaduct\.ai)|config\.kubernetes\.io/function`)

// kustomizeWalk reads the files that Kustomize may read. It takes every string of a kustomization for a path.
type kustomizeWalk struct {
	*loading
	seen map[string]bool
	// edits is true if a patch may change the source of an Application.
	edits bool
}

// loadKustomize reads the files of a kustomization. It builds nothing.
func (s *loading) loadKustomize() {
	s.fail(Unsupported("Kustomize is not supported"))
	walk := kustomizeWalk{loading: s, seen: map[string]bool{}}
	walk.notePatches(s.checkout.Dir, s.options.Kustomize)
	walk.path(s.checkout.Dir)
	walk.value(s.checkout.Dir, s.options.Kustomize)
	// A patch can make an Application read other files than its manifest says.
	s.ReadsAnything = s.ReadsAnything || walk.edits && s.Declares == Likely
}

// path reads a file, or the kustomization of a folder. Of a folder without one, such as a chart, it reads all files.
func (w *kustomizeWalk) path(name string) {
	if w.seen[name] || !fs.ValidPath(name) {
		return
	}
	w.seen[name] = true
	info, err := fs.Stat(w.checkout.Files, name)
	if err != nil {
		return
	}
	if !info.IsDir() {
		w.read(name)
		return
	}
	for _, base := range KustomizationFiles() {
		if file := path.Join(name, base); w.has(file) {
			w.path(file)
			return
		}
	}
	entries, _ := fs.ReadDir(w.checkout.Files, name) // Kustomize cannot read such a folder either.
	for _, entry := range entries {
		if entry.Type() != fs.ModeSymlink {
			w.path(path.Join(name, entry.Name()))
		}
	}
}

func (w *kustomizeWalk) read(name string) {
	text, _ := fs.ReadFile(w.checkout.Files, name) // The attempt counts as a read.
	w.Declares = max(w.Declares, wordsOf(text).likelihood())
	if !IsKustomization(path.Base(name)) && !readsFiles.Match(text) {
		return
	}
	tree, _ := values.DecodeObject(name, text) // An invalid file refers to nothing.
	w.notePatches(path.Dir(name), tree)
	w.value(path.Dir(name), tree)
	if tree["helmCharts"] != nil {
		w.path(path.Join(path.Dir(name), "charts"))
	}
}

// notePatches looks at the patches of a kustomization, which are inline or in files.
func (w *kustomizeWalk) notePatches(dir string, kustomization map[string]any) {
	for _, key := range slices.Sorted(maps.Keys(kustomization)) {
		if !editsObjects.MatchString(key) {
			continue
		}
		for _, patch := range kube.Nested[[]any](kustomization, key) {
			text := []byte(strings.ReplaceAll(phrase.JSON(patch), `\n`, " "))
			file, _ := patch.(string)
			if name := path.Join(dir, cmp.Or(file, kube.NestedString(patch, "path"))); w.has(name) {
				text, _ = fs.ReadFile(w.checkout.Files, name) // The attempt counts as a read.
			}
			w.edits = w.edits || namesSource.Match(text)
		}
	}
}

// value follows the strings of a value. A generator writes a file as KEY=PATH.
func (w *kustomizeWalk) value(dir string, value any) {
	switch v := value.(type) {
	case map[string]any:
		for _, key := range slices.Sorted(maps.Keys(v)) {
			w.value(dir, v[key])
		}
	case []any:
		for _, item := range v {
			w.value(dir, item)
		}
	case string:
		w.path(path.Join(dir, v[strings.Index(v, "=")+1:]))
	}
}
