package cause

import (
	"strings"

	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// This file helps to guess which switch guards a part of a template, as metrics.enabled does in
// {{ if .Values.metrics.enabled }}. It only searches text, so a render has to confirm each guess.

// window says how many bytes before and after a word are searched for a switch.
type window struct {
	Before, After int
	// Total ends the search once the excerpts have that many bytes. Zero sets no limit.
	Total int
}

// excerpts returns the text around each mention of a word in some templates, joined into one text.
func (w window) excerpts(templates []string, word string) string {
	var excerpts strings.Builder
	for _, text := range templates {
		for w.Total == 0 || excerpts.Len() < w.Total {
			at := strings.Index(text, word)
			if at < 0 {
				break
			}
			start := max(at-w.Before, 0)
			end := min(at+w.After, len(text))
			excerpts.WriteString(text[start:end])
			text = text[at+len(word):]
		}
	}
	return excerpts.String()
}

// splitSwitch divides the path of a boolean switch into scope, the map whose keys the switch may guard, and name, the text to
// search for in templates. For server.metrics.enabled, the scope is server and the name is metrics.enabled.
func splitSwitch(switchKey values.Path) (scope values.Path, name string) {
	const stepsInName = 2
	start := max(len(switchKey)-stepsInName, 0)
	return switchKey[:start], switchKey[start:].String()
}
