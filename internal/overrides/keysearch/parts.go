package keysearch

import (
	"encoding/json"
	"fmt"
	"math"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/overrides/merge"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// pattern is a line of a field as its keys make it: a literal, the value of a key, another literal, and so on.
type pattern struct {
	literals []string
	keys     []*probe
}

// patternOf reads the pattern from a line that has markers.
func patternOf(line string, probes []*probe) (p pattern) {
	for {
		var first *probe
		start := len(line)
		for _, candidate := range probes {
			if i := candidate.Index(line); i >= 0 && i < start {
				first = candidate
				start = i
			}
		}
		p.literals = append(p.literals, line[:start])
		if first == nil {
			return p
		}
		p.keys = append(p.keys, first)
		line = line[start+len(first.Text()):]
	}
}

// stepsForParts returns the changes of keys that turn a scalar into the wanted one. The marked argument is the scalar with
// the markers of the probes.
func (g *goal) stepsForParts(probes []*probe, marked string) (steps []step) {
	before, after, lines := merge.SplitLines(fmt.Sprint(g.Before)), merge.SplitLines(fmt.Sprint(g.After)), merge.SplitLines(marked)
	if len(before) != len(lines) || len(after) != len(lines) {
		return nil
	}
	for i, line := range lines {
		if before[i] == after[i] {
			continue
		}
		p := patternOf(line, probes)
		now := p.presentParts(before[i])
		parts := p.split(after[i], now)
		if parts == nil {
			return nil
		}
		for n, key := range p.keys {
			if parts[n] != now[n] {
				steps = append(steps, step{probe: key, change: merge.Change{Path: g.Path, Before: g.Before, After: parts[n]}})
			}
		}
	}
	return steps
}

// presentParts returns the text that each key stands for in a line. For an empty key, that is the template's default.
func (p pattern) presentParts(line string) []string {
	parts := make([]string, len(p.keys))
	for i, key := range p.keys {
		if key.isSet {
			parts[i] = fmt.Sprint(key.present)
		}
	}
	if inLine := p.match(line, parts); inLine != nil {
		return inLine
	}
	return parts
}

// split is like match, but may also leave out one key with its separator, such as the registry of an image.
func (p pattern) split(line string, now []string) []string {
	if parts := p.match(line, now); parts != nil {
		return parts
	}
	for _, i := range []int{len(p.keys) - 1, 0} {
		separator := max(i, 1)
		if len(p.keys) < 2 || len(p.literals[separator]) != 1 {
			continue
		}
		shorter := pattern{literals: slices.Delete(slices.Clone(p.literals), separator, separator+1), keys: slices.Delete(slices.Clone(p.keys), i, i+1)}
		if parts := shorter.match(line, slices.Delete(slices.Clone(now), i, i+1)); parts != nil {
			return slices.Insert(parts, i, "")
		}
	}
	return nil
}

// maxSplits limits the ways in which the parts of one line are tried.
const maxSplits = 20_000

// match returns the text of each key that gives a line, or nil. Of several ways, it takes the nearest to the present texts.
func (p pattern) match(line string, now []string) (best []string) {
	lowest, tries := math.MaxInt, 0
	var extend func(rest string, parts []string, cost int)
	extend = func(rest string, parts []string, cost int) {
		tries++
		rest, fits := strings.CutPrefix(rest, p.literals[len(parts)])
		switch i := len(parts); {
		case !fits, cost >= lowest, tries > maxSplits:
		case i == len(p.keys) && rest == "":
			best = slices.Clone(parts)
			lowest = cost
		case i < len(p.keys):
			if unchanged, stays := strings.CutPrefix(rest, now[i]); stays && now[i] != "" {
				extend(unchanged, append(parts, now[i]), cost)
			}
			for end := 1; end <= len(rest); end++ {
				if strings.HasPrefix(rest[end:], p.literals[i+1]) {
					extend(rest[end:], append(parts, rest[:end]), cost+distance(now[i], rest[:end]))
				}
			}
		}
	}
	extend(line, nil, 0)
	return best
}

// distance rates the change of a part. A separator that the part did not have makes it likely that the line was split wrongly.
func distance(before, after string) int {
	cost := 1
	for _, separator := range "/:@=, " {
		if strings.ContainsRune(after, separator) && !strings.ContainsRune(before, separator) {
			cost += 2
		}
	}
	return cost
}

// typedLike returns a scalar in the type that a key has, if that prints the same. A template can add or drop the quotes.
func typedLike(present, value any) any {
	if !isScalar(value) || isEmpty(present) {
		return value
	}
	text := fmt.Sprint(value)
	read, _ := values.DecodeObject("", []byte("value: "+text)) // Any other text stays a string.
	_, isNumber := read["value"].(json.Number)
	_, isSwitch := read["value"].(bool)
	printsSame := fmt.Sprint(read["value"]) == text
	switch present.(type) {
	case json.Number:
		if isNumber && printsSame {
			return read["value"]
		}
	case bool:
		if isSwitch && printsSame {
			return read["value"]
		}
	}
	return value
}

// indexOfToken returns the first place at which a text has a token that is no part of a longer word, or -1.
func indexOfToken(text, token string) int {
	isInWord := func(i int) bool {
		return i > 0 && i < len(text) && isWordCharacter(rune(text[i-1])) && isWordCharacter(rune(text[i]))
	}
	for from := 0; ; from++ {
		i := strings.Index(text[from:], token)
		if i < 0 {
			return -1
		}
		from += i
		endsNumber := strings.Trim(token, "0123456789") == "" && strings.IndexAny(text[from+len(token):], "0123456789") != 0
		if !isInWord(from) && (endsNumber || !isInWord(from+len(token))) {
			return from
		}
	}
}
