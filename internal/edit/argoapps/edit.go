package argoapps

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/search/linesearch"
	"github.com/kubectl-apl/kubectl-apl/pkg/treediff"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// Change gives a key a value: a scalar, a whole list or an empty map. treediff.Absent removes the key from all layers.
type Change struct {
	Key   values.Path
	Value any
}

// NoPlaceError means that no layer can take a change.
type NoPlaceError struct {
	Key values.Path
	// Decides is the place that has the last word on the key, or nil if no layer sets it.
	Decides *Place
	// Places holds the places from there on, lowest precedence first.
	Places []Place
}

// Nameable returns the places that --file can give the change to, the likeliest first: value files before the chart's values.yaml
// and the Application, then the one with the fewest readers, then the one that sets the key, and then the last.
func (e NoPlaceError) Nameable() []Place {
	isOtherPlace := func(p Place) int {
		if e.Decides != nil && p.String() == e.Decides.String() {
			return 0
		}
		return 1
	}
	rank := func(p Place) int {
		return slices.Index([]placeKind{valueFile, chartDefaults, inlineValues, newValuesObject}, p.kind)
	}
	places := group.Where(e.Places, func(p Place) bool { return p.CanBeNamed() && (p.kind != parameters || isOtherPlace(p) == 0) })
	slices.Reverse(places)
	slices.SortStableFunc(places, func(a, b Place) int {
		return cmp.Or(rank(a)-rank(b), len(a.Apps)-len(b.Apps), isOtherPlace(a)-isOtherPlace(b))
	})
	return places
}

func (NoPlaceError) Error() string {
	return "no file that is specific to this app can be edited for this change"
}

// Edit is a stack after some changes.
type Edit struct {
	*Stack
	// Notes holds sentences about what the changes do besides.
	Notes []string
	// HasFollowers is true if further keys have changed, because they share an anchor or a generator's value with an edited one.
	HasFollowers bool
	// Retyped holds the keys that the template of an ApplicationSet or a parent chart makes a number in place of a string, or the reverse.
	Retyped []values.Path
	// ReadBySet holds the edited keys of a value file from which the app's ApplicationSet now generates another Application.
	ReadBySet []values.Path
	Overrides Overrides
}

// editor collects the texts of the files that an edit of a stack changes.
type editor struct {
	*Stack
	scope Scope
	// changes holds what each layer is to get, by the layer's index.
	changes map[int][]Change
	// generated is the stack with the edits of generators, which are made at once.
	generated *Stack
	// editedOrigins holds the lines of the parent chart's files that have got a change.
	editedOrigins []keyOrigin
	retyped       []values.Path
	readBySet     []values.Path
	notes         []string
	hasFollowers  bool
	// sources has an entry for each changed key that a layer sets. The defaults of a chart's own templates do not count.
	sources []linesearch.Source
}

func (s *Stack) newEditor(scope Scope) (*editor, error) {
	named := scope.File
	if doubt := s.App.Pair.After.DoubtOfRepo(); doubt != nil && named == "" { // The edit would pass over the app's own files.
		return nil, doubt
	}
	hasFile := func(l Layer) bool { return l.Place.File == named }
	if named == "" || slices.ContainsFunc(s.Layers, hasFile) || slices.Contains(s.App.GeneratorFiles(), named) {
		return s.editorFor(scope), nil
	}
	var files []string
	for _, place := range s.layerPlaces() {
		if place.CanBeNamed() && !slices.Contains(files, place.File) {
			files = append(files, place.File)
		}
	}
	if files == nil {
		return nil, fmt.Errorf("--file %s is not a value file of %s, which has none in this repository; leave out --file", named, s.App.Name)
	}
	return nil, fmt.Errorf("--file %s is not a value file of %s; name one of %s", named, s.App.Name, phrase.List(files, maxNamed))
}

