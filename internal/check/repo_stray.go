package check

import (
	"context"
	"fmt"
	"path"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/model/secret"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
)

// maxStray is the size limit in bytes for scanning a stray file for secrets.
const maxStray = 1 << 20

// checkRepo reports unused files and colliding paths.
func (r *run) checkRepo(context.Context) error {
	r.found = append(r.found, r.caseCollisions()...)
	for _, file := range r.strays {
		if r.selected.touches(file.Path) {
			r.found = append(r.found, r.stray(file)...)
			r.checked = append(r.checked, finding.Unit{File: file.Path})
		}
	}
	return nil
}

// stray reports a file that neither the layout nor Argo CD uses.
func (r *run) stray(file File) []finding.Finding {
	meant := meantValueFile(file.Path)
	_, reported := r.missing.Load(meant)
	if file.Irregular && reported && meant == file.Path {
		return nil
	}
	if file.Irregular {
		return []finding.Finding{{Rule: RuleStray, Severity: finding.Error, File: file.Path,
			Message: "this symlink or special file is not validated, but Argo CD may apply the file that it points to",
			Next:    "replace it with a regular file"}}
	}
	name := path.Base(file.Path)
	if secrets := r.scanUnused(RuleStray, file.Path); secrets != nil || allowedAnywhere(name) || reported {
		return secrets
	}
	f := finding.Finding{Rule: RuleStray, Severity: finding.Warning, File: file.Path, Message: "unused file",
		Next: "rename or remove it: Argo CD reads only .yaml, .yml and .json"}
	switch {
	case strings.HasPrefix(name, "."):
		f.Severity, f.Next = finding.Info, "remove it from git if it is an editor or system file"
	case meant != "" && !r.has(meant):
		f.Next = finding.Prose("did you mean " + meant + "?")
	case strings.HasPrefix(file.Path, layout.ValuesDir+"/"):
		f.Next = "rename or remove it: apps read only <namespace>/<release>/values.managed.yaml and values.custom.yaml"
	}
	return []finding.Finding{f}
}

// meantValueFile returns the correct path if file looks like a misspelled value file, and "" otherwise.
func meantValueFile(file string) string {
	dir, name := path.Split(strings.ToLower(file))
	meant := dir + phrase.Nearest(name, []string{"values.custom.yaml", "values.managed.yaml"})
	if _, ok := layout.Parse(meant); !ok || !strings.HasPrefix(dir, layout.ValuesDir+"/") {
		return ""
	}
	return meant
}

// allowedAnywhere reports whether name is a git helper file or Markdown, which any folder may contain.
func allowedAnywhere(name string) bool {
	return slices.Contains([]string{".gitkeep", ".keep", ".gitignore", ".gitattributes"}, name) || strings.EqualFold(path.Ext(name), ".md")
}

// scanUnused scans a file that nothing parses, such as an editor's backup. It reports a secret, or a failure to scan.
func (r *run) scanUnused(rule, file string) []finding.Finding {
	f := finding.Finding{Rule: rule, Severity: finding.Error, File: file,
		Message: "cannot scan the file for secrets: unreadable or too large", Next: "move it out of env"}
	if text, err := r.in.Read(file); err == nil && len(text) <= maxStray {
		hit := r.secretOf(text, allowedAnywhere(path.Base(file)))
		if hit == "" {
			return nil
		}
		f.Message = fmt.Sprintf("unused file contains a secret (%s)", hit)
		f.Next = "remove and rotate the secret: it stays in git history"
	}
	return []finding.Finding{f}
}

// secretOf returns the first rule that finds a secret in text, or "". In prose, which often has examples, only private
// keys and tokens of a known format count.
func (r *run) secretOf(text []byte, prose bool) string {
	for _, h := range r.in.Detector.Scan(string(text)) {
		token := strings.HasPrefix(h.Rule, strings.TrimSuffix(secret.RuleGitleaks, "<id>"))
		if h.Severity == finding.Error && (!prose || token || h.Rule == secret.RulePrivateKey) {
			return h.Rule
		}
	}
	return ""
}
