package helmengine

import (
	"context"
	"maps"
	"text/template"
)

// Single runs templates that belong to no chart, one at a time. The bounds of one render hold for all of them together,
// and errors are those of text/template, or as for Render if a bound is exceeded.
type Single struct {
	render    *render
	functions template.FuncMap
}

// NewSingle returns a Single whose templates have two sets of functions. Those that get a guard must have the
// parameters of Helm's function of the same name, if there is one.
func NewSingle(ctx context.Context, guarded, unguarded template.FuncMap) *Single {
	r := &render{budget: newBudget(ctx)}
	functions := r.guardAll(guarded, nil)
	maps.Copy(functions, unguarded)
	return &Single{render: r, functions: functions}
}

// Parse returns a template for Execute.
func (s *Single) Parse(text string) (*template.Template, error) {
	t := template.New("").Funcs(s.functions)
	if err := s.render.parse(t, text); err != nil {
		return nil, err
	}
	return t, s.render.instrument(t)
}

// Execute returns the output of a template.
func (s *Single) Execute(t *template.Template, data any) (string, error) {
	return s.render.execute(t, data)
}
