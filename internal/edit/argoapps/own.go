package argoapps

import (
	"path"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/changeset"
	"github.com/kubectl-apl/kubectl-apl/internal/render"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// This file says which files are an app's own. Git can show that a file is shared, but never that it is not: the Application of
// production may live elsewhere. So the position of a file is the first test, and the readers on the map are only the second.

// position says how a file stands to an app that reads it.
type position int

const (
	own position = iota
	// doubtful is for a file that takes edits like an own one, but with a warning, because it is as likely to be shared. An example
	// is a file in a folder that the app's path reaches through a symbolic link.
	doubtful
	// lower is for all other files, such as a base or a common value file.
	lower
)

// positionOf returns the position of a file that the app reads, or that an edit creates for it.
func (a *App) positionOf(file string) position {
	switch {
	case a.isApplicationFile(file):
		return a.positionOfApplication()
	case a.Input.Tool == render.ToolHelm:
		return a.positionOfValues(file)
	}
	folder := path.Clean(a.Input.Path)
	resolved := a.Pair.After.Side.Tree.RealPath(folder)
	switch {
	case !isInFolder(file, resolved):
		return lower
	case resolved != folder:
		return doubtful
	}
	return own
}

// Owns reports whether a file of the app is its own by position. Any other file may have readers that git does not show.
func (a *App) Owns(file string) bool { return a.positionOf(file) == own }

func isInFolder(file, folder string) bool { return changeset.Paths{folder: true}.Covers(file) }

// isApplicationFile reports whether a file has the app's Application, and none of its objects.
func (a *App) isApplicationFile(file string) bool {
	return file == a.Pair.After.File && !slices.Contains(a.Input.Reads.Paths, file)
}

// positionOfApplication returns doubtful if an overlay takes the app's Application from a base, and gives it another destination.
func (a *App) positionOfApplication() position {
	n := a.Pair.After
	written, _ := n.Written()
	if written == nil || a.Pair.Owner == nil {
		return own
	}
	if values.Equal(kubefields.NestedMap(written.Tree, "spec", "destination"), n.Destination()) {
		return own
	}
	for _, in := range a.Pair.Owner.After.Inputs {
		if in.Tool == render.ToolKustomize && isInFolder(n.File, path.Clean(in.Path)) {
			return own
		}
	}
	return doubtful
}

// positionOfValues returns the position of a value file of a Helm source, or of its chart's values.yaml.
func (a *App) positionOfValues(file string) position {
	files := a.valueFiles()
	switch {
	case files.last == "", file == files.last, files.components[file]:
		return own
	case file == files.besideLast:
		return doubtful
	}
	return lower
}

// valueFiles describes the value files of a chart.
type valueFiles struct {
	// last is "" if the chart has no value file. An optional one need not exist.
	last string
	// components holds the files in the folder of the last one, if the chart has a file for each of its components.
	components changeset.Paths
	// besideLast is the result of plainFileBesideLast.
	besideLast string
}

// describeValueFiles returns the valueFiles of an app that is a chart.
func (a *App) describeValueFiles() valueFiles {
	slots := group.Where(a.chart.Slots, func(s render.Slot) bool { return !s.IsInline })
	if len(slots) == 0 {
		return valueFiles{}
	}
	last := slots[len(slots)-1]
	files := valueFiles{last: last.Name, components: changeset.Paths{}, besideLast: a.plainFileBesideLast(slots)}
	inFolder := group.Where(slots, func(s render.Slot) bool { return path.Dir(s.Name) == path.Dir(last.Name) })
	if len(inFolder) > 1 && isNamedAfterOnlyKey(last.File) {
		for _, file := range inFolder {
			files.components.Add(file.Name)
		}
	}
	return files
}

// plainFileBesideLast returns the file that takes the edits of a chart whose last value files are encrypted or generated: the layer
// before those, if it is in the folder of the last one. An example is prod/values.yaml before prod/secrets.yaml. It can return "".
func (a *App) plainFileBesideLast(files []render.Slot) string {
	plain := a.inWorkTree().DefaultsFile()
	for _, file := range slices.Backward(files) {
		if !a.isWrittenByTool(file) {
			plain = file.Name
			break
		}
	}
	if path.Dir(plain) != path.Dir(files[len(files)-1].Name) {
		return ""
	}
	return plain
}

// isWrittenByTool reports whether a value file is encrypted or generated. A missing one is if it is named for secrets.
func (a *App) isWrittenByTool(file render.Slot) bool {
	if file.IsMissing {
		return forSecrets.MatchString(path.Base(file.Name))
	}
	obstacle := obstacleOf(a.Pair.After, a.Input, file.Name, true)
	return obstacle == isEncrypted || obstacle == hasGeneratedHeader
}

// isNamedAfterOnlyKey reports whether a value file has one key at its top, and that key's name, as reports.yaml with reports.
func isNamedAfterOnlyKey(file render.File) bool {
	key := strings.TrimSuffix(path.Base(file.Name), path.Ext(file.Name))
	text := render.AsUTF8(file.Text)
	if !strings.Contains(string(text), key) { // Most files need no parsing.
		return false
	}
	fields, _ := values.DecodeObject(file.Name, text) // Loading the app reports this error.
	_, hasKey := fields[key]
	return hasKey && len(fields) == 1
}

// IsChartOfBase reports whether the app is an entry of helmCharts whose kustomization and value files are all lower files.
func (a *App) IsChartOfBase() bool {
	if !a.IsChart() || a.chart.Kustomization == "" {
		return false
	}
	isOwnFile := func(s render.Slot) bool { return !s.IsInline && a.positionOf(s.Name) != lower }
	return a.positionOf(a.chart.Kustomization) == lower && !slices.ContainsFunc(a.chart.Slots, isOwnFile)
}
