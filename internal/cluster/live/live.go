// Package live reads the user-supplied Helm values that an app has in the cluster. It merges the Application's value
// files, inline values and parameters as Argo CD does. If the Application has none of these, it reads the app's Helm
// release. It writes nothing.
package live

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/cluster"
	"github.com/kubectl-apl/kubectl-apl/internal/mask"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/helmversion"
	"github.com/kubectl-apl/kubectl-apl/internal/render"
	"github.com/kubectl-apl/kubectl-apl/internal/render/chart"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// RuleNone reports an app whose live values cannot be determined.
const RuleNone = "no-live-values"

// ErrInRepo is returned for an Application that reads only the managed and custom files. Its values must be read from
// the values repo.
var ErrInRepo = errors.New("the Application already reads the managed and custom files")

// UnreadableError reports values that Helm cannot parse, or that Helm versions parse differently.
type UnreadableError struct{ error }

// Unwrap returns the cause, which may be a *values.Error.
func (u UnreadableError) Unwrap() error { return u.error }

// Releases reads the Helm release of an app. The error wraps cluster.ErrNoRelease if the app has no release.
type Releases interface {
	HelmRelease(ctx context.Context, id app.ID) (cluster.HelmRelease, error)
}

// Reader reads the live values of one Application.
type Reader struct {
	// Application is the Application to read, and ID is its app.
	Application *argocd.Application
	ID          app.ID
	// Add receives the findings: notes and warnings about the source of the values, and errors if the values cannot be
	// determined.
	Add func(finding.Finding)
	// File returns a value file's content and a description of its location. The error must wrap fs.ErrNotExist only if
	// the file is certainly missing.
	File func(ctx context.Context, f argocd.ValueFile) (data []byte, from string, err error)
	// Helm is the major version of Helm whose parser is used. Empty means Helm 3.
	Helm helmversion.Major
	// Releases is nil when there is no cluster.
	Releases Releases
	// Chart loads the chart of a git source, to compare it with the Helm release. It may be nil or return nil.
	Chart func(ctx context.Context) *chart.Chart
}

// Values returns the live values. If they cannot be determined, it reports an error finding through r.Add, and both
// results are nil. A returned error is ErrInRepo, an UnreadableError, or a cluster or context error.
func (r Reader) Values(ctx context.Context) (*values.Document, error) {
	from := r.Application.LiveValues()
	object := r.Application.Object()
	if from.Origin != argocd.OriginFiles && (mask.In(object["spec"]) || mask.In(object["metadata"])) {
		r.block("recording-masked", "a secret is masked in the recording", "read the cluster, or record with --with-secrets")
		return nil, nil
	}
	for _, f := range slices.Concat(from.Blocking, from.Warnings) {
		r.Add(f)
	}
	switch {
	case from.Blocked():
		return nil, nil
	case from.NoInline():
		return r.release(ctx)
	case from.Origin == argocd.OriginFiles:
		return nil, ErrInRepo
	}
	layers, ok := r.files(ctx, from.Files)
	if !ok {
		return nil, contextError(ctx)
	}
	inline, err := r.inline(from)
	if err != nil {
		return nil, UnreadableError{err}
	}
	r.warn(inline)
	doc, err := render.Merge(layers, inline, from.Parameters)
	if err != nil {
		return nil, UnreadableError{err}
	}
	return doc, nil
}

// inline parses the inline values. It returns an empty document if there are no inline values.
func (r Reader) inline(from argocd.Live) (*values.Document, error) {
	name := strings.TrimSpace(fmt.Sprintf("Application %s %s", r.Application.Name(), from.At))
	return render.ParseInline(r.Helm, name, from.Object, from.Text)
}

func contextError(ctx context.Context) error {
	if err := ctx.Err(); err != nil {
		return fmt.Errorf("read live values: %w", err)
	}
	return nil
}

func (r Reader) block(rule, message string, next finding.Advice) {
	r.Add(finding.Finding{Rule: rule, Severity: finding.Error, Message: message, Next: next})
}

// warn adds a finding for each parser warning in the document.
func (r Reader) warn(doc *values.Document) {
	for _, w := range doc.Warnings {
		r.Add(finding.Finding{Rule: "values-parse", Severity: finding.Warning, File: doc.Name, Line: w.Line, Column: w.Column, Message: w.Message})
	}
}
