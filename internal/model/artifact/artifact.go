// Package artifact splits a stream of rendered Kubernetes objects into one YAML document per object and prepares each
// for git: it sets the namespace, protects data from pruning and rejects Secrets. It does not render charts or access
// clusters or files.
package artifact

import (
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"io"

	"github.com/kubectl-apl/kubectl-apl/internal/model/stream"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// Object is one Kubernetes object of a stream.
type Object struct {
	// ID identifies the object. ID.Namespace is empty if the object has no metadata.namespace.
	ID layout.ObjectID
	// Version is the API version without the group, such as v1.
	Version string
	// Generated is true if the object has only metadata.generateName. ID.Name is then that prefix plus a hash of the
	// object, so equal objects get the same name.
	Generated bool
	// Line is the 1-based line at which the object starts in the stream.
	Line int
	// Text is the object as YAML. It is the original text with its comments if the object is a whole YAML document or an
	// item of a kubectl-style list. Otherwise it is re-encoded.
	Text []byte

	indent     int      // indentation of Text in the stream
	rewritten  bool     // Text was re-encoded, so its lines do not match the stream's
	splittable bool     // Text can be split by lines into its top-level keys
	words      []string // keys whose boolean-like values were quoted
}

// Problem describes a document or list item that is not a valid object. Message never quotes a value.
type Problem struct {
	Line    int
	Message string
}

// Stream is the result of Read.
type Stream struct {
	// Objects are in stream order, with lists expanded into their items.
	Objects []Object
	// Empty is the number of empty documents, including empty lists.
	Empty int
	// Problems are in stream order. Reading continues after an invalid document.
	Problems []Problem
}

// Read reads a stream of YAML or JSON documents and expands lists of any kind, as kubectl does. Each document is parsed
// separately, so anchors do not cross documents. Invalid documents are recorded in Problems; Read returns an error only
// if reading from r fails.
func Read(r io.Reader) (*Stream, error) {
	s := &Stream{}
	documents := stream.New("", r, values.MaxSize)
	for {
		d, err := documents.Next()
		switch {
		case errors.Is(err, io.EOF):
			return s, nil
		case errors.Is(err, stream.ErrDocument):
			s.addProblem(err)
		case err != nil:
			return nil, fmt.Errorf("read resources: %w", err)
		case d.Blank():
			s.Empty++
		default:
			s.addDocument(d)
		}
	}
}

// addProblem records err if it wraps a *values.Error.
func (s *Stream) addProblem(err error) {
	if at, ok := errors.AsType[*values.Error](err); ok {
		s.Problems = append(s.Problems, Problem{Line: at.Line, Message: at.Message})
	}
}

func (s *Stream) addDocument(d stream.Document) {
	tree, err := d.Decode()
	if err != nil {
		s.addProblem(err)
		return
	}
	if tree == nil {
		s.Empty++
		return
	}
	items, found := &cutter{text: d.Text, line: d.Line}, len(s.Objects)+len(s.Problems)
	_ = d.Objects(tree, func(item stream.Item) error { // both callbacks always return nil
		if err := s.addObject(d, item, items); err != nil {
			s.Problems = append(s.Problems, Problem{Line: item.Line, Message: err.Error()})
		}
		return nil
	}, func(bad *values.Error) error {
		s.addProblem(bad)
		return nil
	})
	if len(s.Objects)+len(s.Problems) == found {
		s.Empty++
	}
}

func (s *Stream) addObject(d stream.Document, item stream.Item, items *cutter) (err error) {
	o := Object{Line: item.Line}
	var own []byte // the document's original text; nil for list items and JSON
	if item.Whole && !d.JSON {
		own, o.words = quoteWords(d.Own(), item.Object)
	}
	identity, err := Identify(item.Object)
	if err != nil {
		return err
	}
	o.ID, o.Version, o.Generated = identity.ID, identity.Version, identity.Generated
	if o.Generated {
		if o.ID.Name, err = hashedName(item.Object); err != nil {
			return err
		}
	}
	if o.Text, err = o.text(d, own, item, items); err != nil {
		return err
	}
	o.splittable = splittable(o.Text, item.Object)
	s.Objects = append(s.Objects, o)
	return nil
}

// text returns the object as YAML. It uses the original text if possible, and otherwise re-encodes the object.
func (o *Object) text(d stream.Document, own []byte, item stream.Item, items *cutter) ([]byte, error) {
	if own != nil {
		if !hasSeparator(own) {
			return own, nil
		}
	} else if !d.JSON {
		if text, ok := items.cut(item); ok && !hasSeparator(text) {
			o.indent = itemIndent
			return text, nil
		}
	}
	o.rewritten = true
	text, err := values.Marshal(item.Object)
	if err != nil {
		return nil, errors.New("a number would lose digits in YAML; quote it, or pass the resource as its own YAML document")
	}
	return text, nil
}

// hashedName returns metadata.generateName followed by a short hash of the object. The name is that of a file in git, so
// the hashed bytes must stay those of encoding/json, and not of its version 2.
func hashedName(tree map[string]any) (string, error) {
	metadata, _ := tree["metadata"].(map[string]any)
	prefix, _ := metadata["generateName"].(string)
	encoded, err := json.Marshal(tree) // sorts keys, so the hash is stable
	if err != nil {
		return "", errors.New("the resource is not valid JSON")
	}
	sum := sha256.Sum256(encoded)
	return prefix + hex.EncodeToString(sum[:4]), nil
}