func (s *Stack) editorFor(scope Scope) *editor {
	return &editor{Stack: s, generated: s, scope: scope, changes: map[int][]Change{}}
}

// Set returns the stack with each change written to the layer that takes it. If the user has named a file, only its layers
// take changes, even if other apps read it. The error is a NoPlaceError if a change has no such layer.
func (s *Stack) Set(ctx context.Context, changes []Change, scope Scope) (Edit, error) {
	e, err := s.newEditor(scope)
	if err != nil {
		return Edit{}, err
	}
	for _, c := range changes {
		if err := e.set(ctx, c); err != nil {
			return Edit{}, err
		}
	}
	return e.apply(ctx)
}

// FileToName returns the file that --file has to name for a change, or "" if the app's own files take the change. It reports
// false if no file can take it. The generator is the result of GeneratorOf for the key.
func (s *Stack) FileToName(ctx context.Context, c Change, generator *Place) (file string, hasPlace bool) {
	switch {
	case generator == nil:
	case Scope{}.mayWrite(*generator):
		return "", true
	case generator.CanBeNamed():
		return generator.File, true
	}
	e := &editor{Stack: s}
	chosen, highest, err := e.choose(c, len(e.Layers))
	if err == nil && chosen >= 0 {
		return "", true
	}
	if err == nil && generator == nil && s.isPassedByParent(highest) {
		err = s.editorFor(Scope{}).addInParent(ctx, Change{Key: c.Key, Value: s.otherValueAt(c.Key)}, highest)
		if err == nil {
			return "", true
		}
	}
	refusal, isRefused := errors.AsType[NoPlaceError](err)
	if !isRefused {
		refusal = e.noPlace(c.Key, highest)
	}
	places := refusal.Nameable()
	if len(places) == 0 {
		return "", false
	}
	return places[0].File, true
}

// Unset returns the stack with each key removed from the highest layer that has it, or from the named file. A lower layer
// then decides the key. The chart's defaults stay, unless they are the app's overrides.
func (s *Stack) Unset(ctx context.Context, keys []values.Path, scope Scope) (Edit, error) {
	e, err := s.newEditor(scope)
	if err != nil {
		return Edit{}, err
	}
	for _, key := range keys {
		for i, layer := range slices.Backward(s.Layers) {
			_, isSet := values.Lookup(layer.Values, key)
			isOtherFile := scope.File != "" && !scope.mayWrite(layer.Place) && !s.isMadeFrom(layer, scope.File)
			isLowerOverride := layer.Place.IsLower() && s.isOverrideInDefaults(key)
			isDefault := e.isOnlyDefault(layer, key, scope.mayWrite) && !isLowerOverride
			if !isSet || isOtherFile || isDefault {
				continue
			}
			unset := e.removeFrom
			if s.isMadeByParent(layer) {
				unset = e.unsetInParent
			}
			if err := unset(ctx, i, key); err != nil {
				return Edit{}, err
			}
			break
		}
	}
	return e.apply(ctx)
}

// RemoveFromChart returns the stack without some keys in the chart's values.yaml, as far as they are the app's overrides. A
// null in a later layer need not do, because Helm can pass that on to a dependency. Call CheckRemoval before writing the result.
func (s *Stack) RemoveFromChart(ctx context.Context, keys []values.Path, scope Scope) (Edit, error) {
	e := s.editorFor(scope)
	lowest := s.Layers[0]
	for _, key := range keys {
		_, isSet := values.Lookup(lowest.Values, key)
		isEditable := isSet && lowest.IsDefaults() && !e.isOnlyDefault(lowest, key, scope.mayWrite)
		if isEditable || s.onlyChartRemoves(key) {
			e.changes[0] = append(e.changes[0], Change{Key: key, Value: treediff.Absent{}})
		}
	}
	return e.apply(ctx)
}

