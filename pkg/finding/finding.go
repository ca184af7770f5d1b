// Package finding defines the results of checks, and the report that holds them.
package finding

import (
	"cmp"
	"crypto/sha256"
	"slices"
	"strings"
)

// Severity is how serious a finding is.
type Severity string

// The severities, from least to most serious.
const (
	Info    Severity = "info"
	Warning Severity = "warning"
	Error   Severity = "error"
)

// Finding is one result of a check. Message and Next never contain a secret's value. File is relative to the root of
// the values repo, or names another input. Line and Column start at 1; 0 means unknown. Path is a location in the
// values or object, in the format of values.Path.
type Finding struct {
	Rule     string   `json:"rule"`
	Severity Severity `json:"severity"`
	App      string   `json:"app,omitempty"`
	File     string   `json:"file,omitempty"`
	Line     int      `json:"line,omitempty"`
	Column   int      `json:"column,omitempty"`
	Path     string   `json:"path,omitempty"`
	Message  string   `json:"message"`
	Next     Advice   `json:"next,omitempty"`
	// Identity is a digest of the object and the field that the finding is about, or zero. It tells old findings from new ones.
	Identity [sha256.Size]byte `json:"-"`
	// OtherFile is the file that File conflicts with, as when both define one object, or "".
	OtherFile string `json:"-"`
	// Lost names the object whose data a change deletes, as --accept-data-loss takes it. It is "" for any other finding.
	Lost string `json:"-"`
	// Remark is the end of Message that compares the finding with the base of a change, or "". See WithRemark.
	Remark string `json:"-"`
	// Secret is zero unless the finding is about a secret.
	Secret Secret `json:"-"`
	// Chart is zero unless the finding says that a check lacks a chart.
	Chart MissingChart `json:"-"`
}

// MissingChart tells why a chart is missing, so that each program can give its own advice.
type MissingChart int

const (
	// ChartUnavailable means that the chart is not on this machine. The command has not downloaded it, or has failed to.
	ChartUnavailable MissingChart = iota + 1
	// ChartUnreachable means that the chart's host does not answer.
	ChartUnreachable
)

// WithRemark returns the finding with a remark in parentheses at the end of its message, in place of an earlier one. The empty
// remark only removes that.
func (f Finding) WithRemark(remark string) Finding {
	f.Message = strings.TrimSuffix(f.Message, f.Remark)
	f.Remark = ""
	if remark != "" {
		f.Remark = " (" + remark + ")"
	}
	f.Message += f.Remark
	return f
}

// Secret holds the facts of a finding about a secret.
type Secret struct {
	// Rule is the detector's rule, such as secret-named-key, if the finding has a more general one, such as values-secret.
	Rule string
	// InComment is true if the secret is in a YAML comment.
	InComment bool
	// IsAccepted is true for the note that an exception in .apl.yaml lets the secret into git.
	IsAccepted bool
}

// HasError reports whether any finding has severity Error.
func HasError(list []Finding) bool {
	return slices.ContainsFunc(list, func(f Finding) bool { return f.Severity == Error })
}

// Compare orders findings by app, file, line, column, path, rule and message.
func Compare(a, b Finding) int {
	return cmp.Or(
		cmp.Compare(a.App, b.App),
		cmp.Compare(a.File, b.File),
		cmp.Compare(a.Line, b.Line),
		cmp.Compare(a.Column, b.Column),
		cmp.Compare(a.Path, b.Path),
		cmp.Compare(a.Rule, b.Rule),
		cmp.Compare(a.Message, b.Message),
	)
}
