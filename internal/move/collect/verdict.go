package collect

import (
	"regexp"
	"strconv"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/model/submission"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// RuleVerdict is the rule ID for a webhook message that names no rule.
const RuleVerdict = "submission-verdict"

var (
	// placePrefix matches "file:line:column: ", where line and column are optional. A violation in the ConfigMap itself
	// names the ConfigMap instead of a file.
	placePrefix = regexp.MustCompile(`^(` + regexp.QuoteMeta(submission.Key) + `|ConfigMap [^\s:]+)(?::(\d{1,9}))?(?::(\d{1,9}))?: `)
	// ruleSuffix matches the " (rule)" at the end of a violation.
	ruleSuffix = regexp.MustCompile(` \(([a-z][a-z0-9-]*)\)$`)
)

// parseVerdict parses a webhook's denial, which has one violation per line, as admission.Verdict writes it.
func parseVerdict(message string) []finding.Finding {
	var list []finding.Finding
	for line := range strings.Lines(message) {
		if line = strings.TrimSpace(line); line != "" {
			list = append(list, parseViolation(line, finding.Error))
		}
	}
	if len(list) == 0 {
		list = append(list, finding.Finding{Rule: RuleVerdict, Severity: finding.Error, Message: "no reason given"})
	}
	return list
}

// parseViolation parses "file:line:column: path: message; next (rule)". The path stays part of the message.
func parseViolation(line string, severity finding.Severity) finding.Finding {
	f := finding.Finding{Rule: RuleVerdict, Severity: severity}
	if m := placePrefix.FindStringSubmatch(line); m != nil {
		f.File, line = m[1], line[len(m[0]):]
		f.Line, _ = strconv.Atoi(m[2])   // 0 if absent
		f.Column, _ = strconv.Atoi(m[3]) // 0 if absent
	}
	if m := ruleSuffix.FindStringSubmatch(line); m != nil {
		f.Rule, line = m[1], strings.TrimSuffix(line, m[0])
	}
	f.Message = line
	if message, advice, found := strings.CutLast(line, "; "); found && message != "" {
		f.Message, f.Next = message, finding.StoredAdvice(advice)
	}
	return f
}
