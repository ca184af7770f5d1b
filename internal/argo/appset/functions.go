package appset

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"math"
	"reflect"
	"regexp"
	"slices"
	"strings"
	"text/template"

	"github.com/Masterminds/sprig/v3"
	yamlv2 "go.yaml.in/yaml/v2"
	"sigs.k8s.io/yaml"
)

// The functions that a template may call, each also with the prefix "must". The cost of the second group is the product
// of two arguments. Those left out are random, read the clock, or can be slow.
const (
	linear = `abbrev add add1 addf adler32sum all any append atoi b32dec b32enc b64dec b64enc base camelcase cat ceil
		chunk clean coalesce compact concat contains deepCopy deepEqual default dict dig dir div divf empty ext
		fail first float64 floor fromJson fromYaml fromYamlArray get has hasKey hasPrefix hasSuffix html initial
		initials int int64 isAbs js kebabcase keys kindIs kindOf last list lower max merge mergeOverwrite min
		mod mul mulf normalize nospace omit pick pluck plural prepend print println push quote regexQuoteMeta
		rest reverse round semver semverCompare set sha1sum sha256sum sha512sum slice slugify snakecase
		sortAlpha split splitList splitn squote sub subf substr swapcase ternary title toJson toPrettyJson
		toRawJson toString toStrings toYaml trim trimPrefix trimSuffix trunc tuple typeIs typeOf unset untitle
		upper urlJoin urlParse urlquery values wrap`
	multiplying = `indent join nindent printf regexFind regexFindAll regexMatch regexReplaceAll regexReplaceAllLiteral
		regexSplit repeat replace trimAll until without`
)

// functions returns the functions of the controller's templates. Each spends from b, or refuses to run.
func functions(b *budget) template.FuncMap {
	funcs := sprig.TxtFuncMap()
	for _, name := range []string{"env", "expandenv", "getHostByName"} { // Argo CD lacks them too
		delete(funcs, name)
	}
	maps.Copy(funcs, template.FuncMap{
		"normalize": normalize, "slugify": slugify, "toYaml": toYAML, "fromYaml": decode[object], "fromYamlArray": decode[[]any],
		// These are built in, and can double a string in a loop.
		"print": fmt.Sprint, "printf": fmt.Sprintf, "println": fmt.Sprintln,
		"html": template.HTMLEscaper, "js": template.JSEscaper, "urlquery": template.URLQueryEscaper,
	})
	multiplies := map[string]bool{}
	for _, name := range strings.Fields(strings.ToLower(linear + " " + multiplying)) {
		multiplies[name] = slices.Contains(strings.Fields(strings.ToLower(multiplying)), name)
	}
	for name, f := range funcs {
		plain := strings.TrimPrefix(strings.ToLower(name), "must")
		if product, ok := multiplies[plain]; ok {
			funcs[name] = metered(b, plain, reflect.ValueOf(f), product)
		} else {
			funcs[name] = func(...any) (any, error) { return nil, b.refuse("the function " + name) }
		}
	}
	return funcs
}

var (
	wideVerb = regexp.MustCompile(`%[^a-zA-Z%]*(\*|\d{3})`)
	mutating = regexp.MustCompile(`(?i)set\b|merge`) // the functions that change their first argument
)

// metered wraps f in a function with the same parameters, which checks the size of its arguments and of its result.
func metered(b *budget, name string, f reflect.Value, product bool) any {
	t, call := f.Type(), f.Call
	if t.IsVariadic() {
		call = f.CallSlice
	}
	results := []reflect.Type{t.Out(0), reflect.TypeFor[error]()}
	wrapper := reflect.FuncOf(slices.Collect(t.Ins()), results, t.IsVariadic())
	return reflect.MakeFunc(wrapper, func(args []reflect.Value) []reflect.Value {
		out, err := []reflect.Value{reflect.Zero(t.Out(0))}, b.fits(cost(args, product))
		switch {
		case err != nil:
		case name == "printf" && wideVerb.MatchString(args[0].String()):
			err = b.refuse("a width of * or above 99 in printf")
		case strings.HasPrefix(name, "merge") && sharesMap(map[uintptr]bool{}, []any{args[0].Interface(), args[1].Interface()}):
			err = b.refuse("a merge of a map with itself") // it can recurse without end
		}
		if err == nil {
			out = call(args)
			if err = b.hold(out[0], mutating.MatchString(name)); len(out) > 1 && !out[1].IsNil() {
				if err = out[1].Interface().(error); errors.Is(err, ErrUnsupported) {
					b.refused = err
				}
			}
		}
		return []reflect.Value{out[0], reflect.ValueOf(&err).Elem()}
	}).Interface()
}

// sharesMap reports whether a merge can reach the same map twice in value.
func sharesMap(seen map[uintptr]bool, value any) bool {
	shares := func(item any) bool { return sharesMap(seen, item) }
	switch v := value.(type) {
	case []any:
		return slices.ContainsFunc(v, shares)
	case []object:
		return slices.ContainsFunc(v, func(item object) bool { return shares(item) })
	case object:
		id := reflect.ValueOf(v).Pointer()
		again := seen[id] && v != nil
		seen[id] = true
		return again || shares(slices.Collect(maps.Values(v)))
	}
	return false
}

// cost returns the size of the largest argument or, for product, that size times the next. A count is its own size.
func cost(args []reflect.Value, product bool) int {
	sizes := []int{1, 1}
	for _, arg := range args {
		n := size(arg.Interface()) - nodeSize
		if product && arg.CanInt() {
			n = int(min(math.Abs(float64(arg.Int())), maxValue+1))
		}
		sizes = append(sizes, n)
	}
	slices.SortFunc(sizes, func(a, b int) int { return cmp.Compare(b, a) })
	if product {
		return sizes[0] * sizes[1]
	}
	return sizes[0]
}

var (
	notInName = regexp.MustCompile(`[^-a-z0-9.]`)
	separator = regexp.MustCompile(`[-.]+`)
)

func normalize(name string) string {
	name = notInName.ReplaceAllString(strings.ToLower(name), "-")
	return strings.Trim(name[:min(len(name), 253)], "-.")
}

// slugify takes a name, after an optional length and an optional flag that says whether to cut between words. An
// argument of the wrong type panics, which text/template reports as an error.
func slugify(args ...any) string {
	name, length, words := normalize(args[len(args)-1].(string)), 50, true
	if len(args) > 1 {
		length = args[0].(int)
	}
	if len(args) > 2 {
		words = args[1].(bool)
	}
	if !words {
		name = name[:min(len(name), length)]
	}
	name = strings.Trim(separator.ReplaceAllString(name, "-"), "-")
	if length <= 0 || len(name) <= length {
		return name
	}
	if end := strings.LastIndex(name[:length+1], "-"); end >= 0 {
		length = end
	}
	return name[:length]
}

func toYAML(value any) (string, error) {
	text, err := yaml.Marshal(value)
	return strings.TrimSuffix(string(text), "\n"), err
}

// decode reads YAML or JSON as the controller does. It first measures the text with its aliases expanded.
func decode[T any](text string) (out T, err error) {
	var shared any
	if len(text) <= maxValue {
		err = yamlv2.Unmarshal([]byte(text), &shared)
	}
	if len(text) > maxValue || size(shared) > maxValue {
		return out, fmt.Errorf("YAML of more than %d MiB is %w", maxValue>>20, ErrUnsupported)
	}
	if err != nil {
		return out, redacted(err, "invalid YAML")
	}
	if yaml.Unmarshal([]byte(text), &out) != nil {
		return out, errors.New("the YAML is not the map, or the list of maps, that is needed")
	}
	return out, nil
}
