package check

import (
	"bytes"
	"context"
	"errors"
	"io"
	"path"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/instances"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/artifact"
	"github.com/kubectl-apl/kubectl-apl/internal/model/stream"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/scan"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

type manifest struct {
	path string
	// folder is the namespace that the file's folder is named after, or "".
	folder string
	// applied is true if Argo CD applies the file. The silent field suppresses all findings except those about secrets.
	applied bool
	silent  bool
	// incomplete is true if part of the file could not be read, so some of its objects may be unknown.
	incomplete bool
	objects    []*object
	declares   []*declared
	findings   []finding.Finding
}

// object is the identity of a Kubernetes object in a manifest, with the positions of its identifying fields.
type object struct {
	*manifest
	artifact.Identity
	release app.ID // zero if unknown
	// searched is true if the object was scanned for secrets.
	searched bool
	// platformApp is true for the Application of a platform app.
	platformApp bool
	// isGuard is true for the Namespace that is meant to fail the sync of the root app on other clusters.
	isGuard bool
	// For a CRD, these two fields hold the kind that it defines and that kind's scope. They are zero for other objects.
	defines    artifact.GroupKind
	namespaced bool

	instance instances.Manifest

	begin, kind, name, namespace position
}

type manifestReader struct {
	*run
	*manifest
	text      []byte
	hasObject bool // at least one object was read
	// nonEmpty counts the non-empty documents.
	nonEmpty int
	faults   int
	// application is true if checkApplication scans the file's Application for secrets.
	application bool
	done        bool
}

// readFile reads the manifest at m.path, and records its objects and findings in m.
func (m *manifestReader) readFile(ctx context.Context) {
	syncingApp, folder := argocd.FolderAppOf(m.path)
	m.applied = syncingApp != ""
	m.folder, _ = layout.DecodeName(folder)
	var err error
	m.text, err = m.in.Read(m.path)
	switch {
	case err != nil:
		m.fault(RuleManifest, finding.Error, position{}, "cannot read the file: "+err.Error(), "make it a regular UTF-8 file")
	case path.Ext(m.path) == ".jsonnet":
		m.jsonnet()
	case m.parameters(): // An .argocd-source*.yaml file has no objects.
	case m.skipped(): // The file has Argo CD's skip marker, but may still have secrets.
		m.documents(ctx)
	case !m.applied: // No Application syncs this folder.
		m.warnUnapplied()
		m.documents(ctx)
	case m.json(): // The file is not a .json file, or its JSON is valid.
		m.documents(ctx)
	}
}

// jsonnet warns that a jsonnet file cannot be validated, and scans its text for secrets.
func (m *manifestReader) jsonnet() {
	m.fault(RuleStray, finding.Warning, position{}, "jsonnet is applied by Argo CD but not validated", "commit its output as YAML")
	if rule := m.secretOf(m.text[:min(len(m.text), maxStray)], false); rule != "" {
		m.fault(RuleArtifactSecret, finding.Error, position{}, rule+": the file contains a secret", "remove and rotate the secret: it stays in git history")
	}
}

// parameters reports whether the file is an .argocd-source*.yaml file at the root of an Application's folder, and adds
// an error if so. Such a file overrides the source of that Application (see mergeSourceParameters in Argo CD's
// reposerver/repository). Argo CD reads the file only at the root of the folder.
func (m *manifestReader) parameters() bool {
	dir, name := path.Split(m.path)
	isAtRoot := dir == layout.GlobalDir+"/" || path.Dir(path.Clean(dir)) == layout.NamespacesDir
	isForAllApps := name == ".argocd-source.yaml"
	isForOneApp := strings.HasPrefix(name, ".argocd-source-") && strings.HasSuffix(name, ".yaml")
	isSourceFile := isForAllApps || isForOneApp
	if !isAtRoot || !isSourceFile {
		return false
	}
	m.fault(RuleStray, finding.Error, position{}, "this file overrides the source of the folder's Application, which can prune resources", "remove it")
	return true
}

// skipped reports whether the file contains argocd.SkipMarker, and adds a finding if so.
func (m *manifestReader) skipped() bool {
	if !bytes.Contains(m.text, []byte(argocd.SkipMarker)) {
		return false
	}
	m.fault(RuleStray, finding.Info, position{}, argocd.SkipMarker+" makes Argo CD skip this file", "")
	m.applied, m.silent = false, true
	return true
}

// warnUnapplied warns that no Application applies the file. From then on, only secrets are reported for the file.
func (m *manifestReader) warnUnapplied() {
	m.fault(RuleStray, finding.Warning, position{}, "no Application applies this file: it is not in a subfolder of "+layout.NamespacesDir+" or in "+layout.GlobalDir,
		"move it to "+layout.NamespacesDir+"/<namespace>/<kind>/ or "+layout.GlobalDir+"/<kind>/")
	m.silent = true
}

// documents reads each document of the file. At the end, it checks that Argo CD would split the file into the same
// documents.
func (m *manifestReader) documents(ctx context.Context) {
	documents := stream.New("", bytes.NewReader(m.text), values.MaxSize)
	followsJSON := false
	lineAfterJSON := 0 // the line of the first document that follows a JSON document
	for !m.done {
		d, err := documents.Next()
		switch {
		case errors.Is(err, io.EOF):
			m.checkSplitting(lineAfterJSON)
			return
		case errors.Is(err, stream.ErrDocument):
			m.unreadable(err)
		case err != nil:
			return // not reached: reading from memory cannot fail
		default:
			if followsJSON && lineAfterJSON == 0 && !d.Blank() {
				lineAfterJSON = d.First()
			}
			followsJSON = d.JSON
			m.document(ctx, d) // parse blank documents too: they may hide an invalid invisible character
		}
	}
}

// document parses one document of the file, and checks each object in it.
func (m *manifestReader) document(ctx context.Context, d stream.Document) {
	tree, doc, err := d.Parse()
	if err != nil {
		m.unreadable(err)
		return
	}
	if tree == nil {
		return
	}
	m.nonEmpty++
	l := &documentReader{manifestReader: m, doc: doc, above: d.Line - 1}
	if doc != nil && m.selected.touches(m.path) {
		l.comments = scan.Comments(doc)
	}
	l.warn()
	m.checkSeparators(d)
	checkObject := func(item stream.Item) error {
		l.object(ctx, item)
		return nil
	}
	reportBadItem := func(bad *values.Error) error {
		m.fault(RuleManifest, finding.Error, position{bad.Line, bad.Column}, bad.Message, "make each list item an object")
		return nil
	}
	_ = d.Objects(tree, checkObject, reportBadItem) // the callbacks never fail
}
