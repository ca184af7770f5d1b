package severity

import (
	"fmt"
	"regexp"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/lib/charset"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/yamltext"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// This file has the one rule that says whether a change adds an error.

// FailsInBase ends the message of an app that fails to render on both sides of a change.
const FailsInBase = " (it fails in the base too)"

// Side is the result of the same checks on one side of a change.
type Side struct {
	Findings []finding.Finding
	// Read returns a file of that side.
	Read func(name string) ([]byte, error)
}

// Blocking returns the findings that fail a run. With FailOnNever it returns the errors.
func Blocking(found []finding.Finding, on finding.FailOn) []finding.Finding {
	return group.Where(found, func(f finding.Finding) bool { return blocks(f, on) })
}

func blocks(f finding.Finding, on finding.FailOn) bool {
	return f.Severity == finding.Error || (f.Severity == finding.Warning && on == finding.FailOnWarning)
}

// LowerOld returns the findings after a change, with a severity that no longer fails the run for each that the change does not add.
//
// A finding is old if the base has it for the same app and the same value, on whichever line. An error such as a failed render hides
// those behind it. If the change repairs one, a finding is also old if the change leaves its line alone.
func LowerOld(before, after Side, on finding.FailOn) []finding.Finding {
	was, is := newTexts(before), newTexts(after)
	unmatched := map[string][]finding.Finding{}
	for _, f := range Blocking(before.Findings, on) {
		key := was.identity(f)
		unmatched[key] = append(unmatched[key], f)
	}
	found := slices.Clone(after.Findings)
	var open []*finding.Finding
	for i, f := range found {
		if !blocks(f, on) {
			continue
		}
		key := is.identity(f)
		// The message of a failure names no object, so it only fits in its own file, unless that has moved.
		fits := func(old finding.Finding) bool {
			return !hidesOthers(f) || old.File == f.File || is.text(old.File) == ""
		}
		if match := slices.IndexFunc(unmatched[key], fits); match >= 0 {
			unmatched[key] = slices.Delete(unmatched[key], match, match+1)
			lower(&found[i], on)
		} else {
			open = append(open, &found[i])
		}
	}
	repaired := map[string][]string{} // The files of the hiding errors that are gone, by their app.
	for _, same := range unmatched {
		for _, f := range group.Where(same, hidesOthers) {
			repaired[f.App] = append(repaired[f.App], f.File)
		}
	}
	for _, f := range open {
		if files := repaired[f.App]; files != nil && wasHidden(*f, files, was, is) {
			lower(f, on)
		}
	}
	return found
}

func lower(f *finding.Finding, on finding.FailOn) {
	remark := " (it was there before this change)"
	if hidesOthers(*f) {
		remark = " (it was there before this change, and may hide new errors)"
	}
	f.Message = strings.TrimSuffix(f.Message, FailsInBase) + remark
	f.Severity = finding.Warning
	if on == finding.FailOnWarning {
		f.Severity = finding.Info
	}
}

// hidesOthers reports whether an error stops the further checks of its app.
func hidesOthers(f finding.Finding) bool {
	return f.Severity == finding.Error && slices.Contains([]string{"preview-failed", "values-parse", "values-schema", "values-render"}, f.Rule)
}

// wasHidden reports whether a finding can have been behind one of the repaired errors of its app, which were in some files.
func wasHidden(f finding.Finding, repairedFiles []string, was, is texts) bool {
	switch {
	case was.text(f.File) == is.text(f.File):
		return true
	case f.Line == 0:
		return false
	case hidesOthers(f) && !slices.Contains(repairedFiles, f.File): // A parser often names the line beside a mistake.
		return false
	}
	line, _ := yamltext.At(is.text(f.File), f.Line)
	return strings.Contains("\n"+was.text(f.File)+"\n", "\n"+line+"\n")
}

// texts reads each file of a side once.
type texts struct {
	read  func(string) ([]byte, error)
	known map[string]string
}

func newTexts(side Side) texts { return texts{read: side.Read, known: map[string]string{}} }

func (t texts) text(file string) string {
	if _, isKnown := t.known[file]; !isKnown {
		data, _ := t.read(file) // A file that cannot be read has no lines.
		t.known[file] = string(charset.LF(data))
	}
	return t.known[file]
}

var (
	// number matches the lines and indexes in a message, which other edits move.
	number = regexp.MustCompile(`\d+`)
	// afterValue matches what can follow a value on its line.
	afterValue = regexp.MustCompile(`\s#.*|[,}\]].*`)
)

// identity returns a text that is equal for the same finding on both sides.
func (t texts) identity(f finding.Finding) string {
	if f.Rule == "chart-missing" { // Its message has the chart's version.
		return fmt.Sprintln(f.Rule, f.App)
	}
	message := strings.TrimSuffix(f.Message, FailsInBase)
	return fmt.Sprintln(f.Rule, f.App, number.ReplaceAllString(f.Path+" "+message, ""), strings.Fields(t.value(f)))
}

// value returns the text that a finding points to. Only for a secret is that the whole line, with the block below it.
func (t texts) value(f finding.Finding) string {
	line, below := yamltext.At(t.text(f.File), f.Line)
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
