package plugin

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"slices"
	"strings"

	"github.com/aymanbagabas/go-udiff"

	"github.com/kubectl-apl/kubectl-apl/internal/git"
	"github.com/kubectl-apl/kubectl-apl/internal/helm/valuesinput"
	"github.com/kubectl-apl/kubectl-apl/internal/platform/repotree"
	"github.com/kubectl-apl/kubectl-apl/internal/redact"
	"github.com/kubectl-apl/kubectl-apl/internal/text/charset"
	"github.com/kubectl-apl/kubectl-apl/internal/workflow"
	"github.com/kubectl-apl/kubectl-apl/pkg/check"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/gitrepo"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
	"github.com/kubectl-apl/kubectl-apl/pkg/origin"
	"github.com/kubectl-apl/kubectl-apl/pkg/valuefile"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// maxSetDepth is how many dots Helm allows in the path of --set.
const maxSetDepth = 30

// assignments parses --set and then --set-string, in Helm's order. It also accepts a path in the syntax of --path.
func (o *valuesOptions) assignments() (list []values.Assignment, err error) {
	for _, flag := range []struct {
		texts  []string
		string bool
	}{{o.set, false}, {o.setString, true}} {
		for _, text := range flag.texts {
			name, value, ok := strings.Cut(text, "=")
			if !ok || name == "" {
				return nil, errors.New("--set takes PATH=VALUE, as Helm's does: replicas=2, ingress.hosts[0]=a, annotations.a\\.b/c=d")
			}
			if path, err := values.ParsePath(name); err == nil && strings.Contains(name, `["`) { // --path syntax
				name = path.Name()
			}
			a := values.Assignment{Name: name, Value: value, String: flag.string}
			switch alone, err := (&values.Document{}).Set([]values.Assignment{a}); {
			case err != nil && strings.Count(name, ".")+strings.Count(name, "[") > maxSetDepth:
				return nil, fmt.Errorf("--set: the path is nested more than %d levels deep; edit the custom file by hand", maxSetDepth)
			case err != nil || len(alone.Values) == 0:
				return nil, fmt.Errorf(`--set %s: Helm cannot read this; a comma in a value is written \,, a dot in a key \., and a list {a,b}`, name)
			}
			list = append(list, a)
		}
	}
	return list, nil
}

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

// override runs --set: it shows the edit of the custom file, validates it, and writes it with --write.
func (o *valuesOptions) override(ctx context.Context, s *valuesSubject) error {
	file := layout.CustomFile(s.app.ID)
	o.keepDigits(s)
	if o.apply && !o.repo.noCommit {
		o.resume(s, file)
	}
	text := s.custom
	if o.helm.Is4() && s.app.Custom != nil {
		if s.app.Custom.MoreDocuments {
			return fmt.Errorf("%s has more than one YAML document; merge them, or edit the file by hand", file)
		}
		if len(text) > 0 && !bytes.HasSuffix(text, []byte("\n")) {
			text = append(slices.Clip(text), '\n') // Helm 4 adds a final newline before parsing
		}
	}
	s.releaseCustom()
	set, err := cancellable(ctx, func() (*origin.Override, error) { return origin.Set(s.app, file, text, o.assigned) })
	if err != nil {
		return err
	}
	s.app, set.App.Custom = set.App, nil
	paths := set.Paths
	if len(paths) == 0 { // the values are already set; report where they come from
		asked, err := (&values.Document{}).Set(o.assigned)
		if err != nil {
			return err
		}
		for _, leaf := range values.Leaves(asked.Values, nil) {
			paths = append(paths, leaf.Path)
		}
	}
	notes := s.rules.Notes(s.source, s.chart, s.app.ID, s.app.Custom, paths)
	report, err := cancellable(ctx, func() (*origin.Report, error) { return s.reportEdit(ctx, paths) })
	if err != nil {
		return err
	}
	report.Change = &origin.Change{File: file, Lines: s.lines(file, string(s.custom), string(set.Text))}
	s.validateEdit(ctx, set, report.Change)
	if !report.Change.Refused {
		report.Change.Findings = append(report.Change.Findings, notes...)
	}
	did := outcome{text: "Nothing was written.", next: "add --write to commit it"}
	switch {
	case report.Change.Refused:
		did = refused()
	case len(set.Paths) == 0:
		did = outcome{text: "Nothing to do: the app already has these values."}
		if repo, err := o.openRepo(); err == nil && o.apply && !o.repo.noCommit {
			o.deps().WarnIfUncommitted(repo, file)
		}
	case o.apply:
		did = o.commitCustom(ctx, s, set, report.Change)
		did.partial = true
	}
	return o.finish(o.view().Values(report), report, report.Change.Refused, did)
}

// resume detects a killed run that has left exactly this edit uncommitted. It then uses the custom file from HEAD.
func (o *valuesOptions) resume(s *valuesSubject, file string) {
	repo, err := o.openRepo()
	if err != nil || !(workflow.WorkTree{Repo: repo}).Uncommitted(file) {
		return // commitCustom reports the error
	}
	head, _, _ := repo.HeadFile(file) // Uncommitted has read it without an error
	if set, err := origin.Set(s.app, file, head, o.assigned); err == nil && charset.SameText(set.Text, s.custom) {
		s.custom = head
		s.app.Custom, _ = valuesinput.Parse(file, head) // Set has parsed it without an error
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

// commitCustom writes the custom file, in one commit or to the work tree.
func (o *valuesOptions) commitCustom(ctx context.Context, s *valuesSubject, set *origin.Override, change *origin.Change) outcome {
	repo, err := o.openRepo()
	if err != nil {
		return outcome{err: err}
	}
	now, found, err := repo.ReadFile(change.File) // from this read on, the repo detects changes to the file
	if err != nil {
		err = fmt.Errorf("read %s: %w", change.File, err)
	} else if found && !charset.SameText(now, s.custom) && !charset.SameText(now, set.Text) {
		err = fmt.Errorf("%s has just changed, and nothing was written; try again", change.File)
	}
	what := finding.Count(len(set.Paths), "value")
	if len(set.Paths) == 1 {
		what = s.detector.MaskPath(set.Paths[0]).String()
	}
	verb := "Set"
	if len(o.unset) > 0 {
		verb = "Unset"
	}
	result, did := o.commit(ctx, repo, git.Plan{Changes: []gitrepo.Change{{Path: change.File, Data: set.Text}},
		Message: fmt.Sprintf("%s %s of %s", verb, what, s.app.ID), Refusal: err, Edit: true})
	change.Commit, change.Written = result.Commit, did.err == nil
	return did
}
