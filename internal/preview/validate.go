package preview

import (
	"context"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/assess"
	"github.com/kubectl-apl/kubectl-apl/internal/helm/gate"
	"github.com/kubectl-apl/kubectl-apl/internal/kube/dryrun"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/changeset"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/graph"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/result"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/source"
	"github.com/kubectl-apl/kubectl-apl/internal/text/phrase"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// The rules of Validate, beside those of the preview's own findings.
const (
	ruleUnavailable = "chart-missing"
	ruleUnchecked   = "app-unchecked"
	ruleAtRisk      = "app-at-risk"
)

// Selection limits Validate to some apps. The zero value selects all.
type Selection struct {
	// Paths holds files and folders of the repo. They select the apps that read them, beside the apps of Request.Apps.
	Paths []string
	// OnlyChanged leaves out the apps that have the same input in the base.
	OnlyChanged bool
	// MayLackCharts makes a chart or a repo that is not available a warning.
	MayLackCharts bool
}

// Validation is what Validate has found and checked.
type Validation struct {
	Findings []finding.Finding
	// Checked lacks the apps that could not be rendered here, which Unchecked counts.
	Checked   []finding.Unit
	Unchecked int
	Objects   gate.Counts
}

// Validate reports as findings what Run would say if each selected app of the work tree were new.
func Validate(ctx context.Context, repo *source.Repo, request Request, selection Selection) (*Validation, error) {
	request.LongNames = true
	request.KeysChecked = true // Without an earlier state, all keys are new, and shared files have keys for other charts.
	isSelected := map[string]bool{}
	request.isNew = func(p *graph.Pair) bool {
		isSelected[p.Name()] = selection.has(p, request.Apps)
		return isSelected[p.Name()]
	}
	report, err := Run(ctx, repo, request)
	if err != nil {
		return nil, err
	}
	v := &Validation{}
	for _, a := range report.Apps {
		// An app that is not selected has an entry if a selected one breaks it.
		if isSelected[a.Name] || a.Result != result.NotCompared {
			v.add(a, selection)
		}
	}
	return v, nil
}

// has reports whether a pair is selected. graph.Select has marked the pairs of the named apps.
func (s Selection) has(p *graph.Pair, names []string) bool {
	isChanged := !p.SameInput() || !p.SameSpec() || p.After.MayBeReached()
	if s.OnlyChanged && !isChanged {
		return false
	}
	if len(names)+len(s.Paths) == 0 {
		return true
	}
	isNamed := len(names) > 0 && p.Interest == graph.Selected
	return isNamed || readsAny(p.After, s.Paths)
}

// readsAny reports whether a node has its manifest or one of its inputs at, above or below one of some paths.
func readsAny(n *graph.Node, paths []string) bool {
	inputs := []string{n.File}
	for _, reader := range n.Readers() {
		inputs = append(inputs, reader.Paths...)
	}
	read, named := changeset.Paths{}, changeset.Paths{}
	read.Add(inputs...)
	named.Add(paths...)
	return slices.ContainsFunc(paths, read.Covers) || slices.ContainsFunc(inputs, named.Covers)
}

// add records the entry of one app. A finding without a place of its own gets that of the Application.
func (v *Validation) add(a result.App, selection Selection) {
	found := slices.Clone(a.Findings)
	for _, r := range a.Risks {
		found = append(found, findingsOf("the Application", r)...)
	}
	for _, o := range a.Objects {
		for _, r := range o.Risks {
			found = append(found, findingsOf(o.Kind+" "+o.Name, r)...)
		}
	}
	if a.Reason != "" {
		v.Unchecked++
	}
	switch {
	case a.Reason == "":
		v.Checked = append(v.Checked, finding.Unit{App: a.Name, File: a.File})
		v.Objects.Add(a.Judged)
	case a.Cause == result.CauseUnavailable && !selection.MayLackCharts:
		found = append(found, notChecked(a, ruleUnavailable, finding.Error))
	default:
		found = append(found, notChecked(a, ruleUnchecked, finding.Warning))
	}
	for _, f := range found {
		f.App = a.Name
		if f.File == "" {
			f.File, f.Line = a.File, a.Line
		}
		v.Findings = append(v.Findings, f)
	}
}

func notChecked(a result.App, rule string, severity finding.Severity) finding.Finding {
	cause, next, _ := strings.Cut(a.Reason, "; ")
	return finding.Finding{Rule: rule, Severity: severity, Message: "not checked: " + cause, Next: next}
}

// findingsOf returns the finding for a risk of a new object, or none if the risk is only that of a change.
func findingsOf(subject string, r assess.Risk) []finding.Finding {
	f := finding.Finding{Rule: ruleAtRisk, Severity: finding.Warning, Next: r.Next}
	f.Message = phrase.Join(": ", subject, r.Detail, r.Reason)
	if r.Condition != "" {
		f.Message += " (" + r.Condition + ")"
	}
	switch r.Kind {
	case assess.Refused, assess.Immutable:
		f.Rule = dryrun.RuleRefused
		if r.FailsSync() || r.Condition == result.IfDeployed {
			f.Severity = finding.Error
		}
	case assess.BrokenReference, assess.PodSecurity, assess.BreakingCRD:
	default:
		return nil
	}
	return []finding.Finding{f}
}
