package preview

import (
	"context"
	"fmt"
	"maps"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/preview/operator"
	"github.com/kubectl-apl/kubectl-apl/internal/text/phrase"
	"github.com/kubectl-apl/kubectl-apl/pkg/argocd"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// platform is what apl-operator does about a change to a values repo.
type platform struct {
	*operator.Result
	// deleted holds the fates of the Applications that the operator deletes, whatever git declares, by name.
	deleted map[string]fate
	// inputs holds the changed files that the operator accounts for.
	inputs map[string]bool
}

// followOperator fills r.platform. It runs before any app is read, so it can replace the trees of the sides.
func (r *run) followOperator(ctx context.Context) error {
	change := operator.Change{Base: r.base.Tree, Work: r.work.Tree, Paths: r.changes.paths}
	result, err := operator.Follow(ctx, change, r.Core)
	if err != nil {
		return err
	}
	r.platform = platform{Result: result, deleted: map[string]fate{}, inputs: map[string]bool{}}
	r.base.Tree = r.base.Tree.With(result.Base.Files)
	r.work.Tree = r.work.Tree.With(result.Work.Files)
	if result.ValuesRepoURL != "" {
		r.repo.Alias(result.ValuesRepoURL)
	}
	for _, d := range result.Deleted {
		r.platform.deleted[d.ID.Name()] = fate{condition: d.Condition}
	}
	for _, name := range result.Explained {
		r.platform.inputs[name] = true
	}
	for _, file := range result.NotCompared {
		r.platform.inputs[file.Path] = true
	}
	// A recording of the cluster has the inline Applications too, but the same for both sides.
	r.Outside = maps.Clone(r.Outside)
	for file, apps := range r.Outside {
		r.Outside[file] = slices.DeleteFunc(slices.Clone(apps), func(a *argocd.Application) bool { return r.platform.inline(a.Name()) != nil })
	}
	return nil
}

// deletes reports whether the operator deletes the Application of a node. It adds the resources finalizer first.
func (p *platform) deletes(n *node) bool {
	_, isDeleted := p.deleted[n.name]
	return isDeleted && n.app != nil
}

// inline returns the Application that helmfile gave for a release that is not in git, or nil.
func (p *platform) inline(name string) *argocd.Application {
	application, found := argocd.Find(slices.Concat(p.Work.Applications, p.Base.Applications), name)
	if !found {
		return nil
	}
	return application
}

// reportOperator adds what the operator does to a report that has all other entries.
func (r *run) reportOperator(report *Report, pairs []*pair) {
	for i := range report.Apps {
		r.platform.explain(&report.Apps[i])
		r.platform.qualifyRisks(&report.Apps[i])
	}
	for _, file := range r.platform.NotCompared {
		report.Apps = append(report.Apps, App{Name: file.Path, File: file.Path, Result: NotCompared, Cause: CauseOperator, Reason: file.Reason})
	}
	// The operator deletes a disabled app together with the releases that share its flag, so a selection hides none.
	for _, d := range r.platform.Deleted {
		isKnown := slices.ContainsFunc(pairs, func(p *pair) bool { return p.before != nil && p.before.app != nil && p.before.name == d.ID.Name() })
		if !isKnown {
			report.Apps = append(report.Apps, unknownRelease(d))
		}
	}
	report.Notes = slices.Concat(r.platform.deletionNotes(), r.platform.Notes, report.Notes)
}

// unknownRelease returns the entry of a deleted release that is not in git.
func unknownRelease(d operator.Deletion) App {
	return App{
		Name: d.ID.String(), Application: d.ID.Name(), File: d.File, Line: d.Line, Result: Removed,
		Cause: CauseOperator, Reason: "its objects are not in git; pass --helmfile with a clone of apl-core",
		Risks: []Risk{{Kind: DataLoss, Detail: "all that it deployed, which git does not have", Condition: d.Condition}},
	}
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
		notes = append(notes, fmt.Sprintf("apl-operator deletes these, because %s: %s.", why, phrase.List(releases[why], most)))
	}
	return notes
}

// explain makes an entry point to the edited settings, in place of what was computed from them.
func (p *platform) explain(entry *App) {
	for _, file := range p.Unloaded {
		if entry.Cause == CauseUnowned && entry.File == file.Path {
			entry.Cause = CauseOperator
			entry.Reason = file.Reason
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
		if isRevision && file != "" && (isOverlaid || field.File == operator.InlineFile) {
			entry.Settings[i].File = file
			entry.Settings[i].Line = line
		}
	}
}

// qualifyRisks gives the worst risks of an app a condition if the operator migrates the settings first. A migration
// often exists to prevent just such a change.
func (p *platform) qualifyRisks(entry *App) {
	if !p.Migrates || !p.Computes(entry.Application) {
		return
	}
	for _, o := range entry.Objects {
		for i, risk := range o.Risks {
			if risk.Kind == DataLoss || risk.Kind == Refused || risk.Kind == Immutable {
				o.Risks[i].Condition = phrase.Join(", ", risk.Condition, "unless apl-operator's migration prevents it")
			}
		}
	}
}

// isComputed reports whether a place of values stands for the output of helmfile.
func (p *platform) isComputed(file string) bool {
	place, _ := layout.Parse(file)
	valueFile, isValues := place.(layout.Values)
	_, isOverlaid := p.Work.Files[file]
	return file == operator.InlineFile || isOverlaid && isValues && valueFile.Layer == layout.Managed
}
