package check

import (
	"fmt"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

const (
	maxListed = 100   // findings per rule and app
	maxPath   = 1_000 // bytes of a path that are shown
)

// keyFindings adds up to maxListed findings of one rule about the keys of a value file, and counts the rest.
type keyFindings struct {
	check    *valueCheck
	doc      *values.Document
	rule     string
	severity finding.Severity
	count    int
}

func (l *keyFindings) addKey(at values.Path, message string, next finding.Advice) {
	if l.count++; l.count <= maxListed {
		f := finding.Finding{File: l.doc.Name, Path: l.check.run.safePath(at), Message: message, Next: next}
		f.Line, f.Column = l.doc.Position(at)
		l.check.add(l.rule, l.severity, f)
	}
}

// close adds a finding that says how many findings were omitted, if any.
func (l *keyFindings) close(what string) {
	if more := l.count - maxListed; more > 0 {
		l.check.add(l.rule, l.severity, finding.Finding{File: l.doc.Name, Message: fmt.Sprintf("%d more %s", more, what),
			Next: "fix those listed and run again"})
	}
}

// safePath formats a path for display. It masks keys that contain a secret and truncates long paths.
func (r *run) safePath(place values.Path) string {
	text := r.in.Detector.MaskPath(place).String()
	if len(text) > maxPath {
		text = strings.ToValidUTF8(text[:maxPath], "") + "…"
	}
	return text
}
