package reconcile

import (
	"maps"
	"slices"
	"strings"

	"github.com/aymanbagabas/go-udiff"

	"github.com/kubectl-apl/kubectl-apl/internal/render/valuesinput"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/rawvalues"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/valuefile"
	"github.com/kubectl-apl/kubectl-apl/pkg/treediff"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
	"github.com/kubectl-apl/kubectl-apl/pkg/yamltext"
)

// maxLayoutWork limits the size of a managed file in bytes, times the number of its changes. Each change parses the
// whole file again, and the controller's commit waits for that.
const maxLayoutWork = 16 << 20

// inLayoutOf returns the computed values in the layout of body, which is a managed file without its header. The operator
// and helmfile format the same values differently, and a commit should have only the lines whose values change.
//
// It returns computed itself if that has the layout already, or if body cannot be edited to mean exactly the same.
func inLayoutOf(body []byte, computed *values.Document) *values.Document {
	old, err := values.Parse(computed.Name, []byte(valuefile.StripOmitted(string(yamltext.LF(body)))))
	if err != nil {
		return computed
	}
	if len(body)*len(treediff.Changes(old.Values, computed.Values)) > maxLayoutWork {
		return computed
	}
	pruned := []byte(old.Text())
	for _, key := range droppedKeys(old.Values, computed.Values, nil) {
		// If a key cannot be deleted, Revise writes its list item anew, or fails.
		if edited, err := deleteKey(pruned, key); err == nil {
			pruned = edited
		}
	}
	revised, err := values.Revise(computed.Name, pruned, computed.Values)
	if err != nil {
		return computed
	}
	text := computed.Text()
	if hasLines(text, unchangedLines(string(pruned), string(revised))) {
		return computed
	}
	revised = append([]byte(valuefile.OmittedComments(valuefile.Omitted(text))), revised...)
	doc, err := values.Parse(computed.Name, revised)
	if err != nil || !valuesinput.SameMeaning(revised, []byte(text)) {
		return computed
	}
	if !slices.Equal(commentWords(doc), commentWords(computed)) { // An old comment can be wrong now, or hold a secret.
		return computed
	}
	return doc
}

// droppedKeys returns the paths of the keys that before has and after lacks, also inside the list items that stay.
func droppedKeys(before, after any, at values.Path) (dropped []values.Path) {
	oldItems, _ := before.([]any)
	newItems, _ := after.([]any)
	for i, partner := range treediff.Pair(oldItems, newItems) {
		if partner != treediff.None {
			dropped = append(dropped, droppedKeys(oldItems[partner], newItems[i], at.Index(partner))...)
		}
	}
	oldMap, _ := before.(map[string]any)
	newMap, isMap := after.(map[string]any)
	if !isMap {
		return dropped
	}
	for _, key := range slices.Sorted(maps.Keys(oldMap)) {
		value, stays := newMap[key]
		if !stays {
			dropped = append(dropped, at.Key(key))
			continue
		}
		dropped = append(dropped, droppedKeys(oldMap[key], value, at.Key(key))...)
	}
	return dropped
}

// deleteKey deletes a key from a YAML text. A map that loses its last key stays in its place, as {}.
func deleteKey(text []byte, key values.Path) ([]byte, error) {
	doc, err := values.Parse("", text)
	if err != nil {
		return nil, err
	}
	parent, _ := values.Lookup(doc.Values, key[:len(key)-1])
	siblings, _ := parent.(map[string]any)
	if len(siblings) == 1 && len(key) > 1 {
		return values.Revise("", text, values.Without(doc.Values, key))
	}
	return rawvalues.Remove(doc, text, key)
}

// unchangedLines returns the lines of before that after has kept.
func unchangedLines(before, after string) string {
	var kept strings.Builder
	end := 0
	for _, edit := range udiff.Lines(before, after) {
		kept.WriteString(before[end:edit.Start])
		end = edit.End
	}
	return kept.String() + before[end:]
}

// hasLines reports whether text has all the wanted lines, in their order. The dash of a list item counts as a space,
// because it moves to another line if the item gets a new first key.
func hasLines(text, wanted string) bool {
	missing := slices.Collect(strings.Lines(wanted))
	for line := range strings.Lines(text) {
		if len(missing) > 0 && withoutDash(line) == withoutDash(missing[0]) {
			missing = missing[1:]
		}
	}
	return len(missing) == 0
}

func withoutDash(line string) string {
	if strings.HasPrefix(strings.TrimLeft(line, " "), "- ") {
		return strings.Replace(line, "-", " ", 1)
	}
	return line
}

func commentWords(doc *values.Document) (words []string) {
	doc.Comments(func(_ int, comment string) { words = append(words, strings.Fields(comment)...) })
	return words
}
