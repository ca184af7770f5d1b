package marker

import (
	"encoding/base64"
	"regexp"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/mask"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// Data returns the decoded entries of all Secrets and Secret templates in the documents, sorted and without repeats.
// Names and labels are no part of it, nor is the key of an entry that has a value. It passes over documents that are
// not objects.
func Data(documents []manifest.Text) []string {
	data, _ := dataCache{}.read(documents) // the other documents still count
	return data
}

// dataCache holds the entries of each document that was parsed. Few documents differ between the renders of a search.
type dataCache map[string][]string

// read is like Data. Its error means that a document which may be a Secret was passed over.
func (c dataCache) read(documents []manifest.Text) ([]string, error) {
	var out []string
	var invalid error
	for _, document := range documents {
		entries, known := c[document.Content]
		if !known && mayHoldSecret(document.Content) {
			objects, err := manifest.Objects([]manifest.Text{document})
			if err != nil {
				invalid = err
				continue
			}
			for _, object := range objects {
				entries = append(entries, entriesOf(object.Tree)...)
			}
		}
		c[document.Content] = entries
		out = append(out, entries...)
	}
	slices.Sort(out)
	return slices.Compact(out), invalid
}

// secretKind matches the kind at the end of a scalar. The descriptions in CRDs, which are slow to parse, mostly go on.
var secretKind = regexp.MustCompile(`Secret["']?[ \t\r]*(?:[\n,}#]|$)`)

func mayHoldSecret(text string) bool {
	text = "\n" + text
	onlyCRDs := strings.Count(text, "\nkind: CustomResourceDefinition") == max(strings.Count(text, "\nkind:"), 1)
	return !onlyCRDs && secretKind.MatchString(text)
}

func entriesOf(object map[string]any) []string {
	var out []string
	for _, path := range manifest.SecretFields(object) {
		entry, _ := values.Lookup(object, path)
		texts := mask.Spellings(entry)
		if len(texts) == 0 {
			texts = []string{phrase.JSON(entry)} // the API server refuses it, but it is still meant to be secret
		}
		if path[len(path)-2].Key == "data" {
			if decoded, err := base64.StdEncoding.DecodeString(texts[0]); err == nil {
				texts = []string{string(decoded)}
			}
		}
		out = append(out, texts...)
		// Kustomize takes each further line of a text in an env file for a key. Its value is at most base64's padding.
		if key := path[len(path)-1].Key; strings.Trim(texts[0], `="'`) == "" && len(mask.Tokens(key)) > 0 {
			out = append(out, key)
		}
	}
	return out
}
