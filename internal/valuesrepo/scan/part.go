package scan

import (
	"cmp"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/model/secret"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// Part is an object in a YAML document: either the whole document or an item of a list.
type Part struct {
	Document *values.Document
	// Object is the data to scan, and At is its path in the document.
	Object map[string]any
	At     values.Path
	// Comments are the comments that belong to the object.
	Comments []Comment
}

// Comment is a YAML comment and the line on which it starts.
type Comment struct {
	Line int
	Text string
}

// Comments returns the comments of a document.
func Comments(doc *values.Document) []Comment {
	var out []Comment
	doc.Comments(func(line int, text string) { out = append(out, Comment{line, text}) })
	return out
}

// Part scans one object of a manifest for secrets, as the Artifact method does. If the place argument is empty, paths
// are relative to the object. Line numbers refer to the document. If id is zero, the findings have no App.
func (s *Scanner) Part(id app.ID, place string, p Part) []finding.Finding {
	r := report{Scanner: s, id: id}
	if place != "" {
		r.Scanner = s.forObject(place)
	}
	r.part(p)
	if id == (app.ID{}) {
		r.clearApp()
	}
	if place == "" {
		return r.findings
	}
	return prefixPaths(r.findings, place)
}

// File scans a settings file for secrets. The file belongs to no app, so exceptions match it by file name. The tree
// argument is the part of the document to scan.
func (s *Scanner) File(file string, doc *values.Document, tree map[string]any) []finding.Finding {
	own := *s
	own.exceptions = make([]secret.Exception, len(s.exceptions)) // keep the indexes valid for s.used
	for i, e := range s.config.Secrets {
		if e.File == file {
			own.exceptions[i] = s.exceptions[i]
		}
	}
	r := report{Scanner: &own, file: file}
	r.part(Part{Document: doc, Object: tree, Comments: Comments(doc)})
	r.clearApp()
	for i := range r.findings {
		r.findings[i].Path = cmp.Or(r.findings[i].Path, values.Path(nil).String())
	}
	return r.findings
}

func (r *report) clearApp() {
	for i := range r.findings {
		r.findings[i].App = ""
	}
}

// part scans an object, its comments, and any text of its document that the parser skipped.
func (r *report) part(p Part) {
	hits := r.detector.Scan(p.Object)
	r.add(hits, func(h secret.Hit, f *finding.Finding) {
		f.Line, f.Column = p.Document.Position(append(p.At[:len(p.At):len(p.At)], h.Path...))
	})
	for _, c := range p.Comments {
		r.add(r.detector.ScanComment(c.Text), func(h secret.Hit, f *finding.Finding) {
			f.Line, f.Column, f.Message = c.Line+h.Line-1, 1, InComment+f.Message
			f.Secret.InComment = true
		})
	}
	if len(p.Document.Warnings) > 0 && len(p.At) == 0 {
		r.add(unread(r.detector.Scan(p.Document.Text()), hits), func(_ secret.Hit, f *finding.Finding) {
			f.Message = "in unparsed text: " + f.Message
		})
	}
}

// Left reports whether an exception in .apl.yaml keeps the given object out of git. Exceptions of all releases count.
func (s *Scanner) Left(place string) bool {
	left := false
	for _, e := range s.config.Secrets {
		if e.Path != place || e.Rule != RuleLeftOut {
			continue
		}
		_, _, ok := s.LeftOut(e.App, place)
		left = left || ok
	}
	return left
}

// ReleaseOf returns the release of the first .apl.yaml exception that matches an object. The place argument is the
// object's "kind/namespace/name". That is unique in the cluster, so any matching exception will do.
func (s *Scanner) ReleaseOf(place string) (app.ID, bool) {
	for _, e := range s.config.Secrets {
		if e.File == "" && (e.Path == place || strings.HasPrefix(e.Path, place+":")) {
			return e.App, true
		}
	}
	return app.ID{}, false
}
