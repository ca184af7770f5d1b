// Package live owns the question which user-supplied values an app has in the cluster: what its Application holds inline, with the value
// files below and the parameters on top, as Argo CD renders it, or else what its Helm release was given. It writes nothing, and knows
// nothing of the app's side in git: migrate splits what it reads, and compare holds it against the repo.
package live

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/helm"
	"github.com/kubectl-apl/kubectl-apl/internal/redact/mask"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/argocd"
	"github.com/kubectl-apl/kubectl-apl/pkg/chart"
	"github.com/kubectl-apl/kubectl-apl/pkg/cluster"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// RuleNone is about an app whose live values nothing tells.
const RuleNone = "no-live-values"

// ErrInRepo is returned for an Application that reads the two value files of the layout and has nothing inline: its values are in a values repo.
var ErrInRepo = errors.New("the Application already reads the managed and custom files")

// UnreadableError is the error for values that Helm does not read, or would read otherwise in another version.
type UnreadableError struct{ error }

// Unwrap returns why; it can be a *values.Error.
func (u UnreadableError) Unwrap() error { return u.error }

// Releases reads the Helm release of an app. One that has none is an error that wraps cluster.ErrNoRelease.
type Releases interface {
	HelmRelease(ctx context.Context, id app.ID) (cluster.HelmRelease, error)
}

// Reader reads the live values of one Application.
type Reader struct {
	// Application is whose values are read, ID its identity.
	Application *argocd.Application
	ID          app.ID
	// Add is told what there is to say: what it means that the values come from where they do, and, as an error, why they cannot be told.
	Add func(finding.Finding)
	// File reads a value file, and says where it is. The error wraps fs.ErrNotExist only where the file is known to be missing.
	File func(ctx context.Context, f argocd.ValueFile) (data []byte, from string, err error)
	// Helm is the major version that reads the values; "" is 3.
	Helm helm.Major
	// Releases is nil when there is no cluster.
	Releases Releases
	// Chart loads the chart that a path names, to tell whether a Helm release is of it; nil where that is not known.
	Chart func(ctx context.Context) *chart.Chart
}

// Values returns the live values; nil where they cannot be told, which Add has heard of. The error is ErrInRepo, an UnreadableError, or that of a
// cluster that no longer answers.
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
		return nil, stopped(ctx)
	}
	inline, err := r.inline(from)
	if err != nil {
		return nil, UnreadableError{err}
	}
	r.warn(inline)
	doc := inline
	if len(layers) > 0 {
		doc = values.Overlay(inline.Name, append(layers, inline)...)
	}
	if doc, err = doc.Set(from.Parameters); err != nil {
		return nil, UnreadableError{err}
	}
	return doc, nil
}

// inline reads what the Application holds inline; nothing, where it holds nothing.
func (r Reader) inline(from argocd.Live) (*values.Document, error) {
	name := strings.TrimSpace(fmt.Sprintf("Application %s %s", r.Application.Name(), from.At))
	if from.Origin == argocd.OriginObject {
		return values.FromTree(name, from.Object)
	}
	return r.Helm.Parse(name, []byte(from.Text))
}

// stopped returns why ctx is done, if it is.
func stopped(ctx context.Context) error {
	if err := ctx.Err(); err != nil {
		return fmt.Errorf("read live values: %w", err)
	}
	return nil
}

// block tells why the values cannot be told.
func (r Reader) block(rule, message, next string) {
	r.Add(finding.Finding{Rule: rule, Severity: finding.Error, Message: message, Next: next})
}

// warn passes on what there is to say of a text of values.
func (r Reader) warn(doc *values.Document) {
	for _, w := range doc.Warnings {
		r.Add(finding.Finding{Rule: "values-parse", Severity: finding.Warning, File: doc.Name, Line: w.Line, Column: w.Column, Message: w.Message})
	}
}
