package check

import (
	"bytes"
	"errors"
	"io"
	"path"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/model/stream"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// applicationFile is a file in layout.ApplicationsDir.
type applicationFile struct {
	path string
	text []byte
	// doc is the Application's YAML document, or nil if positions are unknown. The next field is the number of lines in
	// the file before that document.
	doc   *values.Document
	above int
	// object is the YAML object that resembles an Application. It is parsed into the app field; on failure, err is set.
	object map[string]any
	app    *argocd.Application
	err    error
	// bound is true if the Application belongs to a platform app. The id field is that app, or zero if it is unknown.
	bound bool
	id    app.ID
	// These fields hold the starting lines of the non-empty documents: the first one, and then all later ones.
	first int
	more  []int
	// other is true if no document resembles an Application.
	other bool
}

var errEmpty = errors.New("the file is empty")

// maxMore limits how many extra documents of a file are recorded.
const maxMore = 20

// read parses the file. If the file has several Applications, the first one of a platform app is preferred.
func (a *applicationFile) read(read func(string) ([]byte, error)) {
	if path.Ext(a.path) == ".jsonnet" { // only Argo CD can evaluate jsonnet
		a.other = true
		return
	}
	if a.text, a.err = read(a.path); a.err != nil {
		return
	}
	about, err := a.documents()
	switch {
	case err != nil: // one invalid document makes Argo CD reject the whole file
		*a = applicationFile{path: a.path, text: a.text, err: err}
	case a.first == 0:
		a.err = errEmpty
	case !about:
		a.other = true
	}
}

// documents parses the documents up to the first invalid one, and reports whether any resembles an Application.
func (a *applicationFile) documents() (about bool, err error) {
	docs := stream.New(a.path, bytes.NewReader(a.text), values.MaxSize)
	for {
		d, err := docs.Next()
		switch {
		case errors.Is(err, io.EOF):
			return about, nil
		case err != nil:
			return false, err
		case d.Blank():
			continue
		}
		object, doc, err := d.Parse()
		if err != nil {
			return false, err
		}
		about = object != nil && a.document(d, object, doc) || about
	}
}

// document records one document and reports whether it resembles an Application.
func (a *applicationFile) document(d stream.Document, object map[string]any, doc *values.Document) (about bool) {
	if a.first == 0 {
		a.first = d.First()
	} else if len(a.more) < maxMore {
		a.more = append(a.more, d.First())
	}
	if !likeApplication(object) {
		return false
	}
	application, err := argocd.New(object)
	bound := err == nil && Binds(application)
	if a.object != nil && (a.bound || !bound) {
		return true
	}
	a.object, a.app, a.err, a.bound = object, application, err, bound
	if bound {
		a.id, _ = intendedApp(application) // if the app is unknown, subject.identity reports that
	}
	a.doc, a.above = doc, d.Line-1
	return true
}

// position returns the line and column in the file of a path in the Application.
func (a *applicationFile) position(at values.Path) (line, column int) {
	if a.doc == nil {
		return a.first, min(a.first, 1)
	}
	if line, column = a.doc.Position(at); line > 0 {
		line += a.above
	}
	return line, column
}

// likeApplication reports whether object resembles an Application. That includes a mistyped kind or apiVersion, and a
// list of Applications.
func likeApplication(object map[string]any) bool {
	version, _ := object["apiVersion"].(string)
	kind, _ := object["kind"].(string)
	if strings.HasSuffix(kind, "List") {
		items, _ := object["items"].([]any)
		return kind == argocd.Kind+"List" || slices.ContainsFunc(items, func(v any) bool {
			item, _ := v.(map[string]any)
			return item["kind"] == argocd.Kind
		})
	}
	group, _, _ := strings.Cut(version, "/")
	ours, _, _ := strings.Cut(argocd.APIVersion, "/")
	return phrase.Nearest(kind, []string{"AppProject", argocd.Kind, "ApplicationSet"}) == argocd.Kind && phrase.Nearest(group, []string{ours}) == ours
}

// splitManifests moves the files that contain no Application from r.applications to r.manifests.
func (r *run) splitManifests() {
	var kept []*applicationFile
	for _, a := range r.applications {
		if a.other {
			r.manifests = append(r.manifests, a.path)
			continue
		}
		kept = append(kept, a)
	}
	r.applications = kept
	slices.Sort(r.manifests)
}

// bindByName finds an Application for each app that has none: an unrecognized one whose name or file name matches the
// app. Without this step, no rule would check an Application that lost its label and its value files.
func (r *run) bindByName(units map[app.ID]*unit) {
	for _, a := range r.applications {
		if a.app == nil || a.bound {
			continue
		}
		var claims []app.ID
		for id, u := range units {
			called := a.app.Name() == id.Name() && a.app.Namespace() == argocd.Namespace
			if u.application == nil && (called || a.path == layout.ApplicationFile(id)) {
				claims = append(claims, id)
			}
		}
		if len(claims) > 0 {
			a.bound, a.id = true, slices.MinFunc(claims, app.Compare)
			units[a.id].application = a
		}
	}
}

// subject prepares the file's Application for the rules. If a.id is set, it overrides the app that newSubject infers.
func (a *applicationFile) subject() *subject {
	s := newSubject(a.app)
	if a.id != (app.ID{}) {
		s.id, s.known = a.id, true
	}
	return s
}
