package view

import (
	"encoding/json"
	"fmt"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/edit/ideschema"
	"github.com/kubectl-apl/kubectl-apl/internal/report"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// Editor reports the schemas that were written, and the setting that makes an editor use them.
func (View) Editor(result *ideschema.Result) *report.Report {
	setting, _ := json.MarshalIndent(result, "", "  ") // strings always encode
	verdict := fmt.Sprintf("Wrote the schemas of %d of %s to %s/.", result.Written, finding.Count(result.Apps, "app"), ideschema.Dir)
	if result.VSCode {
		r := newReport(verdict, result.Findings)
		r.Outcome = ideschema.VSCodeSettings + " names them."
		r.Next = []finding.Advice{"open the values repo in VS Code, with Red Hat's YAML extension"}
		return r
	}
	r := newReport(verdict, result.Findings, report.Group{Diff: strings.Split(string(setting), "\n")})
	r.Next = []finding.Advice{"add --vscode, or give this setting to your LSP client; then open the values repo as the workspace"}
	return r
}
