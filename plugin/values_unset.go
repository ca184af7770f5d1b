package plugin

import (
	"context"
	"fmt"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/helm/valuesinput"
	"github.com/kubectl-apl/kubectl-apl/internal/platform/rawvalues"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
	"github.com/kubectl-apl/kubectl-apl/pkg/origin"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// removeOverrides runs --unset: it shows the custom file without the keys, validates it, and writes it with --write.
func (o *valuesOptions) removeOverrides(ctx context.Context, s *valuesSubject) error {
	file := layout.CustomFile(s.app.ID)
	s.releaseCustom()
	edit, err := o.withoutKeys(s, file)
	if err != nil {
		return err
	}
	s.app, edit.App.Custom = edit.App, nil
	report, err := cancellable(ctx, func() (*origin.Report, error) { return s.reportEdit(ctx, edit.Paths) })
	if err != nil {
		return err
	}
	report.Change = &origin.Change{File: file, Lines: s.lines(file, string(s.custom), string(edit.Text))}
	if s.chart != nil {
		s.validateEdit(ctx, edit, report.Change)
	}
	did := outcome{text: "Nothing was written.", next: "add --write to commit it"}
	switch {
	case report.Change.Refused:
		did = refused()
	case len(report.Change.Lines) == 0:
		did = outcome{text: "Nothing to do: the custom file does not set this."}
	case o.apply:
		did = o.commitCustom(ctx, s, edit, report.Change)
		did.partial = true
	}
	r := o.view().Values(report)
	if !report.Change.Refused {
		r.Verdict = s.app.ID.String() + ": the values without the override."
	}
	return o.finish(r, report, report.Change.Refused, did)
}

func (o *valuesOptions) withoutKeys(s *valuesSubject, file string) (edit *origin.Override, err error) {
	edit = &origin.Override{App: s.app, Text: s.custom}
	parser := valuesinput.For(o.helm)
	for _, text := range o.unset {
		path, err := values.ParsePath(text)
		if err != nil || len(path) == 0 || slices.ContainsFunc(path, func(s values.Step) bool { return s.IsIndex }) {
			return nil, fmt.Errorf(`--unset %s: expected the path of a key, such as a.b or labels["a.b/c"]; a list is removed whole`, text)
		}
		doc, err := parser.Parse(file, edit.Text)
		if err != nil {
			return nil, err
		}
		if edit.Text, err = rawvalues.Remove(doc, edit.Text, path); err != nil {
			return nil, err
		}
		edit.Paths = append(edit.Paths, path)
	}
	edit.App.Custom, err = parser.Parse(file, edit.Text)
	return edit, err
}
