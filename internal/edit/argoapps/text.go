package argoapps

import (
	"bytes"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/internal/model/anchors"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/itempath"
	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/model/stream"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/graph"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/rendered"
	"github.com/kubectl-apl/kubectl-apl/internal/render"
	"github.com/kubectl-apl/kubectl-apl/internal/search/valuesedit"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/rawvalues"
	"github.com/kubectl-apl/kubectl-apl/pkg/treediff"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
	"github.com/kubectl-apl/kubectl-apl/pkg/yamltext"
)

// editText returns the text of a place's file with some changes. All other lines stay as they are.
func (e *editor) editText(place Place, text []byte, changes []Change) ([]byte, error) {
	if place.Field == "" {
		return e.editValues(place.File, text, nil, changes)
	}
	if place.Field == render.FieldValuesInline {
		return e.editValues(place.File, text, e.chart.InlinePath(), changes)
	}
	_, number := e.App.Pair.After.Written()
	found, err := findManifest(place.File, text, number)
	if err != nil {
		return nil, err
	}
	// Blank lines in place of the earlier documents give an error the line that it has in the file.
	padding := bytes.Repeat([]byte("\n"), bytes.Count(text[:found.start], []byte("\n")))
	if bytes.Contains(text, []byte("\r\n")) {
		padding = bytes.ReplaceAll(padding, []byte("\n"), []byte("\r\n"))
	}
	field := slices.Concat(found.at, graph.PathOf(e.chart.In.Source.Source), values.PathOf("helm", place.Field))
	edited, err := e.editField(place, slices.Concat(padding, text[found.start:found.end]), field, changes)
	if err != nil {
		return nil, err
	}
	return slices.Concat(text[:found.start], bytes.TrimPrefix(edited, padding), text[found.end:]), nil
}

// manifestText is the document of a file that has an Application.
type manifestText struct {
	// start and end are offsets in the file.
	start, end int
	// at is the path of the Application in the document, which can be a List.
	at values.Path
}

// findManifest finds an Application by its number among the Applications and sets of a file.
func findManifest(file string, text []byte, number int) (manifestText, error) {
	documents := stream.New(file, bytes.NewReader(text), 2*len(text)+1)
	var manifests []manifestText
	for end := 0; len(manifests) <= number; {
		doc, err := documents.Next()
		skipped := bytes.Index(text[end:], bytes.TrimSuffix(doc.Text, []byte("\n"))) // The reader ends the last line.
		if err != nil || skipped < 0 {
			return manifestText{}, fmt.Errorf("%s: the Application cannot be edited in this file; save it as UTF-8, or edit it by hand", file)
		}
		start := end + skipped
		end = min(start+len(doc.Text), len(text))
		object, err := doc.Decode()
		if err != nil {
			return manifestText{}, err
		}
		if object == nil {
			continue
		}
		add := func(item stream.Item) error {
			if graph.Declare(item.Object, file, item.Line) != nil {
				manifests = append(manifests, manifestText{start: start, end: end, at: slices.Clone(item.At)})
			}
			return nil
		}
		_ = doc.Objects(object, add, func(*values.Error) error { return nil }) // Neither callback fails.
	}
	return manifests[number], nil
}

// editField returns a YAML document with changes of the values in a field of an Application's Helm options.
func (e *editor) editField(place Place, document []byte, field values.Path, changes []Change) ([]byte, error) {
	parsed, err := values.Parse(place.File, document)
	if err != nil {
		return nil, err
	}
	if place.Field == render.FieldValuesObject {
		return e.editValuesObject(parsed, document, field, changes)
	}
	old := values.At(parsed.Values, field)
	if place.Field == render.FieldParameters {
		return e.editValues(place.File, document, nil, []Change{{Key: field, Value: withParameters(old, changes)}})
	}
	inline, _ := old.(string)
	block, err := e.editBlock(place.String(), inline, changes)
	if err != nil {
		return nil, err
	}
	if block == "" {
		return e.editValues(place.File, document, nil, []Change{{Key: field, Value: treediff.Absent{}}})
	}
	edited, err := e.editValues(place.File, document, nil, []Change{{Key: field, Value: block}})
	if err != nil {
		return nil, err
	}
	return yamltext.WithUnchangedLinesOf(document, edited), nil
}

