package export

import (
	"bytes"
	"errors"
	"fmt"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/text/charset"
	"github.com/kubectl-apl/kubectl-apl/pkg/artifact"
	"github.com/kubectl-apl/kubectl-apl/pkg/valuefile"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// ErrSecret is returned for an object that is a Secret, or holds one.
var ErrSecret = errors.New("resources that are or contain a Secret are never exported")

// encode writes a declared form as YAML, the same bytes for the same tree. It returns ErrSecret for a Secret and for what holds one with
// data, wherever it came from and whatever anybody accepts: the list of kinds has none, and here is who does not trust it.
func encode(tree map[string]any) ([]byte, error) {
	if holdsSecret(tree) {
		return nil, ErrSecret
	}
	body, err := values.Marshal(tree)
	if err != nil {
		return nil, fmt.Errorf("cannot encode as YAML: %w", err)
	}
	return body, nil
}

// holdsSecret tells whether a tree is a Secret, or has one with data in it.
func holdsSecret(value any) bool {
	switch x := value.(type) {
	case map[string]any:
		kind := text(x, "kind")
		if (kind == "Secret" || kind == "SecretList") && !strings.Contains(text(x, "apiVersion"), "/") && (x["metadata"] != nil || len(artifact.SecretData(x)) > 0) {
			return true
		}
		for _, child := range x {
			if holdsSecret(child) {
				return true
			}
		}
	case []any:
		for _, child := range x {
			if holdsSecret(child) {
				return true
			}
		}
	}
	return false
}

// headline opens each file, by which the next export knows that nobody has edited it.
const headline = "# Exported by kubectl apl from the cluster. sha256 of the rest: "

// file composes the text of a file.
func file(body []byte) []byte {
	return append([]byte(headline+valuefile.Digest(body)+"\n"), body...)
}

// untouched tells whether a file is what an export wrote. The CRs that a checkout adds on some systems are no edit.
func untouched(text []byte) bool {
	text = charset.LF(text)
	line, rest, _ := bytes.Cut(text, []byte("\n"))
	digest, ours := bytes.CutPrefix(line, []byte(headline))
	return ours && string(digest) == valuefile.Digest(rest)
}

// says tells whether a file holds one object alone, and that is the tree.
func says(text []byte, tree map[string]any) bool {
	held, err := values.DecodeObject("", text)
	if err != nil || !values.Equal(held, tree) {
		return false
	}
	read, whole := values.KubernetesDocuments(text)
	return read == 1 && whole
}
