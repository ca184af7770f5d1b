package check

import (
	"fmt"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
)

// unusedFileExceptions warns about each exception that names a settings file but matches no finding. The argument lists
// the files that were scanned for secrets.
func (r *run) unusedFileExceptions(searched []string) []finding.Finding {
	var out []finding.Finding
	for i, e := range r.in.Config.Secrets {
		gone := !slices.Contains(r.settings, e.File) && !r.selected.some
		if e.File == "" || r.scanner.Used(i) || !gone && !slices.Contains(searched, e.File) {
			continue
		}
		message := fmt.Sprintf("unused exception: no %s finding matches it", e.Rule)
		if gone {
			message = "unused exception: file not found: " + e.File
		}
		out = append(out, finding.Finding{Rule: RuleException, Severity: finding.Warning, File: layout.ConfigFile, Line: e.Line, Column: e.Column, Path: e.Path,
			Message: message, Next: "remove or fix it"})
	}
	return out
}
