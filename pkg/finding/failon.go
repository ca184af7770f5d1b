package finding

import "slices"

// FailOn selects the findings that fail a run with exit code 1. An empty FailOn means FailOnError.
type FailOn string

// The values of --fail-on.
const (
	// FailOnError fails a run on errors. It is the default.
	FailOnError FailOn = "error"
	// FailOnWarning fails a run on errors and warnings.
	FailOnWarning FailOn = "warning"
	// FailOnNever never fails a run because of findings.
	FailOnNever FailOn = "never"
)

// FailOns lists the values of --fail-on, the default first.
func FailOns() []string {
	return []string{string(FailOnError), string(FailOnWarning), string(FailOnNever)}
}

// Fails reports whether any finding in the report fails the run.
func (r *Report) Fails(on FailOn) bool { return slices.ContainsFunc(r.Findings, on.Fails) }

// Fails reports whether f fails a run. An unknown severity counts as an error.
func (on FailOn) Fails(f Finding) bool {
	switch on {
	case FailOnNever:
		return false
	case FailOnWarning:
		return f.Severity != Info
	}
	return f.Severity != Info && f.Severity != Warning
}
