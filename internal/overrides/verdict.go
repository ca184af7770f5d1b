package overrides

import (
	"cmp"
	"context"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/assess"
	"github.com/kubectl-apl/kubectl-apl/internal/assess/blame"
	"github.com/kubectl-apl/kubectl-apl/internal/helm/gate"
	"github.com/kubectl-apl/kubectl-apl/internal/kube/apicheck"
	"github.com/kubectl-apl/kubectl-apl/internal/kube/dryrun"
	"github.com/kubectl-apl/kubectl-apl/internal/overrides/state"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/result"
	"github.com/kubectl-apl/kubectl-apl/internal/text/phrase"
	"github.com/kubectl-apl/kubectl-apl/pkg/config"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/inventory"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
	"github.com/kubectl-apl/kubectl-apl/pkg/origin"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

const ruleRender = "values-render"

// validEdit is an edit whose objects are still to be judged.
type validEdit struct {
	app    inventory.App
	before *values.Document
	// set holds the keys that the edit writes to the custom file.
	set []values.Path
	// findings counts the findings of the checks, which come first in a report. Those after them only describe the edit.
	findings int
}

// judge refuses the edit if its effect is certain to fail a sync. An app is only rendered again to find the key behind a
// problem, or if the effect does not cover it. With earlier commits in the effect, only that search can tell whether the
// edit is the cause.
func (e *Edits) judge(ctx context.Context, hasEarlierCommits, allowImmutable bool) {
	for _, a := range e.Apps {
		a.of.allowsImmutable = allowImmutable
		entry := e.entryOf(a)
		switch {
		case a.of.valid == nil, !a.files.changeValues():
		case a.isForUpgrade, entry == nil && e.Effect.Uncertain(), entry != nil && hasProblem(*entry):
			a.search(ctx)
		case entry != nil:
			a.Change.Objects = entry.Judged.Report()
		}
	}
	isForUpgrade := slices.ContainsFunc(e.Apps, func(a *EditResult) bool { return a.isForUpgrade })
	if !e.Refused() && !hasEarlierCommits && !isForUpgrade {
		e.refuseFailures()
	}
	if e.Refused() {
		e.Effect = nil
		return
	}
	for _, a := range e.Apps {
		if a.of.valid != nil && !a.isForUpgrade && !e.Effect.Uncertain() {
			entry := e.entryOf(a)
			a.warnOfIdle(ctx, entry != nil && len(entry.Objects) > 0 && !hasEarlierCommits)
		}
	}
}

// warnOfIdle warns of each edited key that reaches no object. The only key of an edit that changes objects needs no trial.
func (a *EditResult) warnOfIdle(ctx context.Context, changesObjects bool) {
	s := a.of
	var keys []values.Path
	for _, key := range s.valid.set {
		isUnread := slices.ContainsFunc(a.Unknown, func(k origin.Key) bool { return key.HasPrefix(k.At) })
		if value, isSet := values.Lookup(s.valid.app.Custom.Values, key); isSet && !isUnread {
			for _, leaf := range values.Leaves(value, key) {
				keys = append(keys, leaf.Path)
			}
		}
	}
	if len(keys) == 0 || len(keys) == 1 && changesObjects {
		return
	}
	for _, idle := range s.release(s.valid.app).Idle(ctx, keys) {
		why, next := idle.Explain(s.detector)
		a.add([]finding.Finding{s.findingAt(idle.Key, state.RuleIdle, finding.Warning, why, next)})
	}
}

// entryOf returns the effect on an edited app, or nil.
func (e *Edits) entryOf(a *EditResult) *result.App {
	i := slices.IndexFunc(e.Effect.Apps, func(entry result.App) bool { return entry.Name == a.App || entry.Application == a.files.App.Name() })
	if i < 0 {
		return nil
	}
	return &e.Effect.Apps[i]
}

// hasProblem reports whether an app is not compared, or the API server has something against an object.
func hasProblem(entry result.App) bool {
	isAnswer := func(f finding.Finding) bool { return f.Rule == dryrun.RuleDropped || f.Rule == dryrun.RuleSuspect }
	alone := result.Report{Apps: []result.App{entry}}
	return entry.Reason != "" || alone.MayFailSync() || slices.ContainsFunc(entry.Findings, isAnswer)
}

// search adds the problems that the edit gives to the app's objects, each at its key.
func (a *EditResult) search(ctx context.Context) {
	s := a.of
	var server dryrun.Server = &apicheck.Server{}
	if s.allowsImmutable {
		server = recreatingServer{server}
	}
	checker := s.repo.Checker(s.request.Cluster.Server(server, true))
	checker.OnlyChanged = true
	found, objects := s.rules.Edit(ctx, gate.Gate(checker), s.chart, s.valid.app, s.valid.before)
	a.Change.Objects = objects.Report()
	a.add(withoutNotes(found))
}

// recreatingServer judges each object as one that is created again.
type recreatingServer struct{ dryrun.Server }

// DryRun implements dryrun.Server.
func (s recreatingServer) DryRun(ctx context.Context, request dryrun.Request) dryrun.Result {
	request.Before = nil
	return s.Server.DryRun(ctx, request)
}

// add adds findings about the objects. An error refuses the edit.
func (a *EditResult) add(found []finding.Finding) {
	s := a.of
	s.hide(found)
	a.Change.Findings = slices.Insert(a.Change.Findings, s.valid.findings, found...)
	s.valid.findings += len(found)
	if finding.HasError(found) {
		a.Change.Findings = a.Change.Findings[:s.valid.findings]
		a.Change.Refused = true
		a.Changes = false
		a.NewSecrets = nil
	}
}

// refuseFailures refuses what only the effect shows, such as an object that another app applies too. A failure of an app
// that is not edited counts against the first that is.
func (e *Edits) refuseFailures() {
	judged := slices.DeleteFunc(slices.Clone(e.Apps), func(a *EditResult) bool { return a.of.valid == nil })
	if len(judged) == 0 {
		return
	}
	for i, entry := range e.Effect.Apps {
		own := slices.IndexFunc(judged, func(a *EditResult) bool { return e.entryOf(a) == &e.Effect.Apps[i] })
		a := judged[max(own, 0)]
		a.add(slices.Concat(a.of.failedRender(entry), a.of.refusals(entry)))
	}
}

// failedRender returns the errors of an app that renders only without the edit. It returns none if the cause can be an API
// that the cluster has, and the effect was rendered without.
func (s *AppValues) failedRender(entry result.App) (found []finding.Finding) {
	mayLackAPI := len(s.request.Cluster.APIVersions) == 0 && len(s.chart.APIVersions()) > 0
	isNew := entry.Result == result.Failed && !entry.FailsInBase
	if !isNew || mayLackAPI || s.isLowered(ruleRender) {
		return nil
	}
	for _, f := range entry.Findings {
		if f.Severity == finding.Error {
			f.Rule = ruleRender
			f.Next = cmp.Or(f.Next, "correct the edit: Argo CD cannot sync the app")
			found = append(found, f)
		}
	}
	return found
}

// refusals returns an error for each refusal that is certain.
func (s *AppValues) refusals(entry result.App) (found []finding.Finding) {
	if s.isLowered(blame.RuleRefused) || s.isLowered(blame.RuleDropped) {
		return nil
	}
	add := func(subject string, risks []assess.Risk) {
		for _, r := range risks {
			if !r.FailsSync() || (r.Kind == assess.Immutable && s.allowsImmutable) {
				continue
			}
			found = append(found, finding.Finding{
				Rule: blame.RuleRefused, Severity: finding.Error, App: entry.Name, File: layout.CustomFile(s.App.ID),
				Message: phrase.Join(": ", "the sync fails on "+subject, r.Detail, r.Reason), Next: cmp.Or(r.Next, "correct the edit"),
			})
		}
	}
	add("the Application", entry.Risks)
	for _, o := range entry.Objects {
		add(o.Kind+" "+o.Name, o.Risks)
	}
	return found
}

// isLowered reports whether .apl.yaml makes a rule less than an error. A push then asks in place of the refusal.
func (s *AppValues) isLowered(rule string) bool {
	return slices.ContainsFunc(s.config.Rules, func(r config.Rule) bool { return r.Rule == rule && r.Severity != finding.Error })
}

// hide masks the values that reach a Secret in findings.
func (s *AppValues) hide(found []finding.Finding) {
	for i := range found {
		f := &found[i]
		f.Path = s.hidden.Hide(f.Path)
		f.Message = s.hidden.Hide(f.Message)
		f.Next = s.hidden.Hide(f.Next)
	}
}

// warnIfWaiting advises on a refused --unset, which the chart that the app waits for may take.
func (a *EditResult) warnIfWaiting(request EditRequest) {
	s := a.of
	if !a.Change.Refused || a.isForUpgrade || len(request.Unset) == 0 {
		return
	}
	if awaited := s.awaitedVersion(); awaited != "" {
		s.deps.Warn("%s waits for %s, but was checked at %s; --rename OLD=NEW checks the new chart", s.App.ID, awaited, s.source.TargetRevision)
	}
}
