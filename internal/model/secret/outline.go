package secret

import "strings"

// outlineLine is one line of a YAML text. The text cannot be parsed, because it is a template or is commented out.
type outlineLine struct {
	at, column       int
	isItem           bool
	body, key, value string // a line without a colon has only a value
	parent           *outlineLine
	siblings         *outlineMap
	secret           *outlineMap // the Secret whose data contains the line, or nil
}

// outlineMap is the state shared by the keys of one map.
type outlineMap struct {
	name               string // the name of a name/value entry
	hasValue, isSecret bool
	reported           verdict
}

// outline infers the structure of a text from its indentation.
func outline(text string) (lines []*outlineLine) {
	var last *outlineLine
	at := 0
	for line := range strings.Lines(text) {
		body := strings.TrimLeft(line, "- \t")
		l := &outlineLine{at: at, column: len(line) - len(body), body: strings.TrimSpace(line), siblings: &outlineMap{}}
		at += len(line)
		if l.body == "" {
			continue
		}
		if l.isItem = l.body[0] == '-' && startsWithAny(l.body[1:], " \t"); !l.isItem {
			l.column = indentation(line)
		}
		if lines = append(lines, l); strings.HasPrefix(line, "---") {
			last = nil
			continue
		} else if strings.HasPrefix(body, "{{") {
			continue // the indentation of a template action is not significant
		}
		if key, value, ok := strings.Cut(body, ":"); ok {
			l.key, body = unquote(key), value
		}
		l.value = strings.TrimRight(strings.TrimSpace(body), ",")
		isName := isOneOf(l.key, "name", "key", "Name", "envName")
		for ; last != nil && last.column >= l.column; last = last.parent {
			isNext := (isName || l.key == "value") && last.siblings.hasValue && last.siblings.name != ""
			if last.column == l.column && !l.isItem && !isNext {
				l.siblings = last.siblings
			}
		}
		l.parent, last = last, l
		if isName {
			l.siblings.name = unquote(l.value)
		}
		l.siblings.hasValue = l.siblings.hasValue || l.key == "value"
		l.siblings.isSecret = l.siblings.isSecret || l.key == "kind" && unquote(l.value) == "Secret"
	}
	return lines
}

// findInOutline finds secrets that are linked to their name only by indentation: the data of a Secret, the value of a
// name/value entry, and a value on the lines below its key.
func (w *walker) findInOutline(r *results) {
	if !strings.Contains(r.text, "\n") || !hasNameStem(r.text) {
		return
	}
	lines := outline(r.text)
	for i, l := range lines {
		data, isBlock := l.value, startsWithAny(l.value, "|>")
		if l.parent != nil && l.parent.secret != nil {
			l.secret = l.parent.secret
		} else if l.siblings.isSecret && isOneOf(l.key, "data", "stringData") && !isReference(l.value) {
			l.secret = l.siblings
			_, data, _ = strings.Cut(strings.Trim(l.value, "{} "), ":")
		}
		if l.secret != nil && !isBlock && (l.key != "" || l.parent.siblings != l.secret) {
			if v := w.unlessExample(checkPayload(unquote(data)), data); v > l.secret.reported {
				l.secret.reported = v
				r.add(RuleObject, l.at, v)
			}
		}
		if word, _, _ := strings.Cut(l.value, " #"); l.key == "value" && startsWithAny(word, `"'`) {
			r.add(RuleAssignment, l.at, w.unlessExample(checkText(l.siblings.name, l.value), word))
		} else if l.key == "value" && isScalar(strings.TrimSpace(word)) && !startsWithAny(word, "|>{&*") {
			r.add(RuleAssignment, l.at, w.unlessExample(checkText(l.siblings.name, word), word))
		}
		if (isBlock || l.value == "") && i+1 < len(lines) && consistsOf(l.key, nameBytes) && w.tier(l.key) != plain {
			r.add(RuleAssignment, lines[i+1].at, l.checkBelow(lines[i+1:]))
		}
	}
}

// checkBelow checks a value that starts below its key: a block scalar or a single word.
func (l *outlineLine) checkBelow(below []*outlineLine) verdict {
	const maxBlock = 4096
	var block []byte
	for i := 0; i < len(below) && below[i].column > l.column && len(block) < maxBlock; i++ {
		block = append(append(block, below[i].body[:min(len(below[i].body), maxBlock)]...), '\n')
	}
	value, first := strings.TrimSpace(string(block)), below[0]
	if l.value == "" {
		if value = first.value; first.parent != l || first.key != "" || !isScalar(value) {
			return clean
		}
	}
	namesObjects := tierOf(l.key) >= secretOrName && (first.isItem || strings.ContainsAny(value, " \n"))
	return checkText(l.key, value).when(!namesObjects && !strings.Contains(value, pemBegin))
}

func isScalar(s string) bool { return !strings.ContainsAny(s, " \t") && !isCode(s) }
