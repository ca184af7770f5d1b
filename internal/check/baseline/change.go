package baseline

import (
	"iter"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/lib/concurrent"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/internal/model/secret"
	"github.com/kubectl-apl/kubectl-apl/internal/render"
	"github.com/kubectl-apl/kubectl-apl/pkg/yamltext"
)

// Change holds the files of both sides of a change. It is safe for concurrent use.
type Change struct {
	base, work side
	// paths holds the changed files, sorted.
	paths    []string
	detector *secret.Detector
	secrets  concurrent.Cache[string, fileSecrets]
}

// Read returns a file of one side.
type Read func(name string) ([]byte, error)

// New returns the change of some paths. For a first commit, which adds everything, base is nil.
func New(base, work Read, paths []string, detector *secret.Detector) *Change {
	return &Change{base: side{read: base}, work: side{read: work}, paths: slices.Sorted(slices.Values(paths)), detector: detector}
}

// Has reports whether the change adds, edits or deletes a file.
func (c *Change) Has(name string) bool {
	_, isChanged := slices.BinarySearch(c.paths, name)
	return isChanged
}

// earlierNames returns the names that a file may have in the base. A new file may be any of the deleted ones.
func (c *Change) earlierNames(name string) []string {
	if c.base.file(name).exists {
		return []string{name}
	}
	return group.Where(c.paths, func(other string) bool { return !c.work.file(other).exists })
}

// keepsDocument reports whether the base has the document that a file of the work tree has at a line. It is false for line 0.
func (c *Change) keepsDocument(name string, line int) bool {
	text := ""
	for doc := range c.work.documents(name) {
		if doc.Line <= line {
			text = contentOf(doc)
		}
	}
	for _, earlier := range c.earlierNames(name) {
		for doc := range c.base.documents(earlier) {
			if contentOf(doc) == text {
				return true
			}
		}
	}
	return false
}

func contentOf(doc render.Document) string { return strings.TrimSpace(string(doc.Own())) }

// side reads each file of one side once.
type side struct {
	read  Read
	files concurrent.Cache[string, file]
}

// file has its text as UTF-8, with LF line endings. A file that cannot be read does not exist.
type file struct {
	text   string
	exists bool
}

func (s *side) file(name string) file {
	if s.read == nil {
		return file{}
	}
	return s.files.Get(name, func() file {
		data, err := s.read(name)
		return file{text: string(yamltext.LF(yamltext.AsUTF8(data))), exists: err == nil}
	})
}

func (s *side) text(name string) string { return s.file(name).text }

func (s *side) documents(name string) iter.Seq[render.Document] {
	return render.File{Name: name, Text: []byte(s.text(name))}.Documents()
}
