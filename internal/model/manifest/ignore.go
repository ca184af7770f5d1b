package manifest

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"strconv"
	"strings"
	"time"

	"github.com/gobwas/glob"
	"github.com/itchyny/gojq"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
)

// maxQueryTime limits one jq expression on one object, as Argo CD does.
const maxQueryTime = time.Second

// Ignore excludes fields from a comparison, like an entry of an Application's spec.ignoreDifferences. It follows Argo
// CD's diff_normalizer.go.
type Ignore struct {
	group, kind     *glob.Pattern
	namespace, name string
	pointers        [][]string
	queries         []*gojq.Code
	managers        []string
}

// NewIgnore compiles a rule. The group and kind are glob patterns. An empty namespace or name matches any object. The
// rule ignores the fields that the JSON pointers and jq expressions select, and those that the given field managers
// own. The error names the pattern or expression that is invalid.
func NewIgnore(group, kind, namespace, name string, pointers, expressions []string, managers ...string) (*Ignore, error) {
	out := &Ignore{namespace: namespace, name: name, managers: managers}
	var err error
	if out.group, err = glob.Compile(group); err != nil {
		return nil, fmt.Errorf("invalid group pattern %q", group)
	}
	if out.kind, err = glob.Compile(kind); err != nil {
		return nil, fmt.Errorf("invalid kind pattern %q", kind)
	}
	for _, pointer := range pointers {
		var steps []string
		for step := range strings.SplitSeq(strings.TrimPrefix(pointer, "/"), "/") {
			steps = append(steps, strings.NewReplacer("~1", "/", "~0", "~").Replace(step))
		}
		out.pointers = append(out.pointers, steps)
	}
	for _, expression := range expressions {
		query, err := gojq.Parse("del(" + expression + ")")
		if err != nil {
			return nil, fmt.Errorf("invalid jq path %q", expression)
		}
		code, err := gojq.Compile(query)
		if err != nil {
			return nil, fmt.Errorf("invalid jq path %q", expression)
		}
		out.queries = append(out.queries, code)
	}
	return out, nil
}

func (g *Ignore) matches(id ID) bool {
	return g.group.Match(id.Group) && g.kind.Match(id.Kind) && (g.namespace == "" || g.namespace == id.Namespace) && (g.name == "" || g.name == id.Name)
}

// without removes the ignored fields from an object, possibly in place. It skips paths that match nothing.
func (g *Ignore) without(object map[string]any) map[string]any {
	for _, steps := range g.pointers {
		removeAt(object, steps)
	}
	for _, code := range g.queries {
		if left, err := runQuery(code, object); err == nil {
			object = left
		}
	}
	return object
}

// removeAt removes the value at a JSON pointer. Later items of a list move up.
func removeAt(parent any, steps []string) any {
	switch p := parent.(type) {
	case map[string]any:
		below, there := p[steps[0]]
		switch {
		case !there:
		case len(steps) == 1:
			delete(p, steps[0])
		default:
			p[steps[0]] = removeAt(below, steps[1:])
		}
	case []any:
		i, err := strconv.Atoi(steps[0])
		switch {
		case err != nil || i < 0 || i >= len(p):
		case len(steps) == 1:
			return append(p[:i:i], p[i+1:]...)
		default:
			p[i] = removeAt(p[i], steps[1:])
		}
	}
	return parent
}

// runQuery applies a jq query to an object. The JSON round trip gives gojq the number types that it requires.
func runQuery(code *gojq.Code, object map[string]any) (out map[string]any, err error) {
	text, err := json.Marshal(object)
	if err != nil {
		return nil, err
	}
	var plain map[string]any
	if err := json.Unmarshal(text, &plain); err != nil {
		return nil, err
	}
	ctx, cancel := context.WithTimeout(context.Background(), maxQueryTime)
	defer cancel()
	first, ok := code.RunWithContext(ctx, plain).Next()
	if _, failed := first.(error); !ok || failed {
		return nil, errors.New("the path does not match")
	}
	if text, err = json.Marshal(first); err != nil {
		return nil, err
	}
	left := &unstructured.Unstructured{}
	err = left.UnmarshalJSON(text) // restores whole numbers to int64
	return left.Object, err
}

// without returns the object minus the fields that the matching rules ignore. It does not modify its argument.
func without(rules []*Ignore, id ID, object map[string]any) map[string]any {
	copied := false
	for _, rule := range rules {
		if !rule.matches(id) {
			continue
		}
		if !copied {
			object, copied = (&unstructured.Unstructured{Object: object}).DeepCopy().Object, true
		}
		object = rule.without(object)
	}
	return object
}
