// Package customedit applies --unset and the --set flags to the text of an app's custom file. It validates nothing.
package customedit

import (
	"bytes"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/helm"
	"github.com/kubectl-apl/kubectl-apl/internal/helm/valuesinput"
	"github.com/kubectl-apl/kubectl-apl/internal/platform/rawvalues"
	"github.com/kubectl-apl/kubectl-apl/internal/text/jsonnum"
	"github.com/kubectl-apl/kubectl-apl/internal/text/phrase"
	"github.com/kubectl-apl/kubectl-apl/pkg/chart"
	"github.com/kubectl-apl/kubectl-apl/pkg/inventory"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
	"github.com/kubectl-apl/kubectl-apl/pkg/origin"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// Request holds the keys to remove, and the assignments that follow.
type Request struct {
	Unset []values.Path
	Set   []values.Assignment
	Helm  helm.Major
	// Chart has the default lists, whose items an assignment can change. It may be nil.
	Chart *chart.Chart
}

// Edit is an edited custom file. Its Paths are those of Set and Unset, which hold only what has changed.
type Edit struct {
	origin.Override
	Set, Unset []values.Path
}

// Paths returns the leaves that the assignments name.
func (r Request) Paths() (paths []values.Path) {
	for _, leaf := range assignedLeaves(r.Set) {
		paths = append(paths, leaf.Path)
	}
	return paths
}

// assignedLeaves returns what each assignment sets when there are no other values.
func assignedLeaves(assignments []values.Assignment) (leaves []values.Leaf) {
	for _, a := range assignments {
		applied, err := (&values.Document{}).Set([]values.Assignment{a})
		if err != nil {
			continue // Apply returns it.
		}
		leaves = append(leaves, values.Leaves(applied.Values, nil)...)
	}
	return leaves
}

// Apply edits the text of an app's custom file. It ignores the app's parsed custom file.
func (r Request) Apply(a inventory.App, text []byte) (*Edit, error) {
	e := &editor{Edit: &Edit{Override: origin.Override{App: a, Text: text}}, parser: valuesinput.For(r.Helm), file: layout.CustomFile(a.ID)}
	e.App.Custom = nil
	for _, path := range r.Unset {
		if err := e.unset(path); err != nil {
			return nil, err
		}
	}
	assignments := slices.Clone(r.Set)
	for i := range assignments {
		if err := e.prepareMap(&assignments[i]); err != nil {
			return nil, err
		}
	}
	assignments, err := e.prepareLists(assignments, r.Chart)
	if err != nil {
		return nil, err
	}
	if err := e.set(assignments, r.Helm); err != nil {
		return nil, err
	}
	if !bytes.Equal(e.Text, text) {
		e.Paths = slices.Concat(e.Set, e.Unset)
	}
	return e.Edit, nil
}

type editor struct {
	*Edit
	parser valuesinput.For
	file   string
}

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

// prepareMap makes a map in --set-json act as it would in the custom file: it replaces the overrides below its path,
// and is merged over the managed values. Helm's flag would drop those too, which no values file can do.
func (e *editor) prepareMap(a *values.Assignment) error {
	var wanted map[string]any
	isMap := a.JSON && jsonnum.NewDecoder(strings.NewReader(a.Value)).Decode(&wanted) == nil && wanted != nil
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
		if _, becomesMap := value.(map[string]any); stays && (!becomesMap || values.Equal(value, leaf.Value)) {
			continue
		}
		if err := e.unset(slices.Concat(path, leaf.Path)); err != nil {
			return err
		}
	}
	return nil
}

// set applies the assignments, if there are any, and parses the result.
func (e *editor) set(assignments []values.Assignment, major helm.Major) (err error) {
	if len(assignments) == 0 {
		e.App.Custom, err = e.parser.Parse(e.file, e.Text)
		return err
	}
	text := e.Text
	if major.Is4() && len(text) > 0 && !bytes.HasSuffix(text, []byte("\n")) {
		text = append(slices.Clip(text), '\n') // Helm 4 adds a final newline before parsing.
	}
	result, err := origin.Set(e.App, e.file, text, assignments)
	if err != nil {
		return e.explain(err, assignments)
	}
	e.App = result.App
	e.Set = result.Paths
	if len(e.Set) > 0 {
		e.Text = result.Text
	}
	return nil
}
