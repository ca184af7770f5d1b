package mask

import (
	"crypto/sha1"
	"crypto/sha256"
	"crypto/sha512"
	"encoding/base32"
	"encoding/base64"
	"encoding/hex"
	"net/url"
	"regexp"
	"strconv"
	"strings"
	"unicode"
	"unicode/utf8"
)

// Decodings returns a text, and the readable texts that it holds in base64, base32, hex, or the escapes of URLs and
// JSON. Two encodings may lie on top of each other.
func Decodings(text string) []string {
	out := []string{text}
	for _, once := range decode(text) {
		out = append(out, once)
		out = append(out, decode(once)...)
	}
	return out
}

var (
	urlEscape  = regexp.MustCompile(`%[0-9A-Fa-f]{2}`)
	jsonEscape = regexp.MustCompile(`\\(u[0-9A-Fa-f]{4}|["\\nrt])`)
)

func decode(text string) []string {
	var out []string
	add := func(decoded string) {
		if decoded != text && len(decoded) >= shortest && isReadable(decoded) {
			out = append(out, decoded)
		}
	}
	if strings.ContainsAny(text, "%+") {
		add(urlEscape.ReplaceAllStringFunc(strings.ReplaceAll(text, "+", " "), unescapeURL))
	}
	if strings.Contains(text, `\`) {
		add(jsonEscape.ReplaceAllStringFunc(text, unescapeJSON))
	}
	for _, run := range encodedRuns(text) {
		// A decoder returns what it has read before an error, such as a cut or missing padding.
		data, _ := base64.RawStdEncoding.DecodeString(run)
		add(string(data))
		if strings.ContainsAny(run, "-_") {
			data, _ = base64.RawURLEncoding.DecodeString(run)
			add(string(data))
		}
		data, _ = base32.StdEncoding.WithPadding(base32.NoPadding).DecodeString(run)
		add(string(data))
		data, _ = hex.DecodeString(run)
		add(string(data))
	}
	return out
}

// encodedRuns returns the parts of a text that can be encoded data. A dash or a slash may belong to the data, or set it
// off from a name or a path, so both ways to split are returned.
func encodedRuns(text string) []string {
	const shortestRun = 6 // four bytes in base64
	isSymbol := func(r rune) bool { return r == '+' || r == '/' || r == '-' || r == '_' }
	var out []string
	for run := range strings.FieldsFuncSeq(text, func(r rune) bool { return !isAlphanumeric(r) && !isSymbol(r) }) {
		if len(run) < shortestRun {
			continue
		}
		out = append(out, run)
		for part := range strings.FieldsFuncSeq(run, isSymbol) {
			if len(part) >= shortestRun && part != run {
				out = append(out, part)
			}
		}
	}
	return out
}

func unescapeURL(escape string) string {
	text, _ := url.PathUnescape(escape) // the pattern admits only valid escapes
	return text
}

func unescapeJSON(escape string) string {
	text, _ := strconv.Unquote(`"` + escape + `"`) // half of a surrogate pair is dropped
	return text
}

func isReadable(text string) bool {
	return utf8.ValidString(text) && !strings.ContainsFunc(text, func(r rune) bool { return unicode.IsControl(r) && !unicode.IsSpace(r) })
}

// Digests returns the starts of the hashes that Helm's sha1sum, sha256sum and sha512sum give for a text. Templates
// often cut a hash, and a short password can be guessed from the rest.
func Digests(text string) []string {
	const size = 4 // bytes
	data := []byte(text)
	short := sha1.Sum(data)
	medium := sha256.Sum256(data)
	long := sha512.Sum512(data)
	return []string{hex.EncodeToString(short[:size]), hex.EncodeToString(medium[:size]), hex.EncodeToString(long[:size])}
}
