// Package helmtemplate renders one release of a chart for comparing: with its random functions pinned, without fetching
// a schema, and for a cluster that may not be fully known.
package helmtemplate

import (
	"context"
	"strings"
	"text/template"

	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/internal/model/schema"
	"github.com/kubectl-apl/kubectl-apl/internal/render/chart"
	"github.com/kubectl-apl/kubectl-apl/internal/render/random"
)

// Input is a chart with the values and options of one release.
type Input struct {
	Chart *chart.Chart
	chart.Rendering
	Schemas *schema.Cache // It has the local copies of referenced schemas, and may be nil.
}

// Documents renders the release as Prepare advises.
func (in Input) Documents(ctx context.Context) ([]chart.Document, error) {
	r, _, err := in.Prepare()
	if err != nil {
		return nil, err
	}
	return in.Chart.Render(ctx, r)
}

// Pinned returns all documents, Helm's tests too, with the random functions pinned.
func (in Input) Pinned(ctx context.Context) (random.Side, error) {
	return random.Pinned(ctx, func(ctx context.Context, functions template.FuncMap) (texts []manifest.Text, err error) {
		pinned := in
		pinned.Engine.Functions = functions
		documents, err := pinned.Documents(ctx)
		for _, d := range documents {
			texts = append(texts, manifest.Text{Source: d.Source, Content: d.Text, Namespace: in.Namespace})
		}
		return texts, err
	})
}

// Render returns what Argo CD applies of the release with other values, to which the schema is not applied. The random
// functions are pinned, so equal values give equal output.
func (in Input) Render(ctx context.Context, values map[string]any) ([]manifest.Text, error) {
	in.Values = values
	side, err := in.applied(ctx)
	return side.Texts, err
}

func (in Input) applied(ctx context.Context) (random.Side, error) {
	in.SkipSchema = true
	return random.Pinned(ctx, func(ctx context.Context, functions template.FuncMap) ([]manifest.Text, error) {
		in.Engine.Functions = functions
		documents, err := in.Documents(ctx)
		texts, _ := Applied(documents, in.Namespace)
		return texts, err
	})
}

// AsKnown converts earlier output for Rendering.Known.
func AsKnown(texts []manifest.Text) (documents []chart.Document) {
	for _, text := range texts {
		documents = append(documents, chart.Document{Source: text.Source, Text: text.Content})
	}
	return documents
}

// argoHook makes an object an Argo CD hook, and overrides Helm's hook annotation.
const argoHook = "argocd.argoproj.io/hook"

// IsTest reports whether a document is used only by the "helm test" command.
func IsTest(doc chart.Document) bool { return doc.Test && !strings.Contains(doc.Text, argoHook) }

// Applied returns the documents that Argo CD applies, and the number of Helm tests. It skips tests and empty documents.
func Applied(documents []chart.Document, namespace string) (out []manifest.Text, tests int) {
	for _, doc := range documents {
		switch {
		case IsTest(doc):
			tests++
		case !IsBlank(doc.Text):
			out = append(out, manifest.Text{Source: doc.Source, Content: doc.Text, Namespace: namespace})
		}
	}
	return out, tests
}

// IsBlank reports whether a document has only comments.
func IsBlank(text string) bool {
	for line := range strings.Lines(text) {
		line = strings.TrimSpace(line)
		if line != "" && !strings.HasPrefix(line, "#") && line != "---" {
			return false
		}
	}
	return true
}
