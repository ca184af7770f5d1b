package secret

import (
	"cmp"
	"slices"
	"strings"
)

// minGeneric is the length of the shortest secret that genericRule finds.
const minGeneric = 10

// leak is the position of a secret and the index of the gitleaks rule that found it.
type leak struct {
	span
	rule int
}

// findLeaks runs gitleaks' rules and adds their matches on lines that have no result yet.
func (w *walker) findLeaks(r *results) {
	if len(r.text) < minText || w.limit.spent() {
		return
	}
	l, err := w.leaks()
	if err != nil {
		r.add(RuleUnscanned, 0, literal)
		return
	}
	for _, m := range l.distinct(w.nearKeywords(l, r.text)) {
		isKnownForm := !l.Rules[m.rule].goesByName && !commitForm().MatchString(r.text[m.from:m.to])
		if !isKnownForm && (w.isInImage(r.text, m.from) || w.isTag(r.text)) {
			continue
		}
		if line := r.line(m.from); r.worst[line] == clean {
			r.found = append(r.found, result{leakPrefix + l.Rules[m.rule].ID, m.from, line, literal})
		}
	}
	if w.limit.spent() {
		r.add(RuleUnscanned, 0, literal)
	}
}

// nearKeywords runs each rule on the text around its keywords. If the text is stored under a name that contains a
// keyword, the rule runs on "name: text", as it would in a file.
func (w *walker) nearKeywords(l *leakRules, text string) (leaks []leak) {
	try := func(rule int, head string, part span) {
		r, body := l.Rules[rule], text[part.from:part.to]
		if r.ID == genericRule && !mayBeGeneric(body) || !w.limit.spend(len(head)+len(body)) {
			return
		}
		for _, at := range r.find(head + body) {
			if shift := part.from - len(head); at.from >= len(head) {
				leaks = append(leaks, leak{span{at.from + shift, at.to + shift}, rule})
			}
		}
	}
	pending := map[int]span{} // the span of text that each rule has yet to scan; nearby keywords extend the span
	l.index.find(text, func(rule int, at span) {
		if l.Rules[rule].loose {
			w.loose[rule] = true
			return
		}
		reach := l.Rules[rule].reach()
		part := span{max(0, at.to-reach), min(len(text), at.to+reach)}
		if last, ok := pending[rule]; ok && part.from <= last.to {
			part.from = last.from
		} else if ok {
			try(rule, "", last)
		}
		pending[rule] = part
	})
	name := w.label.name[max(0, len(w.label.name)-maxName):]
	var tried []int
	l.index.find(name, func(rule int, _ span) {
		r := l.Rules[rule]
		if r.loose {
			w.loose[rule] = true
		}
		if slices.Contains(tried, rule) ||
			r.ID == genericRule && (w.label.listed || !mayBeGeneric(text) || w.tier(name) != plain || isMetadataKey(name)) {
			return
		}
		tried = append(tried, rule)
		try(rule, name+": ", span{0, min(len(text), r.reach())})
	})
	for rule := range w.loose {
		pending[rule] = span{0, len(text)}
	}
	for rule, part := range pending {
		try(rule, "", part)
	}
	return leaks
}

// distinct removes overlapping leaks. It keeps the first, but prefers a specific rule to genericRule.
func (l *leakRules) distinct(leaks []leak) (out []leak) {
	slices.SortFunc(leaks, func(a, b leak) int { return cmp.Or(a.from-b.from, a.rule-b.rule) })
	for _, m := range leaks {
		if last := len(out) - 1; last < 0 || m.from >= out[last].to {
			out = append(out, m)
		} else if l.Rules[out[last].rule].ID == genericRule {
			out[last] = m
		}
	}
	return out
}

// acceptLeak reports whether a gitleaks match counts as a secret. References, placeholders, paths, digests and the IDs
// of OAuth clients do not.
// The before argument is the part of the match that precedes the secret.
func acceptLeak(id, before, secret string) bool {
	switch {
	case isReference(secret), isPlaceholder(secret), IsClientID(id):
		return false
	case id == "curl-auth-user":
		return checkUser(secret) == literal
	case id == "curl-auth-header":
		return !isTextReference(secret)
	case id != genericRule:
		return true
	case classify(secret) != literal, digestForm().MatchString(secret):
		return false
	}
	// The generic rule matches most chart keys and API versions, so confirm the match with this package's name rules.
	before = strings.TrimRight(before, " \t\r\n\"'`=:>|?,")
	name := before[len(strings.TrimRight(before, nameBytes)):]
	if tierOf(name) != plain {
		return checkText(name, secret) == literal
	}
	isPublic := isMetadataKey(name) || IsClientID(name)
	return !isPublic && isRandom(secret, minGeneric) && !isGeneratedID(secret)
}

// mayBeGeneric reports whether text has a long word with a digit. If not, genericRule, the slowest rule, is skipped.
func mayBeGeneric(text string) bool {
	run, hasDigit := 0, false
	for i := 0; i < len(text) && (!hasDigit || run < minGeneric); i++ {
		run, hasDigit = run+1, hasDigit || isDigit(text[i])
		if !isAlnum(text[i]) && !startsWithAny(text[i:], "_.-=+/") {
			run, hasDigit = 0, false
		}
	}
	return hasDigit && run >= minGeneric
}
