package ideschema

import (
	"bytes"
	"cmp"
	"encoding/json"
	"errors"
	"regexp"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/lib/urlmask"
	"github.com/kubectl-apl/kubectl-apl/internal/mask"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/model/schema"
	"github.com/kubectl-apl/kubectl-apl/internal/model/secret"
	"github.com/kubectl-apl/kubectl-apl/internal/render/chart"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// builder makes the schema of one custom file.
type builder struct {
	converter
	root     node
	comments map[string]func(values.Path) string // by values.yaml
	detector *secret.Detector
	secrets  mask.Secrets
	// defaults holds the chart's defaults at the paths that a custom file uses.
	defaults map[string]any
	// coalesced holds the result of Chart.Defaults.
	coalesced map[string]any
	// forSearch leaves out the types that no schema declares.
	forSearch bool
}

// customSchema returns the schema of a custom file, and the $refs that it does not follow.
func customSchema(c *chart.Chart, managed map[string]any) (_ node, skipped []string, _ error) {
	b := newBuilder()
	if err := b.addChart(c); err != nil {
		return nil, nil, err
	}
	b.secrets = mask.Find(b.detector, managed)
	b.addManaged(b.root, nil, managed)
	return mergeInto(b.root, node{"$schema": "http://json-schema.org/draft-07/schema#"}), b.skipped, nil
}

func newBuilder() *builder {
	return &builder{root: node{}, comments: map[string]func(values.Path) string{}, detector: secret.New(), defaults: map[string]any{}}
}

// addChart declares the keys of a chart's schemas and defaults.
func (b *builder) addChart(c *chart.Chart) error {
	defaults, whole, err := c.Defaults()
	if err != nil {
		return err
	}
	b.coalesced = defaults
	if err := b.addSchemas(b.root, whole); err != nil {
		return err
	}
	enabled := map[string]any{} // a custom file may enable any subchart
	for _, path := range c.Switches() {
		if value, _ := values.Lookup(defaults, path); value == false {
			values.Put(enabled, path, true)
		}
	}
	leaves, err := c.Trace(enabled)
	if err != nil {
		return err
	}
	for _, leaf := range leaves {
		b.addDefault(whole, leaf)
	}
	for _, switched := range values.Leaves(enabled, nil) {
		if len(switched.Path) > 0 {
			values.Put(b.defaults, switched.Path, false)
		}
	}
	return nil
}

func (b *builder) addSchemas(n node, part chart.Part) error {
	if part.Schema != nil {
		own, err := b.readSchema(part)
		if err != nil {
			return err
		}
		draft, _ := own["$schema"].(string)
		b.oldDraft = strings.Contains(draft, "/draft-0")
		mergeInto(n, b.partial(own, nil))
	}
	mergeInto(n, ofType("object"))
	for _, sub := range part.Parts {
		mergeInto(property(n, "global"), ofType("object"))
		if err := b.addSchemas(property(n, sub.Name), sub); err != nil {
			return err
		}
	}
	return nil
}

// readSchema decodes the schema of a chart. An editor validates with the result, so for that it has to compile. A search
// only reads its keys, and compiles a schema only to say why it cannot be read.
func (b *builder) readSchema(part chart.Part) (node, error) {
	onlyReads := b.forSearch && len(part.Schema) <= schema.MaxSize && json.Valid(part.Schema)
	if !onlyReads {
		_, err := schema.Compile(part.Name, part.Schema)
		if err != nil && !errors.Is(err, schema.ErrReference) {
			return nil, err
		}
	}
	var own node
	_ = values.NewJSONDecoder(bytes.NewReader(part.Schema)).Decode(&own) // A schema that is no object declares no key.
	return own, nil
}

// addDefault declares the keys that lead to a default, with their comments. In a chart without a schema, it also
// guesses their types.
func (b *builder) addDefault(part chart.Part, leaf chart.Leaf) {
	n, atTop, guess := b.root, true, part.Schema == nil
	var path values.Path
	for i, step := range leaf.Path {
		if step.Key == "_internal_defaults_do_not_set" { // Istio's charts move these keys to the top
			continue
		}
		if step.Key == "global" && atTop && i > 0 { // offered at the root; subcharts may disagree about the types
			n, guess = b.root, false
			path = nil
		}
		path = append(path, step)
		n = property(n, step.Key)
		below := len(leaf.Path) - 1 - i
		if guess && !b.forSearch && n["type"] == nil {
			mergeInto(n, guessType(step.Key, leaf.Value, below > 0))
		}
		for _, e := range leaf.Entries {
			if e.Defaults != nil && len(e.Path) > below && n["description"] == nil {
				if b.comments[e.Defaults.File] == nil {
					b.comments[e.Defaults.File] = onceForEachKey(readComments(e.Defaults.Text))
				}
				describe(n, b.comments[e.Defaults.File](e.Path[:len(e.Path)-below]))
			}
		}
		sub := slices.IndexFunc(part.Parts, func(p chart.Part) bool { return p.Name == step.Key })
		if atTop = atTop && sub >= 0; atTop {
			part, guess = part.Parts[sub], part.Parts[sub].Schema == nil
		}
	}
	_, isSet := values.Lookup(b.defaults, path)
	if len(path) > 0 && (!isSet || len(path) == len(leaf.Path) && len(leaf.Entries) > 0) { // The chart's own global wins over a subchart's.
		values.Put(b.defaults, path, leaf.Value)
	}
}

// onceForEachKey keeps the results of find, because each default asks for the comments of all keys above it.
func onceForEachKey(find func(values.Path) string) func(values.Path) string {
	found := map[string]string{}
	return func(path values.Path) string {
		key := path.String()
		if _, isKnown := found[key]; !isKnown {
			found[key] = find(path)
		}
		return found[key]
	}
}

// bitnamiParam matches "## @param a.b [modifiers] Text".
var bitnamiParam = regexp.MustCompile(`(?m)^\s*#+ *@(?:param|extra) +(\S+) +(?:\[.*?\] +)?(.*)`)

// readComments returns a function that finds a key's comment in a values.yaml: Bitnami's @param, else the lines above
// the key (from helm-docs' "--" on), else the comment at the end of its line.
func readComments(text []byte) func(values.Path) string {
	doc, err := values.Parse("", text)
	if err != nil {
		return func(values.Path) string { return "" }
	}
	lines, comments, params := strings.Split(doc.Text(), "\n"), map[int]string{}, map[string]string{}
	doc.Comments(func(first int, block string) {
		for i, comment := range strings.Split(block, "\n") {
			comments[first+i] = comment
		}
		if !strings.Contains(block, "@param") && !strings.Contains(block, "@extra") { // The pattern is slow.
			return
		}
		for _, match := range bitnamiParam.FindAllStringSubmatch(block, -1) {
			params[match[1]] = match[2]
		}
	})
	return func(path values.Path) string {
		line, column := doc.Position(path)
		indent, above := strings.Repeat(" ", max(column-1, 0)), ""
		for n := line - 1; n > 0 && n <= len(lines) && comments[n] == lines[n-1] && strings.HasPrefix(comments[n], indent+"#"); n-- {
			words, isFirst := strings.CutPrefix(strings.TrimLeft(comments[n], "# "), "-- ")
			if !strings.HasPrefix(words, "@") {
				above = phrase.Join("\n", words, above)
			}
			if isFirst {
				break
			}
		}
		beside, _, _ := strings.Cut(strings.TrimLeft(comments[line], "#- "), "@schema")
		return phrase.Cut(strings.TrimSpace(cmp.Or(params[path.String()], above, beside)), 1000)
	}
}

// anyScalar matches keys that take a string whatever their default is: ports have names, and a key with a dot is an
// annotation or an entry of a ConfigMap.
var anyScalar = regexp.MustCompile(`(^p|P)ort$|\.`)

// guessType refuses only what is plainly wrong. An empty default says nothing about the type, and a document or
// template in a string can often be a map too.
func guessType(key string, value any, isMap bool) node {
	text, isText := value.(string)
	items, isList := value.([]any)
	_, isEmptyMap := value.(node)
	switch {
	case isMap:
		return ofType("object")
	case len(items) > 0:
		return ofType("array")
	case value == nil, value == "", isList, isEmptyMap, strings.ContainsAny(text, "{\n"):
		return ofType("string", "number", "boolean", "object", "array") // without a type, completion omits the colon
	case isText, anyScalar.MatchString(key):
		return ofType("string", "number", "boolean")
	case value == true, value == false: // editors read yes and off as strings, but Helm does not
		return node{"type": []any{"boolean", "string", "null"}, "patternErrorMessage": "Expected true or false.",
			"pattern": "^([yYnN]|[yY]es|YES|[nN]o|NO|[oO]n|ON|[oO]ff|OFF)$"}
	}
	return node{"type": []any{"number", "string", "null"}, "patternErrorMessage": "Expected a number.",
		"pattern": `^$|^[-+.]?[0-9]|\{\{`} // 500m, 25%, 30s, or a template
}

func ofType(types ...any) node { return node{"type": append(types, "null")} }

// addManaged adds each managed value to the description of its key. It returns the values with secrets masked.
func (b *builder) addManaged(n node, at values.Path, managed map[string]any) map[string]any {
	shown := map[string]any{}
	for key, value := range managed {
		path := at.Key(key)
		if b.detector.MaskPath(path).Compare(path) != 0 || b.secrets.In(key) {
			continue
		}
		child := mergeInto(property(n, key), guessType(key, nil, false))
		if below, ok := value.(node); ok {
			value = b.addManaged(child, path, below)
		} else if b.secrets.Hides(path, value) {
			value = urlmask.Mask
		}
		shown[key] = value
		describe(child, "Managed value: "+phrase.Cut(phrase.JSON(value), 200))
	}
	return shown
}

// describe appends a paragraph to the description.
func describe(n node, text string) {
	before, _ := n["description"].(string)
	if text = phrase.Join("\n\n", before, text); n["anyOf"] != nil {
		text = strings.ReplaceAll(text, "](", "] (") // beside anyOf, the server would render links and images
	}
	if text != "" {
		n["description"] = text
	}
}
