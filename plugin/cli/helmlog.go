package cli

import (
	"io"
	"log"
	"regexp"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// ShowHelmWarnings takes over the standard logger, to which Helm's library writes warnings that include values.
func ShowHelmWarnings(out io.Writer) {
	log.SetOutput(&helmWarnings{out: out})
	log.SetFlags(0)
}

// SilenceHelm is for a command that also tries values which are never installed, such as the defaults alone.
func SilenceHelm() { log.SetOutput(io.Discard) }

// helmWarnings prints each distinct log line of Helm's library once, without the values that Helm adds in parentheses.
type helmWarnings struct {
	out  io.Writer
	seen map[string]bool
}

// maxHelmWarnings limits the distinct lines that are stored and printed. A broken chart can log one for each key.
const maxHelmWarnings = 100

// maxHelmWarning limits the characters of one warning. A key can have any length.
const maxHelmWarning = 1000

var quotedInBrackets = regexp.MustCompile(`(?s) \(.*\)\s*$`)

// kustomizeVariables matches what Kustomize's library logs about vars. It can quote the data of a Secret.
var kustomizeVariables = regexp.MustCompile(`^(MakePrimitiveReplacer|well-defined vars)`)

// Write handles one line of the standard logger.
func (w *helmWarnings) Write(line []byte) (int, error) {
	text := strings.TrimSpace(quotedInBrackets.ReplaceAllString(string(line), ""))
	if kustomizeVariables.MatchString(text) || w.seen[text] || len(w.seen) >= maxHelmWarnings {
		return len(line), nil
	}
	if w.seen == nil {
		w.seen = map[string]bool{}
	}
	w.seen[text] = true
	text = strings.TrimPrefix(strings.TrimPrefix(text, "warning: "), "Warning: ")
	if _, err := io.WriteString(w.out, FitMessage(w.out, "warning: Helm: "+phrase.Cut(escaped(text), maxHelmWarning))); err != nil {
		return 0, err
	}
	return len(line), nil
}

// escaped returns a text as one line. The keys and file names in it can come from a pull request, and could otherwise
// forge a line of the log or a command to the CI system.
func escaped(text string) string { return strings.ReplaceAll(finding.Visible(text), "\n", `\n`) }
