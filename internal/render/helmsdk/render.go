package helmsdk

import (
	"context"
	"fmt"
	"path"
	"strings"

	"helm.sh/helm/v3/pkg/chart"

	"github.com/kubectl-apl/kubectl-apl/internal/render/helmengine"
)

// Rendered is the output of a chart.
type Rendered struct {
	Documents map[string][]string // by the name of their template
}

// render runs the templates of c in package helmengine.
func render(ctx context.Context, l library, c *chart.Chart, coalesced map[string]any, r Release) (Rendered, error) {
	parts, scopes, err := scopesOf(l, c, coalesced, r)
	if err != nil {
		return Rendered{}, err
	}
	files := map[string]helmengine.File{}
	for _, part := range parts {
		scope, installed := scopes[part]
		folder := part.ChartFullPath()
		for _, t := range part.Templates {
			if t == nil || !installed && !strings.HasPrefix(path.Base(t.Name), "_") {
				continue
			}
			name := path.Join(folder, t.Name)
			files[name] = helmengine.File{Text: string(t.Data), ChartFile: fileReader(part.Files), Scope: func() any {
				scope["Template"] = l.table(map[string]any{"Name": name, "BasePath": path.Join(folder, "templates")})
				return l.table(scope)
			}}
		}
	}
	result, err := helmengine.Render(ctx, l.major(), files, r.Engine)
	return Rendered{Documents: splitAll(result.Files, l.split)}, err
}

// fileReader returns a function that gives the text of one of the files, or "" for another name.
func fileReader(files []*chart.File) func(name string) string {
	return func(name string) string {
		for _, file := range files {
			if file != nil && file.Name == name {
				return string(file.Data)
			}
		}
		return ""
	}
}

// scopesOf lists the subcharts of c and then c, and returns what their templates see as ".". Helm's engine builds that,
// with its types for .Files and .Chart: it renders a copy of the chart whose only templates hand over their scope. A
// library chart has none.
func scopesOf(l library, c *chart.Chart, coalesced map[string]any, r Release) ([]*chart.Chart, map[*chart.Chart]map[string]any, error) {
	var parts []*chart.Chart
	var probe func(part *chart.Chart) *chart.Chart
	probe = func(part *chart.Chart) *chart.Chart {
		out := *part
		out.SetDependencies(each(part.Dependencies(), probe)...)
		n := len(parts)
		out.Templates = []*chart.File{{Name: fmt.Sprint("templates/", n), Data: fmt.Appendf(nil, "{{ call .Release.Keep %d . }}", n)}}
		parts = append(parts, part)
		return &out
	}
	top, err := l.top(c, coalesced, r)
	if err != nil {
		return nil, nil, err
	}
	scopes := map[*chart.Chart]map[string]any{}
	release := top["Release"].(map[string]any)
	release["Keep"] = func(n int, scope map[string]any) string {
		delete(scope, "Template")
		scopes[parts[n]] = scope
		return ""
	}
	_, err = l.run(probe(c), top)
	delete(release, "Keep")
	return parts, scopes, err
}
