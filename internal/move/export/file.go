package export

import (
	"bytes"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/model/artifact"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/valuefile"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
	"github.com/kubectl-apl/kubectl-apl/pkg/yamltext"
)

// ErrSecret is returned for an object that is or contains a Secret.
var ErrSecret = errors.New("resources that are or contain a Secret are never exported")

// encode returns tree as deterministic YAML. It returns ErrSecret if tree is or contains a Secret, regardless of any
// exception. This is a second guard: the allow-list of kinds already excludes Secrets.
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

// holdsSecret reports whether value is or contains a Secret that has metadata or data.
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
		if slices.ContainsFunc(x, holdsSecret) {
			return true
		}
	}
	return false
}

// headline starts each exported file. The digest that follows it lets the next export detect edits.
const headline = "# Exported by kubectl apl from the cluster. sha256 of the rest: "

// file returns body with the headline and digest prepended.
func file(body []byte) []byte {
	return append([]byte(headline+valuefile.Digest(body)+"\n"), body...)
}

// untouched reports whether text is an unedited export. It ignores CRLF line endings, which a checkout may add.
func untouched(text []byte) bool {
	text = yamltext.LF(text)
	line, rest, _ := bytes.Cut(text, []byte("\n"))
	digest, ours := bytes.CutPrefix(line, []byte(headline))
	return ours && string(digest) == valuefile.Digest(rest)
}

// decodesTo reports whether text holds exactly one object and that object equals tree.
func decodesTo(text []byte, tree map[string]any) bool {
	held, err := values.DecodeObject("", text)
	if err != nil || !values.Equal(held, tree) {
		return false
	}
	read, whole := values.KubernetesDocuments(text)
	return read == 1 && whole
}
