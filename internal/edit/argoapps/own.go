package argoapps

import (
	"path"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/changeset"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/graph"
	"github.com/kubectl-apl/kubectl-apl/internal/render"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// This file says which files are an app's own. Git can show that a file is shared, but never that it is not: the Application of
// production may live elsewhere. So the path of a file is the first test, and the readers on the map are only the second.

// owns reports whether the path of a file makes it the app's own. The app reads the file, or an edit creates it for the app.
func (a *App) owns(file string) bool {
	switch {
	case a.isApplicationFile(file):
		return ownsManifest(a.Pair, values.PathOf("spec", "destination"))
	case a.Input.Tool == render.ToolHelm:
		return slices.Contains(a.ownValueFiles(), file)
	}
	// A file has its real path, so none is in a folder that the app reaches through a symbolic link.
	folder := path.Clean(a.Input.Path)
	if !isInFolder(file, folder) || !a.ownsFolder() {
		return false
	}
	for dir := path.Dir(file); dir != folder && dir != "."; dir = path.Dir(dir) {
		if _, isBase := a.Pair.After.Side.Kustomizations().ByFolder[dir]; isBase {
			return false
		}
	}
	return true
}

func isInFolder(file, folder string) bool { return changeset.Paths{folder: true}.Covers(file) }

// ownsFolder reports whether the folder of a source without a chart is the app's own. That of the only source is.
func (a *App) ownsFolder() bool {
	n := a.Pair.After
	if len(n.Inputs) == 1 {
		return true
	}
	var all []markedPath
	for _, in := range n.Inputs {
		all = append(all, newMarkedPath(n.Name, in.Path, true))
		for _, file := range in.ValueFiles {
			all = append(all, newMarkedPath(n.Name, file.Name, true))
		}
	}
	return isOwnSource(newMarkedPath(n.Name, a.Input.Path, true), all)
}

// isApplicationFile reports whether a file has the app's Application, and none of its objects.
func (a *App) isApplicationFile(file string) bool {
	return file == a.Pair.After.File && !slices.Contains(a.Input.Reads.Paths, file)
}

// ownsManifest reports false if an overlay takes an Application or a set from a base, and gives it another destination.
func ownsManifest(p *graph.Pair, destination values.Path) bool {
	n := p.After
	written, _ := n.Written()
	if written == nil || p.Owner == nil {
		return true
	}
	if values.Equal(values.At(written.Tree, destination), values.At(n.Tree, destination)) {
		return true
	}
	for _, in := range p.Owner.After.Inputs {
		if in.Tool == render.ToolKustomize && isInFolder(n.File, path.Clean(in.Path)) {
			return true
		}
	}
	return false
}

// valueFiles returns the value files of an app that is a chart. An optional one need not exist.
func (a *App) valueFiles() []render.Slot {
	return group.Where(a.chart.Slots, func(s render.Slot) bool { return !s.IsInline })
}

// findOwnValueFiles returns the own files of a Helm source. The chart's values.yaml takes part only if there is no value file.
func (a *App) findOwnValueFiles() []string {
	var files []markedPath
	for _, file := range a.valueFiles() {
		files = append(files, newMarkedPath(a.Pair.After.Name, file.Name, !a.isWrittenByTool(file)))
	}
	if files == nil {
		files = append(files, newMarkedPath(a.Pair.After.Name, a.inWorkTree().DefaultsFile(), true))
	}
	return ownValueFiles(files)
}

// isWrittenByTool reports whether a value file is encrypted or generated. A missing one is if it is named for secrets.
func (a *App) isWrittenByTool(file render.Slot) bool {
	if file.IsMissing {
		return forSecrets.MatchString(path.Base(file.Name))
	}
	obstacle := obstacleOf(a.Pair.After, a.Input, file.Name, true)
	return obstacle == isEncrypted || obstacle == hasGeneratedHeader
}

// IsChartOfBase reports whether the app is an entry of helmCharts that owns neither its kustomization nor a value file.
func (a *App) IsChartOfBase() bool {
	if !a.IsChart() || a.chart.Kustomization == "" {
		return false
	}
	return !a.owns(a.chart.Kustomization) && !slices.ContainsFunc(a.valueFiles(), func(s render.Slot) bool { return a.owns(s.Name) })
}
