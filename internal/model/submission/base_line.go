package submission

import (
	"regexp"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/pkg/yamltext"
)

// baseLine matches the line that WithBaseLine adds. Its groups are the byte order mark before it, if any, and the digest.
var baseLine = regexp.MustCompile(`(?m)^(` + yamltext.ByteOrderMark + `?)# ` + regexp.QuoteMeta(BaseAnnotation) + `: ([0-9a-f]{64})\b.*\n?`)

// WithBaseLine returns a custom file with a comment in front that holds the file's Digest. An edited copy thus still
// tells which version it was made from.
func WithBaseLine(text string) string {
	line := "# " + BaseAnnotation + ": " + Digest(text) + " (keep this line; submit removes it)\n"
	if rest, marked := strings.CutPrefix(text, yamltext.ByteOrderMark); marked {
		return yamltext.ByteOrderMark + line + rest
	}
	return line + text
}

// CutBaseLine removes the comment of WithBaseLine from a file, wherever an edit has moved it. It returns the digest in
// the comment, and the comment's line number. For a file without the comment, it returns the file, "" and 0.
func CutBaseLine(file string) (text, base string, line int) {
	at := baseLine.FindStringSubmatchIndex(file)
	if at == nil {
		return file, "", 0
	}
	before := file[:at[3]]
	return before + file[at[1]:], file[at[4]:at[5]], strings.Count(before, "\n") + 1
}