// CheckRemoval returns a NoPlaceError if RemoveFromChart changes a values.yaml that may not be written.
func (s *Stack) CheckRemoval(keys []values.Path, scope Scope) error {
	for _, key := range keys {
		if chart := s.Layers[0].Place; !scope.mayWrite(chart) && s.onlyChartRemoves(key) {
			return NoPlaceError{Key: key, Decides: &chart, Places: []Place{chart}}
		}
	}
	return nil
}

// onlyChartRemoves reports whether the chart's values.yaml in this repository has a key that a later null does not remove.
func (s *Stack) onlyChartRemoves(key values.Path) bool {
	lowest := s.Layers[0]
	if _, isSet := values.Lookup(lowest.Values, key); !isSet || !lowest.IsDefaults() || lowest.Place.Obstacle != "" {
		return false
	}
	effective, _ := s.Release.Chart.Effective(values.With(s.Release.Values, key, nil)) // The checks of the edit report this error.
	_, stays := values.Lookup(effective, key)
	return stays && s.isOverrideInDefaults(key)
}

// holdsDefaults reports whether a layer is the chart's values.yaml, which an Application can also name as a value file.
func (s *Stack) holdsDefaults(layer Layer) bool {
	return s.Layers[0].IsDefaults() && layer.Place.File == s.Layers[0].Place.File
}

// set gives a change to the layer that takes it.
func (e *editor) set(ctx context.Context, c Change) error {
	if treediff.IsAbsent(c.Value) {
		return e.remove(ctx, c.Key)
	}
	chosen, highest, err := e.choose(c, len(e.Layers))
	switch {
	case err != nil:
		return err
	case chosen < 0 && e.isPassedByParent(highest):
		return e.setInParent(ctx, c, highest)
	case chosen < 0 && highest >= 0 && e.Layers[highest].Place.isTemplate:
		return e.setInGenerator(ctx, c, highest)
	case chosen < 0:
		return e.noPlace(c.Key, highest)
	}
	e.noteSource(c.Key, chosen, highest)
	if c.Value == nil {
		return e.setNull(c, chosen)
	}
	e.noteCopy(c, chosen, highest)
	return e.give(chosen, c)
}

// remove takes a key out of each layer of user-supplied values that has it.
func (e *editor) remove(ctx context.Context, key values.Path) error {
	for i, layer := range e.Layers {
		if _, isSet := values.Lookup(layer.Values, key); !isSet || layer.IsDefaults() {
			continue
		}
		e.noteSource(key, i, i)
		if err := e.removeFrom(ctx, i, key); err != nil {
			return err
		}
	}
	return nil
}

// removeFrom takes a key out of a layer, or out of the values from which the parent chart makes that layer.
func (e *editor) removeFrom(ctx context.Context, layer int, key values.Path) error {
	if e.isMadeByParent(e.Layers[layer]) {
		return e.removeInParent(ctx, layer, key)
	}
	return e.give(layer, Change{Key: key, Value: treediff.Absent{}})
}

// give records a change for a layer, or returns a NoPlaceError if the layer cannot take it.
func (e *editor) give(layer int, c Change) error {
	if !e.canTake(layer, c, e.scope.mayWrite) {
		return e.noPlace(c.Key, layer)
	}
	if err := e.checkLaterDocuments(layer, c.Key); err != nil {
		return err
	}
	e.changes[layer] = append(e.changes[layer], c)
	for _, later := range e.Layers[layer+1:] {
		if later.Place.Obstacle == isEncrypted {
			e.note(later.File + " has higher precedence and is encrypted, so it may override the edit.")
		}
	}
	return nil
}

