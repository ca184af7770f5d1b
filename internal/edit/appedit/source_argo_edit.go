package appedit

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"math"
	"slices"
	"strings"
	"sync"

	"github.com/kubectl-apl/kubectl-apl/internal/edit/argoapps"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/internal/model/itempath"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/changeset"
	"github.com/kubectl-apl/kubectl-apl/internal/search/valuesedit"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/treediff"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// This file places an edit in the layers of an app outside a values repo. The merged values only tell which keys change.
// Package argoapps writes each of them to a layer, and the app is loaded again from those texts.

func (argoSource) edit(ctx context.Context, r Repo, a App, request EditRequest, files FileEdit, all batch) (*EditResult, error) {
	if a.hasOnlyFiles() {
		return edit(ctx, a, request, placeInFiles(files, all))
	}
	request.Mirrors = nil // No layer follows another.
	editsValues := request.Sets() || len(request.Keys()) > 0
	if !editsValues && a.Argo.HasTemplate(r.File) {
		return edit(ctx, a, request, placeInFiles(files, all))
	}
	r.editedApps = all.apps
	stack, err := all.appliedTo(ctx, a.stack)
	if err != nil {
		return nil, err
	}
	start := a.WithStack(stack)
	request.Request = r.withoutMade(ctx, a, start, request.Request)
	return edit(ctx, start, request, r.placeInStack)
}

// appliedTo returns a stack with the texts that the earlier apps have edited. It returns the same stack if its Application depends
// on none of those, so that each of 1,000 apps does not keep a copy of all texts.
func (b batch) appliedTo(ctx context.Context, stack *argoapps.Stack) (*argoapps.Stack, error) {
	n := stack.App.Pair.After
	inputs := n.GeneratedFrom()
	inputs.Add(n.File)
	for _, reader := range n.Readers() {
		inputs.Add(reader.Paths...)
		inputs.Add(reader.Missing...)
	}
	for file := range b.texts {
		isNew := !changeset.Has(n.Side.Tree, file) // A pattern in valueFiles can match it.
		if isNew || inputs.Covers(file) {
			return stack.WithFiles(ctx, maps.Clone(b.texts))
		}
	}
	return stack, nil
}

// scope returns what the user has named for the edit.
func (r Repo) scope() argoapps.Scope { return argoapps.Scope{File: r.File, Apps: r.editedApps} }

// withoutMade returns a request without the edits that an earlier app has made in a shared file. The removal of a list's first
// item, or of a key, would otherwise be made once for each app.
func (r Repo) withoutMade(ctx context.Context, original, now App, request valuesedit.Request) valuesedit.Request {
	if original.stack == now.stack {
		return request
	}
	isChanged := func(key values.Path) bool { return changesKey(original.stack, now.stack, key) }
	request.Unset = slices.DeleteFunc(slices.Clone(request.Unset), isChanged)
	wanted, _, err := r.wantedValues(ctx, original, request)
	if err != nil { // The edit reports it.
		return request
	}
	want, _ := wanted.Effective()
	has, _ := now.Effective()
	isMade := func(key values.Path) bool {
		return isChanged(key) && !values.Differs(values.Plain(want), values.Plain(has), key)
	}
	request.Remove = slices.DeleteFunc(slices.Clone(request.Remove), isMade)
	request.Items = slices.DeleteFunc(slices.Clone(request.Items), func(item valuesedit.ItemEdit) bool { return isMade(itempath.Key(item.Path)) })
	return request
}

func (argoSource) try(ctx context.Context, r Repo, a App, request valuesedit.Request) (App, error) {
	wanted, _, err := r.wantedValues(ctx, a, request)
	return wanted, err
}

