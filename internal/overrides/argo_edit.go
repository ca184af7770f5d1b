package overrides

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"math"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/overrides/argoapps"
	"github.com/kubectl-apl/kubectl-apl/internal/overrides/customedit"
	"github.com/kubectl-apl/kubectl-apl/internal/overrides/itempath"
	"github.com/kubectl-apl/kubectl-apl/internal/overrides/merge"
	"github.com/kubectl-apl/kubectl-apl/internal/redact/mask"
	"github.com/kubectl-apl/kubectl-apl/internal/tree"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// This file edits an app of an Argo CD repository that is no values repo. The edit is made and checked on the app's merged
// values. Package argoapps then writes each changed key to a layer, and the app is loaded again from those texts.

// NoPlace describes an edit that no layer of the app can take. Secrets are masked.
type NoPlace struct {
	// Reason says why, as in "config/all.yaml sets replicas, and other apps read it".
	Reason string `json:"reason"`
	// Values has the YAML to add, and Remove the keys to take out.
	Values string   `json:"values,omitempty"`
	Remove []string `json:"remove,omitempty"`
	// Places holds the places that could have the values, lowest precedence first.
	Places []argoapps.Place `json:"places"`
}

// editStack is like edit for an app that has a stack. The earlier apps of the same command have edited some files already.
func (r Repo) editStack(ctx context.Context, a App, request EditRequest, earlier map[string][]byte) (*EditResult, error) {
	start := a.stack
	var err error
	if a.argo.IsChart() {
		start, err = start.WithFiles(ctx, earlier)
	}
	if err != nil {
		return nil, err
	}
	unset, errUnset := start.Unset(ctx, request.Unset, r.File)
	if errUnset != nil {
		unset.Stack = start
	}
	edited, err := editMerged(ctx, a.withStack(unset.Stack), request)
	if err != nil {
		return nil, err
	}
	edited.before, err = a.withStack(start).merged()
	if err != nil {
		return nil, err
	}
	edited.hidden = edited.hidden.with(hiderBeforeEdit(ctx, edited.before, customedit.Request{Unset: request.Unset}).texts)
	if edited.Change.Refused {
		return edited, edited.describeStack(start, start, request.Unset)
	}

	changes := changedKeys(unset.Release.Values, edited.after.Supplied())
	placed, err := unset, errUnset
	if errUnset == nil {
		placed, err = unset.Set(ctx, changes, r.File)
	}
	if noPlace, isNoPlace := errors.AsType[argoapps.NoPlaceError](err); isNoPlace {
		edited.refuseWithoutPlace(noPlace, changes, request.Unset)
		return edited, edited.describeStack(start, start, nil)
	}
	if err != nil {
		return nil, err
	}
	if err := checkPlaced(edited.after, placed.Stack); err != nil {
		return nil, err
	}
	edited.Notes = placed.Notes
	for _, key := range request.Unset {
		if changesKey(start, unset.Stack, key) {
			edited.clauses = append(edited.clauses, customedit.Clause{Verb: "unset", Keys: keyNames(a.Detector, []values.Path{key})})
		}
	}
	return edited, edited.describeStack(start, placed.Stack, request.Unset)
}

// editMerged makes and checks all edits of a request but its Unset, on the merged values of an app.
func editMerged(ctx context.Context, a App, request EditRequest) (*EditResult, error) {
	merged, err := a.merged()
	if err != nil {
		return nil, err
	}
	request.Unset = nil
	edited, err := edit(ctx, merged, request)
	if inMerged, hasPlace := errors.AsType[*values.Error](err); hasPlace && inMerged.Name == mergedFile {
		return nil, errors.New(inMerged.Message) // No file has that line.
	}
	return edited, err
}

// changesKey reports whether a layer of an app has another value at a key after an edit.
func changesKey(before, after *argoapps.Stack, key values.Path) bool {
	isSame := func(a, b argoapps.Layer) bool { return !tree.Differs(a.Values, b.Values, key) }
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
		for _, leaf := range values.Leaves(tree.At(after, key), key) {
			changes = append(changes, argoapps.Change{Key: leaf.Path, Value: leaf.Value})
		}
	}
	return changes
}

