package argoapps

import (
	"github.com/kubectl-apl/kubectl-apl/internal/preview/graph"
	"github.com/kubectl-apl/kubectl-apl/pkg/argocd"
)

// List has the form of a Kubernetes list, so that kubectl's printers take it.
type List struct {
	APIVersion string   `json:"apiVersion"`
	Kind       string   `json:"kind"`
	Items      []Listed `json:"items"`
}

// Listed is one source of an Application.
type Listed struct {
	APIVersion string `json:"apiVersion"`
	Kind       string `json:"kind"`
	App        string `json:"app"`
	// File and Line are the place of the Application, or of the set or chart that generates it.
	File string `json:"file"`
	Line int    `json:"line,omitempty"`
	// Tool is helm, kustomize, directory or plugin.
	Tool string `json:"tool,omitempty"`
	// RepoURL is "" for a folder of this repo.
	RepoURL  string `json:"repoURL,omitempty"`
	Path     string `json:"path,omitempty"`
	Chart    string `json:"chart,omitempty"`
	Revision string `json:"revision,omitempty"`
	// Cluster is "" for the cluster that Argo CD runs in.
	Cluster   string `json:"cluster,omitempty"`
	Namespace string `json:"namespace,omitempty"`
	// EditFile takes the edit of a key that no layer sets yet. It is "" if the app has no such file of its own.
	EditFile string `json:"editFile,omitempty"`
	// EditFolder is the folder of an app without a chart. An edit goes to the file that sets the field, which can be in a base.
	EditFolder string `json:"editFolder,omitempty"`
	// Problem says why the app cannot be rendered, as far as its files show that. Broken is true if Argo CD cannot either.
	Problem string `json:"problem,omitempty"`
	Broken  bool   `json:"broken,omitempty"`
}

// ListApps describes some apps. It loads no chart.
func ListApps(apps []*App) *List {
	list := &List{APIVersion: "kubectl-apl/v1", Kind: "SourceList", Items: []Listed{}}
	for _, a := range apps {
		n := a.Pair.After
		item := Listed{
			APIVersion: list.APIVersion, Kind: "Source", App: a.Name, File: n.File, Line: n.Line,
			Cluster: argocd.RedactURL(n.Cluster()), Namespace: a.Namespace(), EditFolder: a.editFolder(),
		}
		if in := a.Input; in != nil {
			item.Tool, item.Path, item.Chart, item.Revision = in.Tool, in.Path, in.Chart, in.TargetRevision
			if !a.isInThisRepo() {
				item.RepoURL = argocd.RedactURL(in.RepoURL)
			}
		}
		if place, exists := a.PlaceForNewKey(); exists {
			item.EditFile = place.File
		}
		if failure := a.failure(); failure != nil {
			item.Problem = a.Err().Error()
			item.Broken = !graph.IsSkipped(failure)
		}
		list.Items = append(list.Items, item)
	}
	return list
}