// wantedValues returns an app whose only layer has the values that a request leads to, apart from its Unset. Its stack and its
// chart lack the removed keys of the chart's values.yaml already.
func (r Repo) wantedValues(ctx context.Context, a App, request valuesedit.Request) (App, *valuesedit.Edit, error) {
	trimmed, err := a.stack.RemoveFromChart(ctx, request.Remove, r.scope())
	if err != nil {
		return App{}, nil, err
	}
	var gone []values.Path
	if before := a.stack; trimmed.Stack != before {
		a = a.WithStack(trimmed.Stack)
		effective, _ := a.Effective() // The checks of the edit report this error.
		isGone := func(key values.Path) bool {
			return changesKey(before, a.stack, key) && treediff.IsAbsent(values.At(effective, key))
		}
		gone = group.Where(request.Remove, isGone)
		request.Remove = slices.DeleteFunc(slices.Clone(request.Remove), isGone)
	}
	request.Unset = nil
	wanted, applied, err := applyToMerged(ctx, a, request)
	if err != nil {
		return App{}, nil, err
	}
	if len(gone) > 0 {
		applied.Removed = append(applied.Removed, gone...)
		applied.Shown = append(applied.Shown, gone...)
		applied.Clauses.Add(string(valuesedit.Delete), keyNames(a.Detector, gone)...)
	}
	return wanted, applied, nil
}

// placeInStack is the placer of an app that has a stack.
func (r Repo) placeInStack(ctx context.Context, before App, request valuesedit.Request) (placedEdit, error) {
	start := before
	unset, errPlace := before.stack.Unset(ctx, request.Unset, r.scope())
	if errPlace == nil {
		start = before.WithStack(unset.Stack)
		errPlace = start.stack.CheckRemoval(request.Remove, r.scope())
	}
	wanted, applied, err := r.wantedValues(ctx, start, request)
	if err != nil {
		return placedEdit{}, err
	}
	changes := changedKeys(start.Supplied(), wanted.Supplied())
	var edited argoapps.Edit
	if errPlace == nil {
		edited, errPlace = wanted.stack.Set(ctx, changes, r.scope())
	}
	if cause, lacksPlace := errors.AsType[argoapps.NoPlaceError](errPlace); lacksPlace {
		return withoutPlace(before, applied, &unplacedEdit{cause: cause, changes: changes, unset: request.Unset}), nil
	}
	if errPlace != nil {
		return placedEdit{}, errPlace
	}
	if err := checkPlaced(wanted, edited, changes); err != nil {
		return placedEdit{}, err
	}
	files, err := changedFiles(before.stack, edited.Stack)
	if err != nil {
		return placedEdit{}, err
	}
	after := before.WithStack(edited.Stack)
	after.EditFile = cmp.Or(files.editable().path, after.EditFile)
	after.editedDefaults = defaultsSetBy(wanted, after)
	for _, key := range request.Unset {
		if changesKey(before.stack, start.stack, key) {
			applied.Clauses.Add("unset", keyNames(before.Detector, []values.Path{key})...)
		}
	}
	isAboutCopy := func(f finding.Finding) bool { return f.Rule == valuesedit.RuleCopied } // The notes name the real layers.
	applied.Findings = after.Locate(slices.DeleteFunc(applied.Findings, isAboutCopy))
	return placedEdit{after: after, applied: applied, files: files, notes: edited.Notes, overrides: edited.Overrides, readBySet: edited.ReadBySet}, nil
}

// withoutPlace returns an edit that changes no file.
func withoutPlace(a App, applied *valuesedit.Edit, unplaced *unplacedEdit) placedEdit {
	added := &values.Document{Values: assigned(unplaced.changes)}
	a.Layers = append(slices.Clip(a.Layers), Layer{Document: added, Position: added.Position})
	return placedEdit{after: a, applied: applied, files: appFiles{inputs: a.Argo.Inputs()}, unplaced: unplaced}
}

// defaultsSetBy returns what an edit has set in the chart's values.yaml, or nil.
func defaultsSetBy(before, after App) *editedDefaults {
	if after.Defaults.Document == nil {
		return nil
	}
	set := assigned(changedKeys(before.Defaults.Values, after.Defaults.Values))
	if len(set) == 0 {
		return nil
	}
	return &editedDefaults{chart: before.Chart, values: set}
}

