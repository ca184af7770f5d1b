package argoapps

import (
	"context"
	"io/fs"
	"path"
	"regexp"
	"slices"
	"strings"
	"sync"

	"github.com/kubectl-apl/kubectl-apl/internal/lib/concurrent"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/internal/model/environment"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/graph"
	"github.com/kubectl-apl/kubectl-apl/internal/search/linesearch"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// This file finds the files of the chart that renders an app's Application, and says whose they are.

// parentChart is a chart that renders Applications, with the values of one of its own Applications.
type parentChart struct {
	// stack has no edits.
	stack *Stack
	// dataFiles holds the files of the chart that a template can read with .Files. files has those of the layers too.
	dataFiles, files []string
	entries          func() entryIndex
	// templates returns the template of each Application, by its name.
	templates func() map[string]string
	// scalars caches the scalars of the files without edits.
	scalars concurrent.Cache[string, []linesearch.Scalar]
}

// parent returns the chart that renders the app's Application, or nil.
func (a *App) parent() *parentChart {
	owner := a.Pair.Owner
	if owner == nil || a.Input == nil || owner.After.ParentChart() == nil {
		return nil
	}
	if written, _ := a.Pair.After.Written(); written != nil { // Another source of the owner applies the file.
		return nil
	}
	return a.index.parents.Get(owner, func() *parentChart { return a.index.loadParent(owner) })
}

func (x *Index) loadParent(owner *graph.Pair) *parentChart {
	source := x.appsOf(owner)[slices.Index(owner.After.Inputs, owner.After.ParentChart())]
	if !source.IsChart() {
		return nil
	}
	stack, err := source.Load()
	if err != nil { // The owner reports it.
		return nil
	}
	parent := &parentChart{stack: stack}
	for _, layer := range group.Where(stack.Layers, isInPlainFile) {
		parent.files = append(parent.files, layer.Place.File)
	}
	parent.dataFiles = group.Where(stack.dataFiles(), func(file string) bool { return !slices.Contains(parent.files, file) })
	parent.files = group.Once(slices.Concat(parent.files, parent.dataFiles))
	parent.entries = sync.OnceValue(func() entryIndex { return indexEntries(stack.Layers) })
	parent.templates = sync.OnceValue(source.templatesOfApplications)
	return parent
}

// isInPlainFile reports whether the values of a layer stand in a file of the work tree that can be read.
func isInPlainFile(layer Layer) bool {
	place := layer.Place
	return !place.isNew && (place.Obstacle == "" || place.Obstacle == hasGeneratedHeader)
}

// notForTemplates matches the paths in a chart that Helm leaves out of .Files.
var notForTemplates = regexp.MustCompile(`^(?:templates/|charts/|Chart\.(?:yaml|lock)$|values\.(?:yaml|schema\.json)$)`)

// dataFiles returns the files that the templates of a chart in this repository can read with .Files.
func (s *Stack) dataFiles() (files []string) {
	if s.chart.DefaultsFile() == "" {
		return nil
	}
	folder := path.Clean(s.chart.Folder)
	visit := func(file string, entry fs.DirEntry, err error) error {
		if err == nil && entry.Type().IsRegular() && !notForTemplates.MatchString(strings.TrimPrefix(file, folder+"/")) {
			files = append(files, file)
		}
		return nil
	}
	_ = fs.WalkDir(s.chart.Of.Side.Tree, folder, visit) // The function returns no error.
	return files
}

// templatesOfApplications returns the file that renders each Application of a parent chart, if this repository has it.
func (a *App) templatesOfApplications() map[string]string {
	templates := map[string]string{}
	texts, _ := a.Input.Objects(context.Background()) // The chart has been rendered to find its Applications.
	for _, text := range group.Where(texts, func(t manifest.Text) bool { return graph.Declares([]byte(t.Content)) }) {
		objects, _ := manifest.Objects([]manifest.Text{text}) // Those of the Applications are valid.
		for _, o := range objects {
			templates[o.ID.Name] = a.TemplateFile(text.Source)
		}
	}
	return templates
}

// withTemplateOfParent gives the layers that a parent chart makes the file of their template. It modifies the layers.
func (a *App) withTemplateOfParent(layers []Layer) []Layer {
	parent := a.parent()
	if parent == nil || parent.templates()[a.Pair.After.Name] == "" {
		return layers
	}
	for i := range layers {
		if layer := &layers[i]; layer.Place.isTemplate {
			layer.File = parent.templates()[a.Pair.After.Name]
			layer.Place.File = layer.File
			layer.Position = func(values.Path) (line, column int) { return 0, 0 }
		}
	}
	return layers
}

// ownsInParent reports whether the path of one of the parent chart's files lets it take an edit of the app. That is so for an own
// file of the parent, and for one with the words that tell the app from its siblings. A file that a template reads can have the
// marks of the parent instead, as tags/prod/shop has.
func (a *App) ownsInParent(file string) bool {
	parent := a.parent()
	owner := parent.stack.App
	apart := a.wordsApartFromSiblings()
	ofAllSiblings := group.Where(a.nameWords(), func(word string) bool { return environment.Is(word) && !slices.Contains(apart, word) })
	switch {
	case owner.isApplicationFile(file):
		return owner.owns(file)
	case !hasAll(environment.In(file), ofAllSiblings):
		return false
	case owner.owns(file):
		return true
	}
	own := owner.ownership()
	marked := own.name.mark(file)
	for _, ownFile := range own.valueFiles {
		if !hasAll(marked.environments, own.name.mark(ownFile).environments) {
			return false
		}
	}
	if !environment.NamesAll(file, own.name.name) {
		return false
	}
	isNamedForApp := len(apart) > 0 && hasAll(environment.Words(file), apart)
	ofParent := group.Where(own.marks, func(mark string) bool { return mark != "values" }) // An assumed parent has its file as its name.
	return isNamedForApp || (slices.Contains(parent.dataFiles, file) && marked.isOwn(ofParent))
}

// placeInParent returns one of the parent chart's files as a place that some apps read.
func (a *App) placeInParent(file string, readers ...*App) Place {
	owner := a.parent().stack.App
	place := a.placeWith(file, generatorValue, newReaderList(append([]*App{a}, readers...)...))
	place.isOwn = a.ownsInParent(file)
	place.Obstacle = obstacleOf(owner.Pair.After, owner.Input, file, true)
	return place
}

// placeOfEditInParent is placeOfEdit for the child of a parent chart. It also renders the other parents that can read the file.
func (a *App) placeOfEditInParent(ctx context.Context, edit generatorEdit) Place {
	owner := a.parent().stack.App
	readers := owner.changedBetween(ctx, edit.ownerBefore, edit.ownerAfter)
	for _, other := range a.otherReadersInParent(edit.at.File) {
		if other.Pair.After.ParentChart() == nil {
			readers = append(readers, other)
			continue
		}
		before, errBefore := other.Pair.After.Regenerated(ctx, edit.earlier)
		after, errAfter := other.Pair.After.Regenerated(ctx, edit.texts)
		if errBefore != nil || errAfter != nil {
			readers = append(readers, other)
			continue
		}
		readers = append(readers, other.changedBetween(ctx, before, after)...)
	}
	place := a.placeInParent(edit.at.File, group.Where(readers, func(reader *App) bool { return reader.Pair != a.Pair })...)
	place.Line = edit.at.Line
	if place.Obstacle == "" {
		place.Obstacle = a.whyMoreThanValues(edit.ownerBefore, edit.ownerAfter)
	}
	return place
}

// otherReadersInParent returns the apps that can read one of the parent chart's files, apart from that parent.
func (a *App) otherReadersInParent(file string) (readers []*App) {
	parent := a.parent()
	owner := parent.stack.App
	switch {
	case owner.isApplicationFile(file):
		for _, other := range a.index.found.Map.AlsoMadeFrom(owner.Pair) {
			readers = append(readers, a.index.appsOf(other)...)
		}
	case slices.Contains(parent.dataFiles, file):
		isParent := func(reader *App) bool { return reader.Pair.After.ParentChart() != nil }
		readers = slices.Concat(a.index.ReadersOf(file), group.Where(a.index.ReadersOf(parent.stack.chart.DefaultsFile()), isParent))
	default:
		readers = a.index.ReadersOf(file)
	}
	return group.Where(group.Once(readers), func(reader *App) bool { return !parent.isStoodForBy(reader) })
}

// isStoodForBy reports whether an app is the parent, or only an assumed copy of it. That is the same chart with values that do not
// render, or a link in the folder ci, where chart-testing takes its values from.
func (p *parentChart) isStoodForBy(other *App) bool {
	owner := p.stack.App
	if other.Pair == owner.Pair {
		return true
	}
	if !other.Pair.Root().After.Guessed || other.failure() == nil {
		return false
	}
	folder := path.Clean(owner.Input.Path)
	hasSameChart := other.Input != nil && path.Clean(other.Input.Path) == folder
	return hasSameChart || isInFolder(other.Pair.After.File, path.Join(folder, "ci"))
}

// changedBetween returns the apps that differ between two renders of a parent chart. The parent itself stands for its objects that
// are no Applications, and for the children that are not known.
func (a *App) changedBetween(ctx context.Context, before, after *graph.Node) (changed []*App) {
	if len(before.Children) != len(after.Children) || !slices.Equal(plainObjects(ctx, before), plainObjects(ctx, after)) {
		changed = append(changed, a)
	}
	owned := slices.Clip(a.index.owned[a.Pair])
	for _, child := range a.index.found.Map.ChildrenOf(a.Pair) {
		owned = append(owned, a.index.appsOf(child)...)
	}
	for _, child := range before.Children {
		if later := after.Child(child.Name); later != nil && values.Equal(child.Tree, later.Tree) {
			continue
		}
		known := group.Where(owned, func(other *App) bool { return other.Pair.After.Name == child.Name })
		if len(known) == 0 {
			known = []*App{a}
		}
		changed = append(changed, known...)
	}
	return changed
}

// plainObjects returns the documents of a rendered parent chart that are no Applications or sets.
func plainObjects(ctx context.Context, parent *graph.Node) []manifest.Text {
	texts, _ := parent.Objects(ctx) // It has been rendered to find its Applications.
	return group.Where(texts, func(t manifest.Text) bool { return !graph.Declares([]byte(t.Content)) })
}
