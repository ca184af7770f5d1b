package chart

import (
	"bytes"
	"path"
	"slices"
	"strconv"
	"strings"

	"helm.sh/helm/v3/pkg/chart"
)

// ownWords returns the parts of a message of fail or required that stand in the chart's templates, with "..." in place of
// the rest, which may hold values. It returns "" if there is no such part.
func ownWords(c *chart.Chart, message string) string {
	const (
		shortestPart = 3 // Fewer words explain little, and can stand in a template by chance.
		mostWords    = 200
		gap          = "..."
	)
	if hasMessage(c, message) {
		return message
	}
	written := messageTexts(c)
	words := strings.Fields(message)
	words = words[:min(len(words), mostWords)]
	var kept []string
	for len(words) > 0 {
		length := 0
		for length < len(words) && strings.Contains(written, strings.Join(words[:length+1], " ")) {
			length++
		}
		if length >= shortestPart {
			kept = append(kept, strings.Join(words[:length], " "))
		} else {
			length = 1
			kept = append(kept, gap)
		}
		words = words[length:]
	}
	own := strings.Join(slices.Compact(kept), " ")
	if own == gap {
		return ""
	}
	return own
}

// messageTexts returns the text from which a chart can build a message, with single spaces between its words: its helpers,
// and the lines of its other templates that have an action.
func messageTexts(c *chart.Chart) string {
	var text strings.Builder
	for _, t := range templates(c) {
		isHelper := strings.HasPrefix(path.Base(t.Name), "_")
		for line := range bytes.Lines(t.Data) {
			if isHelper || bytes.Contains(line, []byte("{{")) {
				text.Write(line)
			}
		}
	}
	unescaped := strings.NewReplacer(`\n`, " ", `\t`, " ", `\"`, `"`).Replace(text.String())
	return strings.Join(strings.Fields(unescaped), " ")
}

// hasMessage reports whether a template passes the message as a literal to fail or required. It then holds no value.
// A single word does not count: it explains little, and may be a secret that was typed into the chart.
func hasMessage(c *chart.Chart, message string) bool {
	quoted := strconv.Quote(message)
	return strings.Contains(message, " ") && slices.ContainsFunc(templates(c), func(t *chart.File) bool {
		return bytes.Contains(t.Data, []byte("fail "+quoted)) || bytes.Contains(t.Data, []byte("required "+quoted))
	})
}