// changedFiles returns the files that differ between two stacks of an app.
func changedFiles(before, after *argoapps.Stack) (appFiles, error) {
	files := appFiles{inputs: after.App.Inputs()}
	for _, path := range slices.Sorted(maps.Keys(after.Edited)) {
		old, err := before.Text(path)
		if err != nil {
			return files, err
		}
		edited := file{path: path, before: old, after: after.Edited[path], hasManifests: path == after.App.Pair.After.File}
		if edited.differs() {
			files.owned = append(files.owned, edited)
		}
	}
	return files, nil
}

// changesKey reports whether a layer of an app has another value at a key after an edit.
func changesKey(before, after *argoapps.Stack, key values.Path) bool {
	isSame := func(a, b argoapps.Layer) bool { return !values.Differs(a.Values, b.Values, key) }
	return !slices.EqualFunc(before.Layers, after.Layers, isSame)
}

// changedKeys returns the changes that turn some values into others. A list changes as a whole.
func changedKeys(before, after map[string]any) (changes []argoapps.Change) {
	var last values.Path
	for _, path := range values.Differences(before, after, math.MaxInt) {
		key := itempath.Key(itempath.Of(path))
		if slices.Equal(key, last) { // The differences of one list follow each other.
			continue
		}
		last = key
		for _, leaf := range values.Leaves(values.At(after, key), key) {
			changes = append(changes, argoapps.Change{Key: leaf.Path, Value: leaf.Value})
		}
		emptied := emptiedAbove(after, key)
		isListed := func(c argoapps.Change) bool { return slices.Equal(c.Key, emptied) }
		if emptied != nil && !slices.ContainsFunc(changes, isListed) {
			changes = append(changes, argoapps.Change{Key: emptied, Value: map[string]any{}}) // The map would go with its last key.
		}
	}
	return changes
}

// emptiedAbove returns the key of an empty map that the values have above a key, or nil.
func emptiedAbove(after map[string]any, key values.Path) values.Path {
	for depth := 1; depth < len(key); depth++ {
		if entries, isMap := values.At(after, key[:depth]).(map[string]any); isMap && len(entries) == 0 {
			return key[:depth]
		}
	}
	return nil
}

// checkPlaced returns an error unless the edited files give the templates the wanted values at each changed key, and leave the
// other values as they are.
func checkPlaced(wanted App, placed argoapps.Edit, changes []argoapps.Change) error {
	want, err := wanted.Effective()
	if err != nil {
		return err
	}
	got, err := placed.Release.Chart.Effective(placed.Release.Values)
	if err != nil {
		return err
	}
	earlier := sync.OnceValue(func() map[string]any {
		effective, _ := wanted.Chart.Effective(wanted.stack.Release.Values) // After an error, every key differs.
		return effective
	})
	for _, key := range values.Differences(values.Plain(want), values.Plain(got), math.MaxInt) {
		isChanged := slices.ContainsFunc(changes, func(c argoapps.Change) bool { return key.HasPrefix(c.Key) })
		// Kustomize drops the nulls of the layers that it merges, so an untouched key only has to stay as it was.
		old, _ := values.Lookup(earlier(), key)
		value, _ := values.Lookup(got, key)
		mayDiffer := placed.HasFollowers || phrase.JSON(old) == phrase.JSON(value)
		wantedValue, _ := values.Lookup(want, key)
		isRemoved := values.IsEmpty(value) && values.IsEmpty(wantedValue) // A deleted line does for a null.
		isRetyped := slices.ContainsFunc(placed.Retyped, key.HasPrefix) && unquoted(value) == unquoted(wantedValue)
		if (!isChanged && mayDiffer) || isRemoved || isRetyped {
			continue
		}
		file, _ := placed.Locate(key)
		const format = "%s would not get the requested value, because %s; edit %s by hand"
		return fmt.Errorf(format, wanted.Detector.MaskPath(key), placed.WhyOtherValue(key), cmp.Or(file, "the app's values"))
	}
	return nil
}

// unquoted returns the same text for a number and for the string of its digits.
func unquoted(value any) string { return strings.Trim(phrase.JSON(value), `"`) }
