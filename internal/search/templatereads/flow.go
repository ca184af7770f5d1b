package templatereads

import (
	"slices"
	"strings"
)

// path is a list of steps in one string, so that it can be compared. Each step begins with stepMark.
type path string

// The marks are control characters, which no key has.
const (
	stepMark = "\x00"
	// anyStep stands for a key or a list item that the template computes, or ranges over.
	anyStep = "\x01"
	// itemMark begins the step to a list item. The rest of the step tells the items of a template apart.
	itemMark = "\x02"
)

// The places of .Values and .Files in a template's scope.
const (
	valuesInScope path = stepMark + "Values"
	filesInScope  path = stepMark + "Files"
)

func pathOf(steps []string) (p path) {
	for _, step := range steps {
		p = p.then(step)
	}
	return p
}

func (p path) then(step string) path { return p + stepMark + path(step) }

func (p path) steps() []string { return strings.Split(string(p), stepMark)[1:] }

// cut returns the first step of a path that is not empty, and the rest.
func (p path) cut() (first string, rest path) {
	first, _, _ = strings.Cut(string(p[1:]), stepMark)
	return first, p[1+len(first):]
}

// isWithin reports whether p is the other path, or leads to something inside it.
func (p path) isWithin(other path) bool {
	rest, hasPrefix := strings.CutPrefix(string(p), string(other))
	return hasPrefix && (rest == "" || strings.HasPrefix(rest, stepMark))
}

func isItem(step string) bool { return strings.HasPrefix(step, itemMark) }

// use says what a flow brings to its place.
type use int

const (
	// printed is the value of a key, or a text that is made of it.
	printed use = iota
	// entryName is the name of an entry of a map, which a range has put into a variable.
	entryName
	// tested is a key that decides what is printed.
	tested
	// literal is a string or a number in an action.
	literal
	// written is the name of a field, or the dash of a list item, in the template's text.
	written
	// chartFiles is .Files, and fileText is one of those files.
	chartFiles
	fileText
)

// flow says where one part of a template's value comes from. For example, the value of (dict "a" .Values.b) has one flow,
// from the key b to the place a. Text counts as the YAML that it holds, so toYaml and fromYaml keep all flows.
type flow struct {
	// at is the place inside the value. It is empty for the whole value.
	at  path
	use use
	// key is the key of the values, for printed, entryName and tested.
	key path
	// text is a literal, the name of a file, or the value behind a written field. isConstant is true if the line of that
	// field has no action.
	text       string
	isConstant bool
	// source and offset locate a written field.
	source *source
	offset int

	// startsLine is true if the value is a text in which the flow has a line of its own, indented by column.
	startsLine bool
	column     int
	// document counts the YAML documents of the template before this flow's.
	document int
	// guards counts the other keys that decide whether the key is printed.
	guards int
}

func (f flow) hasKey() bool { return f.use == printed || f.use == entryName || f.use == tested }

// unindent forgets the flow's line, once its text has been parsed or written anew.
func (f *flow) unindent() {
	f.startsLine = false
	f.column = 0
}

// movedTo returns the flow as it is after its value has been printed at a place.
func (f flow) movedTo(place flow) flow {
	f.at = place.at + f.at
	f.column = place.column
	f.startsLine = place.startsLine
	f.document = place.document
	return f
}

// source is a file of a chart.
type source struct{ name, text string }

// flows is all that is known of a value. It is never modified.
type flows []flow

// maxKeyLength limits the bytes of a key. A helper that calls itself would make ever longer ones.
const maxKeyLength = 200

// union returns the flows of a value that can be any of some values, or is made of them.
func union(all ...flows) (joined flows) {
	all = slices.DeleteFunc(slices.Clone(all), func(part flows) bool { return len(part) == 0 })
	if len(all) == 1 {
		return all[0]
	}
	return slices.Concat(all...).distinct()
}

// distinct keeps the first of several flows that differ at most in their guards.
func (fs flows) distinct() (kept flows) {
	seen := make(map[flow]bool, len(fs))
	for _, f := range fs {
		identity := f
		identity.guards = 0
		if !seen[identity] {
			seen[identity] = true
			kept = append(kept, f)
		}
	}
	return kept
}

// field returns the flows of one entry or item of the value. The step can be anyStep.
func (fs flows) field(step string) (inner flows) {
	for _, f := range fs {
		f.unindent()
		switch {
		case f.at != "":
			first, rest := f.at.cut()
			f.at = rest
			isComputed := first == anyStep && !isBuiltIn(step)
			if first == step || step == anyStep || isComputed {
				inner = append(inner, f)
			}
		case isBuiltIn(step): // A map of the values was merged with a template's scope, and has no such entry itself.
		case f.use == printed && len(f.key) < maxKeyLength:
			f.key = f.key.then(step)
			inner = append(inner, f)
		case f.use == tested:
			inner = append(inner, f)
		}
	}
	// If a template has put its scope into a map of the values, the values have no entry of that name.
	isScope := slices.ContainsFunc(inner, func(f flow) bool { return f.use == chartFiles && f.at == filesInScope })
	if isScope && step != anyStep {
		return slices.DeleteFunc(inner, func(f flow) bool { return f.use == printed && f.at == "" })
	}
	return inner
}

// isBuiltIn reports whether a name is that of one of Helm's built-in objects.
func isBuiltIn(name string) bool {
	return slices.Contains([]string{"Values", "Files", "Release", "Chart", "Capabilities", "Template", "Subcharts"}, name)
}

// each returns a copy of the flows, with a change made to each.
func (fs flows) each(change func(*flow)) flows {
	changed := slices.Clone(fs)
	for i := range changed {
		change(&changed[i])
	}
	return changed
}

// below returns the flows of a map or a list that holds the value at a place.
func (fs flows) below(place path) flows { return fs.each(func(f *flow) { f.at = place + f.at }) }

// asTest returns the keys of a value as those of a condition.
func (fs flows) asTest() (tests flows) {
	for _, f := range fs {
		if f.hasKey() && f.key != "" {
			tests = append(tests, flow{use: tested, key: f.key})
		}
	}
	return tests.distinct()
}

// entryNames returns the flows of the first variable in a range over the value.
func (fs flows) entryNames() (names flows) {
	for _, f := range fs {
		if f.use == printed && f.at == "" {
			names = append(names, flow{use: entryName, key: f.key.then(anyStep)})
		}
	}
	return names
}

// only returns the flows of one use that stand for the whole value.
func (fs flows) only(wanted use) flows {
	return slices.DeleteFunc(slices.Clone(fs), func(f flow) bool { return f.use != wanted || f.at != "" })
}
