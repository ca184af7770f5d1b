package finding

import (
	"cmp"
	"slices"
	"strconv"
	"strings"
)

// The apiVersion and kind in the JSON of a Report.
const (
	APIVersion = "kubectl-apl/v1"
	ReportKind = "ValidationReport"
)

// Unit is something that was checked: a file, an app, or a file of an app. A field that does not apply is empty.
type Unit struct {
	App  string
	File string
}

// Run describes the run that produced a report. It is not part of the report's JSON; the other formats use it.
type Run struct {
	// Version is the version of kubectl apl.
	Version string
	// Rules lists every rule that ran, with or without findings.
	Rules []Rule
	// Checked lists every unit that was checked, with or without findings.
	Checked []Unit
	// FailOn selects the findings that fail the run. It defaults to FailOnError.
	FailOn FailOn
}

// Report is the result of a run of checks.
//
// docs/schema/validation-report.schema.json describes its JSON.
type Report struct {
	// APIVersion is always `kubectl-apl/v1`.
	APIVersion string `json:"apiVersion"`
	// Kind is always `ValidationReport`.
	Kind string `json:"kind"`
	// Findings lists the problems and notes that the checks have found.
	Findings []Finding `json:"findings"`
	// Summary counts the findings, and the apps and files that were checked.
	Summary Summary `json:"summary"`
	Run     Run     `json:"-"`
}

// Summary counts the findings, and the apps and files that were checked.
type Summary struct {
	// Errors is the number of findings with the severity `error`.
	Errors int `json:"errors"`
	// Warnings is the number of findings with the severity `warning`.
	Warnings int `json:"warnings"`
	// Infos is the number of findings with the severity `info`.
	Infos int `json:"infos"`
	// Apps is the number of apps that were checked.
	Apps int `json:"apps"`
	// Files is the number of files that were checked.
	Files int `json:"files"`
	// Rendered is the number of apps whose chart was run, including the apps that failed to render.
	Rendered int `json:"rendered,omitempty"`
	// Objects counts the validated objects. It is omitted if no object was rendered or read from a manifest.
	Objects *Objects `json:"objects,omitempty"`
}

// Objects counts Kubernetes objects by whether the plugin could validate them as an API server does.
type Objects struct {
	// Checked is the number of objects that were validated.
	Checked int `json:"checked"`
	// Unchecked counts the objects that were not fully validated. Each key is a reason, and its value is a number of objects.
	Unchecked map[string]int `json:"unchecked,omitempty"`
}

// NewReport returns a report with the findings sorted by Compare, deduplicated and counted. It counts the apps and
// files in run.Checked. It does not modify its arguments.
func NewReport(run Run, findings []Finding) *Report {
	list := slices.Clone(findings)
	slices.SortFunc(list, func(a, b Finding) int {
		return cmp.Or(Compare(a, b), cmp.Compare(a.Severity, b.Severity), cmp.Compare(a.Next, b.Next))
	})
	for i := range list {
		list[i].Identity = Finding{}.Identity // A reader cannot see it, so it must not keep two copies apart.
	}
	r := &Report{APIVersion: APIVersion, Kind: ReportKind, Findings: slices.Compact(list), Run: run}
	if r.Findings == nil {
		r.Findings = []Finding{} // so that the JSON has [] and not null
	}
	for _, f := range r.Findings {
		switch f.Severity {
		case Info:
			r.Summary.Infos++
		case Warning:
			r.Summary.Warnings++
		default:
			r.Summary.Errors++
		}
	}
	r.Summary.Apps = distinct(run.Checked, func(u Unit) string { return u.App })
	r.Summary.Files = distinct(run.Checked, func(u Unit) string { return u.File })
	return r
}

func distinct(units []Unit, name func(Unit) string) int {
	seen := map[string]bool{}
	for _, u := range units {
		if n := name(u); n != "" {
			seen[n] = true
		}
	}
	return len(seen)
}

// String returns a summary such as "2 errors, 1 warning and 41 notes in 43 apps and 221 files".
func (s Summary) String() string {
	if s == (Summary{}) {
		return "Nothing to check"
	}
	found := "No findings"
	switch list := s.found(); len(list) {
	case 0:
	case 1:
		found = list[0]
	default:
		found = strings.Join(list[:len(list)-1], ", ") + " and " + list[len(list)-1]
	}
	switch {
	case s.Apps == 0 && s.Files == 0:
		return found
	case s.Apps == 0:
		return found + " in " + Count(s.Files, "file")
	case s.Files == 0:
		return found + " in " + Count(s.Apps, "app")
	}
	return found + " in " + Count(s.Apps, "app") + " and " + Count(s.Files, "file")
}

func (s Summary) found() (list []string) {
	for _, c := range []struct {
		n    int
		word string
	}{{s.Errors, "error"}, {s.Warnings, "warning"}, {s.Infos, "note"}} {
		if c.n > 0 {
			list = append(list, Count(c.n, c.word))
		}
	}
	return list
}

// Count returns the number followed by the word, in the plural if needed: "1 app", "2 apps".
func Count(n int, word string) string {
	if n == 1 {
		return "1 " + word
	}
	return strconv.Itoa(n) + " " + word + "s"
}
