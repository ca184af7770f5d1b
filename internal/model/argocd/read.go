package argocd

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/model/stream"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// Summary describes the contents of a stream.
type Summary struct {
	// Documents is the number of non-empty documents, and Applications the number of Applications in them.
	Documents, Applications int
	// Others counts the skipped objects of other kinds, sorted by apiVersion and kind.
	Others []OtherKind
}

// OtherKind counts the objects of one kind other than Application. Line is the line of the first such object.
type OtherKind struct {
	APIVersion, Kind string
	Count, Line      int
}

// maxDocument is the size limit of one document, in bytes. A list of 4,200 Applications takes about 60 MB.
const maxDocument = 128 << 20

// Read calls a function for every Application in a stream of YAML or JSON documents, in order, keeping one document in
// memory at a time. A document is an object or a list, such as the output of `kubectl get applications.argoproj.io -A
// -o yaml`. Read skips empty documents and counts objects of other kinds. The name identifies the stream in errors.
//
// Read stops at the first error and returns the summary so far. An error from the callback is returned unchanged. A
// document that is malformed, is not a Kubernetes object, or is an Application without a name or spec yields a
// *values.Error with its position in the stream.
func Read(name string, r io.Reader, each func(*Application) error) (Summary, error) {
	in := &reader{name: name, each: each, others: map[OtherKind]*OtherKind{}}
	err := in.read(stream.New(name, r, maxDocument))
	for _, other := range in.others {
		in.summary.Others = append(in.summary.Others, *other)
	}
	slices.SortFunc(in.summary.Others, func(a, b OtherKind) int {
		return cmp.Or(cmp.Compare(a.APIVersion, b.APIVersion), cmp.Compare(a.Kind, b.Kind))
	})
	return in.summary, err
}

type reader struct {
	name    string
	each    func(*Application) error
	summary Summary
	others  map[OtherKind]*OtherKind // in the map's keys, the fields Count and Line are 0
}

func (in *reader) read(documents *stream.Reader) error {
	for {
		d, err := documents.Next()
		if errors.Is(err, io.EOF) {
			return nil
		}
		if err != nil {
			return documentError(err)
		}
		if d.Blank() {
			continue
		}
		object, err := d.Decode()
		if err != nil {
			return documentError(err)
		}
		if object == nil { // the document is null
			continue
		}
		in.summary.Documents++
		if err := d.Objects(object, in.visit, func(bad *values.Error) error { return bad }); err != nil {
			return err
		}
	}
}

// documentError returns the *values.Error in err, or err itself if it has none.
func documentError(err error) error {
	placed, ok := errors.AsType[*values.Error](err)
	if !ok {
		return err
	}
	if errors.Is(placed, values.ErrNoMap) {
		placed.Message = "not a Kubernetes resource: the document is a list or scalar"
	}
	return placed
}

// visit passes an Application to the callback, or counts an object of another kind.
func (in *reader) visit(at stream.Item) error {
	version, kindName := text(at.Object, "apiVersion"), text(at.Object, "kind")
	switch {
	case version == "" || kindName == "":
		return in.errorAt(at.Line, 1, "not a Kubernetes resource: missing apiVersion or kind")
	case version == apiVersion && kindName == kind:
		return in.application(at.Object, at.Line)
	}
	in.other(version, kindName, at.Line)
	return nil
}

func (in *reader) application(object map[string]any, line int) error {
	a, err := New(object)
	if err != nil {
		return in.errorAt(line, 1, "%v", err)
	}
	a.File, a.Line = in.name, line
	in.summary.Applications++
	return in.each(a)
}

func (in *reader) other(version, kindName string, line int) {
	key := OtherKind{APIVersion: version, Kind: kindName}
	other, ok := in.others[key]
	if !ok {
		other = &OtherKind{APIVersion: version, Kind: kindName, Line: line}
		in.others[key] = other
	}
	other.Count++
}

func (in *reader) errorAt(line, column int, format string, args ...any) error {
	return &values.Error{Name: in.name, Line: line, Column: column, Message: fmt.Sprintf(format, args...)}
}
