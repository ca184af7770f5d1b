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

// ownership holds what the paths of an app say about its files.
type ownership struct {
	name appName
	// marks holds those of all folders and existing value files of the Application's sources. For a part of a folder, it also has
	// those of the selected manifests.
	marks []string
	// valueFiles holds the own files of a Helm source.
	valueFiles []string
	// isPartOfFolder is true if directory.include or directory.exclude leaves manifests to other apps.
	isPartOfFolder bool
}

func (a *App) findOwnership() ownership {
	own := ownership{name: a.findName()}
	var paths []markedPath
	for _, in := range a.Pair.After.Inputs {
		paths = append(paths, own.name.mark(in.Path))
		for _, file := range in.ValueFiles {
			paths = append(paths, own.name.mark(file.Name))
		}
	}
	own.isPartOfFolder = slices.ContainsFunc(a.Input.Skipped, a.hasObjectsOfOtherApps)
	if own.isPartOfFolder {
		for _, file := range a.Input.Manifests {
			paths = append(paths, own.name.mark(file.Name))
		}
	}
	own.marks = marksOf(paths)
	if a.IsChart() && a.Input.Tool == render.ToolHelm {
		own.valueFiles = a.findOwnValueFiles(own.name)
	}
	return own
}

// hasObjectsOfOtherApps reports whether a file that the app leaves out is a manifest. The app's own Application does not count.
func (a *App) hasObjectsOfOtherApps(file string) bool {
	text, _ := a.Pair.After.Side.Tree.ReadFile(file) // A file of another repository takes no edit anyway.
	return file != a.Pair.After.File && changeset.IsManifest(text)
}

// owns reports whether the path of a file makes it the app's own. The app reads the file, or an edit creates it for the app.
func (a *App) owns(file string) bool {
	if a.isApplicationFile(file) {
		return ownsManifest(a.Pair, values.PathOf("spec", "destination"))
	}
	own := a.ownership()
	side, source := a.Pair.After.Side, path.Clean(a.Input.Path)
	switch {
	case a.Input.Tool == render.ToolHelm:
		return slices.Contains(own.valueFiles, file)
	case side.Tree.RealPath(source) != source: // The folder belongs to the app that names it directly.
		return false
	case own.isPartOfFolder:
		return own.name.mark(file).isOwn(own.marks)
	}
	listed := a.listedPathOf(file)
	if listed != source {
		return a.Input.Tool == render.ToolKustomize && own.name.ownsListed(listed, source)
	}
	return len(a.Pair.After.Inputs) == 1 || own.name.mark(source).isOwn(own.marks)
}

// listedPathOf returns the path that decides whose a file is: the nearest folder above it that is the app's source, or that has a
// kustomization. It returns the file itself if there is none.
func (a *App) listedPathOf(file string) string {
	source := path.Clean(a.Input.Path)
	for dir := path.Dir(file); ; dir = path.Dir(dir) {
		_, hasKustomization := a.Pair.After.Side.Kustomizations().ByFolder[dir]
		switch {
		case dir == source:
			return dir
		case dir == path.Dir(dir):
			return file
		case hasKustomization:
			return dir
		}
	}
}

func isInFolder(file, folder string) bool { return changeset.Paths{folder: true}.Covers(file) }

// isGeneratedAloneBy reports whether the path of a git generator's file tells the app from the other apps of its set. Such a file is
// the app's own, and needs no mark that all those apps have.
func (a *App) isGeneratedAloneBy(name appName, file string) bool {
	return name.mark(file).isOwn(a.wordsApartFromSiblings())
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
// A value file from which the app's set generates it is own if it passes the test of such a file.
func (a *App) findOwnValueFiles(name appName) []string {
	var files []markedPath
	var generating []string
	for _, slot := range a.valueFiles() {
		file := name.mark(slot.Name)
		file.isByTool = a.isWrittenByTool(slot)
		file.isMissing = slot.IsMissing
		files = append(files, file)
		if slices.Contains(a.filesOfSet(), slot.Name) && a.isGeneratedAloneBy(name, slot.Name) {
			generating = append(generating, slot.Name)
		}
	}
	if files == nil {
		files = append(files, name.mark(a.inWorkTree().DefaultsFile()))
	}
	own := ownValueFiles(files)
	if len(own) == 0 && a.isToldFromTwinByLast(files) {
		own = []string{files[len(files)-1].path}
	}
	return group.Once(append(own, generating...))
}

// isToldFromTwinByLast reports whether the last of some value files is for one cluster or tenant of the app. For feed-acme, that is
// tenants/acme.yaml after envs/prod/feed.yaml. A known twin has to read another file in its place, and all earlier files too. Those
// have to have the rest of the name, since services/api.yaml after envs/prod.yaml is rather for all environments of shop-api.
func (a *App) isToldFromTwinByLast(files []markedPath) bool {
	last, earlier := files[len(files)-1], files[:len(files)-1]
	if !last.isCandidate || last.isByTool || last.isMissing || !hasAll(marksOf(files), a.nameWords()) {
		return false
	}
	inLast := group.Where(last.marks, func(word string) bool { return !slices.Contains(marksOf(earlier), word) })
	if len(earlier) == 0 || len(inLast) == 0 {
		return false
	}
	return slices.ContainsFunc(a.index.ReadersOf(earlier[0].path), func(other *App) bool { return a.isTwinOf(other, inLast) })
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
