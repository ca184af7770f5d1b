package marker

import (
	"maps"
	"math"
	"regexp"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/mask"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// Value is a string or a number in a chart's values, or the key of a map.
type Value struct {
	Path values.Path
	// Content is the value, or the last key of the path if IsKey is set.
	Content any
	IsKey   bool
	// Accepted may hold another content that the chart is likely to accept, such as that of an earlier commit. It is the
	// last resort for a chart that rejects made-up values.
	Accepted any
}

// Text returns the content as it is written in a values file.
func (v Value) Text() string { return mask.Spellings(v.Content)[0] }

// smallestSecret is the smallest number that can be a secret. Smaller ones count replicas, retries and seconds.
const smallestSecret = 1000

// Values lists the values and map keys that can be secrets in root, a tree from values.Plain. It leaves out booleans and
// small numbers. It also leaves out map keys that contain no token (see mask.Tokens), because they name settings, and a
// plain word in nameOverride or fullnameOverride, because Helm charts put that word into the name of each object.
func Values(root map[string]any) []Value {
	return appendValues(nil, root, nil)
}

// appendValues does the work of Values: it appends to out the possible secrets in content, which is at path.
func appendValues(out []Value, content any, path values.Path) []Value {
	switch v := content.(type) {
	case map[string]any:
		for _, key := range slices.Sorted(maps.Keys(v)) {
			if len(mask.Tokens(key)) > 0 {
				out = append(out, Value{Path: path.Key(key), Content: key, IsKey: true})
			}
			out = appendValues(out, v[key], path.Key(key))
		}
	case []any:
		for i, item := range v {
			out = appendValues(out, item, path.Index(i))
		}
	case string:
		lastKey := path[len(path)-1].Key
		// A resource name is no secret, unless a part of it looks generated.
		isName := strings.HasSuffix(lastKey, "nameOverride") && len(mask.Tokens(v)) == 0
		if strings.TrimSpace(v) != "" && !isName {
			out = append(out, Value{Path: path, Content: v})
		}
	case float64:
		if math.Abs(v) >= smallestSecret {
			out = append(out, Value{Path: path, Content: v})
		}
	case int64:
		if math.Abs(float64(v)) >= smallestSecret {
			out = append(out, Value{Path: path, Content: v})
		}
	}
	return out
}

var (
	switchWord = regexp.MustCompile(`^[\w.+-]{1,32}$`)
	version    = regexp.MustCompile(`^v?\d+\.\d+`)
	// verbatim matches what a marker must keep for the text to stay valid: template actions and escapes.
	verbatim = regexp.MustCompile(`(?s)\{\{.*?\}\}|\\.`)
)

// canSwitch reports whether the value might be a switch, which a template only compares and does not copy. Only a map key
// or a short plain word can be a switch. A longer text can behave like a switch and still be a secret: if a template
// parses the text, all its markers can give the same empty result.
func (v Value) canSwitch() bool {
	isPlainWord := switchWord.MatchString(v.Text()) && len(mask.Tokens(v.Text())) == 0
	return v.IsKey || isPlainWord
}

// markers returns test values to render in place of the value, best first. Most entries are pairs, such as 1001 and 1002
// for 1000.
func (v Value) markers() [][]any {
	var out [][]any
	switch content := v.Content.(type) {
	case float64:
		step := max(1, math.Floor(math.Abs(content)/smallestSecret)) // adding 1 does not change a large float
		out = [][]any{{content + step, content + 2*step}}
	case int64:
		out = [][]any{{content + 1, content + 2}}
	case string:
		everything := []any{shift(content, 1, letters, digits), shift(content, 2, letters, digits)}
		onlyDigits := []any{shift(content, 1, digits), shift(content, 2, digits)}
		out = [][]any{everything, onlyDigits, {content + "x", content + "y"}}
		if version.MatchString(content) { // A version stays valid if only its digits change, so try that first.
			out[0], out[1] = out[1], out[0]
		}
	}
	if !v.IsKey { // The last resorts have only one test value each.
		if v.Accepted != nil { // a value that the chart is likely to accept, such as that of an earlier commit
			out = append(out, []any{v.Accepted})
		}
		out = append(out, []any{""})
	}
	changesNothing := func(pair []any) bool { return values.Equal(pair[0], v.Content) }
	return slices.DeleteFunc(out, changesNothing)
}

// The alphabets within which characters shift, separated by spaces. Hex stays hex, and no number gains a leading zero.
const (
	letters = "abcdef ghijklmnopqrstuvwxyz ABCDEF GHIJKLMNOPQRSTUVWXYZ"
	digits  = "123456789"
)

// shift moves each character of the text forward in its alphabet: "ab-19" with a distance of 1 becomes "bc-21". It wraps
// around at the end of an alphabet. Length, lines, punctuation, template actions and escapes stay, so most format checks
// still pass. The whole text is shifted because a template may use only a part of it.
func shift(text string, distance int, alphabets ...string) string {
	rings := strings.Fields(strings.Join(alphabets, " ")) // Spaces split an alphabet into rings that wrap on their own.
	next := func(r rune) rune {
		for _, ring := range rings {
			if i := strings.IndexRune(ring, r); i >= 0 {
				return rune(ring[(i+distance)%len(ring)])
			}
		}
		return r
	}
	var out strings.Builder
	from := 0
	for _, kept := range verbatim.FindAllStringIndex(text, -1) {
		out.WriteString(strings.Map(next, text[from:kept[0]]))
		out.WriteString(text[kept[0]:kept[1]])
		from = kept[1]
	}
	out.WriteString(strings.Map(next, text[from:]))
	return out.String()
}

// marked is a value with the marker that replaces it.
type marked struct {
	Value
	marker any
}

// put writes markers into a copy of the supplied values, each at its path. The effective values are the supplied ones with
// the chart's defaults. put calls itself for each level of the tree, and depth counts the levels above.
func put(supplied, effective any, depth int, markers []marked) any {
	endsHere := func(m marked) bool { return len(m.Path) == depth }
	if i := slices.IndexFunc(markers, endsHere); i >= 0 {
		return markers[i].marker
	}
	if markers[0].Path[depth].IsIndex {
		return putInList(supplied, effective, depth, markers)
	}
	original, _ := supplied.(map[string]any)
	out := make(map[string]any, len(original)+1)
	maps.Copy(out, original)
	inner := map[string][]marked{} // Each map is copied once, however many markers it gets.
	for _, m := range markers {
		key := m.Path[depth].Key
		added, isText := m.marker.(string)
		marksKeyOfThisMap := m.IsKey && len(m.Path) == depth+1
		if isText && marksKeyOfThisMap {
			// Add the test key with the value of the original key. The original stays: only a null can remove a
			// default, and templates can see that null.
			out[added], _ = values.LookupInAny(effective, m.Path[depth:])
		} else {
			inner[key] = append(inner[key], m)
		}
	}
	for key, group := range inner {
		below, _ := values.LookupInAny(effective, values.Path{{Key: key}})
		out[key] = put(original[key], below, depth+1, group)
	}
	return out
}

// putInList is put for markers in the items of a list.
func putInList(supplied, effective any, depth int, markers []marked) []any {
	list, _ := supplied.([]any)
	inner := map[int][]marked{}
	for _, m := range markers {
		index := m.Path[depth].Index
		inner[index] = append(inner[index], m)
		if index >= len(list) {
			// Helm replaces a list whole, so start from the list that includes the defaults.
			list, _ = effective.([]any)
		}
	}
	list = slices.Clone(list)
	for index, group := range inner {
		below, _ := values.LookupInAny(effective, values.Path{}.Index(index))
		list[index] = put(list[index], below, depth+1, group)
	}
	return list
}
