package gitcmd

import (
	"fmt"
	"regexp"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/lib/urlmask"
)

const (
	maxInput   = 64000 // bytes at the end of a message that are looked at
	maxMessage = 2000  // bytes
	maxQuote   = 600   // characters
)

var (
	colour      = regexp.MustCompile(`\x1b\[[0-9;]*[A-Za-z]`)
	unprintable = regexp.MustCompile(`[^\PC\r\n]`)
	lineBreaks  = regexp.MustCompile(`\s*[\r\n]`)
	// meter matches a line of git's progress meters.
	meter = regexp.MustCompile(`(remote: )?(\b(Enumerating|Counting|Compressing|Writing|Receiving|Unpacking) objects: +\d|` +
		`(Resolving deltas|Checking connectivity): +\d|Delta compression using up to \d|Total \d+ \(delta \d)[^\r\n]*`)
)

// Sanitize returns the end of a message from git, a hook or a server, without credentials and control characters.
func (g Git) Sanitize(text string) string {
	text = plain(text[max(0, len(text)-maxInput):], g.Secrets)
	if len(text) > maxMessage {
		text = "..." + text[len(text)-maxMessage:]
	}
	return strings.ToValidUTF8(text, "?")
}

// Quote is like Sanitize, but returns one short line. It cuts out the middle of a long message, because some servers
// give their reason first and others last.
func Quote(text string, secrets ...string) string {
	line := []rune(strings.Join(strings.Fields(plain(text, secrets)), " "))
	if len(line) <= maxQuote {
		return string(line)
	}
	return string(line[:maxQuote/2]) + " ... " + string(line[len(line)-maxQuote/2:])
}

// plain masks credentials. That comes before a message is shortened, or a part of a credential could escape the mask.
func plain(text string, secrets []string) string {
	text = colour.ReplaceAllString(text, "")
	text = urlmask.Text(text, secrets...)
	text = meter.ReplaceAllString(text, "")
	text = unprintable.ReplaceAllString(text, " ")
	return strings.TrimSpace(lineBreaks.ReplaceAllString(text, "\n"))
}

// Messages collects what a server prints during a push. It keeps the end, and drops whole lines before that.
type Messages struct{ text string }

func (m *Messages) Write(data []byte) (int, error) {
	m.text += string(data)
	if excess := len(m.text) - maxInput; excess > 0 {
		_, m.text, _ = strings.Cut(m.text[excess:], "\n")
	}
	return len(data), nil
}

// remoteLines picks the server's lines out of git's standard error.
func remoteLines(stderr string) (m Messages) {
	var lines strings.Builder
	for line := range strings.FieldsFuncSeq(stderr, func(r rune) bool { return r == '\r' || r == '\n' }) {
		if said, ok := strings.CutPrefix(line, "remote: "); ok {
			lines.WriteString(said + "\n")
		}
	}
	fmt.Fprint(&m, lines.String())
	return m
}

// Explain adds the messages to the error of a push, or returns nil for nil. The result is not sanitized.
func (m *Messages) Explain(err error) error {
	if err == nil || Quote(m.text) == "" {
		return err
	}
	return fmt.Errorf("%w; remote: %s", err, m.text)
}
