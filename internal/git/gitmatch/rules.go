package gitmatch

import (
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/pkg/yamltext"
)

// Rule is a line of an ignore or attributes file. Later rules override earlier ones.
type Rule struct {
	Origin  string // file:line
	Pattern string

	dir        string
	match      *regexp.Regexp
	attributes []string
}

var (
	ignoreLine     = regexp.MustCompile(`^((?:\\.|.)+?) *()$`)
	attributesLine = regexp.MustCompile(`^\s*("(?:\\.|[^"\\])*"|[^\s#]\S*)((?:\s+[-!]?[\w.][\w.-]*(?:=\S*)?)*)\s*$`)
)

// Syntax configures Parse. Attributes selects .gitattributes syntax instead of .gitignore syntax.
type Syntax struct{ Attributes, IgnoreCase bool }

// Parse returns the rules in a file. They apply to the paths below dir, which must be empty or end in a slash.
func (s Syntax) Parse(name, dir string, data []byte) (rules []Rule) {
	grammar := ignoreLine
	if s.Attributes {
		grammar = attributesLine
	}
	for i, line := range strings.Split(strings.TrimPrefix(string(yamltext.LF(data)), "\ufeff"), "\n") {
		m := grammar.FindStringSubmatch(line)
		if m == nil || line[0] == '#' || m[1] == " " {
			continue
		}
		if plain, err := strconv.Unquote(m[1]); err == nil && s.Attributes && m[1][0] == '"' {
			m[1] = plain
		}
		glob := strings.TrimSuffix(strings.TrimPrefix(m[1], "!"), "/")
		if !strings.Contains(glob, "/") {
			glob = "**/" + glob
		}
		match := Compile(strings.TrimPrefix(glob, "/"), s.IgnoreCase)
		rules = append(rules, Rule{fmt.Sprintf("%s:%d", name, i+1), m[1], dir, match, strings.Fields(m[2])})
	}
	return rules
}

func (r Rule) matches(path string, isDir bool) bool {
	rest, below := strings.CutPrefix(path, r.dir)
	return below && (isDir || !strings.HasSuffix(r.Pattern, "/")) && r.match.MatchString(rest)
}

// Ignored returns the rule that ignores path or one of its parent folders, if there is one.
func Ignored(rules []Rule, path string) (Rule, bool) {
	parts := strings.Split(path, "/")
	for i := range parts {
		var last Rule
		for _, r := range rules {
			if r.matches(strings.Join(parts[:i+1], "/"), i+1 < len(parts)) {
				last = r
			}
		}
		if last.Pattern != "" && last.Pattern[0] != '!' {
			return last, true
		}
	}
	return Rule{}, false
}

// Attribute is a value as git check-attr prints it ("" if unspecified), and the location of its rule if known.
type Attribute struct{ Value, Origin string }

// Attributes returns the attributes that the rules give a path, keyed by attribute name.
func Attributes(rules []Rule, path string) map[string]Attribute {
	macros := map[string][]string{"binary": {"-diff", "-merge", "-text"}}
	var matching []Rule
	for _, r := range rules {
		if name, isMacro := strings.CutPrefix(r.Pattern, "[attr]"); isMacro && r.dir == "" {
			macros[name] = r.attributes
		} else if !isMacro && !strings.HasPrefix(r.Pattern, "!") && r.matches(path, false) {
			matching = append(matching, r)
		}
	}
	found := map[string]Attribute{}
	var assign func(words []string, origin string)
	assign = func(words []string, origin string) {
		for _, word := range slices.Backward(words) {
			name, value, hasValue := strings.Cut(strings.TrimLeft(word, "-!"), "=")
			switch _, decided := found[name]; {
			case decided:
			case word[0] == '!':
				found[name] = Attribute{}
			case word[0] == '-':
				found[name] = Attribute{"unset", origin}
			case hasValue:
				found[name] = Attribute{value, origin}
			default:
				found[name] = Attribute{"set", origin}
				assign(macros[name], origin)
			}
		}
	}
	for _, r := range slices.Backward(matching) {
		assign(r.attributes, r.Origin)
	}
	return found
}
