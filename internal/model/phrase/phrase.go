// Package phrase formats lists and values for messages. It does not mask secrets.
package phrase

import (
	"encoding/json"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"unicode"
	"unicode/utf8"
)

// List joins the names up to the given limit, and adds a count of the rest.
func List(names []string, most int) string {
	if more := len(names) - most; more > 0 {
		return fmt.Sprintf("%s and %d more", strings.Join(names[:most], ", "), more)
	}
	return strings.Join(names, ", ")
}

// Join joins the parts that are not empty.
func Join(separator string, parts ...string) string {
	return strings.Join(slices.DeleteFunc(slices.Clone(parts), func(s string) bool { return s == "" }), separator)
}

// Strings returns the text of each item.
func Strings[T fmt.Stringer](items []T) (texts []string) {
	for _, item := range items {
		texts = append(texts, item.String())
	}
	return texts
}

// Cut limits text to the given number of characters. A shortened text ends in "…".
func Cut(text string, most int) string {
	if utf8.RuneCountInString(text) > most {
		return string([]rune(text)[:most-1]) + "…"
	}
	return text
}

// JSON returns a tree of values as one line.
func JSON(value any) string {
	var b strings.Builder
	encoder := json.NewEncoder(&b)
	encoder.SetEscapeHTML(false)
	_ = encoder.Encode(value) // a tree of values always encodes
	return strings.TrimSpace(b.String())
}

// Short cuts text after 80 characters and appends "...". Plans show values in this form, even in JSON output.
func Short(text string) string {
	if runes := []rune(text); len(runes) > 80 {
		return string(runes[:80]) + "..."
	}
	return text
}

// Value returns a value as JSON, truncated by the Short function.
func Value(value any) string { return Short(JSON(value)) }

// Type names the type of a decoded YAML or JSON value, such as "a map" or "null". Unlisted Go types count as numbers.
func Type(value any) string {
	switch value.(type) {
	case nil:
		return "null"
	case map[string]any:
		return "a map"
	case []any:
		return "a list"
	case string:
		return "a string"
	case bool:
		return "a boolean"
	}
	return "a number"
}

// Printable quotes text that has line breaks, control characters or invalid UTF-8, for use in a commit message. git
// refuses some of those, and terminals interpret others.
func Printable(text string) string {
	if utf8.ValidString(text) && !strings.ContainsFunc(text, func(r rune) bool { return !unicode.IsPrint(r) }) {
		return text
	}
	return strconv.Quote(text)
}
