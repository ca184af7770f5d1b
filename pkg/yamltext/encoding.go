package yamltext

import (
	"bytes"
	"errors"
	"unicode/utf8"

	"golang.org/x/text/encoding/unicode"
	"golang.org/x/text/transform"

	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// AsUTF8 decodes a file by its byte order mark, as Argo CD does. It replaces what it cannot decode.
func AsUTF8(text []byte) []byte {
	text, _, _ = transform.Bytes(unicode.BOMOverride(transform.Nop), text)
	return text
}

// ByteOrderMark is what some Windows programs write at the start of a UTF-8 file.
const ByteOrderMark = "\ufeff"

// The errors of CheckUTF8, each with its next step.
var (
	ErrZeroByte = finding.WithNext(errors.New("the file contains a NUL character, so it is probably UTF-16"), "save it as UTF-8")
	ErrNotUTF8  = finding.WithNext(errors.New("the text is not UTF-8"), "save it as UTF-8")
)

// CheckUTF8 returns an error unless a text is valid UTF-8 without a zero byte, which neither YAML nor JSON allows.
// It is for a text that we edit in place or store, and therefore do not decode.
func CheckUTF8(text []byte) error {
	switch {
	case bytes.IndexByte(text, 0) >= 0:
		return ErrZeroByte
	case !utf8.Valid(text):
		return ErrNotUTF8
	}
	return nil
}
