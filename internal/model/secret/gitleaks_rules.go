package secret

import (
	"fmt"
	"math"
	"regexp"
	"regexp/syntax"
	"slices"
	"strings"
	"sync"

	"github.com/pelletier/go-toml/v2"
	"github.com/zricethezav/gitleaks/v8/config"
)

const (
	// leakPrefix is the prefix of the rule IDs for gitleaks' rules; see RuleGitleaks.
	leakPrefix = "secret-gitleaks-"
	// genericRule matches random values near words such as key and api; see acceptLeak.
	genericRule = "generic-api-key"
	// maxReach is the length assumed for an unbounded match, such as a JWT.
	maxReach = 8192
	// namePrefix begins most rules' regexps. It is slow and only widens a match, so leakRule.find emulates it instead.
	namePrefix, maxPrefix = `[\w.-]{0,50}?`, 50
)

// leakRules is gitleaks' default configuration. Compiling all of it takes a tenth of a second and 12 MB, so a rule is
// compiled when its keyword first appears.
type leakRules struct {
	Rules     []*leakRule
	Allowlist allowlist
	index     keywords
}

type leakRule struct {
	ID, Regex, Path string
	Keywords        []string
	SecretGroup     int
	Entropy         float64
	Allowlists      []*allowlist

	loose      bool // the keyword may be anywhere in the file, not only in the match
	goesByName bool // it takes a random value for a secret because of the name before it
	compiled   func() *regexp.Regexp
	reach      func() int // how far from a keyword the rule reads
}

type allowlist struct {
	Condition, RegexTarget string
	Regexes, StopWords     []string

	once      sync.Once
	compiled  []*regexp.Regexp
	stopWords *keywords
}

// loadLeakRules parses gitleaks' default rules. It drops the rules that are limited to file paths, and the private-key
// rule, which also matches a mere mention of a key.
func loadLeakRules() (*leakRules, error) {
	l := &leakRules{}
	if err := toml.Unmarshal([]byte(config.DefaultConfig), l); err != nil {
		return nil, fmt.Errorf("read gitleaks' default rules: %w", err)
	}
	l.Rules = slices.DeleteFunc(l.Rules, func(r *leakRule) bool { return r.Path != "" || r.ID == "private-key" })
	for i, r := range l.Rules {
		if r.ID == "jwt" { // gitleaks' rule misses short payloads, and its keyword "ey" also matches "key"
			r.Regex += `|\b(eyJ[\w-]{10,}\.(?:ey[\w-]+|e30)\.[\w-]{10,})`
			r.Keywords = []string{".ey", ".e30."}
		}
		l.index.add(i, r.Keywords)
		r.loose = !containsOneOf(strings.ToLower(strings.ReplaceAll(r.Regex, `\`, "")), r.Keywords...)
		r.goesByName = strings.Contains(r.Regex, namePrefix)
		r.Allowlists = append(r.Allowlists, &l.Allowlist)
		r.compiled = lazy(strings.ReplaceAll(r.Regex, namePrefix, ""))
		r.reach = sync.OnceValue(func() int {
			const lookaround = 8                                        // extra bytes to see the end of a word or line
			tree, _ := syntax.Parse(r.compiled().String(), syntax.Perl) // cannot fail: the regexp has compiled
			return longest(tree) + lookaround
		})
	}
	return l, nil
}

// longest returns the length of an expression's longest match, up to maxReach.
func longest(e *syntax.Regexp) (n int) {
	switch {
	case e.Op == syntax.OpLiteral:
		return len(e.Rune)
	case isOneOf(e.Op, syntax.OpCharClass, syntax.OpAnyChar, syntax.OpAnyCharNotNL):
		return 1
	case e.Op == syntax.OpStar, e.Op == syntax.OpPlus, e.Op == syntax.OpRepeat && e.Max < 0:
		return maxReach
	case e.Op == syntax.OpRepeat:
		return min(maxReach, e.Max*longest(e.Sub[0]))
	}
	for _, sub := range e.Sub {
		if e.Op == syntax.OpAlternate {
			n = max(n, longest(sub))
		} else {
			n += longest(sub)
		}
	}
	return min(maxReach, n)
}

// find returns the secrets that gitleaks would report for the rule, filtered by acceptLeak.
func (r *leakRule) find(text string) (found []span) {
	for _, groups := range r.compiled().FindAllStringSubmatchIndex(text, -1) {
		at := span{groups[0], groups[1]}
		for i := 2 * max(1, r.SecretGroup); i < len(groups); i += 2 {
			if groups[i] < groups[i+1] {
				at = span{groups[i], groups[i+1]}
				break
			}
		}
		if from := max(0, groups[0]-maxPrefix); r.goesByName {
			groups[0] = from + len(strings.TrimRight(text[from:groups[0]], nameBytes))
		}
		secret := text[at.from:at.to]
		if r.Entropy != 0 && entropy(secret) <= r.Entropy || !acceptLeak(r.ID, text[groups[0]:at.from], secret) {
			continue
		}
		from := max(0, groups[0]-maxReach)
		from += strings.LastIndexByte(text[from:groups[0]+1], '\n') + 1
		targets := map[string]string{
			"":      secret,
			"match": strings.Trim(text[groups[0]:groups[1]], "\n"),
			"line":  text[from:endOfLine(text[:min(len(text), at.to+maxReach)], at.to)],
		}
		if !slices.ContainsFunc(r.Allowlists, func(a *allowlist) bool { return a.allows(secret, targets[a.RegexTarget]) }) {
			found = append(found, at)
		}
	}
	return found
}

// allows reports whether the list exempts a secret. An AND list never does, because it also requires a file path.
func (a *allowlist) allows(secret, target string) bool {
	a.once.Do(func() {
		a.stopWords = new(keywords).add(0, a.StopWords)
		for _, expr := range a.Regexes {
			a.compiled = append(a.compiled, regexp.MustCompile(expr))
		}
	})
	matches := func(e *regexp.Regexp) bool { return e.MatchString(target) }
	return a.Condition != "AND" && (a.stopWords.in(secret) || slices.ContainsFunc(a.compiled, matches))
}

// entropy returns the Shannon entropy of s in bits per byte.
func entropy(s string) (bits float64) {
	var counts [256]int
	for i := range len(s) {
		counts[s[i]]++
	}
	for _, n := range counts {
		if share := float64(n) / float64(len(s)); n > 0 {
			bits -= share * math.Log2(share)
		}
	}
	return bits
}
