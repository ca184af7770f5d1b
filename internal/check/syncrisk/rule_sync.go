package syncrisk

import (
	"reflect"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/kube/dryrun"
	"github.com/kubectl-apl/kubectl-apl/internal/kube/workload"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argoversion"
	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/internal/model/syncrules"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// This file says whether a sync follows a change, and whether the pods follow that sync.

// RuleManualSync notes an app that has no automated sync. That is normal, so no report warns of it.
const RuleManualSync = "sync-manual"

const (
	// RuleUnsigned is the rule for an app whose project takes only signed commits.
	RuleUnsigned = "signature-required"
	// RuleStepStalls is the rule for an object that stays, and so keeps a step of a RollingSync from ending.
	RuleStepStalls = "rolling-sync-stalls"
)

// syncNotes returns what keeps the changed objects of an app from arriving by themselves, in the order of the steps that it takes.
func (s *syncing) syncNotes(assessed Assessment) (notes []Note) {
	if !s.keepsApp() || len(assessed.Objects) == 0 {
		return nil
	}
	add := func(rule, message string, next finding.Advice) {
		notes = append(notes, Note{Rule: rule, Severity: finding.Info, Message: message, Next: next, Tree: s.After.App.Object()})
	}
	app := s.After.App
	if s.policy.IsSkipped && app.Annotation(argocd.AwaitsOperator) == "" { // That pause is ours, and ends by itself.
		add(RuleNoSync, "Argo CD skips the app, because it has the annotation "+argocd.SkipReconcile, "remove that annotation from the Application")
	}
	if s.SkippingSecret != "" && s.ArgoCD.Has(argoversion.SkipsClusters) {
		message := "Argo CD skips the app, because the Secret of its cluster has the annotation " + argocd.SkipReconcile
		add(RuleNoSync, message, finding.Prose("remove that annotation from the Secret "+s.SkippingSecret))
	}
	sync := SyncCommand(syncName(app))
	switch {
	case s.missesFiles():
		message := "Argo CD can miss the change, because no changed file is in the app's annotation " + argocd.RefreshPaths
		add(RuleNoSync, message, finding.Prose("add the path there, or after the push run argocd app get "+syncName(app)+" --hard-refresh && "+sync))
	case changesOnlyHooks(assessed.Objects):
		add(RuleNoSync, "only hooks change, and hooks run only during the next sync", finding.Prose("to run them now, push and run "+sync))
	case s.whySyncedByHand() != "" && assessed.Starts():
		add(RuleManualSync, s.whySyncedByHand(), finding.Prose(sync))
	}
	for _, e := range assessed.Edits {
		notes = append(notes, s.heldRollout(e)...)
	}
	return append(notes, s.stalledStep(assessed.Edits)...)
}

// stalledStep warns of a removed object that is not pruned, if the later steps of a RollingSync wait until the app is in sync.
func (s *syncing) stalledStep(edits []Edit) []Note {
	if !s.HoldsLaterSteps || s.MovesCluster {
		return nil
	}
	for _, e := range edits {
		if e.Change != manifest.Removed || e.Before.Hook || e.Before.Tree == nil || e.ID.Kind == dryrun.DefinitionKind {
			continue
		}
		compareOptions := kubefields.NestedString(e.Before.Tree, "metadata", "annotations", "argocd.argoproj.io/compare-options")
		if s.fateOf(e.Before).Kept == "" || strings.Contains(compareOptions, "IgnoreExtraneous") {
			continue
		}
		const message = "it is not pruned, so the app stays out of sync, and the later RollingSync steps of its ApplicationSet never start"
		next := "enable prune in the ApplicationSet's template, or after the push run " + SyncCommand(syncName(s.After.App)) + " --prune"
		note := e.note(RuleStepStalls, finding.Warning, message, finding.Prose(next))
		note.Tree = e.Before.Tree
		return []Note{note}
	}
	return nil
}

// whySyncedByHand returns "" if Argo CD syncs the app by itself, or if git does not show that.
func (s *syncing) whySyncedByHand() string {
	switch {
	case s.SetHold != "": // The set switches automated sync off, whatever its template says.
		return s.SetHold
	case s.policy.Automated, s.IsAssumed, s.IsSyncedBySet:
		return ""
	}
	return "the app has no automated sync"
}

// SyncCommand returns the command that syncs some apps. It takes their names as words of a shell, or such commands themselves.
func SyncCommand(apps ...string) string {
	const start = "argocd app sync "
	var names []string
	for _, app := range apps {
		names = append(names, strings.TrimPrefix(app, start))
	}
	return start + strings.Join(group.Once(names), " ")
}

// syncName returns the name of an Application as the program argocd takes it.
func syncName(app *argocd.Application) string {
	if namespace := app.Namespace(); namespace != "" && namespace != argocd.Namespace {
		return finding.ShellQuote(namespace + "/" + app.Name())
	}
	return finding.ShellQuote(app.Name())
}

// missesFiles reports whether the app's manifest-generate-paths hides the change, so that Argo CD keeps its cached manifests.
// Other sources always get new ones.
func (s *syncing) missesFiles() bool {
	before, _, errBefore := s.Before.App.Sources()
	after, _, errAfter := s.After.App.Sources()
	if errBefore != nil || errAfter != nil || !reflect.DeepEqual(before, after) {
		return false
	}
	rendered := group.Where(after, argocd.Source.Renders)
	isWatched := func(source argocd.Source) bool {
		return argocd.Refreshes(s.After.App.Annotation(argocd.RefreshPaths), source.Path, s.Files)
	}
	return len(rendered) > 0 && !slices.ContainsFunc(rendered, isWatched)
}

// changesOnlyHooks reports whether a hook changes that a sync runs, and nothing that makes the app out of sync.
func changesOnlyHooks(objects []Object) bool {
	runs := func(o Object) bool { return o.Hook && o.After != nil && syncrules.RunsInSync(o.After) }
	return !startsSync(objects) && slices.ContainsFunc(objects, runs)
}

// deletePods is the step for a workload that does not replace its pods.
const deletePods = "after the sync, delete its pods one at a time"

// heldRollout notes a workload whose pods would be replaced, if its spec did not keep them.
func (s *syncing) heldRollout(e Edit) []Note {
	hold := workload.HoldOf(e.After)
	if hold.Setting == "" || e.Change != manifest.Changed || e.After.Hook {
		return nil
	}
	c := s.changeOf(e)
	if c.recreatedFor != "" || !slices.ContainsFunc(workload.PodFields(e.After), c.changes) {
		return nil
	}
	next := "remove that setting with " + finding.Command("kubectl apl edit", workload.NameOf(e.ID))
	if !s.IsAssumed {
		next = next.With("--app", s.After.App.Name())
	}
	if hold.EndsWithPod {
		next = deletePods
	}
	effect := "its pods are not updated"
	if hold.OnlyFirst > 0 {
		effect = "the change does not reach " + finding.Count(hold.OnlyFirst, "pod")
	}
	return []Note{e.note(RuleRolloutHeld, finding.Info, "it has "+hold.Setting+", so "+effect, next)}
}
