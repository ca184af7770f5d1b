// Package baseline tells the findings that a change adds from those that its base has too.
package baseline

import (
	"fmt"
	"regexp"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
	"github.com/kubectl-apl/kubectl-apl/pkg/yamltext"
)

// Split divides the findings of the work tree into those that the change adds, and the old ones. A finding is old if the base has it
// too, wherever its line has moved. Two things show that:
//
//   - For a secret, the base has the same secret in that file.
//   - For any other finding, checkBase returns one of the same rule, app, object, field and value, which is at least as severe.
//
// An error such as a failed render keeps the base from showing the findings behind it. If the change repairs such an error, a finding
// of that app is old if the change leaves its YAML document alone.
//
// Split calls checkBase at most once, with the apps that need it. Notes are not worth a check of the base, and count as added.
func (c *Change) Split(found []finding.Finding, checkBase func(apps []string) []finding.Finding) (added, old []finding.Finding) {
	var open []finding.Finding
	for _, f := range found {
		switch {
		case f.Severity == finding.Info, c.AddsSecret(f):
			added = append(added, f)
		case isSecret(f) && f.File != layout.ConfigFile: // A finding in .apl.yaml is about an exception.
			old = append(old, f)
		default:
			open = append(open, f)
		}
	}
	if len(open) == 0 {
		return added, old
	}
	inBase := c.newPool(checkBase(appsOf(open)))
	var unmatched []finding.Finding
	for _, f := range open {
		if c.take(inBase, f) {
			old = append(old, f)
		} else {
			unmatched = append(unmatched, f)
		}
	}
	repaired := inBase.filesOfFailures()
	for _, f := range unmatched {
		if c.wasHidden(f, repaired[f.App]) {
			old = append(old, f)
		} else {
			added = append(added, f)
		}
	}
	return added, old
}

// Lower returns old findings with a remark that says so. An error gets the severity ofErrors, and a warning becomes a note.
func Lower(old []finding.Finding, ofErrors finding.Severity) (lowered []finding.Finding) {
	for _, f := range old {
		remark := "it was there before this change"
		if HidesOthers(f) {
			remark = "it was there before this change, and may hide new errors"
		}
		f = f.WithRemark(remark)
		if f.Severity == finding.Error {
			f.Severity = ofErrors
		} else {
			f.Severity = finding.Info
		}
		lowered = append(lowered, f)
	}
	return lowered
}

func appsOf(found []finding.Finding) (apps []string) {
	for _, f := range found {
		apps = append(apps, f.App)
	}
	return group.Once(apps)
}

// pool holds the errors and warnings of the base that no finding has matched yet, by their identity.
type pool map[string][]finding.Finding

func (c *Change) newPool(inBase []finding.Finding) pool {
	p := pool{}
	for _, f := range inBase {
		if f.Severity != finding.Info {
			key := identity(f, c.base.text(f.File))
			p[key] = append(p[key], f)
		}
	}
	return p
}

// take removes the match of a finding from the pool, and reports whether there was one. So a second copy of an old mistake is new.
func (c *Change) take(p pool, f finding.Finding) bool {
	key := identity(f, c.work.text(f.File))
	for i, candidate := range p[key] {
		isWorse := f.Severity == finding.Error && candidate.Severity != finding.Error
		// The message of a failure names no object, so it only matches in its own file, unless that file has moved.
		isOtherFailure := HidesOthers(f) && candidate.File != f.File && c.work.text(candidate.File) != ""
		if !isWorse && !isOtherFailure {
			p[key] = slices.Delete(p[key], i, i+1)
			return true
		}
	}
	return false
}

// filesOfFailures returns the files of the errors that hide others, by their app.
func (p pool) filesOfFailures() map[string][]string {
	files := map[string][]string{}
	for _, same := range p {
		for _, f := range group.Where(same, HidesOthers) {
			files[f.App] = append(files[f.App], f.File)
		}
	}
	return files
}

// HidesOthers reports whether an error stops the further checks of its app.
func HidesOthers(f finding.Finding) bool {
	return f.Severity == finding.Error && slices.Contains([]string{"preview-failed", "values-parse", "values-schema", "values-render"}, f.Rule)
}

// wasHidden reports whether a finding can have been behind one of the repaired errors of its app, which were in some files.
func (c *Change) wasHidden(f finding.Finding, repairedFiles []string) bool {
	switch {
	case len(repairedFiles) == 0:
		return false
	case c.base.text(f.File) == c.work.text(f.File):
		return true
	case HidesOthers(f) && !slices.Contains(repairedFiles, f.File): // A parser can name a line of the document beside a mistake.
		return false
	}
	return c.keepsDocument(f.File, f.Line)
}

var (
	// position matches the lines and indexes in a message, which other edits move.
	position = regexp.MustCompile(`\[\d+\]|\b(lines?|column|document) \d+( and \d+)?|\.(ya?ml|json|tpl|txt|jsonnet|libsonnet)(:\d+)+`)
	// chartVersion matches the version in the name of a chart, which an upgrade changes.
	chartVersion = regexp.MustCompile(`\bv?\d+\.\d+\.\d+[\w.+-]*`)
	// afterValue matches what can follow a value on its line.
	afterValue = regexp.MustCompile(`\s#.*|[,}\]].*`)
)

// identity returns a text that is equal for the same finding on both sides. It takes the text of the finding's file. A finding about
// the field of an object goes by those two. Any other has only its words, without the positions in them.
func identity(f finding.Finding, text string) string {
	if f.Rule == "chart-missing" || f.Rule == "app-unchecked" { // The message can have a chart's version.
		return fmt.Sprintln(f.Rule, f.App)
	}
	if f.Identity != (finding.Finding{}).Identity {
		return fmt.Sprintln(f.Rule, f.App, f.Identity)
	}
	message := chartVersion.ReplaceAllString(f.WithRemark("").Message, "")
	return fmt.Sprintln(f.Rule, f.App, position.ReplaceAllString(f.Path+" "+message, ""), strings.Fields(valueAt(f, text)))
}

// SaysSame reports whether two findings have the same rule, key and words, wherever their lines are. Their values can differ.
func SaysSame(a, b finding.Finding) bool {
	return a.Rule == b.Rule && a.Path == b.Path && a.Message == b.Message
}

// IsSame reports whether a finding of the work tree is the given one of the base, wherever its line has moved.
func (c *Change) IsSame(inBase, f finding.Finding) bool {
	return identity(inBase, c.base.text(inBase.File)) == identity(f, c.work.text(f.File))
}

// valueAt returns the text that a finding points to. For a rule such as artifact-secret, that is the whole line and the block below it.
func valueAt(f finding.Finding, text string) string {
	line, below := yamltext.At(text, f.Line)
	switch {
	case f.Line == 0:
		return ""
	case strings.Contains(f.Rule, "secret"):
		return line + "\n" + below
	}
	characters := []rune(line)
	fromColumn := string(characters[min(max(f.Column-1, 0), len(characters)):])
	return afterValue.ReplaceAllString(fromColumn, "")
}
