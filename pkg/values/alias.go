package values

import (
	"fmt"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/pkg/yamltext"
)

// checkAliases returns an error if expanding the aliases adds more than the given number of bytes.
func checkAliases(name, text string, most int) error {
	if !yamltext.MayHaveAliases(text) {
		return nil
	}
	var size int
	if document, _, err := firstDocument(text); err == nil {
		size = yamltext.Expanded(document)
	} else {
		size = len(text) * strings.Count(text, "*")
	}
	if size > most+len(text) {
		return &Error{Name: name, Message: fmt.Sprintf("the YAML is larger than %d MiB with aliases expanded", max(most>>20, 1))}
	}
	return nil
}
