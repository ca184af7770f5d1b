package templatereads

import (
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
)

// output follows the YAML that one call of a template prints, and collects its flows.
type output struct {
	cursor
	flows flows
	// conditions holds the branches that the walk is in, the innermost last.
	conditions []*condition
	source     *source
	// items counts the list items of the whole walk.
	items *int
	// document counts the lines with three dashes so far.
	document int
}

// cursor is a position in the output. A copy of it stays valid.
type cursor struct {
	// open holds the fields and list items that the position is in, the innermost last.
	open []level
	// lineStart is the line so far, as long as it has only spaces and dashes. isInValue is true after that.
	lineStart string
	isInValue bool
	// mayBeName is true while the line can still turn out to begin with a computed name, as in {{ $name }}: value.
	mayBeName bool
	// awaitsValue is true behind the name of a field and a space.
	awaitsValue bool
	// hasNewline is false in the first line, which continues a line of the caller.
	hasNewline bool
	// lastWritten is the index, from 1, of the flow whose value the rest of the line is. It is 0 if there is none.
	lastWritten int
}

// level is a field or a list item in the output.
type level struct {
	at     path
	column int
	// startsLine is false in the first line of the output.
	startsLine bool
	// mayHoldList is true for a field that has no value yet, or a list that is indented no further than the field.
	mayHoldList bool
	hasItems    bool
}

// condition is the test of an if, a with or a range.
type condition struct {
	tests flows
	// decides is the last place for which the tests have been recorded, if isRecorded is true.
	decides    path
	isRecorded bool
}

// fieldName matches the name of a field at the start of a text.
var fieldName = regexp.MustCompile(`^("[^"]*"|'[^']*'|[^\s"'#{\[][^\s#]*?):(?: +|$)`)

// endOfName matches the rest of a field's name that an action has begun.
var endOfName = regexp.MustCompile(`^[^\s:]*:(?: +|$)`)

// text follows a text of the template, which starts at an offset of its file. It returns the number of new flows.
func (o *output) text(text string, offset int) int {
	before := len(o.flows)
	for line := range strings.Lines(text) {
		content, endsLine := strings.CutSuffix(line, "\n")
		o.line(strings.TrimSuffix(content, "\r"), offset)
		if endsLine {
			o.cursor = cursor{open: o.open, hasNewline: true}
		}
		offset += len(line)
	}
	return len(o.flows) - before
}

// line follows a piece of one line.
func (o *output) line(text string, offset int) {
	if !o.isInValue {
		text = o.startOfLine(text, offset)
	}
	if end := endOfName.FindString(text); o.mayBeName && end != "" {
		o.write(anyStep, offset)
		text = text[len(end):]
	}
	if strings.TrimSpace(text) == "" {
		return
	}
	o.mayBeName = o.mayBeName && !strings.Contains(text, " ")
	o.recordConditions(o.here())
	o.giveValue()
	if o.lastWritten > 0 {
		o.flows[o.lastWritten-1].text += text
	}
}

// startOfLine follows the indentation, the dashes of list items and the name of a field. It returns the rest of the text.
func (o *output) startOfLine(text string, offset int) string {
	rest := strings.TrimLeft(text, " ")
	o.lineStart += text[:len(text)-len(rest)]
	name := fieldName.FindStringSubmatch(rest)
	switch {
	case rest == "":
	case o.lineStart == "" && strings.HasPrefix(rest, "---"):
		o.document++
		o.cursor = cursor{hasNewline: true}
		return ""
	case rest == "-" || strings.HasPrefix(rest, "- "):
		*o.items++
		o.write(itemMark+strconv.Itoa(*o.items), offset)
		o.lineStart += "-"
		return o.startOfLine(rest[1:], offset)
	case name != nil:
		o.write(strings.Trim(name[1], `"'`), offset)
		o.isInValue = true
		o.awaitsValue = strings.HasSuffix(name[0], " ")
		return rest[len(name[0]):]
	case strings.HasPrefix(rest, "#"): // A comment closes no field, however it is indented.
		o.isInValue = true
		return ""
	default:
		o.beginValue()
		o.mayBeName = !strings.ContainsAny(rest[:1], "{[")
	}
	return rest
}

// beginValue notes that a line begins with something else than the constant name of a field.
func (o *output) beginValue() {
	o.open = o.levelsAbove(len(o.lineStart))
	o.isInValue = true
	o.mayBeName = true
}

// giveValue notes that the innermost field has a value, and so no list.
func (o *output) giveValue() {
	if last := len(o.open) - 1; o.lastWritten > 0 && o.open[last].mayHoldList {
		o.open = slices.Clone(o.open)
		o.open[last].mayHoldList = false
	}
}

// write opens a field or a list item at the cursor.
func (o *output) write(step string, offset int) {
	column := len(o.lineStart)
	above := o.levelsAbove(column)
	if list, isOpen := o.listAt(column); isItem(step) && isOpen {
		list.hasItems = true
		above = append(above, list)
	} else if len(above) > 0 {
		above[len(above)-1].mayHoldList = false
	}
	at := o.inside(above).at.then(step)
	o.open = append(above, level{at: at, column: column, startsLine: o.hasNewline, mayHoldList: !isItem(step)})
	o.mayBeName = false
	field := o.here()
	o.recordConditions(field)
	field.use = written
	field.isConstant = step != anyStep
	field.source = o.source
	field.offset = offset
	o.flows = append(o.flows, field)
	o.lastWritten = len(o.flows)
}

