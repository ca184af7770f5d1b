// Package gitmatch evaluates .gitignore and .gitattributes when there is no git binary. go-git's matchers lack [!a],
// character classes and backtracking over "**", and a missed filter attribute would commit plaintext.
package gitmatch

import (
	"cmp"
	"fmt"
	"regexp"
	"strings"
	"unicode"
	"unicode/utf8"
)

var (
	token   = regexp.MustCompile(`(?s)^(\*\*+/?|\[[!^]?|\\?.)`)
	member  = regexp.MustCompile(`(?s)^(?:(\[:[^\]]*:\])|\\?(.)(?:-(\\.|[^\]]))?)`) // a named class, character or range
	nothing = regexp.MustCompile(`[^\s\S]`)
)

// Compile converts a gitignore(5) pattern to a regexp for a whole path. A malformed pattern matches nothing.
func Compile(pattern string, ignoreCase bool) *regexp.Regexp {
	expr, previous := "^", "/"
	if ignoreCase {
		expr = "(?i)^"
	}
	for pattern != "" {
		t := token.FindString(pattern)
		pattern = pattern[len(t):]
		anyDepth := strings.HasPrefix(t, "**") && strings.HasSuffix(previous, "/")
		switch previous = t; {
		case anyDepth && strings.HasSuffix(t, "/"):
			expr += "(.*/)?"
		case anyDepth && pattern == "":
			expr += ".*"
		case t[0] == '*':
			expr += "[^/]*" + strings.TrimLeft(t, "*")
		case t == "?":
			expr += "[^/]"
		case t == `\`, ignoreCase && t[0] == '\\' && t != strings.ToLower(t): // git does not case-fold escaped letters
			return nothing
		case t[0] == '[':
			var members string
			members, pattern = class(pattern, t != "[", ignoreCase)
			expr += members
		default:
			expr += regexp.QuoteMeta(strings.TrimPrefix(t, `\`))
		}
	}
	compiled, _ := regexp.Compile(expr + "$") // nil if malformed
	return cmp.Or(compiled, nothing)
}

// class converts a bracket expression to a regexp, and returns the rest of the pattern. The input starts after "[".
func class(pattern string, negated, ignoreCase bool) (expr, rest string) {
	var in [utf8.RuneSelf + 1]bool // the last element represents all non-ASCII characters
	for first := true; first || !strings.HasPrefix(pattern, "]"); first = false {
		m := member.FindStringSubmatch(pattern)
		if m == nil {
			return nothing.String(), ""
		}
		named, err := regexp.Compile(`[\x00` + m[1] + `]`)
		if pattern = pattern[len(m[0]):]; err != nil {
			return nothing.String(), ""
		}
		spans := func(c string) bool { return named.MatchString(c) || m[3] != "" && m[2] <= c && c <= m[3][len(m[3])-1:] }
		for i := range in {
			c := string(rune(i))
			in[i] = in[i] || c == min(m[2], "\u0080") || spans(c) || ignoreCase && spans(strings.ToUpper(c))
		}
	}
	for i := range in {
		if in[i] != negated && i != '/' && (!ignoreCase || !unicode.IsUpper(rune(i))) {
			expr += fmt.Sprintf(`\x%02x`, i)
		}
	}
	return `[\x00` + strings.Replace(expr, `\x80`, `[:^ascii:]`, 1) + `]`, pattern[1:]
}
