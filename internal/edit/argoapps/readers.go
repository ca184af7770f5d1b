package argoapps

import (
	"cmp"
	"path"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/assume"
	"github.com/kubectl-apl/kubectl-apl/internal/render"
)

// This file gives the readers of the map the names of apps.

// readerList holds the apps that read a place. All apps that read a file share one list, so nothing modifies it.
type readerList struct {
	apps []*App
	// distinct holds the first app of each name, and names holds those names.
	distinct []*App
	names    []string
	// known holds the names of those that are not only assumed.
	known []string
}

func newReaderList(apps ...*App) readerList {
	list := readerList{apps: slices.Clip(apps)}
	for _, same := range group.By(apps, func(a *App) string { return a.Name }) {
		list.distinct = append(list.distinct, same[0])
		list.names = append(list.names, same[0].Name)
		if !same[0].IsAssumed() {
			list.known = append(list.known, same[0].Name)
		}
	}
	list.names = slices.Clip(list.names)
	return list
}

// with returns the list with further apps at its end.
func (l readerList) with(apps []*App) readerList {
	if len(apps) == 0 {
		return l
	}
	return newReaderList(slices.Concat(l.apps, apps)...)
}

// readFile identifies a readerList. The map only adds readers, so a list is current while their count stays the same.
type readFile struct {
	name    string
	readers int
}

// ReadersOf returns the apps of all kinds that read a file. A kustomization with several helmCharts gives way to those of them
// that take values from the file. The caller must not modify the result.
func (x *Index) ReadersOf(file string) []*App { return x.readerListOf(file).apps }

func (x *Index) readerListOf(file string) readerList {
	readers := x.found.Map.Readers(file)
	return x.readerLists.Get(readFile{file, len(readers)}, func() readerList { return newReaderList(x.appsAmong(readers, file)...) })
}

// appsAmong returns the apps for the map's readers of a file.
func (x *Index) appsAmong(readers []assume.Reader, file string) (apps []*App) {
	takesValues := func(entry *App) bool {
		isSlot := slices.ContainsFunc(entry.chart.Slots, func(s render.Slot) bool { return s.Name == file })
		return isSlot || file == path.Join(entry.chart.Folder, render.DefaultsFile)
	}
	for _, reader := range readers {
		for _, a := range x.appsOf(reader.Pair) {
			switch entries := group.Where(a.Kustomized, takesValues); {
			case reader.Input != nil && reader.Input != a.Input:
			case len(a.Kustomized) > 1 && len(entries) > 0:
				apps = append(apps, entries...)
			default:
				apps = append(apps, a)
			}
		}
	}
	return apps
}

// SetsThatFit returns the names of the sets whose template has a path with an unknown part that fits one of the app's files.
func (a *App) SetsThatFit(file string) []string { return a.index.found.Map.SetsThatFit(file) }

// readersOfFile returns the readers of one of the app's files. An assumed overlay that makes an equal Application from the app's
// manifest has no app of its own on the map, so that overlay counts as a reader.
func (a *App) readersOfFile(file string) readerList {
	readers := a.index.readerListOf(file)
	if written, _ := a.Pair.After.Written(); written == nil {
		return readers
	}
	for _, other := range a.index.found.Map.AlsoMadeFrom(a.Pair) {
		isAssumedOverlay := other.After.IsOnDemand && other.StandsFor == nil
		if isAssumedOverlay && len(other.After.Children) > 0 {
			readers = readers.with(a.index.appsOf(other))
		}
	}
	return readers
}

// readersOfValues returns the readers of one of the app's value files. Git does not show the other value files of an assumed app, so
// one that reads an own file of the app counts for the lower ones too.
func (a *App) readersOfValues(file string) readerList {
	readers := a.readersOfFile(file)
	if a.Input.Tool != render.ToolHelm || a.owns(file) {
		return readers
	}
	lacksSource := func(reader *App) bool { return reader.IsAssumed() && reader.Input == nil }
	for _, own := range a.ownership().valueFiles {
		readers = readers.with(group.Where(a.index.ReadersOf(own), lacksSource))
	}
	return readers
}

// placeWith returns a place of the app that some apps read.
func (a *App) placeWith(file string, kind placeKind, readers readerList) Place {
	place := Place{File: file, Apps: readers.names, kind: kind, isOwn: a.owns(file), readers: readers.apps, app: a.Name, known: readers.known}
	for _, reader := range readers.distinct {
		switch root := reader.Pair.Root(); {
		case reader.Name == a.Name:
		case reader.Pair == a.Pair, !reader.IsAssumed():
			place.hasOtherKnownReader = true
		case root.StandsFor != nil:
			place.hasOtherKnownReader = true
			place.UnknownAppsOf = cmp.Or(place.UnknownAppsOf, root.StandsFor.Name())
		case !slices.Contains(place.Assumed, root.Name()):
			place.Assumed = append(place.Assumed, root.Name())
		}
	}
	return place
}

// reads reports whether the app's source takes a file from the work tree.
func (a *App) reads(file string) bool {
	isSameSource := func(reader assume.Reader) bool { return reader.Input == a.Input }
	return slices.ContainsFunc(a.index.found.Map.Readers(file), isSameSource) || slices.Contains(a.Input.Reads.Paths, file)
}

// Others returns the apps that are not known, and that may have an object of a name: each of its words is in the app's name or
// files, or the app does not load.
func (x *Index) Others(object string) []*App {
	return group.Where(x.load(x.found.Map.Searched()), func(a *App) bool {
		if a.failure() != nil {
			return true
		}
		lacksWord := func(word string) bool { return !strings.Contains(a.Name, word) && !a.mentions(word) }
		return a.IsChart() || !slices.ContainsFunc(strings.Split(object, "-"), lacksWord)
	})
}

func (a *App) mentions(word string) bool {
	return a.Input != nil && a.Pair.After.Side.Loader.Mentions(a.Input.Source, word)
}

// Mentioning returns the other sources of all kinds that may deploy to the app's cluster, and whose files have a word.
func (a *App) Mentioning(word string) []*App {
	x := a.index
	return group.Where(slices.Concat(x.Apps, x.load(x.found.Map.Others())), func(other *App) bool {
		mayShareCluster := a.IsAssumed() || other.IsAssumed() || other.Pair.After.Cluster() == a.Pair.After.Cluster()
		return other.Input != a.Input && mayShareCluster && other.mentions(word)
	})
}
