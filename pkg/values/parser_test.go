package values_test

import (
	"reflect"
	"runtime"
	"slices"
	"testing"
	"weak"

	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

func TestParserSharesATextThatIsInUse(t *testing.T) {
	var parser values.Parser
	text := []byte("a: {b: 1}\n")
	first, _ := parser.Parse("first", text)
	second, _ := parser.Parse("second", text)
	if reflect.ValueOf(first.Values).Pointer() != reflect.ValueOf(second.Values).Pointer() {
		t.Error("the text was parsed twice")
	}
	if line, column := second.Position(values.PathOf("a", "b")); second.Name != "second" || line != 1 || column != 5 {
		t.Errorf("got %s:%d:%d", second.Name, line, column)
	}
}

func TestParserKeepsNothingAlive(t *testing.T) {
	var parser values.Parser
	doc, _ := parser.Parse("", []byte("list: [a, b, c]\n"))
	item := weak.Make(&doc.Values["list"].([]any)[0])
	runtime.GC()
	if item.Value() != nil {
		t.Error("the values are still in memory")
	}
	runtime.KeepAlive(&parser)
}

// ParseAll moves the warnings of a later document, and Revise clears the documents that it has read.
func TestParserIsNotChangedByItsUsers(t *testing.T) {
	var parser values.Parser
	text := []byte("a: 1\n---\nb: 1\nb: 2\n")
	want, _ := values.ParseAll("", text)
	var inUse []*values.Document
	for range 2 {
		got, _ := parser.ParseAll("", text)
		inUse = append(inUse, got)
		if _, err := parser.Revise("", text, map[string]any{"a": "x"}); err != nil {
			t.Fatal(err)
		}
	}
	for _, got := range inUse {
		if !values.Equal(got.Values, want.Values) || !slices.Equal(got.Warnings, want.Warnings) {
			t.Errorf("got %v with %v, want %v with %v", got.Values, got.Warnings, want.Values, want.Warnings)
		}
	}
}
