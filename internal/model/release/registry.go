// Package release reads the platform's releases and their managed values from helmfile. It parses the output of
// `helmfile list` and `helmfile write-values`, and can run both commands. It does not access a cluster.
package release

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"iter"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/yamltext"
)

// MaxSize is the largest helmfile output that is read, in bytes. A typical registry has about 20 KB and the largest
// values file about 100 KB, so a file over the limit is almost certainly the wrong file.
const MaxSize = 32 << 20

// ErrRegistry is wrapped by every error of ParseRegistry.
var ErrRegistry = errors.New("not a release registry")

// Registry holds the releases that helmfile lists, indexed by app ID.
type Registry struct {
	sorted []Release
	byID   map[app.ID]int
}

// ParseRegistry parses the output of `helmfile list --output json`. The name argument identifies the input in errors.
// Unknown fields are ignored. JSON null, which helmfile prints if there are no releases, gives an empty registry.
//
// Errors wrap ErrRegistry and start with name:line:column. They report malformed input, a duplicate release, a name
// that Helm or Kubernetes would reject, or a missing "name", "namespace", "installed" or "enabled" field.
func ParseRegistry(name string, data []byte) (*Registry, error) {
	p := parser{name: name, data: data}
	if len(data) > MaxSize {
		return nil, p.errorAt(0, "the file is larger than %d MiB", MaxSize>>20)
	}
	p.data = yamltext.AsUTF8(data)
	if err := yamltext.CheckUTF8(p.data); err != nil {
		return nil, p.errorAt(0, "%s", err)
	}
	p.decoder = json.NewDecoder(bytes.NewReader(p.data))
	r, err := p.registry()
	if err != nil {
		return nil, err
	}
	if err := p.end(); err != nil {
		return nil, err
	}
	return r, nil
}

// Get returns the release with the given ID and reports whether it exists.
func (r *Registry) Get(id app.ID) (Release, bool) {
	i, ok := r.byID[id]
	if !ok {
		return Release{}, false
	}
	return r.sorted[i], true
}

// All returns every release, even those that are disabled or not installed, sorted by app.Compare.
func (r *Registry) All() iter.Seq[Release] { return slices.Values(r.sorted) }

// Len returns the number of releases, including those that are disabled or not installed.
func (r *Registry) Len() int { return len(r.sorted) }

// parser decodes the list entry by entry, so that errors can give the entry's position.
type parser struct {
	name    string
	data    []byte
	decoder *json.Decoder
}

func (p *parser) registry() (*Registry, error) {
	r := &Registry{byID: map[app.ID]int{}}
	opening, err := p.decoder.Token()
	switch {
	case err != nil:
		return nil, p.syntax(err)
	case opening == nil:
		return r, nil
	case opening != json.Delim('['):
		return nil, p.errorAt(p.start(0), "expected a JSON list; generate it with: helmfile list --output json")
	}
	places := map[app.ID]int{}
	for p.decoder.More() {
		at := p.start(int(p.decoder.InputOffset()))
		release, err := p.release(at)
		if err != nil {
			return nil, err
		}
		if first, taken := places[release.ID]; taken {
			line, column := p.position(first)
			return nil, p.errorAt(at, "duplicate release %s (first at %d:%d)", release.ID, line, column)
		}
		places[release.ID] = at
		r.sorted = append(r.sorted, release)
	}
	if _, err := p.decoder.Token(); err != nil {
		return nil, p.syntax(err)
	}
	slices.SortFunc(r.sorted, func(a, b Release) int { return app.Compare(a.ID, b.ID) })
	for i := range r.sorted {
		r.byID[r.sorted[i].ID] = i
	}
	return r, nil
}

// release reads the next entry of the list. The entry's offset is used in errors.
func (p *parser) release(at int) (Release, error) {
	var raw json.RawMessage
	if err := p.decoder.Decode(&raw); err != nil {
		return Release{}, p.syntax(err)
	}
	var e entry
	if err := json.Unmarshal(raw, &e); err != nil {
		if kind, ok := errors.AsType[*json.UnmarshalTypeError](err); ok && kind.Field != "" {
			return Release{}, p.errorAt(at, "release field %q is a %s, expected a %s", kind.Field, kind.Value, kind.Type)
		}
		return Release{}, p.errorAt(at, "expected an object")
	}
	release, err := e.release()
	if err != nil {
		return Release{}, p.errorAt(at, "%w", err)
	}
	return release, nil
}

func (p *parser) end() error {
	at := p.start(int(p.decoder.InputOffset()))
	if _, err := p.decoder.Token(); errors.Is(err, io.EOF) {
		return nil
	}
	return p.errorAt(at, "unexpected data after the list")
}

// start skips whitespace and commas from the given offset, and returns the offset of the next value.
func (p *parser) start(offset int) int {
	for offset < len(p.data) && bytes.IndexByte([]byte(" \t\r\n,"), p.data[offset]) >= 0 {
		offset++
	}
	return offset
}

// syntax returns an error with the position of the invalid JSON. It parses the whole text again, because the offsets in
// a Decoder's errors omit the bytes that Token consumed.
func (p *parser) syntax(err error) error {
	var whole json.RawMessage
	wholeErr := json.NewDecoder(bytes.NewReader(p.data)).Decode(&whole)
	if errors.Is(wholeErr, io.EOF) || errors.Is(wholeErr, io.ErrUnexpectedEOF) {
		return p.errorAt(len(p.data), "unexpected end of file")
	}
	syntax, ok := errors.AsType[*json.SyntaxError](wholeErr)
	if !ok {
		return p.errorAt(0, "%w", err)
	}
	if at := max(int(syntax.Offset)-1, 0); at < len(p.data) {
		line, _, _ := bytes.Cut(p.data[at:], []byte("\n"))
		if pasted := yamltext.Pasted(string(line)); pasted != "" {
			return p.errorAt(at, "%s", pasted)
		}
	}
	return p.errorAt(int(syntax.Offset)-1, "%w", syntax)
}

func (p *parser) errorAt(offset int, format string, args ...any) error {
	line, column := p.position(offset)
	return fmt.Errorf("%s:%d:%d: %w: %w", p.name, line, column, ErrRegistry, fmt.Errorf(format, args...))
}

// position converts offset to a 1-based line and column. Columns count bytes.
func (p *parser) position(offset int) (line, column int) {
	before := p.data[:min(max(offset, 0), len(p.data))]
	return bytes.Count(before, []byte("\n")) + 1, len(before) - bytes.LastIndexByte(before, '\n')
}
