package render

import (
	"encoding/json"
	"maps"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/argo"
	"github.com/kubectl-apl/kubectl-apl/internal/helm/valuesinput"
	"github.com/kubectl-apl/kubectl-apl/internal/text/jsonnum"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// Layer is a value file, the inline values or the parameters of a source.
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
)

// layers parses the values of a source, and merges them in Argo CD's order: files, inline values, parameters.
func (s *loading) layers() (layers []Layer, merged map[string]any, err error) {
	for _, file := range s.ValueFiles {
		if f, encrypted := valuesinput.Encrypted(file.Name, file.Text); encrypted {
			return nil, nil, Unsupported("%s: %s", file.Name, f.Message)
		}
		doc, err := s.loader.Helm.Parse(file.Name, file.Text)
		if err != nil {
			return nil, nil, err
		}
		layers = append(layers, Layer{Document: doc})
	}
	inline, err := s.inline()
	if err != nil {
		return nil, nil, err
	}
	layers = append(layers, inline)
	for _, layer := range layers {
		merged = values.Merge(merged, layer.Values)
	}
	parameters := s.options.Helm.Parameters
	if len(parameters) == 0 {
		return layers, merged, nil
	}
	name := s.At + ".helm." + FieldParameters
	all, err := set(&values.Document{Name: name, Values: merged}, parameters)
	if err != nil {
		return nil, nil, err
	}
	own, err := set(&values.Document{Name: name}, parameters)
	if err != nil {
		return nil, nil, err
	}
	return append(layers, Layer{own, FieldParameters}), all.Values, nil
}

// inline parses helm.valuesObject or, if that is not set, helm.values. Argo CD never merges them.
func (s *loading) inline() (Layer, error) {
	options := s.options.Helm
	var tree map[string]any
	if len(options.ValuesObject) > 0 && jsonnum.Decode(options.ValuesObject, &tree) != nil {
		return Layer{}, &values.Error{Name: s.At + ".helm." + FieldValuesObject, Message: "the values are not a map"}
	}
	if tree != nil {
		doc, err := values.FromTree(s.At+".helm."+FieldValuesObject, tree)
		return Layer{doc, FieldValuesObject}, err
	}
	doc, err := s.loader.Helm.Parse(s.At+".helm."+FieldValues, []byte(options.Values))
	return Layer{doc, FieldValues}, err
}

// set applies parameters. Helm applies every --set before every --set-string, but Argo CD passes each group in random
// order. So set tries two orders, and refuses parameters for which that matters.
func set(doc *values.Document, parameters []parameter) (*values.Document, error) {
	plain := assignments(parameters, false)
	forced := assignments(parameters, true)
	first, err := doc.Set(slices.Concat(plain, forced))
	if err != nil {
		return nil, err
	}
	slices.Reverse(plain)
	slices.Reverse(forced)
	second, err := doc.Set(slices.Concat(plain, forced))
	if err != nil || !values.Equal(first.Values, second.Values) {
		return nil, Unsupported("some of helm.parameters overlap, and Argo CD applies them in random order; keep one of them")
	}
	return first, nil
}

// assignments returns one group of parameters. Of those with the same name, the last wins.
func assignments(parameters []parameter, forceString bool) (list []values.Assignment) {
	byName := map[string]string{}
	for _, p := range parameters {
		if p.ForceString == forceString {
			byName[p.Name] = p.Value
		}
	}
	for _, name := range slices.Sorted(maps.Keys(byName)) {
		list = append(list, values.Assignment{Name: name, Value: argo.EscapeCommas(byName[name]), String: forceString})
	}
	return list
}

// withIntegers returns values in which the numbers that parameters set are int64, as Helm parses them. A number of a
// file is a float64 to a template, which prints a million as 1e+06.
func withIntegers(user map[string]any, layers []Layer) map[string]any {
	last := layers[len(layers)-1]
	if last.Field != FieldParameters {
		return user
	}
	return integersOf(user, last.Values).(map[string]any)
}

func integersOf(value, parameter any) any {
	switch v := value.(type) {
	case map[string]any:
		set, _ := parameter.(map[string]any)
		out := maps.Clone(v)
		for key := range set {
			if child, ok := v[key]; ok {
				out[key] = integersOf(child, set[key])
			}
		}
		return out
	case []any:
		set, _ := parameter.([]any)
		out := slices.Clone(v)
		for i := range min(len(v), len(set)) {
			out[i] = integersOf(v[i], set[i])
		}
		return out
	case json.Number:
		if n, err := v.Int64(); err == nil && parameter != nil {
			return n
		}
	}
	return value
}
