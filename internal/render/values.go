package render

import (
	"encoding/json"
	"maps"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/helmversion"
	"github.com/kubectl-apl/kubectl-apl/internal/render/valuesinput"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// Layer is a value file, the inline values, the parameters or the file of one parameter of a source.
type Layer struct {
	*values.Document
	// Field is the field of the Helm options that holds the layer. It is empty for a file, which is the Name.
	Field string
}

// The fields of the Helm options that hold values.
const (
	FieldValues       = "values"
	FieldValuesObject = "valuesObject"
	FieldParameters   = "parameters"
	// FieldValuesInline is the field of an entry of helmCharts.
	FieldValuesInline = "valuesInline"
)

// Merge merges the values of a source in Argo CD's order: the value files, the inline values, the parameters. The
// result has the name of the inline values, and the comments of the last document that has a text.
func Merge(files []*values.Document, inline *values.Document, parameters []values.Assignment) (*values.Document, error) {
	if len(files) == 0 {
		return inline.Set(parameters)
	}
	return values.Overlay(inline.Name, append(slices.Clip(files), inline)...).Set(parameters)
}

// ParseInline parses helm.valuesObject or, if that is nil, the text of helm.values. Argo CD never merges them.
func ParseInline(major helmversion.Major, name string, object map[string]any, text string) (*values.Document, error) {
	if object != nil {
		return values.FromTree(name, object)
	}
	return major.Parse(name, []byte(text))
}

// layers parses the values of a source, and merges them.
func (s *loading) layers(major helmversion.Major) (layers []Layer, merged map[string]any, err error) {
	var files []*values.Document
	for _, file := range s.ValueFiles {
		if f, encrypted := valuesinput.Encrypted(file.Name, file.Text); encrypted {
			return nil, nil, Unsupported("%s: %s", file.Name, f.Message)
		}
		doc, err := major.ParseWith(s.loader.Values, file.Name, file.Text)
		if err != nil {
			return nil, nil, err
		}
		files = append(files, doc)
		layers = append(layers, Layer{Document: doc})
	}
	inline, err := s.inline(major)
	if err != nil {
		return nil, nil, err
	}
	layers = append(layers, inline)
	name := s.At + ".helm." + FieldParameters
	parameters := s.options.Helm.Parameters
	// Only a parameter can make the merge fail, so its errors carry that name.
	all, err := mergeInAnyOrder(files, &values.Document{Name: name, Values: inline.Values}, parameters, s.parameterFiles)
	if err != nil {
		return nil, nil, err
	}
	if len(parameters) > 0 {
		own, err := mergeInAnyOrder(nil, &values.Document{Name: name}, parameters, nil)
		if err != nil {
			return nil, nil, err
		}
		layers = append(layers, Layer{own, FieldParameters})
	}
	for _, file := range s.parameterFiles {
		layer, err := file.layer()
		if err != nil {
			return nil, nil, err
		}
		layers = append(layers, layer)
	}
	return layers, all.Values, nil
}

func (s *loading) inline(major helmversion.Major) (Layer, error) {
	options := s.options.Helm
	var tree map[string]any
	if len(options.ValuesObject) > 0 && values.DecodeJSON(options.ValuesObject, &tree) != nil {
		return Layer{}, &values.Error{Name: s.At + ".helm." + FieldValuesObject, Message: "the values are not a map"}
	}
	field := FieldValues
	if tree != nil {
		field = FieldValuesObject
	}
	doc, err := ParseInline(major, s.At+".helm."+field, tree, options.Values)
	return Layer{doc, field}, err
}

// mergeInAnyOrder calls Merge, and fails if the result depends on the order of the parameters. Helm applies every --set,
// then every --set-string, then every --set-file, but Argo CD passes the flags of each group in random order. So
// mergeInAnyOrder merges twice, the second time with each group reversed, and compares the results.
func mergeInAnyOrder(files []*values.Document, inline *values.Document, parameters []parameter, parameterFiles []parameterFile) (*values.Document, error) {
	plain := assignments(parameters, false)
	forced := assignments(parameters, true)
	var read []values.Assignment
	for _, file := range parameterFiles {
		read = append(read, file.assignment())
	}
	first, err := Merge(files, inline, slices.Concat(plain, forced, read))
	if len(parameters) < 2 && len(read) < 2 {
		return first, err
	}
	slices.Reverse(plain)
	slices.Reverse(forced)
	slices.Reverse(read)
	second, errSecond := Merge(files, inline, slices.Concat(plain, forced, read))
	if err != nil && errSecond != nil {
		return nil, err
	}
	if err != nil || errSecond != nil || !values.Equal(first.Values, second.Values) {
		return nil, finding.WithNext(Unsupported("some of helm.parameters or fileParameters overlap, and Argo CD applies them in random order"),
			"keep one of them")
	}
	return first, nil
}

// assignments returns the parameters whose ForceString equals forceString, sorted by name. If several have the same name,
// the last one wins.
func assignments(parameters []parameter, forceString bool) (list []values.Assignment) {
	byName := map[string]string{}
	for _, p := range parameters {
		if p.ForceString == forceString {
			byName[p.Name] = p.Value
		}
	}
	for _, name := range slices.Sorted(maps.Keys(byName)) {
		list = append(list, values.Assignment{Name: name, Value: argocd.EscapeCommas(byName[name]), String: forceString})
	}
	return list
}

// WithIntegers returns the user values with each integer that a Helm parameter sets converted to int64, as Helm parses it.
// The type matters: a template gets a number from a value file as a float64, and prints a million as 1e+06.
func WithIntegers(user map[string]any, layers []Layer) map[string]any {
	i := slices.IndexFunc(layers, func(l Layer) bool { return l.Field == FieldParameters })
	if i < 0 {
		return user
	}
	return integersOf(user, layers[i].Values).(map[string]any)
}

// integersOf returns a copy of value in which each integer that comes from a Helm parameter is an int64. It walks two trees
// in step: value is a part of the merged values, and fromParameters is what the parameters set at the same path.
func integersOf(value, fromParameters any) any {
	switch v := value.(type) {
	case map[string]any:
		set, _ := fromParameters.(map[string]any)
		out := maps.Clone(v)
		for key := range set {
			if child, ok := v[key]; ok {
				out[key] = integersOf(child, set[key])
			}
		}
		return out
	case []any:
		set, _ := fromParameters.([]any)
		out := slices.Clone(v)
		for i := range min(len(v), len(set)) {
			out[i] = integersOf(v[i], set[i])
		}
		return out
	case json.Number:
		if n, err := v.Int64(); err == nil && fromParameters != nil {
			return n
		}
	}
	return value
}

// FieldName returns what messages call a field that holds values, as in helm.valuesObject.
func FieldName(field string) string {
	if field == FieldValuesInline {
		return field
	}
	return "helm." + field
}

// InlineValues returns the fields of a source's helm section that hold values.
func InlineValues(source argocd.Source) []string {
	holdValues := []string{"values", "valuesObject", "parameters", "fileParameters"}
	return slices.DeleteFunc(source.Inline(), func(field string) bool { return !slices.Contains(holdValues, field) })
}
