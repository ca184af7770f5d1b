package overrides

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"github.com/aymanbagabas/go-udiff"

	"github.com/kubectl-apl/kubectl-apl/internal/git/filelog"
	"github.com/kubectl-apl/kubectl-apl/internal/limit"
	"github.com/kubectl-apl/kubectl-apl/internal/overrides/customedit"
	"github.com/kubectl-apl/kubectl-apl/internal/overrides/state"
	"github.com/kubectl-apl/kubectl-apl/internal/platform"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/result"
	"github.com/kubectl-apl/kubectl-apl/internal/redact"
	"github.com/kubectl-apl/kubectl-apl/internal/workflow"
	"github.com/kubectl-apl/kubectl-apl/pkg/check"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
	"github.com/kubectl-apl/kubectl-apl/pkg/origin"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// EditRequest is the input of EditApps.
type EditRequest struct {
	customedit.Request
	// Write says how the edit is going to be written. Its DryRun is set if it is not.
	Write workflow.Write
	// Reason is the user's part of the commit message.
	Reason string
	// Mark is a last line for the commit message, or "".
	Mark string
	// Command is the same for two runs that ask for the same edit, however they write it. See Unfinished.
	Command string
	// Manifests adds the diff of each changed object to the effect.
	Manifests bool
	// AllowImmutable accepts an edit for which objects have to be created again.
	AllowImmutable bool
}

// EditResult is the edit of one app, which is checked but not written.
type EditResult struct {
	*origin.Report
	// Effect and Pushed are those of Edits, if no other app was named.
	Effect *result.Report `json:"effect,omitempty"`
	// Choices is nil unless the edit changes overrides.yaml.
	Choices *ChoicesChange `json:"overrides,omitempty"`
	// NewSecrets holds the keys of the new values that look generated and reach a Secret, but pass the scan.
	NewSecrets []string `json:"newSecrets,omitempty"`
	Pushed     string   `json:"pushed,omitempty"`

	// Changes is true if the edit is accepted and changes a file. Sets is false if it only removes keys.
	Changes bool `json:"-"`
	Sets    bool `json:"-"`

	of      *AppValues
	files   AppFiles
	clauses []customedit.Clause
	choices state.Choices
	// isForUpgrade is true if the edit was checked against the chart that the app waits for.
	isForUpgrade bool
}

// ChoicesChange describes an edited overrides.yaml.
type ChoicesChange struct {
	File string `json:"file"`
	// Followed holds all keys that follow the platform after the edit.
	Followed []string `json:"followed"`
	// Removed holds all keys that the managed file leaves out after the edit.
	Removed []string `json:"removed,omitempty"`
}

// edit makes an edit of the custom file in memory, and validates it.
func (s *AppValues) edit(ctx context.Context, request EditRequest) (*EditResult, error) {
	request.Set = slices.Clone(request.Set) // keepDigits decides for each app.
	awaited := s.awaitedVersion()
	isForUpgrade := awaited != "" && len(request.Rename) > 0
	if isForUpgrade {
		if err := s.useChartAt(ctx, awaited); err != nil {
			return nil, err
		}
	}
	if err := s.prepare(ctx, &request); err != nil {
		return nil, err
	}
	edit, err := limit.Cancellable(ctx, func() (*customedit.Edit, error) { return request.Apply(ctx, s.App, s.custom) })
	if err != nil {
		return nil, err
	}
	choices, err := edit.Choices.Update(request.Choices, s.choices)
	if err != nil {
		return nil, err
	}
	managedBefore := s.App.Managed
	s.App = edit.App
	newSecrets := s.hideEdited(ctx, slices.Concat(edit.Paths, edit.Shown, request.Paths()))
	if err := s.checkReason(request.Reason); err != nil {
		return nil, err
	}
	checked, err := s.check(ctx, request.Request, edit, managedBefore)
	if err != nil {
		return nil, err
	}
	refused := checked.Change.Refused
	result := &EditResult{
		Report: checked, Sets: request.Sets() || len(edit.Set) > 0, of: s, clauses: edit.Clauses, choices: edit.Choices, isForUpgrade: isForUpgrade,
		files: AppFiles{App: s.App.ID, Custom: Texts{Before: s.custom, After: edit.Text}, Choices: Texts{Before: s.choices, After: choices}},
	}
	result.files.Managed = Texts{Before: s.managed, After: edit.Managed}
	result.Changes = !refused && (result.files.changeValues() || result.files.Choices.differ())
	if result.Changes {
		result.NewSecrets = newSecrets
	}
	if result.files.Choices.differ() {
		file := platform.OverridesFile(s.App.ID)
		result.Choices = &ChoicesChange{File: file, Followed: s.keyNames(edit.Choices.Followed()), Removed: s.keyNames(edit.Choices.Removed())}
	}
	return result, nil
}

