// Package argocd reads and builds Argo CD Applications. It decodes them from a stream, determines where their Helm
// values come from, and builds the migrated form that is stored in git. Applications are kept as untyped maps, so that
// unknown fields are preserved. The package does not access clusters, files or charts, and does not merge values.
package argocd

import (
	"errors"
	"fmt"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

const (
	apiGroup   = "argoproj.io"
	apiVersion = apiGroup + "/v1alpha1"
	kind       = "Application"

	// Namespace is the namespace of the platform's Applications.
	Namespace = "argocd"
)

// ErrApplication reports that an object is not a valid Application.
var ErrApplication = errors.New("not an Application")

// Application is a read-only Argo CD Application.
type Application struct {
	// File is the stream name passed to Read, and Line is the 1-based line in that stream, or 0 if unknown.
	File string
	Line int

	object map[string]any
}

// New wraps a decoded Application. It does not copy object, so the caller must not modify it afterwards. The error
// wraps ErrApplication if object has another kind or lacks a name or a spec.
func New(object map[string]any) (*Application, error) {
	if text(object, "apiVersion") != apiVersion || text(object, "kind") != kind {
		return nil, fmt.Errorf("%w: got apiVersion %q, kind %q", ErrApplication, text(object, "apiVersion"), text(object, "kind"))
	}
	a := &Application{object: object}
	if a.Name() == "" {
		return nil, fmt.Errorf("%w: missing metadata.name", ErrApplication)
	}
	if _, present, err := field[map[string]any](object, "spec"); err != nil || !present {
		return nil, fmt.Errorf("%w: %s has no spec", ErrApplication, a.Name())
	}
	return a, nil
}

// Object returns the underlying object. The caller must not modify it.
func (a *Application) Object() map[string]any { return a.object }

// Name returns metadata.name.
func (a *Application) Name() string { return text(a.metadata(), "name") }

// Namespace returns metadata.namespace. See also DestinationNamespace.
func (a *Application) Namespace() string { return text(a.metadata(), "namespace") }

// Label returns the value of a label, or "".
func (a *Application) Label(key string) string { return text(child(a.metadata(), "labels"), key) }

// Labels returns a copy of the labels, omitting values that are not strings.
func (a *Application) Labels() map[string]string {
	out := map[string]string{}
	for key, value := range child(a.metadata(), "labels") {
		if s, ok := value.(string); ok {
			out[key] = s
		}
	}
	return out
}

// Annotation returns the value of an annotation, or "".
func (a *Application) Annotation(key string) string {
	return text(child(a.metadata(), "annotations"), key)
}

// Project returns spec.project, or "default" if it is empty.
func (a *Application) Project() string {
	if project := text(a.spec(), "project"); project != "" {
		return project
	}
	return "default"
}

// DestinationNamespace returns the namespace that the Application deploys to, or "".
func (a *Application) DestinationNamespace() string {
	return text(child(a.spec(), "destination"), "namespace")
}

// Remote reports whether the Application deploys to a cluster other than the one that Argo CD runs in.
func (a *Application) Remote() bool {
	destination := child(a.spec(), "destination")
	server, name := strings.TrimSuffix(text(destination, "server"), "/"), text(destination, "name")
	return server != "" && server != inClusterAddress || name != "" && name != InClusterName
}

// Owner returns the name of the ApplicationSet that owns the Application, if any. The ApplicationSet controller reverts
// changes to the Applications that it owns.
func (a *Application) Owner() (name string, owned bool) {
	references, _ := a.metadata()["ownerReferences"].([]any)
	for _, reference := range references {
		r, _ := reference.(map[string]any)
		if text(r, "kind") == "ApplicationSet" {
			return text(r, "name"), true
		}
	}
	return "", false
}

// Deleting reports whether the Application has a deletion timestamp.
func (a *Application) Deleting() bool { return text(a.metadata(), "deletionTimestamp") != "" }

// Release returns the Helm release name: helm.releaseName of the chart source or, as in Argo CD, the Application's name
// if that is not set.
func (a *Application) Release() string {
	// Return a name even if the sources are invalid. LiveValues reports the error.
	sources, _, err := a.sources()
	if name := text(child(child(a.spec(), "source"), "helm"), "releaseName"); err != nil && name != "" {
		return name
	}
	for _, s := range sources {
		if name := text(s.helm, "releaseName"); name != "" && s.renders() {
			return name
		}
	}
	return a.Name()
}

// ID returns the app's identity: its destination namespace and release name. The error wraps app.ErrInvalid if either
// is missing or invalid.
func (a *Application) ID() (app.ID, error) {
	id := app.ID{Namespace: a.DestinationNamespace(), Release: a.Release()}
	if id.Namespace == "" {
		return app.ID{}, fmt.Errorf("%w: Application %s has no destination namespace", app.ErrInvalid, a.Name())
	}
	if err := id.Validate(); err != nil {
		return app.ID{}, fmt.Errorf("identify Application %s: %w", a.Name(), err)
	}
	return id, nil
}

func (a *Application) metadata() map[string]any { return child(a.object, "metadata") }
func (a *Application) spec() map[string]any     { return child(a.object, "spec") }

// finding returns a finding about the Application, labeled with its app ID or, if that is invalid, its name.
func (a *Application) finding(severity finding.Severity, rule, path, message string, next finding.Advice) finding.Finding {
	name := a.Name()
	if id, err := a.ID(); err == nil {
		name = id.String()
	}
	return finding.Finding{
		Rule: rule, Severity: severity, App: name,
		File: a.File, Line: a.Line, Path: path,
		Message: message, Next: next,
	}
}
