package appset

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/validation"
	sigsjson "sigs.k8s.io/json"

	"github.com/kubectl-apl/kubectl-apl/internal/model/argoversion"
	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// generator has the supported fields of an item of spec.generators.
type generator struct {
	List     *listGenerator        `json:"list"`
	Git      *gitGenerator         `json:"git"`
	Matrix   *matrixGenerator      `json:"matrix"`
	Merge    *mergeGenerator       `json:"merge"`
	Clusters *clusterGenerator     `json:"clusters"`
	Selector *metav1.LabelSelector `json:"selector"`
}

// count returns the number of generators in the item.
func (gen generator) count() (n int) {
	for _, isSet := range []bool{gen.List != nil, gen.Git != nil, gen.Matrix != nil, gen.Merge != nil, gen.Clusters != nil} {
		if isSet {
			n++
		}
	}
	return n
}

type listGenerator struct {
	Elements     []object `json:"elements"`
	ElementsYaml string   `json:"elementsYaml"`
	Template     object   `json:"template"`
}

type matrixGenerator struct {
	Generators []any  `json:"generators"`
	Template   object `json:"template"`
}

// parameters runs a generator. In a matrix, outer holds the parameters that the first generator gives to the second.
func (g *generation) parameters(item any, outer object, depth int) ([]object, error) {
	list, err := g.runItem(item, outer, depth)
	if err != nil && g.assumesUnknown {
		return []object{{ranNoGenerator: UnknownValue}}, nil
	}
	return list, err
}

func (g *generation) runItem(item any, outer object, depth int) ([]object, error) {
	gen, err := readGenerator(item)
	if err != nil {
		return nil, err
	}
	selector := gen.Selector // The controller does not expand it.
	if len(outer) > 0 {
		item, err = g.interpolate(item, outer)
		if err != nil {
			return nil, err
		}
		gen, err = readGenerator(item)
		if err != nil {
			return nil, err
		}
	}
	list, err := g.run(gen, depth)
	if err != nil || selector == nil {
		return list, err
	}
	return g.selected(list, selector)
}

// interpolate expands a matrix's second generator with the parameters of the first.
func (g *generation) interpolate(item any, outer object) (any, error) {
	rest := maps.Clone(kubefields.NestedMap(item))
	late := map[[2]string]any{}
	for _, kind := range []string{"git", "clusters"} {
		generator := maps.Clone(kubefields.NestedMap(item, kind))
		own := maps.Clone(kubefields.NestedMap(generator, "values"))
		for key, value := range own {
			if text, _ := value.(string); g.expandsLate(text, outer) {
				late[[2]string{kind, key}] = text
				own[key] = ""
				generator["values"] = own
				rest[kind] = generator
			}
		}
	}
	expanded, err := g.tree(rest, outer, "")
	if err != nil {
		return nil, err
	}
	for at, text := range late {
		kubefields.NestedMap(expanded, at[0], "values")[at[1]] = text
	}
	return expanded, nil
}

// expandsLate reports whether a matrix leaves one of its second generator's values alone, so that this generator expands
// it with its own parameters.
func (g *generation) expandsLate(value string, outer object) bool {
	if g.version.LacksOuterValuesInMatrix() {
		return true
	}
	return g.lacksParameter(value, outer) && g.version.Has(argoversion.OwnValuesInMatrix)
}

// run returns the parameters of the one generator in an item. The depth counts the matrices and merges around it.
func (g *generation) run(gen generator, depth int) ([]object, error) {
	const maxDepth = 2
	if depth == maxDepth { // Argo CD's type for this level lacks both fields.
		gen.Matrix = nil
		gen.Merge = nil
	}
	switch {
	case gen.count() != 1 && depth == 0:
		return nil, fmt.Errorf("an item that does not have exactly one generator is %w", ErrUnsupported)
	case gen.count() != 1:
		return nil, errors.New("the item needs exactly one generator, and a matrix or merge can be nested only once")
	case gen.List != nil:
		return g.list(gen.List)
	case gen.Git != nil:
		return g.git(gen.Git)
	case gen.Clusters != nil:
		return g.cluster(gen.Clusters)
	case gen.Matrix != nil:
		return g.matrix(gen.Matrix.Generators, depth)
	}
	return g.merge(gen.Merge, depth)
}

// addValues expands the values of a git or cluster generator, and adds them to params. They cannot refer to each other.
func (g *generation) addValues(params object, values map[string]string) error {
	expanded := map[string]string{}
	for key, text := range values {
		value, err := g.expand(text, params)
		if err != nil {
			return fmt.Errorf("values.%s: %w", key, err)
		}
		expanded[key] = value
	}
	for key, value := range expanded {
		if g.goTemplate {
			params["values"] = expanded
		} else {
			params["values."+key] = value
		}
	}
	return nil
}

