package yamltext

import "bytes"

// LF replaces each CRLF with LF. Editors, and checkouts with core.autocrlf, write CRLF.
func LF(text []byte) []byte { return bytes.ReplaceAll(text, []byte("\r\n"), []byte("\n")) }

// SameText reports whether two texts are equal except for line endings.
func SameText(a, b []byte) bool { return bytes.Equal(a, b) || bytes.Equal(LF(a), LF(b)) }
