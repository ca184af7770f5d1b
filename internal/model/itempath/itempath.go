// Package itempath parses, formats and resolves paths that name the items of lists by their identity, such as
// env[name=LEVEL].value. Apart from that, their syntax is that of values.Path.
package itempath

import (
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/pkg/treediff"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

const (
	quotedText = `"(?:[^"\\]|\\.)*"`
	fieldText  = `([\w-]+)=(` + quotedText + `|[^,\]"]*)`
)

var (
	// token matches what may hold a character that means something else outside: an escape, a quoted key, or a selector.
	token = regexp.MustCompile(`\\.|\[` + quotedText + `\]|(\[` + fieldText + `(?:,\s*` + fieldText + `)*\])|=`)
	field = regexp.MustCompile(fieldText)
	// plainValue matches the values of fields that need no quotes.
	plainValue = regexp.MustCompile(`^[\w./:@*-]+$`)
)

// Cut splits PATH=VALUE at the first equals sign that is not part of the path.
func Cut(text string) (path, value string, found bool) {
	for _, match := range token.FindAllStringIndex(text, -1) {
		if text[match[0]] == '=' {
			return text[:match[0]], text[match[1]:], true
		}
	}
	return text, "", false
}

// Parse parses a path. Both "." and "" mean the root.
func Parse(text string) (path treediff.Path, err error) {
	done := 0
	addPlain := func(end int) error {
		plain, skip := text[done:end], 0
		if done > 0 { // The text continues a path, so it gets a key to start with.
			plain, skip = "_[0]"+plain, 2
		}
		parsed, err := values.ParsePath(plain)
		if err != nil {
			return fmt.Errorf("path %q: %w", text, errors.Unwrap(err))
		}
		path = append(path, Of(parsed[skip:])...)
		return nil
	}
	for _, match := range token.FindAllStringSubmatchIndex(text, -1) {
		if isSelector := match[2] >= 0; !isSelector {
			continue
		}
		if err := addPlain(match[0]); err != nil {
			return nil, err
		}
		path = append(path, treediff.Step{Item: parseSelector(text[match[0]:match[1]])})
		done = match[1]
	}
	if err := addPlain(len(text)); err != nil {
		return nil, err
	}
	return path, nil
}

func parseSelector(text string) (selector treediff.Selector) {
	for _, match := range field.FindAllStringSubmatch(text, -1) {
		value := match[2]
		if unquoted, err := strconv.Unquote(value); err == nil {
			value = unquoted
		}
		selector = append(selector, treediff.Field{Name: match[1], Value: value})
	}
	return selector
}

// String formats a path so that Parse reads it.
func String(path treediff.Path) string {
	var b strings.Builder
	for i, step := range path {
		if step.Item != nil {
			b.WriteString(formatSelector(step.Item))
			continue
		}
		text := values.Path{{Key: step.Key, Index: step.Index, IsIndex: step.IsIndex}}.String()
		if i > 0 && !strings.HasPrefix(text, "[") {
			b.WriteByte('.')
		}
		b.WriteString(text)
	}
	return b.String()
}

func formatSelector(selector treediff.Selector) string {
	var fields []string
	for _, f := range selector {
		if !plainValue.MatchString(f.Value) {
			f.Value = strconv.Quote(f.Value)
		}
		fields = append(fields, f.Name+"="+f.Value)
	}
	return "[" + strings.Join(fields, ",") + "]"
}

// Of converts a path that has only keys and indexes.
func Of(path values.Path) (converted treediff.Path) {
	for _, step := range path {
		converted = append(converted, treediff.Step{Key: step.Key, Index: step.Index, IsIndex: step.IsIndex})
	}
	return converted
}

// HasSelector reports whether a path names an item by its identity.
func HasSelector(path treediff.Path) bool {
	return slices.ContainsFunc(path, func(s treediff.Step) bool { return s.Item != nil })
}

// Key returns the keys of a path up to its first item. Helm replaces the value there whole.
func Key(path treediff.Path) (key values.Path) {
	for _, step := range path {
		if step.Item != nil || step.IsIndex {
			break
		}
		key = append(key, values.Step{Key: step.Key})
	}
	return key
}

// Mask returns a path without the secrets in its keys and selectors. The maskPath function masks keys.
func Mask(path treediff.Path, maskPath func(values.Path) values.Path) treediff.Path {
	var plain values.Path // A key can be a secret because of the keys above it.
	for _, step := range path {
		plain = append(plain, values.Step{Key: step.Key, IsIndex: step.IsIndex || step.Item != nil})
	}
	plain = maskPath(plain)
	masked := slices.Clone(path)
	for i := range masked {
		step := &masked[i]
		step.Key = plain[i].Key
		step.Item = slices.Clone(step.Item)
		for n, field := range step.Item {
			step.Item[n].Value = maskPath(values.Path{{Key: field.Value}})[0].Key
		}
	}
	return masked
}
