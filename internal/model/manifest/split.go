package manifest

import (
	"errors"
	"io"
	"regexp"
	"strings"
	"unicode"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	kubeyaml "k8s.io/apimachinery/pkg/util/yaml"
	"sigs.k8s.io/yaml"

	"github.com/kubectl-apl/kubectl-apl/pkg/yamltext"
)

// sniffedBytes is how far the decoder looks for the brace that makes a text JSON, as in kubectl and Argo CD.
const sniffedBytes = 4096

// split reads documents as Argo CD does, which converts each to JSON and then parses the JSON as YAML again. That
// second pass changes only JSON that was written by hand, and characters that YAML folds or refuses, so the other
// documents skip it.
func split(content string) ([]*unstructured.Unstructured, error) {
	if tree, ok := singleObject(content); ok {
		return []*unstructured.Unstructured{tree}, nil
	}
	documents, err := jsonDocuments(content)
	if err != nil {
		return nil, err
	}
	isJSON := strings.HasPrefix(strings.TrimSpace(content), "{")
	isSpecial := func(r rune) bool { return !unicode.IsGraphic(r) }
	var trees []*unstructured.Unstructured
	for _, document := range documents {
		tree := &unstructured.Unstructured{}
		if isJSON || strings.ContainsFunc(document, isSpecial) {
			err = yaml.Unmarshal([]byte(document), tree)
		} else {
			err = tree.UnmarshalJSON([]byte(document))
		}
		if err != nil {
			return nil, err
		}
		trees = append(trees, tree)
	}
	return trees, nil
}

// jsonDocuments converts the documents of a YAML or JSON stream to JSON, and drops the empty ones.
func jsonDocuments(content string) ([]string, error) {
	decoder := kubeyaml.NewYAMLOrJSONDecoder(strings.NewReader(content), sniffedBytes)
	var documents []string
	for {
		var document runtime.RawExtension
		err := decoder.Decode(&document)
		if errors.Is(err, io.EOF) {
			return documents, nil
		}
		if err != nil {
			return nil, err
		}
		if len(document.Raw) > 0 {
			documents = append(documents, string(document.Raw))
		}
	}
}

// header matches comments and a separator before a first key, as most files of CRDs have them. It ends with one letter of that key.
var header = regexp.MustCompile(`\A(?:(?:#[ -~]*)?\n)*---\n[a-z]`)

// singleObject reads a text without JSON, if it is one plain YAML document with a kind.
func singleObject(content string) (*unstructured.Unstructured, bool) {
	if found := header.FindString(content); found != "" {
		content = content[len(found)-1:]
	}
	isJSON := strings.HasPrefix(strings.TrimSpace(content), "{")
	hasSeparator := strings.HasPrefix(content, "---") || strings.Contains(content, "\n---")
	if isJSON || hasSeparator || strings.Contains(content, "\r") {
		return nil, false
	}
	// Argo CD ends each line with a newline, which a last block scalar keeps.
	tree, ok := yamltext.ReadPlainMap([]byte(strings.TrimSuffix(content, "\n")+"\n"), yamltext.IntOrFloat)
	object := &unstructured.Unstructured{Object: tree}
	return object, ok && object.GroupVersionKind().Kind != "" && yamltext.SurvivesJSON(tree)
}
