package render

import (
	"fmt"
	"regexp"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/render/kustomize"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// The errors of the library for which locate looks for a cause.
var (
	aboutSyntax     = regexp.MustCompile(`MalformedYAMLError|unable to parse SM or JSON patch`)
	aboutDuplicates = regexp.MustCompile(`already defined|has a duplicate key`)
	noWorkload      = regexp.MustCompile(`resource with name (\S+) does not match`)
	noPatchedObject = regexp.MustCompile(`(?:for Id|for patch|merge patch) "?(\w+)\.[^/\s]*/(\S+)\.[^.\s"]+`)
)

// locate returns the error of a build at the file and line of its cause, if one is found. The library counts lines from the start
// of a document, and often names no file.
func (k *kustomizeSource) locate(err error) error {
	message := err.Error()
	if cause := k.firstMistake(message); cause != nil {
		return cause
	}
	var causes []*values.Error
	if m := noWorkload.FindStringSubmatch(message); m != nil {
		causes = k.replicasNamed(m[1])
	}
	if m := noPatchedObject.FindStringSubmatch(message); m != nil && !strings.Contains(message, "multiple matches") {
		causes = k.patchesOf(m[1], m[2])
	}
	if len(causes) != 1 {
		return fmt.Errorf("%s: %w", k.file, err)
	}
	return causes[0]
}

// firstMistake returns the first syntax error or duplicate key that fits the message of a failed build, or nil.
func (k *kustomizeSource) firstMistake(message string) *values.Error {
	mayBeInvalid := aboutSyntax.MatchString(message) || kustomize.IsUncommon(message)
	mayBeDuplicate := aboutDuplicates.MatchString(message)
	if !mayBeInvalid && !mayBeDuplicate {
		return nil
	}
	var causes []*values.Error
	for _, text := range k.parsed {
		invalid, duplicates := text.mistakes()
		if len(invalid) > 0 {
			return invalid[0]
		}
		for _, duplicate := range duplicates {
			causes = append(causes, duplicate.Error)
		}
	}
	if len(causes) == 0 || !mayBeDuplicate { // A patch can have a key twice.
		return nil
	}
	causes[0].Message += ", which Kustomize refuses"
	return causes[0].WithHint("keep only one of them")
}

// replicasNamed returns an error for each entry of replicas that has a name.
func (k *kustomizeSource) replicasNamed(name string) (causes []*values.Error) {
	for _, folder := range k.folders {
		if line := folder.lineOfEntry("replicas", name); line > 0 {
			message := phrase.Named("the entry", name) + " in the replicas list matches no workload, so kustomize build fails"
			cause := &values.Error{Name: folder.file.Name, Line: line, Message: message}
			causes = append(causes, cause.WithHint("correct its name, or remove it"))
		}
	}
	return causes
}

// patchesOf returns an error for each patch that names an object.
func (k *kustomizeSource) patchesOf(kind, name string) (causes []*values.Error) {
	const next = "correct the patch's apiVersion, kind, name and namespace, or remove the patch"
	for _, text := range k.parsed {
		if !text.isPatch {
			continue
		}
		for doc := range text.Documents() {
			object, _ := doc.Decode() // A patch that does not parse names nothing.
			if object["kind"] == kind && kubefields.NestedString(object, "metadata", "name") == name {
				message := "the patch of " + phrase.Named(kind, name) + " matches no object, so kustomize build fails"
				cause := &values.Error{Name: text.Name, Line: text.inFile(doc.First()), Message: message}
				causes = append(causes, cause.WithHint(next))
			}
		}
	}
	return causes
}

// written returns the kustomization as its file has it, without the options of the source. It returns nil if that has no lines.
func (k *kustomization) written() *values.Document {
	doc, _ := values.Parse(k.file.Name, k.file.Text) // The library has accepted the text.
	return doc
}

// lineOfEntry returns the line of the item of a list that has a name, or 0 if only the options of the source have it.
func (k *kustomization) lineOfEntry(list, name string) int {
	doc := k.written()
	if doc == nil {
		return 0
	}
	hasName := func(item any) bool { return kubefields.NestedString(item, "name") == name }
	return k.lineOfItem(list, slices.IndexFunc(kubefields.Nested[[]any](doc.Values, list), hasName))
}

// lineOfItem returns the line of an item of a list, or 0 if the file lacks it.
func (k *kustomization) lineOfItem(list string, index int) int {
	doc := k.written()
	if doc == nil || index < 0 || index >= len(kubefields.Nested[[]any](doc.Values, list)) {
		return 0
	}
	line, _ := doc.Position(values.Path{}.Key(list).Index(index))
	return line
}
