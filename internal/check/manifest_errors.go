package check

import (
	"bytes"
	"errors"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/model/stream"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
	"github.com/kubectl-apl/kubectl-apl/pkg/yamltext"
)

// oddLine returns the offset of the first line at which Argo CD may split documents differently from package stream, or
// -1. Such a line starts with a document end marker, a directive, a byte order mark or "---#".
func oddLine(text []byte) int {
	at := 0
	for line := range strings.Lines(string(text)) {
		for _, start := range []string{"...", "%", "\ufeff", "---#"} {
			if strings.HasPrefix(line, start) {
				return at
			}
		}
		at += len(line)
	}
	return -1
}

// checkSplitting parses the file again as Argo CD does, and reports an error if that yields different documents. That
// can happen only at a line that oddLine finds, or at a document that follows a JSON document. The argument is the line
// of such a document, or 0.
func (m *manifestReader) checkSplitting(unparted int) {
	text := yamltext.AsUTF8(m.text)
	odd := oddLine(text)
	if m.incomplete || odd < 0 && unparted == 0 {
		return
	}
	read, whole := values.KubernetesDocuments(text)
	if whole && read == m.nonEmpty {
		return
	}
	at, next := position{unparted, 1}, "start each document with a --- line"
	if odd >= 0 {
		at, next = positionAt(m.text, odd+len(m.text)-len(text)), next+", and remove this one"
	}
	message := "this line stops Argo CD from reading the file"
	if whole {
		message = "Argo CD misses a document: it splits only at --- lines"
	}
	m.incomplete = true
	m.fault(RuleManifest, finding.Error, at, message, finding.Prose(next))
}

// checkSeparators reports a line that starts with "---" and continues with anything but a comment. Argo CD treats it as
// a malformed separator.
func (m *manifestReader) checkSeparators(d stream.Document) {
	if d.JSON || !bytes.Contains(d.Text, []byte("---")) {
		return
	}
	line := d.Line - 1
	for text := range bytes.Lines(d.Text) {
		line++
		rest, ok := bytes.CutPrefix(text, []byte("---"))
		if rest = bytes.TrimSpace(rest); !ok || len(rest) == 0 || rest[0] == '#' {
			continue
		}
		m.incomplete = true
		m.fault(RuleManifest, finding.Error, position{line, 1}, "Argo CD allows only a comment after ---",
			"move the rest to its own line, or indent the line")
		return
	}
}

func (m *manifestReader) unreadable(err error) {
	at, ok := errors.AsType[*values.Error](err)
	if !ok {
		at = &values.Error{Line: 1, Column: 1, Message: err.Error()} // not reached
	}
	m.broken(position{at.Line, at.Column}, at.Message, true)
}

// broken reports an error at a position. The unread argument is true if Argo CD stops reading at that position, which
// normally blocks the sync of the whole folder. But if the first document is unreadable and the file does not look like
// a manifest, Argo CD skips the file (see its getObjsFromYAMLOrJSON) and prunes the objects that the file used to
// define.
func (m *manifestReader) broken(at position, message string, unread bool) {
	if unread && m.incomplete || m.faults >= maxFaults {
		return // an earlier error may have caused this one
	}
	m.incomplete = m.incomplete || unread
	next := "correct the file; until you do, Argo CD cannot sync the folder that contains it"
	if unread && !m.hasObject && !looksLikeManifest(m.path, m.text) {
		m.done = true
		if _, laid := layout.Parse(m.path); !laid {
			m.fault(RuleStray, finding.Warning, position{}, "not a manifest: Argo CD ignores it", "move it out of "+layout.ManifestsDir)
			return
		}
		next = "fix the file: Argo CD ignores it and prunes its resources"
	}
	if bytes.Contains(lineAt(m.text, at.line), []byte("{{")) {
		next = "templates are not rendered here, so commit the output; " + next
	}
	m.fault(RuleManifest, finding.Error, at, forKubernetes(message), finding.Prose(next))
}

// forKubernetes rewords a message of package values for a manifest. Kubernetes and Helm use the same parser.
func forKubernetes(message string) string { return strings.ReplaceAll(message, "Helm", "Kubernetes") }

// looksLikeManifest reports whether Argo CD takes the file for a manifest. It skips other files that it cannot parse.
func looksLikeManifest(file string, text []byte) bool {
	for _, word := range []string{"apiVersion:", "kind:", "metadata:"} {
		if !bytes.Contains(text, []byte(word)) {
			return strings.HasSuffix(file, ".json")
		}
	}
	return true
}

// fault adds a finding about the file, unless m.silent is set or the file already has maxFaults findings.
func (m *manifestReader) fault(rule string, severity finding.Severity, at position, message string, next finding.Advice) {
	if m.silent {
		return
	}
	if m.faults++; m.faults > maxFaults {
		return
	}
	m.findings = append(m.findings, at.finding(rule, severity, m.path, message, next))
	if m.faults == maxFaults {
		m.findings[len(m.findings)-1].Message += "; other problems in this file are omitted"
	}
}
