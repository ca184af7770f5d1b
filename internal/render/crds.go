package render

import (
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/kube/dryrun"
	"github.com/kubectl-apl/kubectl-apl/pkg/yamltext"
)

// WithoutCRDs returns a file of manifests without the documents that are CRDs. It parses nothing, so it keeps a CRD that is
// written in an unusual way, such as JSON. CRDs are often most of an app's text, and their descriptions mention many kinds.
func WithoutCRDs(text []byte) []byte {
	if !hasDefinitionKind(text) {
		return text
	}
	documents := slices.DeleteFunc(yamltext.Split(string(text)), isCRD)
	return []byte(strings.Join(documents, "---\n"))
}

// isCRD reports whether a part of a file is a CRD and nothing else.
func isCRD(document string) (hasKind bool) {
	for line := range strings.Lines(document) {
		kind, isKind := strings.CutPrefix(line, "kind:")
		isOtherKind := isKind && strings.TrimSpace(kind) != dryrun.DefinitionKind
		startsDocument := strings.HasPrefix(line, "---") || strings.HasPrefix(line, "...")
		if isOtherKind || startsDocument {
			return false
		}
		hasKind = hasKind || isKind
	}
	return hasKind
}
