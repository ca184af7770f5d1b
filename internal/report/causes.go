package report

import (
	"cmp"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/model/rules"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// If a rule's findings exceed one of these limits, they are combined into a single cause.
const (
	maxSeparateApps     = 3
	maxSeparateMessages = 10
)

// cause is one entry of a report, which combines similar findings.
type cause struct {
	Severity string
	Rule     string
	Apps     string
	Subject  string // Apps for use in a sentence, as in `the app "shop"`
	Message  string
	Path     string // the path that all findings share, if Message leaves it to the places
	Places   []place
	More     int // places that are not listed
	Fixes    []finding.Advice
}

// place is one occurrence of a cause. The field What holds the path or message, if they differ between occurrences.
type place struct {
	Where, What string
	finding     finding.Finding
}

// bySeverity puts errors first. An unknown severity counts as an error.
func bySeverity(a, b finding.Finding) int {
	order := []finding.Severity{finding.Warning, finding.Info}
	return cmp.Compare(slices.Index(order, a.Severity), slices.Index(order, b.Severity))
}

// causes combines similar findings, worst first. Each cause lists no more than limit apps and places.
func causes(findings []finding.Finding, limit int) (out []cause) {
	findings = slices.SortedStableFunc(slices.Values(findings), bySeverity)
	for _, ofRule := range group.By(findings, func(f finding.Finding) string { return string(f.Severity) + f.Rule }) {
		alike := group.By(ofRule, func(f finding.Finding) string { return f.Message })
		if len(appsOf(ofRule)) > maxSeparateApps || len(alike) > maxSeparateMessages {
			alike = [][]finding.Finding{ofRule}
		}
		for _, same := range alike {
			out = append(out, newCause(same, limit))
		}
	}
	return out
}

func appsOf(findings []finding.Finding) []string {
	return Distinct(findings, func(f finding.Finding) string { return f.App })
}

// newCause combines findings of one rule and severity into a cause that lists no more than limit apps, places and fixes. A
// message or path that all findings share goes into the cause's message. A message or path that differs is shown at each
// place, and so is a path that would be hard to read before the message.
func newCause(same []finding.Finding, limit int) cause {
	first, apps := same[0], appsOf(same)
	c := cause{Severity: string(first.Severity), Rule: first.Rule, Apps: phrase.List(apps, limit), Message: first.Message}
	if len(apps) > 0 {
		c.Subject = "the " + phrase.AllNamed("app", apps, limit)
	}
	isOutsideApps := func(f finding.Finding) bool { return f.App == "" && f.File != "" }
	if len(apps) > 0 && slices.ContainsFunc(same, isOutsideApps) {
		c.Apps += ", and other files"
		c.Subject += ", and other files"
	}
	if first.Severity == finding.Info {
		c.Severity = "note"
	}
	manyMessages := slices.ContainsFunc(same, func(f finding.Finding) bool { return f.Message != first.Message })
	manyPaths := slices.ContainsFunc(same, func(f finding.Finding) bool { return f.Path != first.Path })
	if manyMessages {
		c.Message = c.meaning()
	}
	sharedPath := phrase.Cut(oneLine(first.Path), maxCode)
	switch {
	case manyPaths, !addsTo(c.Message, first.Path):
	case first.NamesObject, strings.Contains(sharedPath, ":"):
		c.Path = sharedPath
	default:
		c.Message = sharedPath + ": " + c.Message
	}
	isListed := map[[2]string]bool{} // Two apps can have the same finding in a shared file.
	for _, f := range same {
		p := place{Where: f.Place(), What: c.Path, finding: f}
		if manyPaths {
			p.What = phrase.Cut(f.Path, maxCode)
		}
		if manyMessages {
			p.What = phrase.Join(": ", p.What, f.Message)
		}
		if p.Where == "" && p.What != "" && len(apps) > 1 {
			p.Where = f.App
		}
		key := [2]string{p.Where, p.What}
		if finding.OneLine(p.Where+p.What) != "" && !isListed[key] {
			isListed[key] = true
			c.Places = append(c.Places, p)
		}
	}
	c.More = max(len(c.Places)-limit, 0)
	c.Places = c.Places[:min(len(c.Places), limit)]
	c.Fixes = Distinct(same[:min(len(same), limit)], func(f finding.Finding) finding.Advice { return f.Next })
	return c
}

// addsTo reports whether a path tells the reader of a message anything. The root does not, and neither does a path that the message names.
func addsTo(message, path string) bool {
	isRoot := path == "" || path == "."
	if isRoot {
		return false
	}
	isNamed := slices.ContainsFunc(strings.Fields(message), func(word string) bool { return strings.Trim(word, "():;,") == path })
	isPlainWord := !strings.ContainsAny(path, ".[") // Such a word can be in the message by chance.
	return !isNamed || isPlainWord
}

// repeatsFixes reports whether a cause has the severity and the fixes of the cause above it.
func (c cause) repeatsFixes(above cause) bool {
	return len(c.Fixes) > 0 && c.Severity == above.Severity && slices.Equal(c.Fixes, above.Fixes)
}

// meaning returns the description of the cause's rule, or the rule's ID if it has no description.
func (c cause) meaning() string {
	rule, _ := rules.Lookup(c.Rule)
	return cmp.Or(rule.Meaning, c.Rule)
}

// Reason says why an app is left out of a result.
type Reason struct {
	App  string
	Text finding.Advice
	// Shared stands for Text beside the reasons of other apps that have the same Shared. It is "" if Text always has to be shown.
	Shared string
}

// Reasons returns a line "APPS: REASON" for each cause, in the order of the reasons. The list function names the apps.
func Reasons(reasons []Reason, list func(apps []string) string) (lines []finding.Advice) {
	cause := func(r Reason) finding.Advice { return cmp.Or(finding.Prose(r.Shared), r.Text) }
	for _, same := range group.By(reasons, cause) {
		text := same[0].Text
		if slices.ContainsFunc(same, func(r Reason) bool { return r.Text != text }) {
			text = cause(same[0])
		}
		apps := Distinct(same, func(r Reason) string { return r.App })
		lines = append(lines, finding.Prose(list(apps)+": ")+text)
	}
	return lines
}
