package valuefile

import (
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// A managed file keeps the platform's values of removed keys in comments. They begin the file's body, so its digest covers them.

// OmittedIntro begins each comment. A JSON object follows, with the key's path and its value.
const OmittedIntro = "# Removed by overrides.yaml: "

// OmittedComments returns the comments for some values.
func OmittedComments(leaves []values.Leaf) string {
	var text strings.Builder
	for _, leaf := range leaves {
		text.WriteString(OmittedIntro + phrase.EscapeInvisible(phrase.JSON(map[string]any{leaf.Path.String(): leaf.Value})) + "\n")
	}
	return text.String()
}

// Omitted returns the values that a managed file, or its body, leaves out.
func Omitted(text string) (leaves []values.Leaf) {
	eachComment(text, func(_ int, leaf values.Leaf) { leaves = append(leaves, leaf) })
	return leaves
}

// OmittedLines returns the numbers of the comments' lines.
func OmittedLines(text string) (numbers []int) {
	eachComment(text, func(number int, _ values.Leaf) { numbers = append(numbers, number) })
	return numbers
}

// eachComment skips a line that cannot be read. Such a file does not match its digest.
func eachComment(text string, visit func(number int, leaf values.Leaf)) {
	number := 0
	for line := range strings.Lines(text) {
		number++
		if !strings.HasPrefix(line, "#") {
			return
		}
		var entry map[string]any
		encoded, isOmitted := strings.CutPrefix(line, OmittedIntro)
		if !isOmitted || values.NewJSONDecoder(strings.NewReader(encoded)).Decode(&entry) != nil || len(entry) != 1 {
			continue
		}
		for name, value := range entry {
			path, _ := values.ParsePath(name) // An invalid path is empty.
			if len(path) > 0 && !slices.ContainsFunc(path, func(s values.Step) bool { return s.IsIndex }) {
				visit(number, values.Leaf{Path: path, Value: value})
			}
		}
	}
}

// OmittedKeys returns the paths of what a managed file leaves out.
func OmittedKeys(text string) (keys []values.Path) {
	for _, leaf := range Omitted(text) {
		keys = append(keys, leaf.Path)
	}
	return keys
}

// Computed returns all that the platform computes: the values of a managed file, with those that it leaves out. The document
// may be nil.
func Computed(managed *values.Document) map[string]any {
	if managed == nil {
		return nil
	}
	tree := managed.Values
	for _, leaf := range Omitted(managed.Text()) {
		nested := map[string]any{}
		values.Put(nested, leaf.Path, leaf.Value)
		tree = values.Merge(tree, nested)
	}
	return tree
}

// OtherComments is like the Comments of a document, without those that Computed takes for values.
func OtherComments(doc *values.Document, visit func(line int, text string)) {
	own := OmittedLines(doc.Text())
	doc.Comments(func(first int, block string) {
		lines := strings.Split(block, "\n")
		for i := range lines {
			if slices.Contains(own, first+i) {
				lines[i] = ""
			}
		}
		visit(first, strings.Join(lines, "\n"))
	})
}

// StripOmitted returns the body of a managed file without the comments.
func StripOmitted(body string) string {
	for strings.HasPrefix(body, OmittedIntro) {
		_, body, _ = strings.Cut(body, "\n")
	}
	return body
}
