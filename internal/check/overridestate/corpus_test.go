//go:build long

package overridestate_test

import (
	"bytes"
	"cmp"
	"encoding/json"
	"maps"
	"os"
	"slices"
	"strings"
	"testing"

	gocmp "github.com/google/go-cmp/cmp"

	"github.com/kubectl-apl/kubectl-apl/internal/check/overridestate"
	"github.com/kubectl-apl/kubectl-apl/internal/test/fixture"
	"github.com/kubectl-apl/kubectl-apl/internal/test/shared"
	"github.com/kubectl-apl/kubectl-apl/pkg/treediff"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// realChange is a list or a text that the platform has changed. Either side can be nil.
type realChange struct {
	App, Path     string
	Before, After any
}

// handEdit is an edit as a person would make it on any version of a value. It reports false if its place is gone.
type handEdit struct {
	kind string
	make func(value any) (edited any, ok bool)
}

// TestRealChanges makes edits on the values before real changes of the platform, and compares the followed result with
// the same edit, made on the value after the change.
func TestRealChanges(t *testing.T) {
	file := shared.Corpus(t, "changes.json")
	var changes []realChange
	decoder := json.NewDecoder(bytes.NewReader(fixture.Must(os.ReadFile(file))))
	decoder.UseNumber()
	if err := decoder.Decode(&changes); err != nil {
		t.Fatal(err)
	}
	counts := map[string]int{}
	for _, c := range changes {
		base, platform := orEmpty(c.Before, c.After), orEmpty(c.After, c.Before)
		for _, edit := range editsOf(base) {
			user, _ := edit.make(base)
			s := follow(c.Before, user)
			first := s.custom
			got := s.reconcile(c.After)
			want, hasPlace := edit.make(platform)
			outcome := "as by hand"
			if got.State == overridestate.Conflict {
				merged, _ := s.app().Merge(t.Context(), key(), values.At(s.managed, key()))
				outcome = "conflict: the platform " + string(merged.Conflicts[0].Cause)
			}
			counts[edit.kind+", "+outcome]++
			counts["all, "+outcome]++
			switch isAppend := strings.HasPrefix(edit.kind, "append an item"); {
			case c.After == nil && got.State == overridestate.Conflict: // The platform stops setting the key.
			case got.State != overridestate.Conflict && (!hasPlace || !values.Equal(got.Value, want)):
				t.Errorf("%s %s, %s: differs from the edit by hand (-want +got):\n%s", c.App, c.Path, edit.kind, gocmp.Diff(want, got.Value))
			case got.State == overridestate.Conflict && isAppend && hasPlace && !strings.HasSuffix(outcome, string(treediff.CommandLine)):
				t.Errorf("%s %s, %s: %s", c.App, c.Path, edit.kind, got.Why)
			}
			back := s.reconcile(c.Before)
			keepsLastValue := c.Before == nil && back.State == overridestate.Conflict
			if !keepsLastValue && !bytes.Equal(s.custom, first) {
				t.Errorf("%s %s, %s: the reversal does not restore the file", c.App, c.Path, edit.kind)
			}
		}
	}
	for _, name := range slices.Sorted(maps.Keys(counts)) {
		t.Logf("%5d %s", counts[name], name)
	}
}

func orEmpty(value, other any) any {
	if _, isList := other.([]any); isList && value == nil {
		return []any{}
	}
	return value
}

// editsOf returns edits of every list, text and field in a value.
func editsOf(value any) (edits []handEdit) {
	switch value := value.(type) {
	case string:
		return editsOfString(value)
	case map[string]any:
		edits = append(edits, handEdit{"add a field", func(now any) (any, bool) { return withField(now, "mine", "yes") }})
		for _, name := range values.Keys(value, nil) {
			if slices.Contains([]string{"kind", "name", "namespace", "mountPath", "job_name", "secretKey"}, name) {
				continue
			}
			edits = append(edits, editsOfField(name, value[name])...)
		}
	case []any:
		edits = append(edits, editOfList("append an item", func(items []any) []any { return append(items, newItem(value)) }))
		if len(value) > 0 {
			edits = append(edits, editOfList("prepend an item", func(items []any) []any { return slices.Insert(items, 0, newItem(value)) }))
		}
		for i, item := range value {
			edits = append(edits, editsOfItem(value, i, item)...)
		}
	}
	return edits
}

func withField(value any, name string, field any) (any, bool) {
	fields, isMap := value.(map[string]any)
	if isMap {
		fields = maps.Clone(fields)
		fields[name] = field
	}
	return fields, isMap
}

func editsOfField(name string, value any) (edits []handEdit) {
	for _, edit := range editsOf(value) {
		edits = append(edits, handEdit{edit.kind, func(now any) (any, bool) {
			fields, _ := now.(map[string]any)
			field, hasPlace := edit.make(fields[name])
			edited, isMap := withField(now, name, field)
			return edited, hasPlace && isMap
		}})
	}
	return edits
}

func newItem(items []any) any {
	if len(items) > 0 && isString(items[0]) {
		return "--mine=yes"
	}
	return map[string]any{"name": "mine"}
}

func isString(value any) bool {
	_, is := value.(string)
	return is
}

func editOfList(kind string, change func([]any) []any) handEdit {
	return handEdit{kind, func(now any) (any, bool) {
		items, isList := now.([]any)
		return change(slices.Clone(items)), isList
	}}
}

// editsOfItem finds the item again as a person would: by its content, by its names, or by its place in a list of the same length.
func editsOfItem(base []any, index int, item any) []handEdit {
	names := func(item any) string {
		fields, _ := item.(map[string]any)
		metadata, _ := fields["metadata"].(map[string]any)
		name := cmp.Or(metadata["name"], fields["mountPath"], fields["name"], fields["job_name"], fields["secretKey"])
		if name == nil {
			return ""
		}
		text, _ := json.Marshal([]any{fields["kind"], metadata["namespace"], fields["namespace"], name})
		return string(text)
	}
	find := func(items []any) int {
		isSame := func(other any) bool { return values.Equal(other, item) }
		hasNames := func(other any) bool { return names(item) != "" && names(other) == names(item) }
		if index < len(items) && (isSame(items[index]) || len(items) == len(base) && hasNames(items[index])) {
			return index
		}
		if i := max(slices.IndexFunc(items, isSame), -1); i >= 0 {
			return i
		}
		if names(item) == "" && !isString(item) && len(items) == len(base) {
			return index
		}
		return slices.IndexFunc(items, hasNames)
	}
	edits := []handEdit{editOfList("remove an item", func(items []any) []any {
		if i := find(items); i >= 0 {
			return slices.Delete(items, i, i+1)
		}
		return items
	})}
	if isString(item) {
		return edits
	}
	for _, edit := range editsOf(item) {
		edits = append(edits, handEdit{edit.kind, func(now any) (any, bool) {
			items, _ := now.([]any)
			i := find(items)
			if i < 0 {
				return nil, false
			}
			edited, hasPlace := edit.make(items[i])
			return slices.Replace(slices.Clone(items), i, i+1, edited), hasPlace
		}})
	}
	return edits
}

func editsOfString(text string) []handEdit {
	if !strings.Contains(text, "\n") {
		return []handEdit{{"set a field", func(now any) (any, bool) { return "mine", now != nil }}}
	}
	edits := []handEdit{{"append a line", func(now any) (any, bool) {
		text, isText := now.(string)
		return strings.TrimSuffix(text, "\n") + "\n# mine" + text[len(strings.TrimSuffix(text, "\n")):], isText
	}}}
	for line := range strings.Lines(text) {
		line = "\n" + strings.TrimSuffix(line, "\n")
		if strings.TrimSpace(line) == "" || strings.Count(text, line+"\n") != 1 {
			continue
		}
		edits = append(edits, handEdit{"change a line", func(now any) (any, bool) {
			text, _ := now.(string)
			text = "\n" + text // The line can have become the first.
			return strings.Replace(text, line+"\n", line+"mine\n", 1)[1:], strings.Count(text, line+"\n") == 1
		}})
	}
	return edits
}
