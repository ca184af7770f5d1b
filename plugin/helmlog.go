package plugin

import (
	"io"
	"regexp"
	"strings"
)

// helmWarnings prints each distinct log line of Helm's library once, without the values that Helm adds in parentheses.
type helmWarnings struct {
	out  io.Writer
	seen map[string]bool
}

// maxHelmWarnings limits the distinct lines that are stored and printed. A broken chart can log one for each key.
const maxHelmWarnings = 100

var quotedInBrackets = regexp.MustCompile(`(?s) \(.*\)\s*$`)

// Write handles one line of the standard logger.
func (w *helmWarnings) Write(line []byte) (int, error) {
	text := strings.TrimSpace(quotedInBrackets.ReplaceAllString(string(line), ""))
	if w.seen[text] || len(w.seen) >= maxHelmWarnings {
		return len(line), nil
	}
	if w.seen == nil {
		w.seen = map[string]bool{}
	}
	w.seen[text] = true
	text = strings.TrimPrefix(strings.TrimPrefix(text, "warning: "), "Warning: ")
	if _, err := io.WriteString(w.out, fitMessage(w.out, "warning: Helm: "+text)); err != nil {
		return 0, err
	}
	return len(line), nil
}
