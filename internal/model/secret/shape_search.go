package secret

import (
	"cmp"
	"regexp"
	"slices"
	"strings"
	"sync"
)

// shape is one way in which a secret is written in text.
type shape struct {
	rule     string
	scope    scope
	keywords string // lower-case words, separated by "|"; matching ignores case
	needs    string // a text without this substring is skipped
	before   string // regexp for the text that precedes the name or command on its line
	// pattern captures the value in its last matching group. It may also capture a group called "name".
	pattern  string
	check    func(match) verdict // nil means checkPassword
	argv     bool                // the shape also applies to lists of arguments; implied by inCommand
	fallback bool                // skip lines that an earlier shape has reported

	find, leave string // a matching and a non-matching example, for TestShapes

	compiled, compiledBefore func() *regexp.Regexp
}

// scope is the part of a text that a shape's pattern reads.
type scope int8

const (
	inLine    scope = iota // each line with a keyword
	inText                 // the whole text, if it has a keyword
	inCommand              // the arguments of each command whose name is a keyword
	afterName              // the text right after a secret-like name
	afterFlag              // the text right after a secret-like flag
	afterStem              // the text right after any word that contains one of nameStems
)

type match struct {
	name, value   string
	quoted        bool   // the value was in quotes, or is an item of a list
	before, after string // the line before the name (or the match, if unnamed), and the text after the value
	lead          string // the text from the start of the name or match up to the value
	walker        *walker
}

type span struct{ from, to int }

// shapeTable holds the shapes, and an index from keyword to row number. The extra number len(rows) means nameStems.
type shapeTable struct {
	rows  []shape
	index keywords
}

func lazy(expr string) func() *regexp.Regexp {
	return sync.OnceValue(func() *regexp.Regexp { return regexp.MustCompile(expr) })
}

func newShapeTable(rows []shape) *shapeTable {
	t := &shapeTable{rows: rows}
	for i := range rows {
		s := &rows[i]
		if s.scope >= afterName {
			s.pattern = `\A(?:` + s.pattern + `)`
		} else {
			t.index.add(i, strings.Split(s.keywords, "|"))
		}
		if s.check == nil {
			s.check = checkPassword
		}
		s.compiled, s.compiledBefore = lazy(`(?m)`+s.pattern), lazy(s.before)
	}
	t.index.add(len(rows), strings.Fields(nameStems))
	return t
}

// findShapes searches the text for each shape s for which use(s) is true. A nil function selects all shapes. A first
// pass finds keywords and names. Most texts contain none, so no regular expression runs on them.
func (w *walker) findShapes(r *results, use func(*shape) bool) {
	text, rows := r.text, w.shapes.rows
	var parts map[int][]span
	var names [afterStem + 1][]span
	nameEnd := 0
	w.shapes.index.find(text, func(row int, at span) {
		if row < len(rows) {
			if parts == nil {
				parts = map[int][]span{}
			}
			parts[row] = append(parts[row], at)
		} else if at.from >= nameEnd {
			nameEnd = len(text) - len(strings.TrimLeft(text[at.to:], nameBytes))
			at = span{len(strings.TrimRight(text[:at.from], nameBytes)), len(strings.TrimRight(text[:nameEnd], "-"))}
			if nameEnd == len(text) {
				return // no value follows
			}
			names[afterStem] = append(names[afterStem], at)
			switch {
			case w.tier(text[at.from:at.to]) == plain:
			case text[at.from] == '-':
				names[afterFlag] = append(names[afterFlag], at)
			default:
				names[afterName] = append(names[afterName], at)
			}
		}
	})
	if parts == nil && names[afterStem] == nil {
		return
	}
	for i := range rows {
		s := &rows[i]
		isSelected := use == nil || use(s)
		hasStart := len(names[s.scope]) > 0 || len(parts[i]) > 0
		if !isSelected || !hasStart || !strings.Contains(text, s.needs) {
			continue
		}
		for n, name := range names[s.scope] {
			// A value may itself contain names, so let it extend over the next few names. The limit keeps the search linear.
			const overlap = 6
			end := len(text)
			if later := names[s.scope][n:]; len(later) > overlap {
				end = later[overlap].from
			}
			end = endOfLine(text[:end], min(end, endOfLine(text[:end], name.to)+1)) // the value may be on the next line
			w.try(s, r, text[name.from:name.to], span{name.to, end})
		}
		var part span
		for _, keyword := range parts[i] {
			if keyword.from >= part.to {
				part = s.scope.around(text, keyword)
				w.try(s, r, text[min(keyword.from, part.from):part.from], part)
			}
		}
	}
}

