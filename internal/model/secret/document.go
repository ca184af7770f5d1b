package secret

import (
	"encoding/json"
	"errors"
	"io"
	"slices"
	"strings"

	"go.yaml.in/yaml/v3"

	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// maxDocument is the size of the largest text that is parsed as YAML or JSON; etcd accepts no larger object. Larger
// texts are still scanned line by line.
const maxDocument = 2 << 20

var errTooLarge = errors.New("document too deep, or too large with aliases expanded")

// documents scans the YAML or JSON that is embedded in s, such as a manifest in extraObjects or a file in a ConfigMap.
// It returns false if s is plain text, which the caller must scan with the text rules.
func (w *walker) documents(s string) (worst verdict, ok bool) {
	if w.level >= maxLevel || !looksLikeDocument(s) {
		return clean, false
	}
	trees, comments, err := parseDocuments(s)
	switch {
	case errors.Is(err, errTooLarge):
		w.report(RuleUnscanned, literal)
		return literal, true
	case err != nil || !slices.ContainsFunc(trees, isContainer):
		return clean, false
	}
	for i, tree := range trees {
		inner := w.embeddedWalker()
		if len(trees) > 1 {
			inner.push(values.Step{Index: i, IsIndex: true})
		}
		inner.entry(RuleNamedKey, plain, tree, nil, 0)
		for _, h := range inner.hits {
			w.hits, worst = append(w.hits, h), max(worst, h.verdict())
		}
	}
	// Hits in comments get the path of the enclosing string.
	w.label, w.inComment, w.hasExamples = label{}, true, true
	found := slices.DeleteFunc(w.search(comments, false), func(f result) bool { return f.rule == RuleObject })
	w.inComment, w.hasExamples = false, false
	// Scan the raw comment lines too. Multi-line secrets are found by order and indentation, which the parser loses.
	for _, block := range foldings(commentLines(s)) {
		r := results{text: block}
		w.findInOutline(&r)
		w.findShapes(&r, func(s *shape) bool { return s.rule == RulePrivateKey })
		found = append(found, r.found...)
	}
	return max(worst, w.reportAll(found)), true
}

// holdsOnlyNames reports whether s is a document that only refers to credentials: each of its values is empty, a
// boolean, a reference, or a name under a key such as secretName.
func holdsOnlyNames(s string) bool {
	if !looksLikeDocument(s) {
		return false
	}
	trees, _, err := parseDocuments(s)
	return err == nil && slices.ContainsFunc(trees, isContainer) && onlyNames("document", trees)
}

func onlyNames(key string, v any) bool {
	switch v := v.(type) {
	case map[string]any:
		for key, item := range v {
			if !isWordLike(key) && len(key) >= minText || !onlyNames(key, item) {
				return false
			}
		}
		return true
	case []any:
		return !slices.ContainsFunc(v, func(item any) bool { return !onlyNames(key, item) })
	}
	s := asJSON(v)
	_, last := nameWords(key)
	return classify(s) != literal && !strings.Contains(s, "://") || isOneOf(s, "0", "1") ||
		last != "" && isWordLike(s) && isMetadataKey(key, "annotation", "label", "env", "var", "region", "bucket", "type")
}

// commentLines returns the full-line comments of text without their "#". It keeps blank lines and replaces every other
// line with "---", so line numbers do not change.
func commentLines(text string) string {
	if !strings.Contains(text, "#") {
		return ""
	}
	var b strings.Builder
	for line := range strings.Lines(text) {
		if body := strings.TrimSpace(line); body != "" && body[0] != '#' {
			line = "---\n"
		}
		b.WriteString(line)
	}
	return uncomment(b.String())
}

// embeddedWalker returns a walker for the document in the string at w.path. If documents are nested, Hit.Path points to
// the outermost string, because that has a line in a file. Hit.Inside holds the rest of the path.
func (w *walker) embeddedWalker() *walker {
	inner := *w
	inner.hits, inner.label, inner.embedded, inner.level = nil, label{}, true, w.level+1
	if inner.path = slices.Clone(w.path); !w.embedded {
		inner.document, inner.path = inner.path, nil
	}
	return &inner
}

func isContainer(v any) bool {
	_, isMap := v.(map[string]any)
	_, isList := v.([]any)
	return isMap || isList
}

// looksLikeDocument is a quick test of whether s is worth parsing: it must look structured and show signs of a secret.
func looksLikeDocument(s string) bool {
	start := strings.TrimSpace(s)
	isMap := (startsWithAny(start, "{") || strings.Contains(s, "\n")) && strings.Contains(s, ":")
	return len(s) <= maxDocument && (isMap || startsWithAny(start, "[")) &&
		(containsOneOf(s, "://", `"kty"`, "eaders", "EADERS") || hasNameStem(s))
}

// parseDocuments returns the documents of a YAML or JSON text as trees, and the text of the YAML's comments.
func parseDocuments(text string) (trees []any, comments string, err error) {
	trees, comments, err = parseYAML(text)
	if err == nil || errors.Is(err, errTooLarge) {
		return trees, comments, err
	}
	// JSON may be indented with tabs, which YAML rejects.
	decoder := values.NewJSONDecoder(strings.NewReader(text))
	var tree any
	if jsonErr := decoder.Decode(&tree); jsonErr != nil || decoder.More() {
		return nil, "", err
	}
	return []any{tree}, "", nil
}

func parseYAML(text string) ([]any, string, error) {
	decoder := yaml.NewDecoder(strings.NewReader(text))
	c := converter{budget: len(text) + 1000}
	var trees []any
	for {
		var node yaml.Node
		if err := decoder.Decode(&node); errors.Is(err, io.EOF) {
			return trees, c.comments.String(), nil
		} else if err != nil {
			return nil, "", err
		}
		if trees = append(trees, c.tree(&node, 0)); c.budget < 0 {
			return nil, "", errTooLarge
		}
	}
}

// converter converts YAML nodes to a plain tree, within a budget of nodes. Text without aliases has fewer nodes than
// bytes, so only aliases that multiply or recurse can exhaust the budget.
type converter struct {
	budget   int // negative once the document is too large or too deep
	comments strings.Builder
}

func (c *converter) tree(n *yaml.Node, depth int) any {
	if c.budget--; c.budget < 0 || depth > maxDepth {
		c.budget = -1
		return nil
	}
	for _, comment := range []string{n.HeadComment, n.LineComment, n.FootComment} {
		if comment != "" {
			c.comments.WriteString(comment + "\n")
		}
	}
	switch n.Kind {
	case yaml.DocumentNode:
		if len(n.Content) != 1 {
			return nil
		}
		return c.tree(n.Content[0], depth+1)
	case yaml.AliasNode:
		return c.tree(n.Alias, depth+1)
	case yaml.SequenceNode:
		if n.Tag == "!Find" { // A blueprint of authentik refers to another object in this way.
			return nil
		}
		list := make([]any, len(n.Content))
		for i, item := range n.Content {
			list[i] = c.tree(item, depth+1)
		}
		return list
	case yaml.MappingNode:
		return c.mapping(n, depth)
	}
	if tagged := n.Tag + " " + n.Value; n.Style&yaml.TaggedStyle != 0 && isVariable(tagged) {
		return tagged // The program that reads this document resolves a tag such as !secret.
	}
	switch n.ShortTag() {
	case "!!bool", "!!null":
		return nil
	case "!!int", "!!float":
		return json.Number(n.Value)
	}
	return n.Value
}

func (c *converter) mapping(n *yaml.Node, depth int) any {
	m := make(map[string]any, len(n.Content)/2)
	times := map[string]int{}
	for i := 0; i+1 < len(n.Content); i += 2 {
		key, value := c.tree(n.Content[i], depth+1), c.tree(n.Content[i+1], depth+1)
		name := n.Content[i].Value
		merged, isMap := value.(map[string]any)
		if isMap && n.Content[i].ShortTag() == "!!merge" {
			for k, v := range merged {
				if _, ok := m[k]; !ok {
					m[k] = v
				}
			}
			continue
		}
		if isContainer(key) {
			value = []any{key, value} // scan a non-scalar key too, as a value without a name
		}
		switch times[name]++; times[name] {
		case 1:
			m[name] = value
		case 2:
			m[name] = []any{m[name], value} // duplicate key: scan both values
		default:
			m[name] = append(m[name].([]any), value)
		}
	}
	return m
}