// levelsAbove returns a copy of the open levels that hold a line with some indentation.
func (o *output) levelsAbove(column int) []level {
	return slices.DeleteFunc(slices.Clone(o.open), func(l level) bool { return l.column >= column })
}

// listAt returns the open field whose list can be indented by column, which is as far as the field itself.
func (o *output) listAt(column int) (level, bool) {
	i := slices.IndexFunc(o.open, func(l level) bool { return l.column == column && l.mayHoldList })
	if i < 0 {
		return level{}, false
	}
	return o.open[i], true
}

// here returns a flow with the place of the cursor.
func (o *output) here() flow { return o.inside(o.open) }

// inside returns a flow with the place of the innermost of some levels, and with the column of the outermost.
func (o *output) inside(levels []level) flow {
	if len(levels) == 0 {
		return flow{column: len(o.lineStart), startsLine: o.hasNewline, document: o.document}
	}
	return flow{at: levels[len(levels)-1].at, column: levels[0].column, startsLine: levels[0].startsLine, document: o.document}
}

// hasOwnLine reports whether a part of a printed value has a line of its own. A bare value that is not indented does
// not count: its helper has only begun with a line break, which the caller trims.
func hasOwnLine(part flow) bool { return part.startsLine && (part.column > 0 || part.at != "") }

// placesOf returns where a part of a printed value arrives. That can be two places: behind the items of a list that is
// indented as far as its field, a key can hold further items, or further fields.
func (o *output) placesOf(part flow) []flow {
	column := len(o.lineStart)
	switch {
	case hasOwnLine(part):
		column = part.column
	case o.isInValue:
		return []flow{o.here()}
	}
	above := o.levelsAbove(column)
	beside := o.inside(above)
	if len(above) == 0 {
		beside.column = column
		beside.startsLine = beside.startsLine || part.startsLine
	}
	list, isOpen := o.listAt(column)
	if !isOpen {
		return []flow{beside}
	}
	inList := o.inside(append(above, list))
	if part.at != "" {
		if first, _ := part.at.cut(); !isItem(first) {
			return []flow{beside}
		}
	} else if list.hasItems {
		return []flow{inList, beside}
	}
	return []flow{inList}
}

// action follows the output of an action. It returns the number of new flows.
func (o *output) action(value flows) int {
	before := len(o.flows)
	if o.lastWritten > 0 {
		o.flows[o.lastWritten-1].isConstant = false
	}
	value = group.Where(value, isPrintable)
	for _, part := range value {
		for _, place := range o.placesOf(part) {
			arrived := part.movedTo(place)
			arrived.guards += o.guardsOf(part)
			o.recordConditions(arrived)
			o.flows = append(o.flows, arrived)
		}
	}
	switch {
	case slices.ContainsFunc(value, hasOwnLine):
		o.beginName(value)
	case len(value) == 0 && !o.awaitsValue: // The action may print nothing at all.
	case o.isInValue:
		o.giveValue()
	case !o.startsList(value):
		o.beginValue()
	}
	return len(o.flows) - before
}

// beginName moves the cursor to the line that an action has started, if it has printed the name of an entry there, as
// {{ $name | nindent 2 }} does.
func (o *output) beginName(value flows) {
	if names := value.only(entryName); len(names) > 0 {
		o.cursor = cursor{open: o.open, lineStart: strings.Repeat(" ", names[0].column), hasNewline: true}
		o.beginValue()
	}
}

// startsList reports whether an action at the start of a line prints the list of an open field.
func (o *output) startsList(value flows) bool {
	_, isOpen := o.listAt(len(o.lineStart))
	isName := func(part flow) bool { return part.use == entryName }
	return isOpen && !slices.ContainsFunc(value, isName)
}

// isPrintable reports false for a template's scope, which a function only passes on.
func isPrintable(part flow) bool {
	isAllValues := part.hasKey() && part.key == ""
	return !isAllValues && part.use != chartFiles
}

// recordConditions adds the tests of each open branch at a place, unless they have been recorded at or above it.
func (o *output) recordConditions(place flow) {
	for _, c := range o.conditions {
		if c.isRecorded && place.at.isWithin(c.decides) {
			continue
		}
		c.decides = place.at
		c.isRecorded = true
		for _, test := range c.tests {
			o.flows = append(o.flows, test.movedTo(place))
		}
	}
}

// innermostTests returns the tests of the branch that the walk is in.
func (o *output) innermostTests() flows {
	if len(o.conditions) == 0 {
		return nil
	}
	return o.conditions[len(o.conditions)-1].tests
}

// guardsOf counts the keys that the open branches test, apart from the printed key itself and the maps around it.
func (o *output) guardsOf(part flow) (guards int) {
	if part.use != printed {
		return 0
	}
	for _, c := range o.conditions {
		for _, test := range c.tests {
			if !part.key.isWithin(test.key) {
				guards++
			}
		}
	}
	return guards
}
