package bootstrap

import (
	"fmt"
	"path"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
)

// folderApp is the desired Application for one folder. If skipReason is set, the Application is not applied.
type folderApp struct {
	argocd.FolderApp
	live       *argocd.Application // nil if the Application does not exist
	skipReason string
	root       bool
}

// rootFolder returns the folder that the root app syncs: the whole argocd namespace folder, as apl-operator does.
func rootFolder() string { return path.Dir(layout.ApplicationsDir) }

// folders returns the Applications for the folders in HEAD, in apply order.
func (p *Plan) folders(files []string) []*folderApp {
	var out []*folderApp
	add := func(name, folder, destination, skipReason string) *folderApp {
		f := &folderApp{skipReason: skipReason, FolderApp: argocd.FolderApp{
			Name: name, Namespace: p.in.Namespace, Path: folder, Destination: destination,
			RepoURL: p.ValuesRepo.URL, Revision: p.ValuesRepo.Revision,
		}}
		f.live = p.find(name)
		out = append(out, f)
		return f
	}
	if hasFileIn(files, layout.GlobalDir) {
		add(argocd.GlobalApp, layout.GlobalDir, "", "")
	} else if p.find(argocd.GlobalApp) != nil {
		add(argocd.GlobalApp, layout.GlobalDir, "", "kept, although its folder is not in git")
	}
	for _, name := range subfolders(files, layout.NamespacesDir) {
		folder, namespace := layout.NamespacesDir+"/"+name, name
		switch decoded, ok := layout.DecodeName(name); {
		case folder == rootFolder():
			continue // the root app is added last
		case app.IsTeam(name):
			add(argocd.NamespaceApp(name), folder, namespace, "team folder")
			continue
		case !ok || (app.ID{Namespace: decoded, Release: "x"}).Validate() != nil:
			p.add(finding.Finding{Rule: RuleFolder, Severity: finding.Warning, File: folder,
				Message: fmt.Sprintf("folder skipped: %q is not a valid namespace", name), Next: "rename or remove it"})
			continue
		}
		add(argocd.NamespaceApp(name), folder, namespace, "")
	}
	root := add(p.RootApp, rootFolder(), path.Base(rootFolder()), "")
	root.root = true
	if !hasFileIn(files, layout.ApplicationsDir) {
		p.add(finding.Finding{Rule: RuleFolder, Severity: finding.Warning, App: p.RootApp, File: layout.ApplicationsDir,
			Message: "no Application files in HEAD, so the root app will show ComparisonError",
			Next:    "run " + finding.Command("kubectl apl migrate") + ", then push"})
	}
	return out
}

func (p *Plan) find(name string) *argocd.Application {
	for _, a := range p.in.Applications {
		if a.Name() == name && a.Namespace() == p.in.Namespace {
			return a
		}
	}
	return nil
}

func hasFileIn(files []string, folder string) bool {
	return slices.ContainsFunc(files, func(file string) bool { return strings.HasPrefix(file, folder+"/") })
}

// subfolders returns the sorted names of the direct subfolders of folder.
func subfolders(files []string, folder string) []string {
	var out []string
	for _, file := range files {
		rest, ok := strings.CutPrefix(file, folder+"/")
		if name, _, deeper := strings.Cut(rest, "/"); ok && deeper {
			out = append(out, name)
		}
	}
	slices.Sort(out)
	return slices.Compact(out)
}
