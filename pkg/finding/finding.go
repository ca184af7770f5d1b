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

// Finding is a problem or a note that a check has found. A finding never contains the value of a secret.
type Finding struct {
	// Rule is the id of the rule. `kubectl apl explain RULE` describes the rule.
	Rule string `json:"rule"`
	// Severity says how serious the finding is.
	Severity Severity `json:"severity"`
	// App is the name of the app that the finding is about.
	App string `json:"app,omitempty"`
	// File is the path of the file, relative to the root of the repository, or the name of another input.
	File string `json:"file,omitempty"`
	// Line is the line in the file, counted from 1. It is omitted if the line is unknown.
	Line int `json:"line,omitempty"`
	// Column is the column in the line, counted from 1. It is omitted if the column is unknown.
	Column int `json:"column,omitempty"`
	// Path is the key of the value or the field of the object that the finding is about.
	//
	// It has the format of values.Path.
	Path string `json:"path,omitempty"`
	// Message describes the problem.
	Message string `json:"message"`
	// Next is advice on what to do next.
	Next Advice `json:"next,omitempty"`
	// Identity is a digest of the object and the field that the finding is about, or zero. It tells old findings from new ones.
	Identity [sha256.Size]byte `json:"-"`
	// OtherFile is the file that File conflicts with, as when both define one object, or "".
	OtherFile string `json:"-"`
	// NamesObject is true if Message is about a rendered object that it names. Path would then be misread before the message.
	NamesObject bool `json:"-"`
	// Lost names the object whose data a change deletes, as --accept-data-loss takes it. It is "" for any other finding.
	Lost string `json:"-"`
	// Remark is the end of Message that says when the finding applies, such as before a change too, or "". See WithRemark.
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

// AcceptedSecret returns the message about a secret that an exception with the given reason lets into git.
func AcceptedSecret(reason string) string {
	return `an exception in .apl.yaml allows this secret in git, with the reason "` + reason + `"`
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
