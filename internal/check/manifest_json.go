package check

import (
	"bytes"
	"encoding/json"
	"errors"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/yamltext"
)

// json checks that a .json file contains exactly one JSON value, as Argo CD requires. It reports whether reading can
// continue.
func (m *manifestReader) json() bool {
	if !strings.HasSuffix(m.path, ".json") {
		return true
	}
	text := yamltext.AsUTF8(m.text)
	mark := len(m.text) - len(text)
	decoder := json.NewDecoder(bytes.NewReader(text))
	var first json.RawMessage
	if err := decoder.Decode(&first); err != nil {
		at := len(text)
		if syntax, ok := errors.AsType[*json.SyntaxError](err); ok {
			at = max(int(syntax.Offset)-1, 0)
		}
		m.fault(RuleManifest, finding.Error, positionAt(m.text, mark+at), "invalid JSON: "+err.Error(), "fix it, or rename it to .yaml")
		return false
	}
	if !decoder.More() {
		return true
	}
	at := int(decoder.InputOffset())
	at += len(text[at:]) - len(bytes.TrimLeft(text[at:], " \t\r\n"))
	m.fault(RuleManifest, finding.Error, positionAt(m.text, mark+at), "trailing content: Argo CD allows one object per .json file",
		"use one file per object, or a list")
	return false
}