// checkPlaced returns an error unless the edited files give the templates exactly the values that were checked.
func checkPlaced(checked App, placed *argoapps.Stack) error {
	wanted, err := checked.Effective()
	if err != nil {
		return err
	}
	got, err := placed.Release.Chart.Effective(placed.Release.Values)
	if err != nil {
		return err
	}
	differences := values.Differences(values.Plain(wanted), values.Plain(got), 1)
	if len(differences) == 0 {
		return nil
	}
	file, _ := placed.Locate(differences[0])
	return fmt.Errorf("%s would get another value than the wanted one, as after a $ in a parameter or in a second YAML document; edit %s by hand",
		checked.Detector.MaskPath(differences[0]), cmp.Or(file, "the app's values"))
}

// refuseWithoutPlace refuses the edit, and describes what a person has to write, and where.
func (e *EditResult) refuseWithoutPlace(cause argoapps.NoPlaceError, changes []argoapps.Change, unset []values.Path) {
	e.Change.Refused = true
	e.NewSecrets = nil
	e.NoPlace = &NoPlace{Reason: cause.Error(), Places: cause.Places, Remove: keyNames(e.after.Detector, unset)}
	if decides := cause.Decides; decides != nil {
		why := cmp.Or(decides.Obstacle, "no later place can take the edit")
		if decides.IsShared() {
			why = "other apps read it"
		}
		e.NoPlace.Reason = fmt.Sprintf("%s sets %s, and %s", decides, e.hidden.path(itempath.Of(cause.Key)), why)
	}
	added := map[string]any{}
	for _, c := range changes {
		if merge.IsAbsent(c.Value) {
			e.NoPlace.Remove = append(e.NoPlace.Remove, e.hidden.path(itempath.Of(c.Key)))
		} else {
			values.Put(added, c.Key, c.Value)
		}
	}
	if len(added) == 0 {
		return
	}
	masker := mask.New(e.after.Detector, e.after.Supplied())
	masker.AddTexts(e.hidden.texts)
	masked, _ := masker.Tree(nil, added).(map[string]any)
	text, _ := values.Marshal(masked) // The merged layer has had these values as YAML.
	e.NoPlace.Values = string(text)
}

// describeStack replaces what the result says about the merged values by the files, lines and origins of the real layers.
func (e *EditResult) describeStack(before, after *argoapps.Stack, unset []values.Path) error {
	e.placed = after
	e.files = appFiles{inputs: after.App.Inputs()}
	for _, path := range slices.Sorted(maps.Keys(after.Edited)) {
		old, err := before.Text(path)
		if err != nil {
			return err
		}
		edited := file{path: path, before: old, after: after.Edited[path], hasManifests: path == after.App.Pair.After.File}
		if edited.differs() {
			e.files.owned = append(e.files.owned, edited)
		}
	}
	e.Changes = e.changesAnyFile()

	change := e.Change
	report, err := trace(e.before.withStack(after), e.hidden, nil)
	if err != nil {
		return err
	}
	if change.Refused { // The layers do not have the new values.
		report.Below()
	}
	report.Below(slices.Concat(e.shownKeys, unset)...)
	report.Unknown = e.Unknown
	locateKeys(report.Unknown, after)
	e.Report = report
	e.Change = change

	change.File = e.files.editable().path
	change.Lines = changedLines(e.files.editable(), e.hidden)
	for _, f := range e.files.owned[min(1, len(e.files.owned)):] {
		e.OtherFiles = append(e.OtherFiles, EditedFile{File: f.path, Lines: changedLines(f, e.hidden)})
	}
	change.Findings = slices.DeleteFunc(change.Findings, func(f finding.Finding) bool { return f.Rule == customedit.RuleCopied })
	e.locate(change.Findings)
	return nil
}

// locate gives each finding about the merged values the file and the line of the layer that has its key.
func (e *EditResult) locate(found []finding.Finding) {
	for i := range found {
		f := &found[i]
		if f.File != mergedFile {
			continue
		}
		f.App = e.App
		f.File, f.Line, f.Column = e.Change.File, 0, 0
		key, _ := values.ParsePath(f.Path) // A path that is cut or masked names no key.
		if len(key) > 0 && e.changesAnyFile() {
			f.File, f.Line = e.placed.Locate(key)
		}
	}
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
