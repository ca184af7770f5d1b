package argoapps

import (
	"context"
	"maps"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// atHead returns the index from which an edit starts that is going to be committed. Each file that can take an edit has the
// text of HEAD there, because a killed run can have left its changes in the work tree. The commit later accepts uncommitted
// changes only if they are exactly this edit. If HEAD's texts give other apps, the index stays that of the work tree.
func (x *Index) atHead(ctx context.Context, in Input) *Index {
	if in.Committed == nil || len(x.uncommitted) == 0 {
		return x
	}
	replaced := joinTexts(x.committedPlaces(in), x.committedGenerators(ctx, in))
	if len(replaced) == 0 {
		return x
	}
	maps.Copy(replaced, x.replaced)
	committed, err := x.find(ctx, replaced)
	if err != nil {
		return x
	}
	isSameApp := func(a, b *App) bool { return a.Name == b.Name && (a.failure() == nil) == (b.failure() == nil) }
	if !slices.EqualFunc(x.Apps, committed.Apps, isSameApp) {
		committed.found.Close()
		return x
	}
	x.found.Close()
	return committed
}

// committedPlaces returns HEAD's text of each uncommitted file that can take an edit. A file that an edit can create has none.
func (x *Index) committedPlaces(in Input) map[string][]byte {
	texts := map[string][]byte{}
	apps := slices.Clone(x.Apps)
	for _, file := range x.uncommitted {
		apps = append(apps, group.Where(x.ReadersOf(file), (*App).IsAssumed)...)
	}
	for _, a := range slices.Concat(ChartsAmong(apps...), group.Where(apps, func(a *App) bool { return !a.IsChart() })) {
		if len(a.Uncommitted()) == 0 {
			continue
		}
		for _, place := range a.uncommittedPlaces(in.File) {
			if place.Obstacle != "" {
				continue
			}
			inHead, isCommitted, errHead := in.Committed(place.File)
			onDisk, errDisk := in.Read(place.File)
			hasValues := a.IsChart() && !a.HasTemplate(place.File)
			isValueFile := hasValues && place.kind == valueFile
			mayBeCreated := isValueFile && (a.Input.IgnoresMissingValueFiles || in.File != "")
			switch {
			case errHead != nil, errDisk != nil, hasValues && (!isYAML(inHead) || !isYAML(onDisk)):
			case isCommitted, mayBeCreated:
				texts[place.File] = inHead
			}
		}
	}
	return texts
}

// committedGenerators returns HEAD's text of each uncommitted file of a generator, if it differs only in the values of apps. An edit
// leaves no other change in such a file.
func (x *Index) committedGenerators(ctx context.Context, in Input) map[string][]byte {
	texts := map[string][]byte{}
	for owner, apps := range x.owned {
		if len(apps) == 0 {
			continue
		}
		for _, file := range group.Where(apps[0].GeneratorFiles(), x.isUncommitted) {
			inHead, isCommitted, err := in.Committed(file)
			if err != nil || !isCommitted {
				continue
			}
			set, err := owner.After.Regenerated(ctx, map[string][]byte{file: inHead})
			if err == nil && apps[0].whyMoreThanValues(set, owner.After) == "" {
				texts[file] = inHead
			}
		}
	}
	return texts
}

func (x *Index) isUncommitted(file string) bool { return slices.Contains(x.uncommitted, file) }

// uncommittedPlaces returns the app's places that differ from HEAD. A template counts only if it is the named file.
func (a *App) uncommittedPlaces(named string) (places []Place) {
	isUncommitted := a.index.isUncommitted
	if isUncommitted(named) && a.HasTemplate(named) {
		return []Place{{File: named, Obstacle: a.ObstacleOfTemplate(named)}}
	}
	if a.IsChart() {
		return group.Where(a.places(a.inWorkTree()), func(p Place) bool { return isUncommitted(p.File) })
	}
	for _, file := range group.Where(a.Files(), isUncommitted) {
		places = append(places, a.PlaceOf(file))
	}
	return places
}

func isYAML(text []byte) bool {
	_, err := values.Parse("", text)
	return err == nil
}

// isLeftOver reports whether an edit is going to be committed, and a file is in the work tree but not in HEAD. A killed run can
// have left such a patch, so the edit takes its name for free. The commit accepts the file only if it is exactly that patch.
func (x *Index) isLeftOver(file string) bool {
	if x.committed == nil || !slices.Contains(x.uncommitted, file) {
		return false
	}
	_, isCommitted, err := x.committed(file)
	return err == nil && !isCommitted
}
