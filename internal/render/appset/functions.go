package appset

import (
	"errors"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"
	"text/template"

	"github.com/Masterminds/sprig/v3"
	yamlv2 "go.yaml.in/yaml/v2"
	"sigs.k8s.io/yaml"

	"github.com/kubectl-apl/kubectl-apl/internal/model/argoversion"
	"github.com/kubectl-apl/kubectl-apl/internal/render/helmengine"
)

// allowed names the functions that a template may call, each also with the prefix "must". Those left out are random,
// read the clock, or can be slow.
const allowed = `abbrev add add1 addf adler32sum all any append atoi b32dec b32enc b64dec b64enc base camelcase cat ceil
	chunk clean coalesce compact concat contains deepCopy deepEqual default dict dig dir div divf empty ext
	fail first float64 floor fromJson fromYaml fromYamlArray get has hasKey hasPrefix hasSuffix indent initial
	initials int int64 isAbs join kebabcase keys kindIs kindOf last list lower max merge mergeOverwrite min
	mod mul mulf nindent normalize nospace omit pick pluck plural prepend push quote
	regexFind regexFindAll regexMatch regexQuoteMeta regexReplaceAll regexReplaceAllLiteral regexSplit repeat replace
	rest reverse round semver semverCompare set sha1sum sha256sum sha512sum slice slugify snakecase
	sortAlpha split splitList splitn squote sub subf substr swapcase ternary title toJson toPrettyJson
	toRawJson toString toStrings toYaml trim trimAll trimPrefix trimSuffix trunc tuple typeIs typeOf unset until untitle
	upper urlJoin urlParse values without wrap`

// functions returns the template functions that may run, and stand-ins that refuse the others.
func functions(version argoversion.Version) (funcs, refused template.FuncMap) {
	funcs = sprig.TxtFuncMap()
	for _, name := range []string{"env", "expandenv", "getHostByName"} { // Argo CD lacks them too
		delete(funcs, name)
	}
	maps.Copy(funcs, template.FuncMap{
		"normalize": normalize, "slugify": slugify, "toYaml": helmengine.ToYAML, "fromYaml": decode[object], "fromYamlArray": decode[[]any],
	})
	names := strings.Fields(strings.ToLower(allowed))
	refused = template.FuncMap{}
	for name := range funcs {
		if !slices.Contains(names, strings.TrimPrefix(strings.ToLower(name), "must")) {
			refused[name] = func(...any) (any, error) { return nil, unsupported("the function " + name) }
		}
	}
	if version.MayHave(argoversion.TplInSets) {
		refused["tpl"] = func(...any) (any, error) {
			return nil, unsupported("the function tpl, which needs " + argoversion.TplInSets.Versions() + ",")
		}
	}
	return funcs, refused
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
	if words, _, found := strings.CutLast(name[:length+1], "-"); found {
		return words
	}
	return name[:length]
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
		return out, errors.New("the YAML is not the expected map or list of maps")
	}
	return out, nil
}
