package appedit

import (
	"context"
	"fmt"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/search/valuesedit"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// Try returns an app with the values and the chart that some edits would give it. It returns an error if they break the
// chart's schema, or if apl-operator would revert them.
func (r Repo) Try(ctx context.Context, a App, edits []valuesedit.ItemEdit) (App, error) {
	request := valuesedit.Request{Helm: a.Config.Helm}
	request.Add(edits...)
	after, err := r.try(ctx, r, a, request)
	if err != nil {
		return App{}, err
	}
	for _, f := range newlyReverted(a, after) {
		if f.Severity == finding.Error {
			return App{}, finding.Errorf("%s", finding.Prose(f.Message+"; ")+f.Next)
		}
	}
	violations := schemaErrors(ctx, after)
	if len(violations) > 0 {
		earlier := schemaErrors(ctx, a)
		violations = slices.DeleteFunc(violations, func(text string) bool { return slices.Contains(earlier, text) })
	}
	if len(violations) > 0 {
		return App{}, fmt.Errorf("the chart's schema refuses %s", violations[0])
	}
	return after, nil
}

func schemaErrors(ctx context.Context, a App) (texts []string) {
	for _, f := range checkSchema(ctx, a) {
		if f.Severity == finding.Error {
			texts = append(texts, phrase.Join(": ", f.Path, f.Message))
		}
	}
	return texts
}
