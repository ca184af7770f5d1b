package preview

import (
	"errors"
	"fmt"
	"maps"
	"path"
	"slices"
	"sync"

	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/assume"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/changeset"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/graph"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/result"
	"github.com/kubectl-apl/kubectl-apl/internal/render"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/yamltext"
)

// accountForFiles returns an entry for each changed file that an app could deploy, but that no app reads. It adds the
// charts whose Applications are unknown, and the links that Argo CD refuses.
func accountForFiles(apps *graph.Graph, pairs []*graph.Pair, failedGuesses map[string]error) (entries []result.App) {
	const noReader = "no known Application reads this path"
	const nameReader = "pass its Application with -f, or add the path to preview.ignore in .apl.yaml"
	l := apps.NewLedger(pairs)
	omitted := map[graph.Omission]bool{}
	onOtherBranch := sync.OnceValue(func() changeset.Paths { return apps.NamedForOtherBranches(pairs, l) })
	for _, name := range apps.Changes.Paths {
		switch omission, isOmitted := omissionOf(apps, l, name); {
		case apps.Work.Tree.Escapes(name) && !apps.Base.Tree.Escapes(name):
			entries = append(entries, escapingLink(name))
		case failedGuesses[name] != nil:
			entry := unowned(name, fmt.Sprintf("%s, and %v", noReader, failedGuesses[name]), nameReader)
			if broken, isBroken := errors.AsType[assume.BrokenGuessError](failedGuesses[name]); isBroken {
				entry.Rendering = result.FailsAlike
				entry.Unproven = []string{name}
				entry.Guess = broken.Guess
			}
			entries = append(entries, entry)
		case !apps.IsUnowned(name, l):
		case onOtherBranch().Covers(name):
			entries = append(entries, unowned(name, "the apps that read this path track another branch, so they were not compared", ""))
		case isOmitted && omitted[omission]:
		case isOmitted:
			omitted[omission] = true
			entries = append(entries, unowned(omission.Path, omission.Kustomization+" does not list this path, so no known app deploys it",
				"add the path to that kustomization, or delete the path"))
		default:
			entries = append(entries, unowned(name, noReader, nameReader))
		}
	}
	for _, dir := range changeset.TopCharts(apps.Work.Tree) {
		if chart := path.Join(dir, render.ChartFile); !l.Read.Covers(chart) && !apps.Ignores(chart) && render.DeclaresApps(apps.Work.Tree, dir) {
			entry := unowned(dir, "this chart can create Applications, but creates none with its default values", "pass the Application that deploys the chart with -f")
			entry.Reach = assume.ReachOfUnknownChart(apps.Changes, dir)
			entries = append(entries, entry)
		}
	}
	return entries
}

// unrenderedGuesses returns an entry for each assumed app that does not render without its Application.
func unrenderedGuesses(failed map[string]error) (entries []result.App) {
	for _, name := range slices.Sorted(maps.Keys(failed)) {
		entry := unowned(name, "its Application is not in git", finding.Advicef("pass the Application with -f (%v)", failed[name]))
		entry.IsAssumed = true
		entries = append(entries, entry)
	}
	return entries
}

// excuseRootCharts marks the unchanged root charts as not reached, if the report says of each changed file already that its
// real Application is unknown. That such a chart may have the Application is no further warning.
func excuseRootCharts(apps *graph.Graph, report *result.Report, pairs []*graph.Pair) {
	isRootChart := func(a result.App) bool {
		isAssumedChart := a.Application == "" && (a.Reason == "" || a.IsFile())
		return isAssumedChart && a.Reach == result.MayBeReached
	}
	others := result.Report{Apps: slices.DeleteFunc(slices.Clone(report.Apps), isRootChart)}
	if len(others.Apps) == len(report.Apps) || !others.Incomplete() {
		return
	}
	inGit := apps.NewLedger(group.Where(pairs, func(p *graph.Pair) bool { return !p.Root().Node().Guessed }))
	if slices.ContainsFunc(apps.Changes.Paths, inGit.Read.Covers) {
		return
	}
	for i, a := range report.Apps {
		if isRootChart(a) {
			report.Apps[i].Reach = result.NotReached
		}
	}
}

// omissionOf returns the kustomization that passes over an unread file. No app was assumed for the file, so one beside a
// manifest does not list it either, whoever builds that.
func omissionOf(apps *graph.Graph, l graph.Ledger, name string) (graph.Omission, bool) {
	if !apps.IsUnowned(name, l) {
		return graph.Omission{}, false
	}
	if omission, isOmitted := apps.Omits(name, l); isOmitted {
		return omission, true
	}
	text, _ := apps.Work.Tree.ReadFile(name) // A removed file is no manifest.
	if !changeset.IsManifest(yamltext.AsUTF8(text)) || render.IsKustomization(path.Base(name)) {
		return graph.Omission{}, false
	}
	for _, base := range render.KustomizationFiles() {
		if file := path.Join(path.Dir(name), base); changeset.Has(apps.Work.Tree, file) {
			return graph.Omission{Kustomization: file, Path: name}, true
		}
	}
	return graph.Omission{}, false
}

// unowned returns the entry of a path that no known app reads. The next step can be "".
func unowned(name, why string, next finding.Advice) result.App {
	reason := errors.New(why)
	if next != "" {
		reason = finding.WithNext(reason, next)
	}
	entry := result.App{Name: name, File: name, Result: result.NotCompared, Cause: result.CauseUnowned}
	entry.SetReason(reason)
	return entry
}

func escapingLink(name string) result.App {
	f := finding.Finding{Rule: result.RuleFailed, Severity: finding.Error, App: name, File: name,
		Message: "a symbolic link points outside the repo, which keeps Argo CD from rendering any app of this repo", Next: "remove the link"}
	return result.App{Name: name, File: name, Result: result.Failed, Findings: []finding.Finding{f}}
}
