package charset

import (
	"bytes"
)

// LF returns text with LF for each CRLF, which an editor or a checkout with core.autocrlf may have written.
func LF(text []byte) []byte { return bytes.ReplaceAll(text, []byte("\r\n"), []byte("\n")) }

// SameText reports whether two texts differ in line endings at most.
func SameText(a, b []byte) bool { return bytes.Equal(a, b) || bytes.Equal(LF(a), LF(b)) }
