package schema

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"net/url"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// maxDocuments limits the documents that one schema loads. MaxSize limits their total size.
const maxDocuments = 100

// Option changes how Compile reads a schema.
type Option func(*Schema)

// WithDocuments resolves references from local copies, where Helm would use the network or the disk. https://host/path
// is read from host/path, or host_port/path if the URL has a port. Both other.json and file:///other.json are read from
// other.json. No other references are resolved. Each document must be JSON and is processed like the schema.
func WithDocuments(documents fs.FS) Option { return func(s *Schema) { s.documents = documents } }

// NewCache returns a Cache that compiles with WithDocuments(documents). NewCache(nil) behaves like the zero Cache.
func NewCache(documents fs.FS) *Cache { return &Cache{documents: documents} }

// load is jsonschema's loader for referenced documents. A URN resolves to a schema that allows anything, as in Helm.
func (s *Schema) load(ref string) (io.ReadCloser, error) {
	e := &Error{Name: s.name, Err: ErrReference, Next: "ask the chart's maintainers to inline the reference",
		Message: fmt.Sprintf("the schema refers to %q, and remote schemas are not downloaded", shorten(ref))}
	u, err := url.Parse(ref)
	switch {
	case err == nil && u.Scheme == "urn":
		s.warn(ref)
		return io.NopCloser(strings.NewReader("true")), nil
	case err != nil || localPath(u) == "":
		return nil, e
	}
	place := localPath(u)
	root, err := s.document(place)
	switch {
	case errors.Is(err, fs.ErrNotExist):
		e.Next = finding.Advicef("save a copy as DIR/%s and pass --schema-dir DIR, or %s", shorten(place), e.Next)
		return nil, e
	case err != nil:
		e.Message = fmt.Sprintf("cannot load schema reference %q from %s: %v", shorten(ref), shorten(place), err)
		e.Next = "fix the copy in --schema-dir"
		return nil, e
	}
	s.others[ref], s.last = root, place
	s.registerID(u, root)
	text, err := json.Marshal(root)
	s.findDynamic(text)
	return io.NopCloser(bytes.NewReader(text)), err
}

// registerID also stores a document under its own $id, which the library uses in error locations.
func (s *Schema) registerID(u *url.URL, root any) {
	m, _ := root.(map[string]any)
	for _, key := range []string{"$id", "id"} {
		id, ok := m[key].(string)
		if !ok {
			continue
		}
		if named, err := u.Parse(id); err == nil {
			named.Fragment, named.RawFragment = "", ""
			if _, taken := s.others[named.String()]; !taken {
				s.others[named.String()] = root
			}
		}
	}
}

// document reads and rewrites a local copy. Its errors omit the path, which the caller adds.
func (s *Schema) document(place string) (any, error) {
	if s.documents == nil {
		return nil, fs.ErrNotExist
	}
	if len(s.others) >= maxDocuments {
		return nil, fmt.Errorf("more than %d documents", maxDocuments)
	}
	file, err := s.documents.Open(place)
	if errors.Is(err, fs.ErrNotExist) {
		return nil, fs.ErrNotExist
	}
	if err != nil {
		return nil, errors.New("cannot open the file")
	}
	defer file.Close()
	if info, err := file.Stat(); err != nil || !info.Mode().IsRegular() {
		return nil, errors.New("not a regular file")
	}
	data, err := io.ReadAll(io.LimitReader(file, int64(MaxSize-s.read)+1))
	if err != nil {
		return nil, errors.New("cannot read the file")
	}
	if s.read += len(data); s.read > MaxSize {
		return nil, fmt.Errorf("the documents exceed %d MiB in total", MaxSize>>20)
	}
	doc, err := decode(data)
	if err != nil {
		return nil, fmt.Errorf("invalid JSON: %w", err)
	}
	if nesting(doc, 0) > maxNesting {
		return nil, fmt.Errorf("nested deeper than %d", maxNesting)
	}
	if doc, err = s.rewrite(doc); s.parts > maxLatest && isLatest(doc) {
		return nil, fmt.Errorf("%d subschemas in total, limit %d for draft 2020-12", s.parts, maxLatest)
	}
	return doc, err
}

// localPath returns the path of the local copy of u. It returns "" if u has a query, user info or an invalid path.
func localPath(u *url.URL) string {
	if u.RawQuery != "" || u.User != nil || u.Opaque != "" {
		return ""
	}
	place := strings.TrimPrefix(u.Path, "/")
	switch {
	case u.Scheme == "http" || u.Scheme == "https":
		if u.Host == "" {
			return ""
		}
		place = strings.ReplaceAll(strings.ToLower(u.Host), ":", "_") + "/" + place
	case u.Scheme != "file" || u.Host != "":
		return ""
	}
	if !fs.ValidPath(place) || place == "." || strings.ContainsAny(place, `\`+"\x00") {
		return ""
	}
	return place
}
