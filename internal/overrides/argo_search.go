package overrides

import (
	"context"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/editor"
	"github.com/kubectl-apl/kubectl-apl/internal/group"
	"github.com/kubectl-apl/kubectl-apl/internal/overrides/argoapps"
	"github.com/kubectl-apl/kubectl-apl/pkg/check"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/inventory"
)

// SearchKeys finds keys in the charts and the values of the apps that a query names, or of all charts, outside a values repo.
// The merged values of an app's layers count as its custom ones.
func SearchKeys(ctx context.Context, repo Repo, query editor.Query) (*editor.KeyList, error) {
	selected, err := argoapps.Select(repo.argoApps(), query.Apps)
	if err != nil {
		return nil, err
	}
	result := editor.NewKeyList(query)
	for _, source := range group.Where(selected, (*argoapps.App).IsChart) {
		a, err := repo.loadArgoApp(source)
		if ctx.Err() != nil {
			return nil, ctx.Err()
		}
		if err != nil {
			cause := strings.TrimPrefix(err.Error(), source.Name+": ")
			result.Findings = append(result.Findings, finding.Finding{Rule: check.RuleChart, Severity: finding.Error, App: source.Name, Message: cause})
			continue
		}
		searched := a.searchedForSecrets()
		result.Add(ctx, editor.Loaded{Name: a.Name, App: inventory.App{Custom: searched.Custom}, Searched: searched, Release: a.Release().Input}, query)
	}
	result.Sort()
	return result, nil
}
