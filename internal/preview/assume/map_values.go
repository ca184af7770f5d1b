package assume

import (
	"maps"
	"path"
	"regexp"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/internal/model/environment"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/changeset"
	"github.com/kubectl-apl/kubectl-apl/internal/render"
)

// This file takes a value file that no app reads for the sign of an environment whose Application is not in git.

// commonFile matches the names of the value files that the environments in one folder have in common.
var commonFile = regexp.MustCompile(`(^|[-_.])(common|base|shared|global|defaults?)[-_.]`)

var errNoApplication = render.Unsupported("no known Application reads this value file; if an Application outside git does, pass it with -f")

// addValueFiles adds an app for each unread value file that a chart takes. One in the folder of that chart gets the chart. One beside
// the value file of another app cannot be rendered, and only keeps an edit out of the files that it probably shares.
func (m *Map) addValueFiles() {
	unread := group.Where(m.Work.Tree.Paths(), m.isUnreadValueFile)
	shared := m.sharedWith(unread)
	var guesses []*guess
	for _, name := range unread {
		_, isBesideOne := shared[name]
		hasTellingName := strings.Contains(path.Base(name), "values") && !changeset.IsInChart(m.Work.Tree, name)
		g := m.guessFor(name)
		switch {
		case g != nil && g.valueFile != "" && !m.isBuilt(g.dir):
		case isBesideOne, hasTellingName:
			g = &guess{dir: path.Dir(name), what: "a chart with " + name, valueFile: path.Base(name), cannotRender: errNoApplication}
			g.lacksChart = !isBesideOne
		default:
			continue
		}
		g.files = []string{name}
		g.alsoReads = append(shared[name], name)
		guesses = append(guesses, g)
	}
	m.add(guesses...)
	m.load(guesses)
}

func (m *Map) isUnreadValueFile(name string) bool {
	isRead := m.readers[name] != nil || m.opaque.Covers(name) || m.Work.Kustomizations().NamedBy[name] != nil
	return !isRead && mayHoldValues(m.Work.Tree, name) && !m.Ignores(name)
}

// sharedWith returns the layers that probably go with an unread value file, by that file. If its path differs in one part
// from that of an app's value file, these are other layers of that app.
func (m *Map) sharedWith(unread []string) map[string][]string {
	byShape := map[string][]string{}
	for _, name := range unread {
		for _, shape := range shapesOf(name) {
			byShape[shape] = append(byShape[shape], name)
		}
	}
	shared := map[string][]string{}
	for _, file := range slices.Sorted(maps.Keys(m.readers)) {
		for _, shape := range shapesOf(file) {
			for _, name := range byShape[shape] {
				if layers, isAlike := m.layersWith(file, name); isAlike {
					shared[name] = append(shared[name], layers...)
				}
			}
		}
	}
	return shared
}

// shapesOf returns a path with * in place of each of its parts in turn.
func shapesOf(name string) (shapes []string) {
	parts := strings.Split(name, "/")
	for i := range parts {
		shapes = append(shapes, strings.Join(slices.Replace(slices.Clone(parts), i, i+1, "*"), "/"))
	}
	return shapes
}

// layersWith returns the files that an unread file probably shares with the Helm sources that have a value file. It reports false if
// there is no such source, or if the unread file seems to be for another chart or another program.
func (m *Map) layersWith(file, unread string) (shared []string, isAlike bool) {
	for _, reader := range m.readers[file] {
		in := reader.Input
		if in == nil || in.Tool != render.ToolHelm {
			continue
		}
		var files []string
		for _, valueFile := range in.ValueFiles {
			files = append(files, valueFile.Name)
		}
		at := slices.Index(files, file)
		if at < 0 {
			continue
		}
		sharesKey := func(other string) bool { return m.shareKey(other, unread) }
		defaults := path.Join(in.Path, render.DefaultsFile)
		setsDefault := slices.Contains(in.Reads.Paths, path.Clean(in.Path)) && sharesKey(defaults)
		looksLikeValues := strings.Contains(unread, "values") || len(m.topKeysOf(unread)) == 0
		if !setsDefault && !looksLikeValues && !slices.ContainsFunc(files, sharesKey) {
			continue
		}
		isAlike = true
		if setsDefault {
			files = slices.Insert(files, 0, defaults)
			at++
		}
		shared = append(shared, sharedLayers(reader.Pair.After.Name, files, at, unread)...)
		if in.ValueFiles[0].Name == file && isCommonTo(file, unread) && environment.NamesAll(unread, file) {
			shared = append(shared, file)
		}
	}
	return shared, isAlike
}

// sharedLayers returns those layers of an Application that another app would read, if that has an unread file in place of the layer
// with the index at. The marks of the two paths tell:
//   - green.yaml lacks a mark of blue.yaml, so it is for a sibling of shop-prod-blue. That reads each layer without the mark blue.
//   - prod/contract.yaml has the marks of prod/expand.yaml, so it is a spare file of the same app. It shares no layer that has a mark.
//
// A file of one environment never shares that of another: envs/prod/network.yaml does not come after envs/staging/image.yaml.
func sharedLayers(application string, layers []string, at int, unread string) (shared []string) {
	ofLayer, ofUnread := environment.Marks(application, layers[at]), environment.Marks(application, unread)
	apart := group.Where(ofLayer, func(mark string) bool { return !slices.Contains(ofUnread, mark) })
	isOfSibling := len(apart) > 0
	isSpare := slices.Equal(ofLayer, ofUnread)
	mayBeOfAnyEnvironment := isOfSibling && len(environment.In(unread)) == 0
	for i, layer := range layers {
		isBeside := i < at || (isOfSibling && i > at)
		isApart := slices.ContainsFunc(environment.Marks(application, layer), func(mark string) bool { return isSpare || slices.Contains(apart, mark) })
		fitsEnvironment := mayBeOfAnyEnvironment || environment.NamesAll(unread, layer)
		if isBeside && !isApart && fitsEnvironment {
			shared = append(shared, layer)
		}
	}
	return shared
}

// isCommonTo reports whether the name of a first value file says that another one in its folder comes after it.
func isCommonTo(first, other string) bool {
	if path.Base(first) == render.DefaultsFile {
		return path.Dir(first) == path.Dir(other) && environmentFile.MatchString(path.Base(other))
	}
	return path.Dir(first) == path.Dir(other) && commonFile.MatchString(path.Base(first))
}

// shareKey reports whether two value files have a key in common at their top.
func (m *Map) shareKey(a, b string) bool {
	return slices.ContainsFunc(m.topKeysOf(b), func(key string) bool {
		_, isShared := slices.BinarySearch(m.topKeysOf(a), key)
		return isShared
	})
}

// topKeysOf is topKeys for the work tree, with a cache.
func (m *Map) topKeysOf(file string) []string {
	return m.topKeys.Get(file, func() []string { return topKeys(m.Work.Tree, file) })
}
