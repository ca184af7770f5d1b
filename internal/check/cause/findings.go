package cause

import (
	"fmt"
	"slices"
	"strings"
	"sync"

	"github.com/kubectl-apl/kubectl-apl/internal/kube/dryrun"
	"github.com/kubectl-apl/kubectl-apl/internal/mask"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/model/secret"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// The rules of Result.Findings.
const (
	// RuleRefused is an error: the custom values make the API server refuse an object or its update.
	RuleRefused = "values-refused"
	// RuleDropped means that the custom values give an object a field that the API server does not know. It is an error
	// with server-side apply, and otherwise a warning.
	RuleDropped = "values-dropped"
	// RuleChart is a note: the chart and the managed values have either problem by themselves.
	RuleChart = "chart-refused"
)

const (
	maxFindings = 100   // It applies to each rule.
	maxText     = 1_000 // It limits the bytes of a name or path.
)

// Findings describes some of the result's problems, with secrets masked. One cause makes one finding, however many
// objects it hits. Rule and severity follow Problem.Custom and Problem.Type, not Problem.New, so pass only the problems
// that matter. The caller sets App, and the position of a finding of RuleChart, which has no File.
func (r Result) Findings(problems []Problem, detector *secret.Detector) []finding.Finding {
	if len(problems) == 0 {
		return nil
	}
	m := r.masker(detector)
	var out []finding.Finding
	count := map[string]int{}
	for _, group := range byCause(problems) {
		f := r.finding(group, m)
		count[f.Rule]++
		if count[f.Rule] == maxFindings+1 {
			f = finding.Finding{Rule: f.Rule, Severity: f.Severity, File: f.File, Message: "more problems are not listed",
				Next: "fix those listed and run again"}
		}
		if count[f.Rule] <= maxFindings+1 {
			out = append(out, f)
		}
	}
	return out
}

// Risks returns a warning for each risk of a change that is no notice, and the warnings that the change will not reach the
// pods. Secrets are masked. The refusals are among the Problems, which have their causes.
func (r Result) Risks(detector *secret.Detector) (found []finding.Finding) {
	m := sync.OnceValue(func() *mask.Masker { return r.masker(detector) })
	for _, o := range r.Objects {
		for _, risk := range o.Risks {
			if risk.Kind.IsNotice() || risk.Kind.IsRefusal() {
				continue
			}
			id := o.ID
			id.Name = maskedName(m(), id.Name)
			risk.Detail = m().Hide(risk.Detail)
			risk.Reason = m().Hide(risk.Reason)
			found = append(found, risk.Finding(id))
		}
	}
	for _, note := range r.Notes {
		if note.Severity != finding.Info {
			note.Message = m().Hide(note.Message)
			found = append(found, note.Finding)
		}
	}
	return found
}

// Immutable lists each field that the API server refuses to update, with its object and the reason. Secrets are masked.
func (r Result) Immutable(detector *secret.Detector) []string {
	updates := slices.DeleteFunc(slices.Clone(r.Problems), func(p Problem) bool { return p.Type != dryrun.Immutable })
	if len(updates) == 0 {
		return nil
	}
	m := r.masker(detector)
	var out []string
	for _, p := range updates {
		id := p.written
		id.Name = maskedName(m, id.Name)
		field := strings.TrimSpace(m.Hide(id.String()) + " " + phrase.Cut(m.PathText(p.At), maxText))
		out = append(out, field+": "+m.Hide(p.Message))
	}
	return out
}

// byCause groups the problems that have the same reason, and the same key or else the same field.
func byCause(problems []Problem) (groups [][]Problem) {
	at := map[string]int{}
	for _, p := range problems {
		place := p.Key.String()
		if p.Key == nil {
			place = p.Object.Kind + p.At.String()
		}
		cause := fmt.Sprintln(p.Custom, p.Type, p.Message, place)
		if _, known := at[cause]; !known {
			at[cause] = len(groups)
			groups = append(groups, nil)
		}
		groups[at[cause]] = append(groups[at[cause]], p)
	}
	return groups
}

// Objects returns the object of each problem.
func Objects(problems []Problem) (ids []manifest.ID) {
	for _, p := range problems {
		ids = append(ids, p.Object)
	}
	return ids
}

func (r Result) finding(group []Problem, m *mask.Masker) finding.Finding {
	p := group[0]
	f := finding.Finding{Rule: RuleRefused, Severity: finding.Error, Message: message(group, m), Next: p.Next.Map(m.Hide)}
	advice := "correct the value; until you do, Argo CD cannot sync the app"
	switch {
	case !p.Custom:
		f.Rule = RuleChart
		f.Severity = finding.Info
		advice = "the custom file is not the cause; override the value there, or tell the chart's maintainers"
	case p.isUnknownField:
		f.Rule = RuleDropped
		if !p.Refuses() {
			f.Severity = finding.Warning
		}
		advice = "check the field's name and indentation"
	case !p.Refuses():
		f.Rule = dryrun.RuleOfSuspect(p.Problem)
		if !p.CannotBeMeant || !p.isEdited {
			f.Severity = finding.Warning
		}
		advice = "check the live object before you push"
	case p.Type == dryrun.Immutable:
		advice = "keep the old value, or " + dryrun.Recreate(Objects(group)...)
	case p.Key != nil, p.InManifest.File != "":
	case p.isUncovered:
		advice = "correct the edit: Argo CD cannot sync the app"
	default:
		advice = "correct the custom values: the object is accepted without them"
	}
	if f.Next == "" {
		f.Next = finding.Prose(advice)
	}
	f.File, f.Line, f.Column = p.InManifest.File, p.InManifest.Line, p.InManifest.Column
	if p.Custom && r.App.Custom != nil {
		f.File = r.App.Custom.Name
		if p.Key != nil {
			f.Path = phrase.Cut(m.PathText(p.Key), maxText)
			f.Line, f.Column = r.App.Custom.Position(p.Key)
		}
	}
	return f
}

// message names the first object of a group, its field, and the API server's reason.
func message(group []Problem, m *mask.Masker) string {
	p := group[0]
	subject := maskedName(m, p.Object.Kind)
	switch {
	case p.Object.Kind == "":
		return "Argo CD refuses the output of " + p.Source + ": " + p.Message
	case p.At.String() == "metadata.name": // The name is the value at fault, and values are never shown.
		subject += " of " + p.Source
	default:
		subject = phrase.Named(subject, maskedName(m, p.Object.Name))
	}
	objects := map[manifest.ID]bool{}
	for _, other := range group {
		objects[other.Object] = true
	}
	if len(objects) > 1 {
		subject += fmt.Sprintf(" and %d more", len(objects)-1)
	}
	reason := m.Hide(p.Message)
	if len(p.At) > 0 {
		subject = "the field " + phrase.Cut(m.PathText(p.At), maxText) + " of " + subject
	}
	switch p.Type {
	case dryrun.Dropped:
		return "the API server drops " + subject + ": " + reason
	case dryrun.Suspect, dryrun.Conditional:
		return "check " + subject + ": " + phrase.Join(", ", reason, p.Condition)
	case dryrun.Immutable:
		return "the API server refuses to update " + subject + ": " + reason
	}
	return "the API server refuses " + subject + ": " + reason
}

// masker hides what looks like a secret, and the secrets of the app's values.
func (r Result) masker(detector *secret.Detector) *mask.Masker {
	m := mask.New(detector)
	m.AddTexts(detector.Texts(r.App.Values, r.App.Below))
	return m
}

func maskedName(m *mask.Masker, name string) string {
	return phrase.Cut(m.Path(values.Path{{Key: name}})[0].Key, maxText)
}
