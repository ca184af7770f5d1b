package appedit

import (
	"bytes"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/pkg/yamltext"
)

// file is a file of an app before and after an edit. A text is nil if the file does not exist.
type file struct {
	path          string
	before, after []byte
	// hasManifests is true for the file of an Application, which can have several documents.
	hasManifests bool
	// hasChoices is true for overrides.yaml, which is no layer.
	hasChoices bool
	// isReverted is true for a file of a Revert. Such a file changes even if it is empty, and only comes or goes.
	isReverted bool
}

func (f file) differs() bool { return f.isReverted || !bytes.Equal(f.before, f.after) }

// has reports whether text equals the file's content either before or after the edit.
func (f file) has(text []byte) bool {
	return yamltext.SameText(text, f.before) || yamltext.SameText(text, f.after)
}

// appFiles holds the files that an edit of an app has read.
type appFiles struct {
	// owned holds the files that the user maintains: those of the user's layers, and overrides.yaml.
	owned []file
	// otherLayers holds the files of the other layers. The removal of a key changes the managed file among them.
	otherLayers []file
	// application is the path of the app's Application.
	application string
	// inputs takes the place of those two outside a values repo. It holds the files and folders that the app is made from.
	// owned then has only the files that change.
	inputs []string
}

// filesOf returns the files of an app, each with its text before and after an edit.
func filesOf(before, after App) appFiles {
	files := appFiles{application: before.applicationFile()}
	for i, layer := range before.Layers {
		edited := file{path: layer.File, before: layer.Text, after: after.Layers[i].Text}
		if i >= before.Managed {
			files.owned = append(files.owned, edited)
		} else {
			files.otherLayers = append(files.otherLayers, edited)
		}
	}
	if choices, exists := choicesFile(before, after); exists {
		files.owned = append(files.owned, choices)
	}
	return files
}

// editable returns the custom file. Outside a values repo, that is the first file that changes, if any does.
func (f appFiles) editable() file {
	if len(f.owned) == 0 {
		return file{}
	}
	return f.owned[0]
}

// furtherLayers returns the files of the edited layers after the first.
func (f appFiles) furtherLayers() []file {
	return group.Where(f.owned[min(1, len(f.owned)):], func(other file) bool { return !other.hasChoices })
}

// judgedBy returns the files and folders that the verdict on the edit depends on.
func (f appFiles) judgedBy() []string {
	if f.inputs != nil {
		return f.inputs
	}
	return append(pathsOf(f.all()), f.application)
}

// all returns each file that an edit can change.
func (f appFiles) all() []file { return slices.Concat(f.owned, f.otherLayers) }

// written returns the files to commit: the files that the user maintains, and each file of another layer that the edit
// changes.
func (f appFiles) written() []file {
	changed := slices.DeleteFunc(slices.Clone(f.otherLayers), func(layer file) bool { return !layer.differs() })
	return slices.Concat(f.owned, changed)
}

// onlyRead returns the paths of the files that the edit is judged by, and does not write.
func (f appFiles) onlyRead() []string {
	unchanged := slices.DeleteFunc(slices.Clone(f.otherLayers), file.differs)
	if f.application == "" {
		return pathsOf(unchanged)
	}
	return append([]string{f.application}, pathsOf(unchanged)...)
}

// changeValues reports whether the edit changes a value file that Argo CD reads. overrides.yaml is not such a file.
func (f appFiles) changeValues() bool {
	return f.editable().differs() || slices.ContainsFunc(f.otherLayers, file.differs)
}

func pathsOf(files []file) (paths []string) {
	for _, f := range files {
		paths = append(paths, f.path)
	}
	return paths
}

// UserFiles returns the files in which the user keeps the values of the app.
func (a App) UserFiles() []string {
	if a.hasOnlyFiles() {
		return a.Argo.Inputs()
	}
	a.Layers = a.LayersWithDefaults()
	return pathsOf(filesOf(a, a).owned)
}

// joinFiles gives each file that several apps edit, one after the other, the text before the first edit and that after the last.
func joinFiles(edits []*EditResult) {
	whole := map[string]file{}
	for _, edited := range edits {
		for _, f := range edited.files.owned {
			if first, isKnown := whole[f.path]; isKnown {
				f.before = first.before
			}
			whole[f.path] = f
		}
	}
	for _, edited := range edits {
		for i, f := range edited.files.owned {
			edited.files.owned[i] = whole[f.path]
		}
	}
}

// acceptedTexts returns the new text of each file that an edit writes, or nil if the edit is refused.
func (e *EditResult) acceptedTexts() map[string][]byte {
	if !e.Changes {
		return nil
	}
	texts := map[string][]byte{}
	for _, f := range e.files.owned {
		texts[f.path] = f.after
	}
	return texts
}
