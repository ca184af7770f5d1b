package helmengine

import (
	"reflect"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/lib/limit"
)

// guard returns a function that calls the given one if the budget allows, and that spends its result.
func (r *render) guard(name string, function any) any {
	if onlyInspects(name) {
		return function
	}
	real := reflect.ValueOf(function)
	signature := real.Type()
	results := []reflect.Type{signature.Out(0), reflect.TypeFor[error]()}
	guarded := reflect.FuncOf(slices.Collect(signature.Ins()), results, signature.IsVariadic())
	failed := func(err error) []reflect.Value {
		return []reflect.Value{reflect.Zero(results[0]), reflect.ValueOf(&err).Elem()}
	}
	call := real.Call
	if signature.IsVariadic() {
		call = real.CallSlice
	}
	plain := plainName(name)
	return reflect.MakeFunc(guarded, func(args []reflect.Value) []reflect.Value {
		if err := r.admit(plain, flatten(args, signature.IsVariadic())); err != nil {
			return failed(err)
		}
		out := call(args)
		if err := r.spend(ownSize(out[0].Interface())); err != nil {
			return failed(err)
		}
		if len(out) == 1 {
			return []reflect.Value{out[0], reflect.Zero(results[1])}
		}
		return out
	}).Interface()
}

// onlyInspects reports whether a function neither allocates nor looks into its arguments.
func onlyInspects(name string) bool {
	switch name {
	case "default", "empty", "coalesce", "all", "any", "ternary", "required", "fail", "get", "hasKey", "unset", "dig",
		"first", "mustFirst", "last", "mustLast", "typeOf", "typeIs", "typeIsLike", "kindOf", "kindIs", "hasPrefix", "hasSuffix":
		return true
	}
	return false
}

// plainName returns toJson for mustToJson. The two differ only in how they fail.
func plainName(name string) string {
	if rest, ok := strings.CutPrefix(name, "must"); ok {
		return strings.ToLower(rest[:1]) + rest[1:]
	}
	return name
}

// flatten returns the arguments as the template wrote them.
func flatten(args []reflect.Value, variadic bool) []any {
	out := make([]any, 0, len(args)+2)
	for i, arg := range args {
		if !variadic || i < len(args)-1 {
			out = append(out, arg.Interface())
			continue
		}
		for j := range arg.Len() {
			out = append(out, arg.Index(j).Interface())
		}
	}
	return out
}

// admit returns an error if a call would not end, or would need too much memory.
func (r *render) admit(name string, args []any) error {
	if err := r.step(1); err != nil {
		return err
	}
	if err := r.spend(argumentSize(name, args)); err != nil {
		return err
	}
	switch name {
	case "fromYaml", "fromYamlArray", "fromJson", "fromJsonArray", "fromToml":
		text := args[0].(string)
		if err := limit.YAML(text); err != nil {
			return r.stop(err)
		}
		if name == "fromToml" && tomlTooDeep(text) {
			return r.refuse("TOML with too many tables and arrays")
		}
		return r.spend(min(maxValue, len(text)*16))
	case "uniq":
		return r.step(product(length(args[0]), length(args[0])/comparisonsPerStep))
	case "without":
		return r.step(product(length(args[0]), len(args)/comparisonsPerStep))
	case "regexMatch", "regexFind", "regexFindAll", "regexSplit", "regexReplaceAll", "regexReplaceAllLiteral":
		if err := r.step(product(length(args[0]), length(args[1])/1000)); err != nil {
			return err
		}
	}
	return r.fits(resultSize(name, args))
}

const comparisonsPerStep = 20

// tomlTooDeep reports whether a text may have a nesting for which the TOML parser needs too much stack or time.
func tomlTooDeep(text string) bool {
	for line := range strings.Lines(text) {
		key, _, _ := strings.Cut(line, "=")
		if strings.Count(key, ".") > maxDepth {
			return true
		}
	}
	return strings.Count(text, "[")+strings.Count(text, "{") > 10*maxDepth
}

// argumentSize returns how much of its arguments a function may read. Most may print them, and so read all. Those that
// only arrange values also take a map that contains itself, which charts make with set $ "root" $.
func argumentSize(name string, args []any) (n int) {
	for i, arg := range args {
		switch name {
		case "set":
			if i > 0 {
				n += ownSize(arg)
			}
		case "list", "tuple", "append", "push", "prepend", "concat", "rest", "initial", "reverse", "compact", "chunk",
			"merge", "mergeOverwrite", "pick", "omit", "pluck", "keys", unorderedKeys, "values":
			n += ownSize(arg)
		case "dict":
			if i%2 == 0 {
				n = addSize(n, 0, arg)
			} else {
				n += ownSize(arg)
			}
		default:
			n = addSize(n, 0, arg)
		}
		if n > maxValue {
			break
		}
	}
	return n
}
