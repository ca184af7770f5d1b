package workflow

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"github.com/aymanbagabas/go-udiff"

	"github.com/kubectl-apl/kubectl-apl/internal/helm/valuesinput"
	"github.com/kubectl-apl/kubectl-apl/internal/limit"
	"github.com/kubectl-apl/kubectl-apl/internal/platform/customedit"
	"github.com/kubectl-apl/kubectl-apl/internal/preview"
	"github.com/kubectl-apl/kubectl-apl/internal/redact"
	"github.com/kubectl-apl/kubectl-apl/internal/text/charset"
	"github.com/kubectl-apl/kubectl-apl/pkg/check"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
	"github.com/kubectl-apl/kubectl-apl/pkg/origin"
	"github.com/kubectl-apl/kubectl-apl/pkg/secret"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// EditRequest is the input of AppValues.Edit.
type EditRequest struct {
	customedit.Request
	// Write says how the edit is going to be written. Its DryRun is set if it is not.
	Write Write
	// Reason is the user's part of the commit message.
	Reason string
	// ChartsDir and ChartsCache are the folders in which the preview looks for charts.
	ChartsDir, ChartsCache string
	// Manifests adds the diff of each changed object to the effect.
	Manifests bool
}

// EditResult is an edit that is checked and previewed, but not written.
type EditResult struct {
	*origin.Report
	// Effect is nil if the edit is refused, or if it changes nothing and no earlier commit is pushed with it.
	Effect *preview.Report `json:"effect,omitempty"`
	// Pushed is the branch that has the commit, with --push.
	Pushed string `json:"pushed,omitempty"`

	// Changes is true if the edit is accepted and changes a file.
	Changes bool `json:"-"`
	// Override writes the edit, once it has a RootApp.
	Override OverrideRequest `json:"-"`
}

// Edit makes an edit of the custom file in memory, validates it, and previews its effect.
func (s *AppValues) Edit(ctx context.Context, request EditRequest) (*EditResult, error) {
	if len(request.Set) > 0 && request.Helm.Is4() && s.App.Custom != nil && s.App.Custom.MoreDocuments {
		return nil, fmt.Errorf("%s has more than one YAML document; merge them, or edit the file by hand", layout.CustomFile(s.App.ID))
	}
	request.Chart = s.chart
	s.keepDigits(request.Set)
	if !request.Write.DryRun && !request.Write.NoCommit {
		s.resume(request.Request)
	}
	s.releaseCustom()
	if finding.HasError(secretsInText(s.detector, request.Reason)) || s.hidden.In(request.Reason) {
		return nil, errors.New("-m seems to hold a secret, which would stay in git; leave that out of the message")
	}
	edit, err := limit.Cancellable(ctx, func() (*customedit.Edit, error) { return request.Apply(s.App, s.custom) })
	if err != nil {
		return nil, err
	}
	checked, err := s.check(ctx, request.Request, edit)
	if err != nil {
		return nil, err
	}
	result := &EditResult{Report: checked, Changes: !checked.Change.Refused && len(edit.Paths) > 0}
	result.Override = OverrideRequest{
		Write: request.Write, App: s.App.ID, Before: s.custom, After: edit.Text,
		Message: OverrideMessage(s.App.ID, s.keyNames(edit.Set), s.keyNames(edit.Unset), request.Reason),
	}
	base, err := s.previewBase(ctx, request.Write)
	if err != nil {
		return nil, err
	}
	if result.Changes || base != "" && !checked.Change.Refused {
		result.Effect, err = s.effect(ctx, request, edit.Text, base)
	}
	return result, err
}

func (s *AppValues) keyNames(paths []values.Path) (names []string) {
	for _, path := range paths {
		names = append(names, s.detector.MaskPath(path).String())
	}
	return names
}

func secretsInText(detector *secret.Detector, text string) (findings []finding.Finding) {
	for _, hit := range detector.ScanText(text) {
		findings = append(findings, hit.Finding())
	}
	return findings
}

// check validates an edit, and reports its lines and the values that it leads to. It frees the parsed custom file.
func (s *AppValues) check(ctx context.Context, request customedit.Request, edit *customedit.Edit) (*origin.Report, error) {
	s.App = edit.App
	edit.App.Custom = nil
	paths := edit.Set
	if len(paths) == 0 { // The values are set already, so the report tells where they come from.
		paths = request.Paths()
	}
	var notes []finding.Finding
	if len(paths) > 0 {
		notes = s.rules.Notes(s.source, s.chart, s.App.ID, s.App.Custom, paths)
	}
	checked, err := limit.Cancellable(ctx, func() (*origin.Report, error) {
		return s.reportEdit(ctx, slices.Concat(paths, request.Unset, edit.Unset))
	})
	if err != nil {
		return nil, err
	}
	file := layout.CustomFile(s.App.ID)
	checked.Change = &origin.Change{File: file, Lines: s.lines(file, string(s.custom), string(edit.Text))}
	if s.chart != nil {
		s.validateEdit(ctx, &edit.Override, checked.Change)
	}
	if !checked.Change.Refused {
		checked.Change.Findings = append(checked.Change.Findings, notes...)
	}
	return checked, nil
}

// resume detects a killed run that has left exactly this edit uncommitted. It then uses the custom file from HEAD.
func (s *AppValues) resume(request customedit.Request) {
	file := layout.CustomFile(s.App.ID)
	repo, err := s.deps.Repo()
	if err != nil || !(WorkTree{Repo: repo}).Uncommitted(file) {
		return // The write reports the error.
	}
	head, _, _ := repo.HeadFile(file) // Uncommitted has read it without an error
	if edit, err := request.Apply(s.App, head); err == nil && charset.SameText(edit.Text, s.custom) {
		s.custom = head
		s.App.Custom, _ = valuesinput.Parse(file, head) // Apply has parsed it without an error
	}
}

// lines returns the lines that differ between two texts, with secrets masked.
func (s *AppValues) lines(file, before, after string) []origin.Line {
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
