package syncrisk

import (
	"cmp"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/kube/dryrun"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
)

// ObjectsWith parses only the documents that contain a text.
func ObjectsWith(texts []manifest.Text, text string) []manifest.Object {
	texts = slices.DeleteFunc(slices.Clone(texts), func(t manifest.Text) bool { return !strings.Contains(t.Content, text) })
	objects, _ := manifest.Objects(texts) // The comparison reports an invalid document.
	return objects
}

// CompareIDs orders objects by their IDs.
func CompareIDs(a, b manifest.ID) int { return cmp.Compare(a.String(), b.String()) }

// IndexObjects parses the documents of one side. Unless all is set, it skips current CRDs and unchanged documents.
func IndexObjects(texts, others []manifest.Text, all bool) map[manifest.ID]manifest.Object {
	shared := map[manifest.Text]bool{}
	for _, t := range others {
		shared[t] = true
	}
	out := map[manifest.ID]manifest.Object{}
	for _, t := range texts {
		if all || (!shared[t] && !onlyCurrentCRDs(t.Content)) {
			objects, _ := manifest.Objects([]manifest.Text{t}) // an invalid document is the same on both sides
			for _, o := range objects {
				out[o.ID] = o
			}
		}
	}
	return out
}

// OnlyCRDs reports whether a text holds nothing but CRDs, without parsing it.
func OnlyCRDs(text string) bool {
	kinds := 0
	for line := range strings.Lines(text) {
		if !strings.HasPrefix(line, "kind:") {
			continue
		}
		if !strings.HasPrefix(line, "kind: "+dryrun.DefinitionKind) {
			return false
		}
		kinds++
	}
	return kinds > 0
}

// onlyCurrentCRDs reports false for a version that is no longer served, which a dry run must get to say.
func onlyCurrentCRDs(text string) bool {
	return OnlyCRDs(text) && !strings.Contains(text, "apiextensions.k8s.io/v1beta1")
}

// AsText returns an object as a document, for manifest.Compare.
func AsText(o manifest.Object) []manifest.Text {
	return []manifest.Text{{Content: phrase.JSON(o.Tree)}}
}

// SameField reports whether two differences are about one field of one object.
func SameField(a, b manifest.Difference) bool {
	return a.Object == b.Object && a.Path.Compare(b.Path) == 0
}
