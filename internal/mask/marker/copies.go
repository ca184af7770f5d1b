package marker

import (
	"context"
	"fmt"
	"regexp"
	"strings"
)

// fewCopies is the number of values up to which a search by halves is as fast as one more render.
const fewCopies = 2

// splitCopies returns the values that the chart copies into a Secret as they are, and the others. A list that goes through
// toYaml has many of those. One render finds them all, where a search by halves takes three for each.
func (s *search) splitCopies(ctx context.Context, candidates []Value) (copies, others []Value) {
	data := &searchedText{}
	data.WriteString(strings.Join(s.data, "\n"))
	var likely []Value
	for _, v := range candidates {
		if text, isText := v.Content.(string); isText && !v.IsKey && data.contains(text) {
			likely = append(likely, v)
		} else {
			others = append(others, v)
		}
	}
	copies, unproven := s.proveCopies(ctx, likely)
	if len(copies) == 0 {
		return nil, candidates
	}
	return copies, append(others, unproven...)
}

// tag matches the suffix that proveCopies gives to a value.
var tag = regexp.MustCompile(`zq\d+qz`)

// proveCopies gives each text a suffix of its own, and returns those whose suffix arrives in a Secret, and the rest.
func (s *search) proveCopies(ctx context.Context, texts []Value) (copies, unproven []Value) {
	if len(texts) <= fewCopies {
		return nil, texts
	}
	tagOf := func(i int) string { return fmt.Sprintf("zq%dqz", i) }
	markers := make([]marked, len(texts))
	for i, v := range texts {
		markers[i] = marked{v, v.Text() + tagOf(i)}
	}
	data, _ := s.dataWith(ctx, markers...) // If the chart rejects a suffix, none arrives.
	arrived := map[string]bool{}
	for _, found := range tag.FindAllString(strings.Join(data, "\n"), -1) {
		arrived[found] = true
	}
	for i, v := range texts {
		if arrived[tagOf(i)] {
			copies = append(copies, v)
		} else {
			unproven = append(unproven, v)
		}
	}
	return copies, unproven
}
