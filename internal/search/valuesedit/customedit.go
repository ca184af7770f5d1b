// Package valuesedit applies the edits of the commands values and edit to the text of an app's custom file, and to its
// choices of what follows the platform. It validates nothing.
package valuesedit

import (
	"bytes"
	"cmp"
	"context"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/check/overridestate"
	"github.com/kubectl-apl/kubectl-apl/internal/kube/workload"
	"github.com/kubectl-apl/kubectl-apl/internal/model/helmversion"
	"github.com/kubectl-apl/kubectl-apl/internal/model/itempath"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/model/secret"
	"github.com/kubectl-apl/kubectl-apl/internal/render/chart"
	"github.com/kubectl-apl/kubectl-apl/internal/render/valuesinput"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/inventory"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/origin"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/rawvalues"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// Request holds the edits, in the order in which they are made.
type Request struct {
	// Text replaces the whole custom file, unless it is nil.
	Text   []byte
	Rename []Rename
	Unset  []values.Path
	Set    []values.Assignment
	// Remove holds the keys that the templates must not see, whoever sets them.
	Remove []values.Path
	// Restore holds the keys that an undo writes together with their entries in overrides.yaml.
	Restore []overridestate.Restored
	Follow  []values.Path
	Items   []ItemEdit
	Keep    []values.Path
	// Mirrors makes the overrides follow that have an image of the platform or the chart there, also those of earlier edits.
	Mirrors workload.Mirrors

	Helm helmversion.Major
	// File names the text in messages. If it is "", the text is the app's custom file.
	File string
	// Chart has the default lists, whose items an edit can change. It may be nil.
	Chart *chart.Chart
	// Choices and Past are those of the app before the edit. Only Rename, Follow, Items, Mirrors and followed keys need the past.
	Choices overridestate.Choices
	Past    overridestate.Past
	// Managed is the text of the managed file, which leaves out removed keys.
	Managed []byte
}

// Edit is an edited custom file. Its Paths are those of Set and Unset, which hold only what has changed.
type Edit struct {
	origin.Override
	Set, Unset []values.Path
	Choices    overridestate.Choices
	// Removed holds the keys of Request.Remove. Managed is the managed file after the edit.
	Removed []values.Path
	Managed []byte
	// Shown holds the paths of the values to report, which can lead into a list.
	Shown []values.Path
	// Clauses says what the edit does, for the commit message.
	Clauses Clauses
	// Findings says what else it does.
	Findings []finding.Finding
}

// Clause is a verb with the keys that it applies to. Their secrets are masked.
type Clause struct {
	Verb string
	Keys []string
}

// Clauses holds one clause for each verb.
type Clauses []Clause

// Add adds keys to the clause of the verb, and skips the keys that the clause has already. It creates the clause if needed.
func (c *Clauses) Add(verb string, keys ...string) {
	i := slices.IndexFunc(*c, func(other Clause) bool { return other.Verb == verb })
	if i < 0 {
		i = len(*c)
		*c = append(*c, Clause{Verb: verb})
	}
	clause := &(*c)[i]
	for _, key := range keys {
		if !slices.Contains(clause.Keys, key) {
			clause.Keys = append(clause.Keys, key)
		}
	}
}

// Sets reports whether the request names a value to write or to keep, rather than only keys to remove.
func (r Request) Sets() bool { return r.Writes() || len(r.Keep) > 0 }

// Writes reports whether the request can add values to the custom file.
func (r Request) Writes() bool {
	return len(r.Rename)+len(r.Set)+len(r.Remove)+len(r.Restore)+len(r.Follow)+len(r.Items)+len(r.Mirrors) > 0
}

// Paths returns the leaves that the assignments name.
func (r Request) Paths() (paths []values.Path) {
	for _, leaf := range assignedLeaves(r.Set) {
		paths = append(paths, leaf.Path)
	}
	return paths
}

// Keys returns each key that the request can change. If the request replaces the whole file, it returns only the empty path,
// which stands for all keys.
func (r Request) Keys() []values.Path {
	if r.Text != nil {
		return []values.Path{nil}
	}
	keys := slices.Concat(r.Paths(), r.Unset, r.Remove, r.Follow, r.Keep)
	for _, item := range r.Items {
		keys = append(keys, itempath.Key(item.Path))
	}
	for _, restored := range r.Restore {
		keys = append(keys, restored.Key)
	}
	return keys
}

// DependsOn returns the keys of the custom file whose values decide what the request does, apart from the globals and the switches
// of subcharts. It returns only the empty path, which stands for all keys, unless the request just sets values and edits items:
// a removal, for example, also depends on the other keys of its map.
func (r Request) DependsOn() []values.Path {
	otherEdits := len(r.Rename) + len(r.Unset) + len(r.Remove) + len(r.Restore) + len(r.Follow) + len(r.Keep) + len(r.Mirrors)
	if otherEdits > 0 {
		return []values.Path{nil}
	}
	keys := r.Keys()
	for _, a := range r.Set { // A map in --set-json replaces all that is below its name.
		name, _ := values.ParsePath(a.Name) // An invalid path is empty.
		keys = append(keys, itempath.Key(itempath.Of(name)))
	}
	return keys
}

// assignedLeaves returns the leaves that each assignment sets when it is applied to an empty document.
func assignedLeaves(assignments []values.Assignment) (leaves []values.Leaf) {
	for _, a := range assignments {
		applied, err := (&values.Document{}).Set([]values.Assignment{a})
		if err != nil {
			continue // Request.Apply reports this error.
		}
		leaves = append(leaves, values.Leaves(applied.Values, nil)...)
	}
	return leaves
}

// Apply edits the text of an app's custom file. It ignores the app's parsed custom file.
func (r Request) Apply(ctx context.Context, a inventory.App, text []byte) (*Edit, error) {
	e := &editor{
		Edit: &Edit{App: a, Text: text, Choices: r.Choices, Managed: r.Managed}, request: r,
		managed: cmp.Or(a.Managed, &values.Document{}), parser: valuesinput.For(r.Helm), file: cmp.Or(r.File, layout.CustomFile(a.ID)), detector: secret.New(),
	}
	e.App.Custom = nil
	e.cachedMerges = map[string]overridestate.Merged{}
	if err := e.replaceText(); err != nil {
		return nil, err
	}
	for _, rename := range r.Rename {
		if err := e.rename(ctx, rename); err != nil {
			return nil, err
		}
	}
	if err := e.unsetAndSet(); err != nil {
		return nil, err
	}
	for _, key := range r.Remove {
		if err := e.remove(key); err != nil {
			return nil, err
		}
	}
	for _, restored := range r.Restore {
		if err := e.takeBack(restored); err != nil {
			return nil, err
		}
	}
	if err := e.catchUp(ctx, text); err != nil {
		return nil, err
	}
	if err := e.followAndKeep(ctx); err != nil {
		return nil, err
	}
	e.releaseChosenImages()
	if err := e.followAtMirrors(ctx, text); err != nil {
		return nil, err
	}
	e.dropAnsweredNotes()
	if err := e.choose(e.Choices.For(e.App.Custom.Values)); err != nil {
		return nil, err
	}
	if !bytes.Equal(e.Text, text) {
		e.Paths = slices.Concat(e.Set, e.Unset)
	}
	return e.Edit, nil
}

type editor struct {
	*Edit
	request  Request
	managed  *values.Document // It is not nil.
	parser   valuesinput.For
	file     string
	detector *secret.Detector
	// cachedMerges holds the last merge of each key, whose edits a further edit adds to.
	cachedMerges map[string]overridestate.Merged
}

// unsetAndSet applies the request's Unset paths, and then its Set assignments.
func (e *editor) unsetAndSet() error {
	alreadyUnset := len(e.Unset) // Earlier steps, such as a rename, have added their own clauses.
	for _, path := range e.request.Unset {
		if err := e.unset(path); err != nil {
			return err
		}
		if err := e.restore(path); err != nil {
			return err
		}
	}
	assignments := slices.Clone(e.request.Set)
	for i := range assignments {
		if err := e.prepareMap(&assignments[i]); err != nil {
			return err
		}
	}
	assignments, err := e.prepareLists(assignments, e.request.Chart)
	if err != nil {
		return err
	}
	if err := e.set(assignments); err != nil {
		return err
	}
	for _, path := range e.Unset[alreadyUnset:] {
		e.Clauses.Add("unset", e.name(path))
	}
	return nil
}

// followAndKeep applies the request's Follow, Items and Keep. These are the edits that also change overrides.yaml.
func (e *editor) followAndKeep(ctx context.Context) (err error) {
	text := e.Text
	for _, path := range e.request.Follow {
		if err := e.follow(ctx, path); err != nil {
			return err
		}
	}
	for edits := e.request.Items; len(edits) > 0; { // Each round applies all edits of one key.
		key := itempath.Key(edits[0].Path)
		var editsOfKey, rest []ItemEdit
		for _, edit := range edits {
			if itempath.Key(edit.Path).Compare(key) == 0 {
				editsOfKey = append(editsOfKey, edit)
			} else {
				rest = append(rest, edit)
			}
		}
		if err := e.editItems(ctx, key, editsOfKey); err != nil {
			return err
		}
		edits = rest
	}
	for _, path := range e.request.Keep {
		if err := e.keep(path); err != nil {
			return err
		}
	}
	if !bytes.Equal(text, e.Text) {
		e.App.Custom, err = e.parser.Parse(e.file, e.Text)
	}
	return err
}

// dropAnsweredNotes drops the note about a copied value for each key that now follows or is kept.
func (e *editor) dropAnsweredNotes() {
	e.Findings = slices.DeleteFunc(e.Findings, func(f finding.Finding) bool {
		key, _ := values.ParsePath(f.Path) // A finding has a valid path.
		return f.Rule == RuleCopied && e.Choices.Answers(key, e.managed.Values)
	})
}

// unset removes a path from the text of the custom file. It adds the path to e.Unset only if the file had it.
func (e *editor) unset(path values.Path) error {
	doc, err := e.parser.Parse(e.file, e.Text)
	if err != nil {
		return err
	}
	if _, found := values.Lookup(doc.Values, path); found {
		e.Unset = append(e.Unset, path)
	}
	e.Text, err = rawvalues.Remove(doc, e.Text, path)
	return err
}

// prepareMap makes a map in --set-json act as if it were written in the custom file: the map replaces the overrides below
// its path, and is merged over the managed values. Helm's flag would drop the managed values too, which no values file can
// do. So prepareMap adds the managed values to a.Value, and unsets the overrides that the map does not keep.
func (e *editor) prepareMap(a *values.Assignment) error {
	var wanted map[string]any
	isMap := a.JSON && values.NewJSONDecoder(strings.NewReader(a.Value)).Decode(&wanted) == nil && wanted != nil
	path, _ := values.ParsePath(a.Name) // An invalid path is empty, and is left to Helm.
	if !isMap || len(path) == 0 || slices.ContainsFunc(path, func(s values.Step) bool { return s.IsIndex }) {
		return nil
	}
	if e.App.Managed != nil {
		managed, _ := values.Lookup(e.App.Managed.Values, path)
		below, _ := managed.(map[string]any)
		a.Value = phrase.JSON(values.Merge(below, wanted))
	}
	doc, err := e.parser.Parse(e.file, e.Text)
	if err != nil {
		return err
	}
	current, _ := values.Lookup(doc.Values, path)
	for _, leaf := range values.Leaves(current, nil) {
		value, stays := values.Lookup(wanted, leaf.Path)
		_, isNewValueMap := value.(map[string]any)
		becomesOtherMap := isNewValueMap && !values.Equal(value, leaf.Value)
		if stays && !becomesOtherMap {
			continue
		}
		if err := e.unset(slices.Concat(path, leaf.Path)); err != nil {
			return err
		}
	}
	return nil
}

// set applies the assignments, if there are any, and parses the result.
func (e *editor) set(assignments []values.Assignment) (err error) {
	if len(assignments) == 0 {
		e.App.Custom, err = e.parser.Parse(e.file, e.Text)
		return err
	}
	text := e.Text
	if e.request.Helm.Is4() && len(text) > 0 && !bytes.HasSuffix(text, []byte("\n")) {
		text = append(slices.Clip(text), '\n') // Helm 4 adds a final newline before parsing.
	}
	result, err := origin.Set(e.App, e.file, text, assignments)
	if opening := e.openEmptyKeys(err, assignments); opening != nil {
		result, err = origin.Set(e.App, e.file, text, append(opening, assignments...))
	}
	if err != nil {
		return e.explain(err, assignments)
	}
	e.App = result.App
	if len(result.Paths) == 0 {
		return nil
	}
	e.Text = result.Text
	e.Set = append(e.Set, result.Paths...)     // The keys that are written.
	e.Shown = append(e.Shown, result.Paths...) // The keys that the report shows.
	for _, path := range result.Paths {
		e.Clauses.Add(string(Set), e.name(path)) // For the commit message.
	}
	e.afterSet(text, result.Paths, assignments)
	return nil
}