// checkLaterDocuments returns a NoPlaceError if a value file from a layer on sets a key after its first YAML document. Helm 3
// reads only the first document, and Helm 4 all.
func (e *editor) checkLaterDocuments(from int, key values.Path) error {
	for i, layer := range e.Layers[from:] {
		if layer.Place.kind != valueFile || !layer.Place.IsPlainText() {
			continue
		}
		text, _ := e.Text(layer.File) // The app has been loaded from it.
		if line := values.LineInLaterDocument(layer.File, text, key); line > 0 {
			refusal := e.noPlace(key, from+i)
			refusal.Places = refusal.Places[:1]
			refusal.Places[0].Obstacle = fmt.Sprintf("Helm 4 takes the key from line %d, in a later YAML document that Helm 3 does not read; merge the documents", line)
			refusal.Decides = &refusal.Places[0]
			return refusal
		}
	}
	return nil
}

// noteSource records the highest layer that sets a key, which the chosen layer overrides unless it is the same.
func (e *editor) noteSource(key values.Path, chosen, highest int) {
	if highest < 0 {
		return
	}
	layer := e.Layers[highest]
	if layer.IsDefaults() && !e.isOverrideInDefaults(key) {
		return
	}
	e.sources = append(e.sources, linesearch.Source{File: layer.File, Line: layer.Line(key), IsOverridden: chosen != highest})
}

// noteCopy says so if a change replaces a list that a lower layer, or a chart of another repo, has items in.
func (e *editor) noteCopy(c Change, chosen, highest int) {
	if _, isList := c.Value.([]any); !isList || chosen == highest {
		return
	}
	effective, _ := e.Release.Chart.Effective(e.Release.Values) // The checks of the edit report this error.
	if items, _ := values.At(effective, c.Key).([]any); len(items) == 0 {
		return
	}
	owner := "the chart"
	if highest >= 0 {
		owner = e.Layers[highest].Place.String()
	}
	key := e.App.index.Request.Detector.MaskPath(c.Key)
	e.note(fmt.Sprintf("Helm does not merge lists, so %s now replaces the list of %s. Later changes to that list will have no effect.", key, owner))
}

func (e *editor) note(text string) {
	if !slices.Contains(e.notes, text) {
		e.notes = append(e.notes, text)
	}
}

func (e *editor) noPlace(key values.Path, decides int) NoPlaceError {
	err := NoPlaceError{Key: key, Places: e.layerPlaces()[max(decides, 0):]}
	if decides >= 0 {
		err.Decides = &e.Layers[decides].Place
	}
	return err
}

func (s *Stack) layerPlaces() (places []Place) {
	for _, layer := range s.Layers {
		places = append(places, layer.Place)
	}
	return places
}

// apply edits the texts of the layers that get changes, and loads the app from them.
func (e *editor) apply(ctx context.Context) (Edit, error) {
	if len(e.changes) == 0 && e.generated == e.Stack {
		return Edit{Stack: e.Stack}, nil
	}
	texts := map[string][]byte{}
	maps.Copy(texts, e.generated.Edited)
	for _, i := range slices.Sorted(maps.Keys(e.changes)) {
		place := e.placeToWrite(i)
		text, isEdited := texts[place.File]
		var err error
		if !isEdited {
			text, err = e.Text(place.File)
		}
		if err != nil {
			return Edit{}, err
		}
		texts[place.File], err = e.editText(place, text, e.changes[i])
		if err != nil {
			return Edit{}, err
		}
	}
	if err := e.followGeneratorFiles(ctx, texts); err != nil {
		return Edit{}, err
	}
	edited, err := e.WithFiles(ctx, texts)
	if err != nil {
		return Edit{}, err
	}
	edited = edited.withOrigins(slices.Concat(e.origins, e.editedOrigins))
	overrides := e.scope.overridesOf(e.sources, e.placeIn)
	return Edit{Stack: edited, Notes: e.notes, HasFollowers: e.hasFollowers, Retyped: e.retyped, ReadBySet: e.readBySet, Overrides: overrides}, nil
}

// placeIn returns the place of the first layer that a file has. The file must be that of a layer.
func (s *Stack) placeIn(file string) Place {
	return s.Layers[slices.IndexFunc(s.Layers, func(l Layer) bool { return l.File == file })].Place
}