// around returns the part of text that the scope covers for a keyword.
func (s scope) around(text string, keyword span) span {
	switch s {
	case inText:
		return span{0, len(text)}
	case inLine:
		return span{strings.LastIndexByte(text[:keyword.from], '\n') + 1, endOfLine(text, keyword.to)}
	}
	if keyword.from == 0 || !isAlnum(text[keyword.from-1]) {
		if at := argumentsForm().FindStringSubmatchIndex(text[keyword.to:]); at != nil {
			return span{keyword.to, keyword.to + at[3]}
		}
	}
	return span{keyword.from, keyword.from}
}

// try checks each match of a shape in a part of the text. The name argument is the name or command that precedes the
// part, or "".
func (w *walker) try(s *shape, r *results, name string, part span) {
	if s.fallback && r.worst[r.line(part.from)] >= wellKnown {
		return
	}
	text := r.text[part.from:]
	for _, groups := range s.compiled().FindAllStringSubmatchIndex(r.text[part.from:part.to], -1) {
		m, at := match{name: name, quoted: r.isList, walker: w}, 0
		for i, group := range s.compiled().SubexpNames() {
			if from, to := groups[2*i], groups[2*i+1]; from >= 0 && group == "name" {
				m.name = text[from:to]
			} else if from >= 0 {
				at, m.value, m.after = part.from+from, strings.ReplaceAll(text[from:to], itemSpace, " "), text[to:]
			}
		}
		if v := m.value; len(v) > 1 && startsWithAny(v, `"'`) && v[len(v)-1] == v[0] {
			m.value, m.quoted = v[1:len(v)-1], true
		}
		start := part.from - len(name)
		if name == "" {
			start += groups[0]
		}
		m.before, m.lead = r.text[max(0, start-2*maxName):start], r.text[start:at]
		m.before = m.before[strings.LastIndexByte(m.before, '\n')+1:]
		v := s.check(m)
		if v == clean || !s.compiledBefore().MatchString(m.before[max(0, len(m.before)-maxBefore):]) {
			continue
		}
		if s.rule != RulePrivateKey { // Its value is only the header.
			v = w.unlessExample(v, m.value)
		}
		if s.rule != RuleAssignment || !w.isInImage(r.text, at) {
			r.add(s.rule, at, v)
		}
	}
}

const (
	// maxBefore is the number of preceding bytes that shape.before is matched against.
	maxBefore = 16
	// itemSpace replaces white space in an item of a list, so that the item stays one word of the command line.
	itemSpace = "\x1f"
)

// arguments scans a list as a command line. It finds items that are secrets because of an earlier item, such as a flag,
// and returns their verdicts by index. The command argument holds the words that precede the items, and may be nil.
func (w *walker) arguments(command, items []any) map[int]verdict {
	if !slices.ContainsFunc(items, func(item any) bool { s, _ := item.(string); return startsWithAny(s, "-") }) {
		return nil
	}
	var line []byte
	var ends []int
	for _, item := range slices.Concat(command, items) {
		s, _ := item.(string)
		line = append(line, cmp.Or(strings.Join(strings.Fields(s), itemSpace), wholeNumber(item), `""`)+" "...)
		ends = append(ends, len(line)-1)
	}
	r, verdicts := results{text: string(line), isList: true}, map[int]verdict{}
	w.findShapes(&r, func(s *shape) bool { return s.argv || s.scope == inCommand })
	for _, f := range r.found {
		i, _ := slices.BinarySearch(ends, f.at)
		verdicts[i-len(command)] = max(verdicts[i-len(command)], f.verdict)
	}
	return verdicts
}
