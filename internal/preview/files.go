package preview

import (
	"fmt"
	"path"

	"github.com/kubectl-apl/kubectl-apl/internal/argo/render"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/changeset"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/graph"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/result"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// accountForFiles returns an entry for each changed file that an app could deploy, but that no app reads. It adds the
// charts whose Applications are unknown, and the links that Argo CD refuses.
func accountForFiles(apps *graph.Graph, pairs []*graph.Pair, failedGuesses map[string]error) (entries []result.App) {
	const advice = "no known Application reads it; if one that is not in git does, pass that with -f, or else add the path to preview.ignore in .apl.yaml"
	l := apps.NewLedger(pairs)
	for _, name := range apps.Changes.Paths {
		switch {
		case apps.Work.Tree.Escapes(name) && !apps.Base.Tree.Escapes(name):
			entries = append(entries, escapingLink(name))
		case failedGuesses[name] != nil:
			entries = append(entries, unowned(name, fmt.Sprintf("%s (%v)", advice, failedGuesses[name])))
		case !apps.IsUnowned(name, l):
		case l.OnOtherBranch.Covers(name):
			entries = append(entries, unowned(name, "only apps that follow another branch are known to read it"))
		case forgetfulKustomization(apps, l, name) != "":
			entries = append(entries, forgotten(name, forgetfulKustomization(apps, l, name)))
		default:
			entries = append(entries, unowned(name, advice))
		}
	}
	for _, dir := range changeset.TopCharts(apps.Work.Tree) {
		if chart := path.Join(dir, render.ChartFile); !l.Read.Covers(chart) && !apps.Ignores(chart) && render.DeclaresApps(apps.Work.Tree, dir) {
			entry := unowned(dir, "the chart renders Applications, but not with its default values, and its own Application is not in git; pass that with -f")
			entry.Untouched = !apps.Changes.AnyDeployable()
			entries = append(entries, entry)
		}
	}
	return entries
}

// forgetfulKustomization returns the kustomization nearest to an unread manifest of the work tree, if it is in the same
// folder or an app reads it. Otherwise it returns "".
func forgetfulKustomization(apps *graph.Graph, l graph.Ledger, name string) string {
	tree := apps.Work.Tree
	text, _ := tree.ReadFile(name) // A removed file is no manifest.
	dir, found := changeset.Nearest(name, func(dir string) bool { return changeset.HasKustomization(tree, dir) })
	if !found || !changeset.IsManifest(render.AsUTF8(text)) || render.IsKustomization(path.Base(name)) {
		return ""
	}
	for _, base := range render.KustomizationFiles() {
		if file := path.Join(dir, base); changeset.Has(tree, file) && (l.Read[file] || dir == path.Dir(name)) {
			return file
		}
	}
	return ""
}

func forgotten(name, kustomization string) result.App {
	return unowned(name, kustomization+" does not list it, so it is not deployed; add it there, or remove the file")
}

func unowned(name, reason string) result.App {
	return result.App{Name: name, File: name, Result: result.NotCompared, Cause: result.CauseUnowned, Reason: reason}
}

func escapingLink(name string) result.App {
	f := finding.Finding{Rule: ruleFailed, Severity: finding.Error, App: name, File: name,
		Message: "the symbolic link leads out of the repo, so Argo CD renders no app from it", Next: "remove the link"}
	return result.App{Name: name, File: name, Result: result.Failed, Findings: []finding.Finding{f}}
}