// prepare completes a request, and returns an error if the files rule out the edit.
func (s *AppValues) prepare(ctx context.Context, request *EditRequest) error {
	if request.Writes() && request.Helm.Is4() && s.App.Custom != nil && s.App.Custom.MoreDocuments {
		return fmt.Errorf("%s has more than one YAML document; merge them, or edit the file by hand", layout.CustomFile(s.App.ID))
	}
	if err := s.addPresent(&request.Request); err != nil {
		return err
	}
	s.keepDigits(request.Set)
	s.hideUnedited(ctx, slices.Concat(request.Paths(), request.Unset, request.Remove))
	s.hideWords(ctx, request.Keys())
	s.releaseCustom()
	return nil
}

// addPresent adds to a request what the app has before the edit.
func (s *AppValues) addPresent(request *customedit.Request) error {
	var log *filelog.Log
	s.choices, _ = s.repo.Files.Read(platform.OverridesFile(s.App.ID)) // The file is optional, and Load reports other errors.
	needsPast := len(request.Rename)+len(request.Follow)+len(request.Items) > 0
	if needsPast || len(s.choices) > 0 {
		log = s.request.History()
	}
	a, err := state.Load(s.repo.Files, s.App, log)
	if err != nil {
		return fmt.Errorf("%w; %s", err, state.Unreadable(s.App.ID, err).Next)
	}
	request.Chart = s.chart
	request.Choices = a.Choices
	request.Past = a.Past
	s.managed, _ = s.repo.Files.Read(layout.ManagedFile(s.App.ID)) // ReadValues has warned of a missing file.
	request.Managed = s.managed
	return nil
}

// checkReason refuses a commit message that has a secret.
func (s *AppValues) checkReason(reason string) error {
	if workflow.HasSecret(s.detector, reason) || s.hidden.In(reason) {
		return errors.New("-m seems to hold a secret, which would stay in git; leave that out of the message")
	}
	return nil
}

func (s *AppValues) keyNames(paths []values.Path) (names []string) {
	for _, path := range paths {
		names = append(names, s.detector.MaskPath(path).String())
	}
	return names
}

// check validates an edit, and reports its lines and the values that it leads to. It frees the parsed custom file.
func (s *AppValues) check(ctx context.Context, request customedit.Request, edit *customedit.Edit, managedBefore *values.Document) (*origin.Report, error) {
	edit.App.Custom = nil
	paths := edit.Set
	if len(paths) == 0 { // The values are set already, so the report tells where they come from.
		paths = request.Paths()
	}
	shown := edit.Shown
	if len(shown) == 0 {
		shown = paths
	}
	var notes []finding.Finding
	if len(paths) > 0 {
		notes = s.rules.Notes(s.source, s.chart, s.App.ID, s.App.Custom, paths)
	}
	checked, err := limit.Cancellable(ctx, func() (*origin.Report, error) {
		return s.reportEdit(ctx, slices.Concat(shown, request.Unset, edit.Unset))
	})
	if err != nil {
		return nil, err
	}
	file := layout.CustomFile(s.App.ID)
	checked.Change = &origin.Change{File: file, Lines: s.lines(file, string(s.custom), string(edit.Text))}
	if s.chart != nil {
		s.validateEdit(ctx, edit, managedBefore, checked.Change)
	}
	if !checked.Change.Refused {
		checked.Change.Findings = slices.Concat(checked.Change.Findings, edit.Findings, notes)
	}
	s.hide(checked.Change.Findings)
	return checked, nil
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