func readGenerator(item any) (gen generator, err error) {
	text, err := json.Marshal(item)
	if err != nil {
		return gen, err
	}
	unknown, err := sigsjson.UnmarshalStrict(text, &generator{}, sigsjson.DisallowUnknownFields)
	if field, ok := errors.AsType[sigsjson.FieldError](errors.Join(unknown...)); ok {
		cause := fmt.Errorf("%s is %w", phrase.Quote(field.FieldPath()), ErrUnsupported)
		return gen, finding.WithNext(cause, "the preview supports the generators list, git, clusters, matrix and merge")
	}
	return gen, cmp.Or(err, json.Unmarshal(text, &gen)) // templates see numbers as float64
}

func (g *generation) list(gen *listGenerator) ([]object, error) {
	for i, element := range gen.Elements {
		if g.goTemplate {
			break
		}
		if nested, ok := element["values"].(object); ok {
			delete(element, "values")
			for key, value := range nested {
				element["values."+key] = value
			}
		}
		for key, value := range element {
			if _, ok := value.(string); !ok || key == "values" {
				return nil, fmt.Errorf("list.elements[%d].%s is not a string; set goTemplate: true, or quote the value", i, key)
			}
		}
	}
	more, err := decode[[]object](gen.ElementsYaml)
	if err != nil {
		return nil, fmt.Errorf("list.elementsYaml: %w", err)
	}
	return append(gen.Elements, more...), nil
}

func (g *generation) matrix(pair []any, depth int) (list []object, err error) {
	if len(pair) != 2 {
		return nil, errors.New("a matrix needs exactly two generators")
	}
	first, err := g.parameters(pair[0], nil, depth+1)
	if err != nil {
		return nil, fmt.Errorf("matrix.generators[0]: %w", err)
	}
	for _, a := range first {
		second, err := g.parameters(pair[1], a, depth+1)
		if err = cmp.Or(err, checkCount(len(list)+len(second))); err != nil {
			return nil, fmt.Errorf("matrix.generators[1]: %w", err)
		}
		for _, b := range second {
			params, err := g.combine(a, b)
			if err = cmp.Or(err, g.spend(size(params))); err != nil {
				return nil, err
			}
			list = append(list, params)
		}
	}
	return list, nil
}

// combine merges the parameters of a matrix's generators. With goTemplate the first wins; without, they must agree.
func (g *generation) combine(a, b object) (object, error) {
	if g.goTemplate {
		return g.override(b, a)
	}
	out := object{}
	for _, params := range []object{a, b} {
		for key, value := range params {
			if other, ok := out[key]; ok && other != fmt.Sprint(value) {
				return nil, fmt.Errorf("both generators of the matrix set %s; rename one, or set pathParamPrefix", key)
			}
			out[key] = fmt.Sprint(value)
		}
	}
	return out, nil
}

// selected applies a label selector to parameters. Unlike labels, their values can be any text.
func (g *generation) selected(list []object, selector *metav1.LabelSelector) ([]object, error) {
	rules := selector.MatchExpressions
	for key, value := range selector.MatchLabels {
		rules = append(rules, metav1.LabelSelectorRequirement{Key: key, Operator: "In", Values: []string{value}})
	}
	for _, rule := range rules {
		wanted := rule.Operator == "In" || rule.Operator == "Exists"
		operators := []metav1.LabelSelectorOperator{"Exists", "DoesNotExist"}
		if len(rule.Values) > 0 {
			operators = []metav1.LabelSelectorOperator{"In", "NotIn"}
		}
		if !slices.Contains(operators, rule.Operator) || len(validation.IsQualifiedName(rule.Key)) > 0 {
			return nil, errors.New("selector: not a valid label selector")
		}
		list = slices.DeleteFunc(list, func(params object) bool {
			value, found := flatten(object{}, "", params)[rule.Key].(string)
			if !found {
				value, found = g.inTexts(params, rule.Key)
			}
			isUnknown := g.assumesUnknown && (!found || UnknownPart.MatchString(value))
			hasValue := len(rule.Values) == 0 || slices.Contains(rule.Values, value)
			matches := found && hasValue
			return !isUnknown && matches != wanted
		})
		if err := g.spend(0); err != nil {
			return nil, err
		}
	}
	return list, nil
}

// inTexts looks up a key such as metadata.labels.tier in the parameters that Argo CD holds as maps of strings. With
// goTemplate, these are the labels and annotations of a cluster, and the values of a generator.
func (g *generation) inTexts(params object, key string) (string, bool) {
	for _, at := range [][]string{{"metadata", "labels"}, {"metadata", "annotations"}, {"values"}} {
		name, isBelow := strings.CutPrefix(key, strings.Join(at, ".")+".")
		value, found := kubefields.Nested[map[string]string](params, at...)[name]
		if isBelow && found && g.version.Has(argoversion.SelectorSeesLabels) {
			return value, true
		}
	}
	return "", false
}

// flatten adds the leaves of value to out as text, under keys such as a.b.0, and returns out.
func flatten(out object, prefix string, value any) object {
	switch v := value.(type) {
	case object:
		for key, item := range v {
			flatten(out, prefix+key+".", item)
		}
	case []any:
		for i, item := range v {
			flatten(out, prefix+strconv.Itoa(i)+".", item)
		}
	default:
		out[prefix[:len(prefix)-1]] = fmt.Sprint(v)
	}
	return out
}
