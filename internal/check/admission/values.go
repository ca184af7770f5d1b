package admission

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/check"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/submission"
	"github.com/kubectl-apl/kubectl-apl/internal/render/catalog"
	"github.com/kubectl-apl/kubectl-apl/internal/render/chart"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// maxText is the size limit of custom values in bytes, which is the capacity of a ConfigMap.
const maxText = 1 << 20

// Values validates custom values as kubectl apl validate does: it parses them as Helm would, scans them for secrets and
// checks them against the chart's schema. The verdict lists every violation with its line. That includes schema
// violations that the custom values did not cause, because Helm would still refuse to install. The fields of Judge
// say what happens if the schema check cannot run.
func (j *Judge) Values(ctx context.Context, v Values) Verdict {
	v.Name = cmp.Or(v.Name, submission.Key)
	if v.Catalog == nil {
		v.Catalog = &catalog.Catalog{}
	}
	r := &valuesReview{judge: j, Values: v}
	config := *v.Catalog.Config()
	if reason, excluded := config.Excluded(v.App); excluded {
		r.deny(submission.Rule, layout.ConfigFile+" excludes this app: "+reason, "change its values at their source")
		return r.verdict
	}
	if len(v.Text) > maxText {
		r.deny(check.RuleParse, fmt.Sprintf("the values are larger than %d KiB", maxText>>10), "shorten them to fit a ConfigMap")
		return r.verdict
	}
	source, loaded, known := r.chart()
	if known {
		config.Helm = loaded.Helm()
	}
	config.Helm = cmp.Or(j.Helm, config.Helm)
	// Limit the secret scan, because crafted text could keep the webhook busy. Real values stay far below the limit.
	limited := check.NewCustom(&config, j.Detector.Limited(1<<20+2*len(v.Text)), j.Schemas)
	doc, found := limited.Text(v.App, v.Name, []byte(v.Text))
	for _, f := range found {
		if isRenamedKey(doc, f) {
			r.verdict.Warnings = append(r.verdict.Warnings, f)
			continue
		}
		r.classify([]finding.Finding{f})
	}
	if known && doc != nil {
		loaded, _ = loaded.For(config.Helm) // cannot fail: a published chart has no files to load
		managed, _ := v.Catalog.Managed(v.App)
		ctx, cancel := context.WithTimeout(ctx, cmp.Or(j.Budget, DefaultBudget))
		defer cancel()
		r.classify(check.NewCustom(&config, j.Detector, j.Schemas).Chart(ctx, v.Application, source, loaded, v.App, managed, doc))
	}
	slices.SortFunc(r.verdict.Denied, finding.Compare)
	slices.SortFunc(r.verdict.Warnings, finding.Compare)
	return r.verdict
}

// Unjudged reports whether the values were allowed without a full schema check: their exact chart is not published, or
// its schema could not be evaluated.
func (v Verdict) Unjudged() bool {
	return len(v.Denied) == 0 && slices.ContainsFunc(v.Warnings, func(f finding.Finding) bool {
		return f.Rule == check.RuleChart || f.Rule == check.RuleSchemaUnusable
	})
}

type valuesReview struct {
	Values

	judge   *Judge
	verdict Verdict
}

func (r *valuesReview) finding(rule, message string, next finding.Advice) finding.Finding {
	return finding.Finding{Rule: rule, Severity: finding.Error, App: r.App.String(), File: r.Name, Message: message, Next: next}
}

func (r *valuesReview) deny(rule, message string, next finding.Advice) {
	r.verdict.Denied = append(r.verdict.Denied, r.finding(rule, message, next))
}

func (r *valuesReview) warn(rule, message string, next finding.Advice) {
	r.verdict.Warnings = append(r.verdict.Warnings, nonBlocking(r.finding(rule, message, next)))
}

// reportNoChart reports that there is no chart to validate the values against.
func (r *valuesReview) reportNoChart(cause string, next finding.Advice) {
	message := "cannot validate the values: " + cause
	if r.judge.CallerRenders {
		r.warn(check.RuleChart, message, next)
		return
	}
	r.deny(check.RuleChart, message, next)
}

// isRenamedKey reports whether f warns about a key that Helm reads under another name. Helm reads the chart's default
// values the same way, so such a key can be correct.
func isRenamedKey(doc *values.Document, f finding.Finding) bool {
	return doc != nil && slices.ContainsFunc(doc.Renamed, func(w values.Warning) bool {
		return w.Line == f.Line && w.Column == f.Column && w.Message == f.Message
	})
}

// classify adds each finding to the verdict as a denial or a warning. It drops infos.
func (r *valuesReview) classify(list []finding.Finding) {
	for _, f := range list {
		denied := f.Severity == finding.Error && f.File == r.Name
		switch f.Rule {
		case check.RuleParse: // deny warnings too: Helm would misread the values
			denied, f.Severity = true, finding.Error
		case check.RuleSchema: // Helm refuses to install, whichever file causes the violation
			denied = f.Severity == finding.Error
		case check.RuleSchemaUnusable:
			denied = f.Severity == finding.Error && r.judge.Unevaluable == PolicyDeny
		case check.RuleSchemaMissing:
			f.Severity = finding.Warning
		}
		switch {
		case denied:
			r.verdict.Denied = append(r.verdict.Denied, f)
		case f.Severity != finding.Info:
			r.verdict.Warnings = append(r.verdict.Warnings, nonBlocking(f))
		}
	}
}

// chart looks up the Application's chart in the catalog, falling back to the closest published version. It adds a
// finding if the Application is missing, invalid or unmigrated, or if the exact chart is not published.
func (r *valuesReview) chart() (source argocd.Source, loaded *chart.Chart, ok bool) {
	publish := "ask a platform admin to run " + finding.Command("kubectl apl schema publish").ForOthers()
	if r.Application == nil {
		r.reportNoChart("Application not found", "create the app first")
		return source, nil, false
	}
	source, err := r.Application.ChartSource()
	if err != nil {
		r.reportNoChart(err.Error(), "fix the Application")
		return source, nil, false
	}
	if _, moved := r.Application.InNewForm(); !moved {
		r.warn(submission.Rule, fmt.Sprintf("Application %s is not migrated, so the values have no effect yet", r.Application.Name()),
			"run "+finding.Command("kubectl apl migrate", r.App.String()))
	}
	at := chart.Source{RepoURL: source.RepoURL, Path: source.Path, Chart: source.Chart, Revision: source.TargetRevision}
	found, there := r.Catalog.Chart(at)
	switch {
	case !there:
		r.reportNoChart(fmt.Sprintf("no schema published for %s", at), publish)
		return source, nil, false
	case found.Exact:
	case r.judge.UnknownChart == PolicyDeny:
		r.deny(check.RuleChart, fmt.Sprintf("no schema published for %s, and the exact version is required", at), publish)
		return source, nil, false
	default:
		near := at
		near.RepoURL, near.Revision = found.Repo, found.Revision
		r.warn(check.RuleChart, fmt.Sprintf("no schema published for %s; validated against the closest version, %s", at, near), publish)
	}
	return source, found.Chart, true
}
