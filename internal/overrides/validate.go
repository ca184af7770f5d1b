package overrides

import (
	"context"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/overrides/customedit"
	"github.com/kubectl-apl/kubectl-apl/pkg/check"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/origin"
	"github.com/kubectl-apl/kubectl-apl/pkg/secret"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// validateEdit puts into a change the warnings and errors that the edit adds, as far as they need no render. An error
// refuses the edit.
func (s *AppValues) validateEdit(ctx context.Context, set *customedit.Edit, managedBefore *values.Document, change *origin.Change) {
	before, old := s.findings(ctx, change.File, s.custom, managedBefore)
	if before != nil {
		before = &values.Document{Values: before.Values} // The positions of a large file take much memory.
	}
	known := map[[3]string]bool{}
	for _, f := range old {
		known[[3]string{f.Rule, f.Path, f.Message}] = true
	}
	edited := s.App
	var found []finding.Finding
	edited.Custom, found = s.findings(ctx, change.File, set.Text, s.App.Managed)
	found = slices.DeleteFunc(found, func(f finding.Finding) bool {
		return known[[3]string{f.Rule, f.Path, f.Message}] && !s.concerns(f, set.Paths)
	})
	unedited := s.App
	unedited.Managed = managedBefore
	unedited.Custom = before
	found = append(found, s.newlyReverted(unedited, edited)...)
	if edited.Custom != nil {
		found = append(found, s.checkIntent(ctx, unedited, edited, set)...)
	}
	change.Findings = withoutNotes(found)
	change.Refused = finding.HasError(found)
	if edited.Custom != nil && !change.Refused {
		s.valid = &validEdit{app: edited, before: before, set: set.Set, findings: len(change.Findings)}
	}
}

func withoutNotes(found []finding.Finding) []finding.Finding {
	return slices.DeleteFunc(found, func(f finding.Finding) bool { return f.Severity == finding.Info })
}

// concerns reports whether a finding counts against the edit, although the old file had it too. An incomplete check
// counts, because it has not validated the new values. So does a secret at an edited path that replaces another secret.
func (s *AppValues) concerns(f finding.Finding, paths []values.Path) bool {
	if f.Rule != check.RuleSecret {
		return f.Rule == check.RuleSchemaUnusable
	}
	return strings.HasPrefix(f.Message, secret.RuleUnscanned) || slices.ContainsFunc(paths, func(p values.Path) bool {
		rest, below := strings.CutPrefix(f.Path, s.detector.MaskPath(p).String())
		return below && (rest == "" || strings.ContainsAny(rest[:1], ".[#"))
	})
}

// findings parses a custom file, and checks it without rendering. The document is nil if Helm cannot parse it.
func (s *AppValues) findings(ctx context.Context, file string, text []byte, managed *values.Document) (*values.Document, []finding.Finding) {
	a := s.App
	custom, out := s.rules.Text(a.ID, file, text)
	if custom == nil {
		return nil, out
	}
	return custom, append(out, s.rules.Chart(ctx, a.Application, s.source, s.chart, a.ID, managed, custom)...)
}