// editBlock returns a string of YAML with some changes.
func (e *editor) editBlock(name, block string, changes []Change) (string, error) {
	edited, err := e.editValues(name, []byte(block), nil, changes)
	if block != "" && !strings.HasSuffix(block, "\n") { // The block keeps its indicator, as in "values: |-".
		edited = bytes.TrimSuffix(edited, []byte("\n"))
	}
	return string(edited), err
}

// editValuesObject is editField for helm.valuesObject. If that hides helm.values, it stays as {} when it loses its last key,
// because Argo CD would otherwise start to read those values.
func (e *editor) editValuesObject(parsed *values.Document, document []byte, field values.Path, changes []Change) ([]byte, error) {
	edited, err := e.editValues(parsed.Name, document, field, changes)
	helm := values.At(parsed.Values, field[:len(field)-1])
	if err != nil || kubefields.NestedString(helm, render.FieldValues) == "" {
		return edited, err
	}
	after, err := values.Parse(parsed.Name, edited)
	if err != nil {
		return nil, err
	}
	if kubefields.NestedMap(values.At(after.Values, field)) != nil {
		return edited, nil
	}
	return e.editValues(parsed.Name, edited, nil, []Change{{Key: field, Value: map[string]any{}}})
}

// editValues returns a YAML document with changes of the values below a path.
func (e *editor) editValues(name string, text []byte, below values.Path, changes []Change) ([]byte, error) {
	parser := e.App.Parser()
	parsed, err := parser.Parse(name, text)
	if err != nil {
		return nil, err
	}
	assignments := group.Where(changes, func(c Change) bool { return !treediff.IsAbsent(c.Value) })
	for _, c := range changes {
		overwrites := func(other Change) bool { return c.Key.HasPrefix(other.Key) }
		if !treediff.IsAbsent(c.Value) || slices.ContainsFunc(assignments, overwrites) {
			continue
		}
		text, err = rawvalues.Remove(parsed, text, slices.Concat(below, c.Key))
		if err != nil {
			return nil, err
		}
		parsed, err = parser.Parse(name, text)
		if err != nil {
			return nil, err
		}
	}
	wanted := parsed.Values
	for _, c := range assignments {
		edit := valuesedit.ItemEdit{Operation: valuesedit.Set, Path: itempath.Of(slices.Concat(below, c.Key)), Value: c.Value}
		wanted, err = edit.Apply(wanted)
		if err != nil {
			return nil, fmt.Errorf("%s: %w", name, err)
		}
	}
	text, followers, err := anchors.ReviseWith(parser, name, text, wanted)
	if followers != nil {
		e.hasFollowers = true
		e.note(e.App.followersNote(name, followers))
	}
	return text, err
}

// followersNote returns the sentence about the keys of a file that an anchor changes along with an edited one.
func (a *App) followersNote(file string, followers []values.Path) string {
	var names []string
	for _, key := range followers {
		names = append(names, a.index.Request.Detector.MaskPath(key).String())
	}
	return fmt.Sprintf("Because of a YAML anchor in %s, the edit also changes %s.", file, strings.Join(names, ", "))
}

// withParameters returns helm.parameters with changes of keys that it has. It returns treediff.Absent if no parameter is left.
func withParameters(parameters any, changes []Change) any {
	items, _ := parameters.([]any)
	items = slices.Clone(items)
	for _, c := range changes {
		if treediff.IsAbsent(c.Value) {
			items = slices.DeleteFunc(items, func(item any) bool { return kubefields.NestedString(item, "name") == c.Key.Name() })
			continue
		}
		i := rendered.ParameterOf(items, c.Key)
		items[i] = withParameterValue(kubefields.NestedMap(items[i]), c.Value)
	}
	if len(items) == 0 {
		return treediff.Absent{}
	}
	return items
}

// withParameterValue returns a parameter that gives Helm a scalar. It sets forceString for a string that Helm would read
// as something else, such as "true", and clears it for a value that is no string.
func withParameterValue(parameter map[string]any, value any) map[string]any {
	parameter = maps.Clone(parameter)
	text, isString := value.(string)
	if !isString {
		text = phrase.JSON(value)
	}
	parameter["value"] = text
	read, err := (&values.Document{}).Set([]values.Assignment{{Name: "key", Value: argocd.EscapeCommas(text)}})
	isMisread := err != nil || !values.Equal(read.Values["key"], value)
	switch {
	case isString && isMisread:
		parameter["forceString"] = true
	case !isString && parameter["forceString"] == true:
		parameter["forceString"] = false
	}
	return parameter
}
