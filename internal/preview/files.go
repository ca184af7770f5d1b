package preview

import (
	"fmt"
	"path"

	"github.com/kubectl-apl/kubectl-apl/internal/argo/render"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// accountForFiles returns an entry for each changed file that an app could deploy, but that no app reads. It adds the
// charts whose Applications are unknown, and the links that Argo CD refuses.
func accountForFiles(apps *graph, pairs []*pair, failedGuesses map[string]error) (entries []App) {
	const advice = "no known Application reads it; if one that is not in git does, pass that with -f, or else add the path to preview.ignore in .apl.yaml"
	l := apps.newLedger(pairs)
	for _, name := range apps.changes.paths {
		switch {
		case apps.work.Tree.Escapes(name) && !apps.base.Tree.Escapes(name):
			entries = append(entries, escapingLink(name))
		case failedGuesses[name] != nil:
			entries = append(entries, unowned(name, fmt.Sprintf("%s (%v)", advice, failedGuesses[name])))
		case !apps.isUnowned(name, l):
		case l.onOtherBranch.covers(name):
			entries = append(entries, unowned(name, "only apps that follow another branch are known to read it"))
		default:
			entries = append(entries, unowned(name, advice))
		}
	}
	for _, dir := range topCharts(apps.work.Tree) {
		if chart := path.Join(dir, render.ChartFile); !l.read.covers(chart) && !apps.ignores(chart) && render.DeclaresApps(apps.work.Tree, dir) {
			entry := unowned(dir, "the chart renders Applications, but not with its default values, and its own Application is not in git; pass that with -f")
			entry.Untouched = !apps.changes.anyDeployable()
			entries = append(entries, entry)
		}
	}
	return entries
}

func unowned(name, reason string) App {
	return App{Name: name, File: name, Result: NotCompared, Cause: CauseUnowned, Reason: reason}
}

func escapingLink(name string) App {
	f := finding.Finding{Rule: ruleFailed, Severity: finding.Error, App: name, File: name,
		Message: "the symbolic link leads out of the repo, so Argo CD renders no app from it", Next: "remove the link"}
	return App{Name: name, File: name, Result: Failed, Findings: []finding.Finding{f}}
}
