package overrides

import (
	"context"
	"errors"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/pkg/origin"
)

// ValuesByApp holds what several apps have at one path. Secrets are masked.
type ValuesByApp struct {
	APIVersion string      `json:"apiVersion"`
	Kind       string      `json:"kind"`
	Items      []AppValues `json:"items"`
}

// AppValues holds the values of one app at or below the path. It has none if the app lacks the path, or has a Problem.
type AppValues struct {
	App    string        `json:"app"`
	Values []origin.Leaf `json:"values"`
	// Problem says why the values of the app are unknown.
	Problem string `json:"problem,omitempty"`
}

// ListValuesByApp lists the values that a request selects in each of some apps. It returns an error if no app has any.
func ListValuesByApp(ctx context.Context, repo Repo, apps []string, request ValuesRequest) (*ValuesByApp, error) {
	list := &ValuesByApp{APIVersion: "kubectl-apl/v1", Kind: "ValuesList"}
	var failures []error
	for _, name := range apps {
		request.App = name
		selected, err := selectValues(ctx, repo, request)
		if ctx.Err() != nil {
			return nil, ctx.Err()
		}
		item := AppValues{App: name, Values: []origin.Leaf{}}
		if err == nil {
			item.Values = append(item.Values, selected.report.Values...)
		} else {
			failures = append(failures, err)
		}
		if err != nil && !errors.As(err, new(noValueError)) {
			item.Problem = strings.TrimPrefix(err.Error(), name+": ")
		}
		list.Items = append(list.Items, item)
	}
	if len(failures) == len(apps) {
		return nil, failures[0]
	}
	return list, nil
}

// IsIncomplete reports whether the values of an app are unknown.
func (l *ValuesByApp) IsIncomplete() bool {
	return slices.ContainsFunc(l.Items, func(item AppValues) bool { return item.Problem != "" })
}
