package plugin

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"slices"

	"github.com/aymanbagabas/go-udiff"

	"github.com/kubectl-apl/kubectl-apl/internal/helm/valuesinput"
	"github.com/kubectl-apl/kubectl-apl/internal/platform/customedit"
	"github.com/kubectl-apl/kubectl-apl/internal/platform/repotree"
	"github.com/kubectl-apl/kubectl-apl/internal/preview"
	"github.com/kubectl-apl/kubectl-apl/internal/redact"
	"github.com/kubectl-apl/kubectl-apl/internal/text/charset"
	"github.com/kubectl-apl/kubectl-apl/internal/workflow"
	"github.com/kubectl-apl/kubectl-apl/pkg/check"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
	"github.com/kubectl-apl/kubectl-apl/pkg/origin"
	"github.com/kubectl-apl/kubectl-apl/pkg/secret"
	"github.com/kubectl-apl/kubectl-apl/pkg/valuefile"
)

// customText returns the text of the app's custom file, or the header of a new file if it does not exist.
func customText(t *repotree.Tree, file string) ([]byte, error) {
	text, err := t.Read(file)
	switch {
	case errors.Is(err, fs.ErrNotExist):
		return valuefile.Custom(nil), nil
	case err != nil:
		return nil, fmt.Errorf("%s: %w", file, err)
	}
	return text, nil
}

// editReport is the machine-readable result of an edit.
type editReport struct {
	*origin.Report
	// Effect is nil if the edit is refused, or if it changes nothing and no earlier commit is pushed with it.
	Effect *preview.Report `json:"effect,omitempty"`
	// Pushed is the branch that has the commit, with --push.
	Pushed string `json:"pushed,omitempty"`
}

// override shows an edit of the custom file and its effect, validates it, and writes it with --write.
func (o *valuesOptions) override(ctx context.Context, s *valuesSubject, request customedit.Request) error {
	file := layout.CustomFile(s.app.ID)
	if o.sets() && o.helm.Is4() && s.app.Custom != nil && s.app.Custom.MoreDocuments {
		return fmt.Errorf("%s has more than one YAML document; merge them, or edit the file by hand", file)
	}
	request.Chart = s.chart
	o.keepDigits(s, request.Set)
	if o.apply && !o.repo.noCommit {
		o.resume(s, request)
	}
	s.releaseCustom()
	if finding.HasError(secretsIn(s.detector, o.message)) || s.hidden.In(o.message) {
		return errors.New("-m seems to hold a secret, which would stay in git; leave that out of the message")
	}
	edit, err := cancellable(ctx, func() (*customedit.Edit, error) { return request.Apply(s.app, s.custom) })
	if err != nil {
		return err
	}
	checked, err := s.check(ctx, request, edit)
	if err != nil {
		return err
	}
	result := &editReport{Report: checked}
	changes := !checked.Change.Refused && len(edit.Paths) > 0
	base, err := o.previewBase(ctx)
	if err != nil {
		return err
	}
	if changes || base != "" && !checked.Change.Refused {
		result.Effect, err = o.effect(ctx, s, edit.Text, base)
		if err != nil {
			return err
		}
	}
	r := o.view().Edit(checked, result.Effect, o.sets())
	switch {
	case checked.Change.Refused:
		return o.finish(r, result, true, refused())
	case o.push, o.apply && changes:
		return o.writeEdit(ctx, s, edit, result, r)
	case changes:
		return o.finish(r, result, false, outcome{text: "Nothing was written.", next: "add --write to commit it, or --push to push it too"})
	}
	return o.finish(r, result, false, o.unchanged(file))
}

func secretsIn(detector *secret.Detector, text string) (findings []finding.Finding) {
	for _, hit := range detector.ScanText(text) {
		findings = append(findings, hit.Finding())
	}
	return findings
}

// check validates an edit, and reports its lines and the values that it leads to. It frees the parsed custom file.
func (s *valuesSubject) check(ctx context.Context, request customedit.Request, edit *customedit.Edit) (*origin.Report, error) {
	s.app = edit.App
	edit.App.Custom = nil
	paths := edit.Set
	if len(paths) == 0 { // The values are set already, so the report tells where they come from.
		paths = request.Paths()
	}
	var notes []finding.Finding
	if len(paths) > 0 {
		notes = s.rules.Notes(s.source, s.chart, s.app.ID, s.app.Custom, paths)
	}
	checked, err := cancellable(ctx, func() (*origin.Report, error) {
		return s.reportEdit(ctx, slices.Concat(paths, request.Unset, edit.Unset))
	})
	if err != nil {
		return nil, err
	}
	file := layout.CustomFile(s.app.ID)
	checked.Change = &origin.Change{File: file, Lines: s.lines(file, string(s.custom), string(edit.Text))}
	if s.chart != nil {
		s.validateEdit(ctx, &edit.Override, checked.Change)
	}
	if !checked.Change.Refused {
		checked.Change.Findings = append(checked.Change.Findings, notes...)
	}
	return checked, nil
}

// unchanged returns the outcome of an edit that leaves the file as it is.
func (o *valuesOptions) unchanged(file string) outcome {
	if repo, err := o.openRepo(); err == nil && o.apply && !o.repo.noCommit {
		o.deps().WarnIfUncommitted(repo, file)
	}
	if o.sets() {
		return outcome{text: "Nothing to do: the app already has these values."}
	}
	return outcome{text: "Nothing to do: the custom file does not set this."}
}

// resume detects a killed run that has left exactly this edit uncommitted. It then uses the custom file from HEAD.
func (o *valuesOptions) resume(s *valuesSubject, request customedit.Request) {
	file := layout.CustomFile(s.app.ID)
	repo, err := o.openRepo()
	if err != nil || !(workflow.WorkTree{Repo: repo}).Uncommitted(file) {
		return // The write reports the error.
	}
	head, _, _ := repo.HeadFile(file) // Uncommitted has read it without an error
	if edit, err := request.Apply(s.app, head); err == nil && charset.SameText(edit.Text, s.custom) {
		s.custom = head
		s.app.Custom, _ = valuesinput.Parse(file, head) // Apply has parsed it without an error
	}
}

// lines returns the lines that differ between two texts, with secrets masked.
func (s *valuesSubject) lines(file, before, after string) []origin.Line {
	out := []origin.Line{}
	unified, err := udiff.ToUnifiedDiff("", "", before, udiff.Lines(before, after), 0)
	if err != nil {
		return out // unreachable: the edits were computed from this text
	}
	excerpts := func(text string) func(int) string {
		e := check.NewExcerpts(func(string) ([]byte, error) { return []byte(text), nil }, s.detector)
		return func(line int) string {
			shown, ok := e.Line(finding.Finding{File: file, Line: line})
			if !ok {
				return redact.Mask
			}
			return s.hidden.Hide(shown)
		}
	}
	old, now := excerpts(before), excerpts(after)
	for _, hunk := range unified.Hunks {
		from, to := hunk.FromLine, hunk.ToLine
		for _, line := range hunk.Lines {
			switch line.Kind {
			case udiff.Delete:
				out = append(out, origin.Line{Number: from, Text: old(from), Gone: true})
				from++
			case udiff.Insert:
				out = append(out, origin.Line{Number: to, Text: now(to)})
				to++
			case udiff.Equal:
				from, to = from+1, to+1
			}
		}
	}
	return out
}
