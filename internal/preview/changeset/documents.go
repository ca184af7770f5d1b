package changeset

import (
	"bytes"
	"iter"

	"github.com/kubectl-apl/kubectl-apl/internal/model/stream"
)

// DocumentsIn yields the documents of a file that are maps, with their values. It passes over each other document, and reports no error.
func DocumentsIn(name string, text []byte) iter.Seq2[stream.Document, map[string]any] {
	return func(yield func(stream.Document, map[string]any) bool) {
		documents := stream.New(name, bytes.NewReader(text), 2*len(text)+1)
		for doc, err := documents.Next(); err == nil; doc, err = documents.Next() {
			if fields, _ := doc.Decode(); fields != nil && !yield(doc, fields) {
				return
			}
		}
	}
}
