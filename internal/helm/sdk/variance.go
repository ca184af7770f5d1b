package sdk

import (
	"bytes"
	"iter"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"unicode"
	"unicode/utf8"

	"helm.sh/helm/v3/pkg/chart"
)

// Variance is how much two renders of the same input can differ.
type Variance int

// The variances, in ascending order.
const (
	Steady Variance = iota // not at all
	Fresh                  // in generated keys and salts, which never repeat
	Chance                 // also in random numbers, the time or the order of a map, which can repeat
)

// variances lists the template functions whose result varies. Date functions use the clock if they are given no date.
//
//nolint:gochecknoglobals // constant
var variances = map[string]Variance{
	"genPrivateKey": Fresh, "genCA": Fresh, "genCAWithKey": Fresh, "genSelfSignedCert": Fresh,
	"genSelfSignedCertWithKey": Fresh, "genSignedCert": Fresh, "genSignedCertWithKey": Fresh,
	"bcrypt": Fresh, "htpasswd": Fresh, "encryptAES": Fresh,

	"randAlpha": Chance, "randAlphaNum": Chance, "randAscii": Chance, "randNumeric": Chance,
	"randBytes": Chance, "randInt": Chance, "shuffle": Chance, "uuidv4": Chance,
	"now": Chance, "ago": Chance, "durationRound": Chance,
	"date": Chance, "dateInZone": Chance, "date_in_zone": Chance, "htmlDate": Chance, "htmlDateInZone": Chance,
	"keys": Chance, "values": Chance,
}

// Limit replaces each call in c's templates that exceeds the limit with one that fails. So a render that succeeds has
// the usual output, and is known to stay within the limit. It reports whether it replaced a call. Clones of c are not
// affected.
func Limit(c *chart.Chart, limit Variance) (replaced bool) {
	c.Templates = slices.Clone(c.Templates)
	for i, file := range c.Templates {
		var text []byte
		end := 0
		for at, token := range tokens(file.Data) {
			if ofToken(token, file.Data[at:]) > limit {
				text = append(append(text, file.Data[end:at]...), `(fail "")`...)
				end = at + len(token)
			}
		}
		if text != nil {
			c.Templates[i], replaced = &chart.File{Name: file.Name, Data: append(text, file.Data[end:]...)}, true
		}
	}
	for _, sub := range c.Dependencies() {
		replaced = Limit(sub, limit) || replaced
	}
	return replaced
}

// OfData returns the variance of the texts in values or in a chart's files, which a template can pass to tpl.
func OfData(data any) (most Variance) {
	switch x := data.(type) {
	case *chart.Chart:
		for _, file := range x.Files {
			most = max(most, OfData(file.Data))
		}
		for _, sub := range x.Dependencies() {
			most = max(most, OfData(sub))
		}
	case map[string]any:
		for key, value := range x {
			most = max(most, OfData(key), OfData(value))
		}
	case []any:
		for _, item := range x {
			most = max(most, OfData(item))
		}
	case string:
		if strings.Contains(x, "{{") {
			return OfData([]byte(x))
		}
	case []byte:
		for at, token := range tokens(x) {
			most = max(most, ofToken(token, x[at:]))
		}
	}
	return most
}

// sortedKeys matches a call of keys whose order is lost.
var sortedKeys = regexp.MustCompile(`^keys[\w\s.$]*(\|\s*uniq\s*)?\|\s*(sortAlpha|len)\b`)

// ofToken returns the variance of a function, or of a string that tpl may run. The text starts with the token.
func ofToken(token, text []byte) Variance {
	if token[0] == '"' || token[0] == '`' {
		literal, _ := strconv.Unquote(string(token)) // an invalid one fails the render
		return OfData(literal)
	}
	if variance := variances[string(token)]; variance != Steady && !sortedKeys.Match(text) {
		return variance
	}
	return Steady
}

// tokens yields the names, literals and comments in a template's actions, with their offsets.
func tokens(text []byte) iter.Seq2[int, []byte] {
	return func(yield func(int, []byte) bool) {
		for at := 0; ; {
			start := bytes.Index(text[at:], []byte("{{"))
			if start < 0 {
				return
			}
			for at += start + 2; at < len(text) && !bytes.HasPrefix(text[at:], []byte("}}")); {
				token := text[at : at+tokenLength(text[at:])]
				if len(token) > 1 && !yield(at, token) {
					return
				}
				at += len(token)
			}
		}
	}
}

// tokenLength returns the length of the first token. A field includes its dot, and a variable its dollar sign.
func tokenLength(text []byte) int {
	n := 1
	switch first := text[0]; {
	case bytes.HasPrefix(text, []byte("/*")):
		comment, _, _ := bytes.Cut(text[2:], []byte("*/"))
		n = len(comment) + 4
	case first == '"' || first == '\'' || first == '`':
		for ; n < len(text) && text[n] != first; n++ {
			if text[n] == '\\' && first != '`' {
				n++
			}
		}
		n++
	case first == '.' || first == '$' || inName(first):
		for n < len(text) && inName(text[n]) {
			n++
		}
	}
	return min(n, len(text))
}

func inName(c byte) bool {
	return c == '_' || c >= utf8.RuneSelf || unicode.IsLetter(rune(c)) || unicode.IsDigit(rune(c))
}
