package preview

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/check/syncrisk"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/changeset"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/graph"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/result"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/settingschange"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/source"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// platform is what apl-operator does about a change to a values repo.
type platform struct {
	*settingschange.Result
}

// followOperator runs before any app is read, because it lays the files that the operator would write over both sides.
func followOperator(ctx context.Context, repo *source.Repo, changed *changeset.Changes, core settingschange.Core) (*platform, error) {
	followed, err := settingschange.Follow(ctx, settingschange.Change{Base: repo.Base.Tree, Work: repo.Work.Tree, Paths: changed.Paths}, core)
	if err != nil {
		return nil, err
	}
	repo.Base.Tree = repo.Base.Tree.With(followed.Base.Files)
	repo.Work.Tree = repo.Work.Tree.With(followed.Work.Files)
	if followed.ValuesRepoURL != "" {
		repo.Alias(followed.ValuesRepoURL)
	}
	return &platform{followed}, nil
}

// actions returns what the graph needs to know of the operator.
func (p *platform) actions() graph.OperatorActions {
	actions := graph.OperatorActions{Before: p.Base.Applications, After: p.Work.Applications, Deletes: map[string]string{}, Inputs: map[string]bool{}}
	for _, d := range p.Deleted {
		actions.Deletes[d.ID.Name()] = d.Condition
	}
	for _, name := range p.Explained {
		actions.Inputs[name] = true
	}
	for _, file := range p.NotCompared {
		actions.Inputs[file.Path] = true
	}
	actions.Outputs = slices.Concat(slices.Sorted(maps.Keys(p.Base.Files)), slices.Sorted(maps.Keys(p.Work.Files)))
	return actions
}

// withoutInline drops the Applications of -f that helmfile gives. A recording of the cluster has the inline
// Applications too, but the same for both sides.
func (p *platform) withoutInline(outside map[string][]*argocd.Application) map[string][]*argocd.Application {
	kept := map[string][]*argocd.Application{}
	for file, apps := range outside {
		kept[file] = slices.DeleteFunc(slices.Clone(apps), func(a *argocd.Application) bool { return p.inline(a.Name()) != nil })
	}
	return kept
}

// inline returns the Application that helmfile gave for a release that is not in git, or nil.
func (p *platform) inline(name string) *argocd.Application {
	application, found := argocd.Find(slices.Concat(p.Work.Applications, p.Base.Applications), name)
	if !found {
		return nil
	}
	return application
}

// addTo adds what the operator does to a report that has all other entries.
func (p *platform) addTo(report *result.Report, pairs []*graph.Pair) {
	for i := range report.Apps {
		p.explain(&report.Apps[i])
		p.qualifyRisks(&report.Apps[i])
	}
	for _, file := range p.NotCompared {
		report.Apps = append(report.Apps, result.App{Name: file.Path, File: file.Path, Result: result.NotCompared, Cause: result.CauseOperator, Reason: file.Reason})
	}
	// The operator deletes a disabled app together with the releases that share its flag, so a selection hides none.
	for _, d := range p.Deleted {
		isKnown := slices.ContainsFunc(pairs, func(app *graph.Pair) bool {
			return app.Before != nil && app.Before.App != nil && app.Before.Name == d.ID.Name()
		})
		if !isKnown {
			report.Apps = append(report.Apps, unknownRelease(d))
		}
	}
	p.warnOfDowngrade(report)
	report.Notes = slices.Concat(p.deletionNotes(), p.Notes, report.Notes)
}

// ruleDowngrade is the rule for a change that sets the platform's version back.
const ruleDowngrade = "platform-downgrade"

// warnOfDowngrade adds a warning to the entry of the settings file if the change sets the platform's version back. No render shows
// what the earlier operator does with settings that an upgrade has migrated.
func (p *platform) warnOfDowngrade(report *result.Report) {
	from, to, isDowngrade := p.Downgrade()
	if !isDowngrade {
		return
	}
	file, line := p.Version()
	i := slices.IndexFunc(report.Apps, func(a result.App) bool { return a.Name == file })
	if i < 0 {
		i = len(report.Apps)
		const reason = "an older apl-operator would read the upgraded settings"
		report.Apps = append(report.Apps, result.App{Name: file, File: file, Result: result.NotCompared, Cause: result.CauseOperator, Reason: reason})
	}
	report.Apps[i].Findings = append(report.Apps[i].Findings, finding.Finding{
		Rule: ruleDowngrade, Severity: finding.Warning, App: file, File: file, Line: line,
		Message: "the platform is downgraded from " + from + " to " + to + "; if the upgrade has migrated the settings, apl-operator can delete apps with their data",
		Next:    "keep the version and override the problematic value, or upgrade to a version with a fix",
	})
}

