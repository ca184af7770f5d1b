package appedit

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/edit/valuehistory"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/limit"
	"github.com/kubectl-apl/kubectl-apl/internal/model/itempath"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/origin"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/treediff"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// ValuesRequest selects values of an app.
type ValuesRequest struct {
	// App is any of the app's names.
	App string
	// Path selects the values at or below it. If it is empty, it selects all.
	Path treediff.Path
	// Origin selects the values that come from one layer, unless it is "".
	Origin origin.Layer
}

// ValueList lists the effective Helm values of an app, and says where each value is set.
//
// Secrets are masked.
type ValueList struct {
	*origin.Report
	// Findings lists the findings about the overrides among the listed values.
	Findings []finding.Finding `json:"findings,omitempty"`
}

// ListValues lists the values that an app's templates see, each with its file and line.
func ListValues(ctx context.Context, repo Repo, request ValuesRequest) (*ValueList, error) {
	selected, err := selectValues(ctx, repo, request)
	if err != nil {
		return nil, err
	}
	findings := overrideFindings(ctx, selected.app, selected.unread)
	findings = slices.DeleteFunc(findings, func(f finding.Finding) bool {
		key, _ := values.ParsePath(f.Path) // A finding about a whole file has no path.
		overlaps := key.HasPrefix(selected.path) || selected.path.HasPrefix(key)
		return !overlaps
	})
	selected.hidden.findings(findings)
	return &ValueList{Report: selected.report, Findings: findings}, nil
}

// BlameValues lists the values of an app, each with its last commit. The commands that it suggests run git in dir.
func BlameValues(ctx context.Context, repo Repo, request ValuesRequest, dir string) (*valuehistory.Blame, error) {
	selected, err := selectValues(ctx, repo, request)
	if err != nil {
		return nil, err
	}
	past, err := repo.readHistory(ctx, selected.app)
	if err != nil {
		return nil, fmt.Errorf("--blame: %w", err)
	}
	return past.Blame(selected.report, selected.app.split(), dir), nil
}

// selection holds the values that a ValuesRequest selects.
type selection struct {
	app    App
	report *origin.Report
	hidden Hider
	// path is the request's, with an index for each item.
	path values.Path
	// unread holds all keys of the app that its chart does not read, also outside the path.
	unread []origin.Key
}

// noValueError means that an app has no value at a path.
type noValueError struct{ error }

// selectValues loads the app of request, and returns the values that match request.Path and request.Origin, with secrets
// masked. It is an error if the app has no value at the path.
func selectValues(ctx context.Context, repo Repo, request ValuesRequest) (selection, error) {
	a, err := repo.App(ctx, request.App)
	if err != nil {
		return selection{}, err
	}
	path, err := withIndexes(a, request.Path)
	if err != nil {
		return selection{}, noValueError{fmt.Errorf("--path: %w", err)}
	}
	var hidden Hider
	report, err := limit.Cancellable(ctx, func() (traced *origin.Report, err error) {
		a = a.withLinesOfParent(ctx)
		traced, hidden, err = a.Origins(ctx)
		return traced, err
	})
	if err != nil {
		return selection{}, err
	}
	selected := selection{app: a, report: report, hidden: hidden, path: path, unread: slices.Clone(report.Unknown)}
	if len(path) > 0 {
		near := report.Near(path)
		report.Below(path)
		if len(report.Values)+len(report.Removed) == 0 {
			return selection{}, noValueError{fmt.Errorf("--path %s: %s has no such value; %s", path, a.Name, near)}
		}
	}
	if request.Origin != "" {
		report.From(request.Origin)
	}
	return selected, nil
}

// withIndexes returns a path that names each item by its index: env[name=A] becomes env[2].
func withIndexes(a App, path treediff.Path) (values.Path, error) {
	if !itempath.HasSelector(path) {
		return itempath.Resolve(nil, path)
	}
	effective, err := a.Effective()
	if err != nil {
		return nil, err
	}
	return itempath.Resolve(effective, path)
}

// ValuePaths returns the paths of an app's effective values, which also lead into lists. It leaves out each path that has a secret.
func ValuePaths(ctx context.Context, repo Repo, name string) ([]treediff.Path, error) {
	a, err := repo.App(ctx, name)
	if err != nil {
		return nil, err
	}
	effective, err := a.Effective()
	if err != nil {
		return nil, err
	}
	hidden := Hider{detector: a.Detector}
	var paths []treediff.Path
	for _, leaf := range itempath.Leaves(effective, nil) {
		needsNoMask := hidden.Path(leaf.Path) == itempath.String(leaf.Path)
		if needsNoMask {
			paths = append(paths, leaf.Path)
		}
	}
	return paths, nil
}

// ValuesByApp lists the values that several apps have for one key.
//
// Secrets are masked.
type ValuesByApp struct {
	// APIVersion is always `kubectl-apl/v1`.
	APIVersion string `json:"apiVersion"`
	// Kind is always `ValuesList`.
	Kind string `json:"kind"`
	// Items has one entry for each app.
	Items []AppValues `json:"items"`
}

// AppValues has the values of one app at or below the requested key.
type AppValues struct {
	// App is the name of the app.
	App string `json:"app"`
	// Values lists the values. It is empty if the app does not have the key, or if `problem` is set.
	Values []origin.Leaf `json:"values"`
	// Problem says why the command could not determine the app's values.
	Problem string `json:"problem,omitempty"`
}

// ListValuesByApp lists the values that a request selects in each of some apps. It returns an error if no app has any.
func ListValuesByApp(ctx context.Context, repo Repo, apps []string, request ValuesRequest) (*ValuesByApp, error) {
	list := &ValuesByApp{APIVersion: finding.APIVersion, Kind: "ValuesList"}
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
