package keysearch

import (
	"encoding/json"
	"fmt"
	"math"
	"slices"
	"strings"
	"unicode"

	"github.com/kubectl-apl/kubectl-apl/internal/kube/workload"
	"github.com/kubectl-apl/kubectl-apl/pkg/treediff"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// pattern is a line of a field as its keys make it: a literal, the value of a key, another literal, and so on.
type pattern struct {
	literals []string
	keys     []*probe
	// allows limits the texts of changed keys. It may be nil.
	allows spanTest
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

// withMarkersFor returns a field's text as it would be with the markers of some keys, each of which holds a piece of it.
func withMarkersFor(pieces []*probe, text string) string {
	length := func(p *probe) int { return len(fmt.Sprint(p.present)) }
	for _, p := range slices.SortedStableFunc(slices.Values(pieces), func(a, b *probe) int { return length(b) - length(a) }) {
		if i := indexOfToken(text, fmt.Sprint(p.present)); i >= 0 {
			text = text[:i] + p.Text() + text[i+length(p):]
		}
	}
	return text
}

// optionsForParts returns the ways in which several keys together turn a scalar into the wanted one. The marked argument is
// the scalar with the markers of the probes.
func (g *goal) optionsForParts(probes []*probe, marked string) []option {
	if len(probes) == 0 || treediff.IsAbsent(g.After) {
		return nil
	}
	before, after, lines := treediff.SplitLines(fmt.Sprint(g.Before)), treediff.SplitLines(fmt.Sprint(g.After)), treediff.SplitLines(marked)
	if len(before) != len(lines) || len(after) != len(lines) {
		return nil
	}
	var options []option
	for i, line := range lines {
		if before[i] == after[i] {
			continue
		}
		ways := g.optionsForLine(patternOf(line, probes), before[i], after[i])
		switch {
		case ways == nil:
			return nil
		case options == nil:
			options = ways
		default: // For several lines, there is one option, with the first way for each.
			options = []option{{steps: slices.Concat(options[0].steps, ways[0].steps)}}
		}
	}
	return options
}

// optionsForLine returns the ways to change one line. The first needs only the keys that are in the line today. Each other
// adds an unset key, such as a registry or a digest, and changes no more keys than the first.
func (g *goal) optionsForLine(marked pattern, before, after string) (options []option) {
	unused, isExplained := marked.unusedIn(before)
	present := marked.without(unused...)
	now := map[*probe]string{}
	for i, text := range present.presentParts(before) {
		key := present.keys[i]
		now[key] = text
		key.standsForDefault = isExplained && !key.isSet
	}
	patterns := []pattern{present}
	for i := range unused {
		patterns = append(patterns, marked.without(slices.Delete(slices.Clone(unused), i, i+1)...))
	}
	for _, p := range patterns {
		p.allows = g.keepsPartsOf(before, after)
		o := g.optionFor(p, now, after)
		isRoundabout := options != nil && len(o.steps) > len(options[0].steps)
		if o.steps != nil && !isRoundabout {
			options = append(options, o)
		}
	}
	if withHost := workload.WithDockerHub(after); g.isImage() && withHost != after && len(present.keys) > 1 {
		for _, o := range g.optionsForLine(marked, before, withHost) { // The chart may always print its registry.
			o.isRespelt = true
			options = append(options, o)
		}
	}
	return options
}

// optionFor returns the changes of a pattern's keys that give a line. It has no steps if they cannot. The map now holds the
// present text of each key.
func (g *goal) optionFor(p pattern, now map[*probe]string, line string) (o option) {
	present := make([]string, len(p.keys))
	for i, key := range p.keys {
		present[i] = now[key]
	}
	for i, part := range p.split(line, present) {
		if part == present[i] {
			continue
		}
		o.steps = append(o.steps, step{probe: p.keys[i], change: treediff.Change{Path: g.Path, Before: g.Before, After: part}})
		if present[i] != "" { // Nothing is known of the form of an unused key.
			o.oddness += distance(present[i], part)
		}
	}
	return o
}

// unusedIn returns the indexes of the unset keys that a line lacks, in order. An unset key that the line has stands for the
// template's default, as a tag does for the chart's appVersion. It reports false if no such choice of keys gives the line.
func (p pattern) unusedIn(line string) (indexes []int, isExplained bool) {
	const mostUnset = 5
	subsets := [][]int{nil}
	for i, key := range p.keys {
		if key.isSet || len(subsets) == 1<<mostUnset {
			continue
		}
		for _, subset := range subsets {
			subsets = append(subsets, append(slices.Clip(subset), i))
		}
	}
	slices.Reverse(subsets) // A later key is likelier to be optional, as the suffix of a tag is.
	slices.SortStableFunc(subsets, func(a, b []int) int { return len(a) - len(b) })
	for _, subset := range subsets {
		if p.without(subset...).gives(line) {
			return subset, true
		}
	}
	return nil, false
}

// gives reports whether the pattern gives a line while each key that is set has its present value.
func (p pattern) gives(line string) bool {
	set := p.setParts()
	parts := p.match(line, set)
	isChanged := func(i int) bool { return set[i] != "" && parts[i] != set[i] }
	for i := range parts {
		if isChanged(i) {
			return false
		}
	}
	return parts != nil
}

// without returns the pattern without the keys at some indexes, which are in order. A key takes its separator along: the slash
// behind a registry, or the character before a tag or a digest.
func (p pattern) without(indexes ...int) pattern {
	p = pattern{literals: slices.Clone(p.literals), keys: slices.Clone(p.keys), allows: p.allows}
	for _, i := range slices.Backward(indexes) {
		before := strings.TrimSuffix(p.literals[i], "sha256:")
		after, hadSlash := strings.CutPrefix(p.literals[i+1], "/")
		if last := len(before) - 1; !hadSlash && last >= 0 && strings.Contains(":@-", before[last:]) {
			before = before[:last]
		}
		p.literals = slices.Replace(p.literals, i, i+2, before+after)
		p.keys = slices.Delete(p.keys, i, i+1)
	}
	return p
}

// setParts returns the present value of each key, or "" for an unset one.
func (p pattern) setParts() []string {
	parts := make([]string, len(p.keys))
	for i, key := range p.keys {
		if key.isSet {
			parts[i] = fmt.Sprint(key.present)
		}
	}
	return parts
}

// presentParts returns the text that each key stands for in a line. For an empty key, that is the template's default.
func (p pattern) presentParts(line string) []string {
	parts := p.setParts()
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
	if len(p.keys) < 2 {
		return nil
	}
	for _, i := range []int{len(p.keys) - 1, 0, len(p.keys) - 2} { // The last of these can be a tag before a digest.
		if p.allows != nil && !p.mayLack(i, now[i]) {
			continue
		}
		if parts := p.without(i).match(line, slices.Delete(slices.Clone(now), i, i+1)); parts != nil {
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
			best = append([]string{}, parts...)
			lowest = cost
		case i < len(p.keys):
			if unchanged, stays := strings.CutPrefix(rest, now[i]); stays && now[i] != "" {
				extend(unchanged, append(parts, now[i]), cost)
			}
			for end := 1; end <= len(rest); end++ {
				start := len(line) - len(rest)
				isAllowed := p.allows == nil || p.allows(p.keys[i], now[i], start, start+end)
				if isAllowed && strings.HasPrefix(rest[end:], p.literals[i+1]) {
					extend(rest[end:], append(parts, rest[:end]), cost+distance(now[i], rest[:end]))
				}
			}
		}
	}
	extend(line, nil, 0)
	return best
}

// distance rates the change of a part. A separator that the part did not have makes it likely that the line was split
// wrongly. Still, one new separator costs less than a second changed part: the mirror HOST/PROJECT goes into the registry.
func distance(before, after string) int {
	cost := 3
	for _, separator := range "/:@=, " {
		if strings.ContainsRune(after, separator) && !strings.ContainsRune(before, separator) {
			cost += 2
		}
	}
	return cost
}

// typedLike returns a scalar in the type that a key has, if that prints the same. A template can add or drop the quotes.
func typedLike(present, value any) any {
	if !treediff.IsScalar(value) || isEmpty(present) {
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

func isWordCharacter(r rune) bool { return r == '_' || unicode.IsLetter(r) || unicode.IsDigit(r) }
