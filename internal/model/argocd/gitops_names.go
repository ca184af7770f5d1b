package argocd

import (
	"strings"

	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
)

// GlobalApp is the Application that applies the cluster-scoped objects of the values repo.
const GlobalApp = "gitops-global"

const namespaceApps = "gitops-ns-"

// NamespaceApp returns the name of the Application that applies a namespace folder.
func NamespaceApp(folder string) string { return namespaceApps + folder }

// FolderAppOf returns the name of the Application that applies a file of the values repo, and the file's namespace
// folder. Cluster-scoped objects have no such folder. Both results are empty if no Application applies the file.
func FolderAppOf(path string) (name, folder string) {
	if strings.HasPrefix(path, layout.GlobalDir+"/") {
		return GlobalApp, ""
	}
	rest, ok := strings.CutPrefix(path, layout.NamespacesDir+"/")
	folder, _, below := strings.Cut(rest, "/")
	if !ok || !below {
		return "", ""
	}
	return NamespaceApp(folder), folder
}