// unknownRelease returns the entry of a deleted release that is not in git.
func unknownRelease(d settingschange.Deletion) result.App {
	entry := result.App{
		Name: d.ID.String(), Application: d.ID.Name(), File: d.File, Line: d.Line, Result: result.Removed, Cause: result.CauseOperator,
		Risks: []syncrisk.Risk{{Kind: syncrisk.DataLoss, Detail: "everything it deployed (these objects are not in git)", Condition: d.Condition}},
	}
	entry.SetReason(finding.WithNext(errors.New("helmfile renders these apps, so their objects are not in git"), "pass --helmfile with a clone of apl-core"))
	return entry
}

// deletionNotes returns a sentence for each setting that makes the operator delete releases.
func (p *platform) deletionNotes() (notes []string) {
	const most = 10
	releases := map[string][]string{}
	for _, d := range p.Deleted {
		why := d.Why
		if d.Line > 0 {
			why += fmt.Sprintf(" (%s:%d)", d.File, d.Line)
		}
		releases[why] = append(releases[why], d.ID.String())
	}
	for _, why := range slices.Sorted(maps.Keys(releases)) {
		notes = append(notes, fmt.Sprintf("apl-operator deletes these apps, because %s: %s.", why, phrase.List(releases[why], most)))
	}
	return notes
}

// explain makes an entry point to the edited settings, in place of what was computed from them.
func (p *platform) explain(entry *result.App) {
	for _, file := range p.Unloaded {
		if entry.Cause == result.CauseUnowned && entry.File == file.Path {
			entry.Cause = result.CauseOperator
			entry.SetReason(errors.New(file.Reason))
		}
	}
	if application := p.inline(entry.Application); application != nil {
		id, _ := application.ID() // It was made from a valid one.
		entry.Name = id.String()
	}
	for i, field := range entry.Values {
		at, err := values.ParsePath(field.Path)
		if err != nil || !p.isComputed(field.File) {
			continue
		}
		file, line := p.Setting(entry.Application, at)
		entry.Values[i].Line = line // A line of the computed text would mislead.
		if file != "" {
			entry.Values[i].File = file
		}
	}
	file, line := p.Version()
	for i, field := range entry.Settings {
		at, _ := values.ParsePath(field.Path) // An invalid path is empty.
		isRevision := len(at) > 0 && at[len(at)-1].Key == "targetRevision"
		_, isOverlaid := p.Work.Files[field.File]
		isComputed := isOverlaid || field.File == settingschange.InlineFile
		if isRevision && file != "" && isComputed {
			entry.Settings[i].File = file
			entry.Settings[i].Line = line
		}
	}
}

// qualifyRisks gives the worst risks of an app a condition if the operator migrates the settings first. A migration
// often exists to prevent just such a change.
func (p *platform) qualifyRisks(entry *result.App) {
	if !p.Migrates || !p.Computes(entry.Application) {
		return
	}
	for _, o := range entry.Objects {
		for i, risk := range o.Risks {
			if risk.Kind == syncrisk.DataLoss || risk.Kind == syncrisk.Refused || risk.Kind == syncrisk.Immutable {
				o.Risks[i].Condition = phrase.Join(", ", risk.Condition, "unless apl-operator's migration prevents it")
			}
		}
	}
}

// isComputed reports whether a place of values is the output of helmfile.
func (p *platform) isComputed(file string) bool {
	place, _ := layout.Parse(file)
	valueFile, isValues := place.(layout.Values)
	_, isOverlaid := p.Work.Files[file]
	isManaged := isValues && valueFile.Layer == layout.Managed
	return file == settingschange.InlineFile || (isOverlaid && isManaged)
}
