package check

import (
	"cmp"
	"context"
	"errors"
	"path"
	"regexp"
	"slices"
	"sort"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/artifact"
	"github.com/kubectl-apl/kubectl-apl/internal/model/stream"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/clusterguard"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/scan"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// documentReader reads the objects of one document in a manifest.
type documentReader struct {
	*manifestReader
	doc      *values.Document // nil if positions are unknown
	above    int              // lines in the file before the document
	comments []scan.Comment   // comments not yet assigned to an object
}

// at returns the file position of a path in the document. If that is unknown, it returns column 1 of the given line.
func (l *documentReader) at(path values.Path, line int) position {
	if l.doc == nil {
		return position{line, 1}
	}
	if found, column := l.doc.Position(path); found > 0 {
		return position{found + l.above, column}
	}
	return position{line, 1}
}

// headKey matches a line that starts with kind, apiVersion or metadata.
var headKey = regexp.MustCompile(`^["']?(kind|apiVersion|metadata)["']?[ \t]*:`)

// warn reports problems that parsers ignore silently, such as duplicate keys. A duplicate top-level kind, apiVersion or
// metadata means that a separator between two objects is missing.
func (l *documentReader) warn() {
	if l.doc == nil {
		return
	}
	warnings := l.doc.Warnings[:min(len(l.doc.Warnings), maxFaults)]
	for _, w := range warnings {
		if w.Column == 1 && headKey.Match(lineAt(l.text, w.Line+l.above)) {
			l.incomplete = true
			l.fault(RuleManifest, finding.Error, position{w.Line + l.above, 1}, "missing separator: this object overwrites the one above", "add a --- line between objects")
			return
		}
	}
	for _, w := range warnings {
		if w.Line > 0 {
			l.fault(RuleManifest, SeverityOf(w), position{w.Line + l.above, w.Column}, forKubernetes(w.Message), "keep only one of them")
		}
	}
	for _, w := range l.doc.Renamed[:min(len(l.doc.Renamed), maxFaults)] {
		l.fault(RuleManifest, finding.Warning, position{w.Line + l.above, w.Column}, forKubernetes(w.Message), "retype or quote it")
	}
}

func (l *documentReader) object(ctx context.Context, item stream.Item) {
	identity, err := artifact.Identify(item.Object)
	if err != nil {
		var no *artifact.IdentityError
		if kind, _ := item.Object["kind"].(string); errors.As(err, &no) {
			l.broken(l.at(slices.Concat(item.At, no.At), item.Line), strings.Replace(no.Message, " that begins here", "", 1), kind == "")
		}
		return
	}
	l.hasObject = true
	o := &object{manifest: l.manifest, Identity: identity}
	o.isGuard = strings.HasPrefix(l.path, path.Dir(layout.GuardFile)+"/") && clusterguard.UIDOf(item.Object) != ""
	metadata := item.At.Key("metadata")
	o.begin, o.kind = l.at(item.At, item.Line), l.at(item.At.Key("kind"), item.Line)
	o.name, o.namespace = l.at(metadata.Key("name"), item.Line), l.at(metadata.Key("namespace"), item.Line)
	switch o.groupKind() {
	case artifact.CRDKind():
		if kind, namespaced, err := artifact.Definition(item.Object); err == nil {
			o.defines, o.namespaced = kind, namespaced
		} // an invalid CRD defines nothing; the API server reports it
	case applicationKind():
		if a, err := argocd.New(item.Object); err == nil {
			class, _ := a.Class()
			o.platformApp = class == argocd.Platform || o.home() == argocd.Namespace && l.hasApp(a.Name())
			l.declares = append(l.declares, &declared{Application: a, file: l.path, position: func(at values.Path) (int, int) {
				p := l.at(slices.Concat(item.At, at), item.Line)
				return p.line, p.column
			}})
		}
	}
	place := o.place()
	o.release = l.releaseOf(artifact.OwnerOf(item.Object), place, o.home())
	l.objects = append(l.objects, o)
	if l.application && o.groupKind() == applicationKind() {
		return
	}
	l.serverFields(o, item, metadata)
	l.instance(o, item)
	if !l.selected.touches(l.path) {
		return
	}
	if _, excluded := l.in.Config.Excluded(o.release); !excluded {
		l.judge(ctx, item)
	}
	l.secrets(o, item, place)
	o.searched = true
}

// serverFields warns about metadata that the API server assigns. A stale or copied value makes every sync conflict.
func (l *documentReader) serverFields(o *object, item stream.Item, metadata values.Path) {
	keys := []string{"uid", "resourceVersion", "managedFields"}
	if o.isGuard {
		keys = keys[1:]
	}
	for _, key := range keys {
		at := metadata.Key(key)
		if value, _ := values.Lookup(item.Object, at[len(item.At):]); value != nil && value != "" {
			l.fault(RuleManifest, finding.Warning, l.at(at, item.Line), "metadata."+key+" is set by the API server, so the sync fails", "remove it")
		}
	}
}

// hasApp reports whether name is the namespace-release name of an app in the repo. An Application with that name
// belongs to the app, regardless of its labels.
func (r *run) hasApp(name string) bool {
	return slices.ContainsFunc(r.units, func(u *unit) bool { return u.id.Name() == name })
}

func (o *object) groupKind() artifact.GroupKind {
	return artifact.GroupKind{Group: o.ID.Group, Kind: o.ID.Kind}
}

// home returns the namespace in which Argo CD applies the object: the object's own namespace, or else its folder's.
func (o *object) home() string { return cmp.Or(o.ID.Namespace, o.folder) }

// place returns the object's "kind/namespace/name" identifier, as used by kubectl apl artifacts and .apl.yaml.
func (o *object) place() string {
	id := o.ID
	id.Namespace = o.home()
	return artifact.PlaceOf(id)
}

// exceptionScope returns the "app:" field to suggest for an .apl.yaml exception about the object. If the object's
// release is unknown, the field has a placeholder, which the user can replace with any release in the namespace.
func (o *object) exceptionScope() string {
	if o.release != (app.ID{}) {
		return "app: " + o.release.String()
	}
	return "app: " + cmp.Or(o.home(), "<namespace>") + "/<release>"
}

func (l *documentReader) secrets(o *object, item stream.Item, place string) {
	if keys := artifact.SecretData(item.Object); len(keys) > 0 {
		message := "plaintext Secret in git"
		if l.scanner.Left(place) {
			message += ", although .apl.yaml says to leave it out"
		}
		at := slices.MinFunc(l.places(item, keys), position.compare)
		l.findings = append(l.findings, finding.Finding{Rule: RuleArtifactSecret, Severity: finding.Error, App: name(o.release), File: l.path, Line: at.line, Column: at.column,
			Path: place, Message: message, Next: "use a SealedSecret or an ExternalSecret, and rotate the secret: it stays in git history"})
		return
	}
	if l.doc == nil {
		return
	}
	part := scan.Part{Document: l.doc, Object: item.Object, At: item.At, Comments: l.commentsOf(item.At)}
	l.findings = append(l.findings, secretFindings(RuleArtifactSecret, l.path, o.exceptionScope(), l.above, l.scanner.Part(o.release, place, part))...)
}

// places returns the positions of top-level keys of an object.
func (l *documentReader) places(item stream.Item, keys []string) []position {
	var out []position
	for _, key := range keys {
		out = append(out, l.at(item.At.Key(key), item.Line))
	}
	return out
}

// commentsOf removes and returns the comments of an object. A list item gets all remaining comments before the next
// item, so objects must be visited in order.
func (l *documentReader) commentsOf(at values.Path) []scan.Comment {
	end := len(l.comments)
	if len(at) > 0 {
		last := at[len(at)-1]
		from, _ := l.doc.Position(at)
		if to, _ := l.doc.Position(at[:len(at)-1].Index(last.Index + 1)); to > from {
			end = sort.Search(end, func(i int) bool { return l.comments[i].Line >= to })
		}
	}
	out := l.comments[:end]
	l.comments = l.comments[end:]
	return out
}

// releaseOf returns the release that an object belongs to, or the zero ID. The owner argument is the release name from
// the object's labels. The labels do not give the release's namespace, so releaseOf infers it.
func (r *run) releaseOf(owner, place, namespace string) app.ID {
	if owner != "" && r.in.Registry != nil {
		var found []app.ID
		for release := range r.in.Registry.All() {
			if release.ID.Release == owner && !app.IsTeam(release.ID.Namespace) {
				found = append(found, release.ID)
			}
		}
		if len(found) == 1 {
			return found[0]
		}
	}
	if id, ok := r.scanner.ReleaseOf(place); ok && (owner == "" || owner == id.Release) {
		return id
	}
	if id := (app.ID{Namespace: namespace, Release: owner}); id.Validate() == nil {
		return id
	}
	return app.ID{}
}
