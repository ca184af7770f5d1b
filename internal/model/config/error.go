package config

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// Problem is one error in the file, with a next step. Line and Column count from 1; 0 means unknown.
type Problem struct {
	Line    int
	Column  int
	Message string
	Next    finding.Advice
}

// Error is returned for an invalid file. It holds all problems, sorted by position.
type Error struct {
	Name     string // the file, as given to Parse
	Problems []Problem
}

// Error returns one line for each problem: "file:line:column: message; next step".
func (e *Error) Error() string {
	var b strings.Builder
	for i, p := range e.Problems {
		if i > 0 {
			b.WriteByte('\n')
		}
		b.WriteString(e.Name)
		if p.Line > 0 {
			fmt.Fprintf(&b, ":%d", p.Line)
		}
		if p.Line > 0 && p.Column > 0 {
			fmt.Fprintf(&b, ":%d", p.Column)
		}
		fmt.Fprintf(&b, ": %s; %s", p.Message, p.Next)
	}
	return b.String()
}

func newError(name string, problems []Problem) *Error {
	slices.SortStableFunc(problems, func(a, b Problem) int {
		return cmp.Or(cmp.Compare(a.Line, b.Line), cmp.Compare(a.Column, b.Column))
	})
	return &Error{Name: name, Problems: slices.Compact(problems)} // a YAML alias repeats its anchor's problems
}

// Advice implements finding.Adviser.
func (e *Error) Advice() (advice finding.Advice) {
	for _, p := range e.Problems {
		advice += p.Next
	}
	return advice
}
