package argocd

import (
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
)

// FolderApp describes an Application that applies a folder of the values repo. apl-operator creates one for each folder
// under env/manifests (getArgocdGitopsManifest in apl-core).
type FolderApp struct {
	// Name and Namespace identify the Application itself.
	Name, Namespace string
	// RepoURL, Revision and Path locate the folder.
	RepoURL, Revision, Path string
	// Destination is the default namespace for the folder's objects, or empty for the cluster-scoped folder. Pruning is
	// enabled only if Destination is set, so gitops-global never prunes.
	Destination string
	// Automated enables automated sync.
	Automated bool
}

// The settings that apl-operator gives a FolderApp.
const (
	serverSideApply = "ServerSideApply=true"
	createNamespace = "CreateNamespace=true"
	respectIgnore   = "RespectIgnoreDifferences=true"
	serverSideDiff  = "ServerSideDiff=true,IncludeMutationWebhook=true"
	compareOptions  = "argocd.argoproj.io/compare-options"

	defaultProject   = "default"
	inClusterAddress = "https://kubernetes.default.svc"
)

// Object returns a new Application object like the one that apl-operator writes, except that it omits StallOption.
func (f FolderApp) Object() map[string]any {
	destination := map[string]any{"server": inClusterAddress}
	options := []any{serverSideApply}
	if f.Destination != "" {
		destination["namespace"] = f.Destination
		options = append(options, createNamespace)
	}
	policy := map[string]any{"syncOptions": options}
	if f.Automated {
		policy["automated"] = f.Automation()
	}
	return map[string]any{
		"apiVersion": apiVersion,
		"kind":       kind,
		"metadata": map[string]any{
			"name":        f.Name,
			"namespace":   f.Namespace,
			"labels":      map[string]any{ownerLabel: labelGitOps},
			"annotations": map[string]any{compareOptions: serverSideDiff},
			"finalizers":  []any{ResourcesFinalizer},
		},
		"spec": map[string]any{
			"project":     defaultProject,
			"destination": destination,
			"sources": []any{map[string]any{
				"repoURL":        f.RepoURL,
				"targetRevision": f.Revision,
				"path":           f.Path,
				"directory":      map[string]any{"recurse": true},
			}},
			"syncPolicy": policy,
		},
	}
}

// Automation returns the spec.syncPolicy.automated that apl-operator writes.
func (f FolderApp) Automation() map[string]any {
	return map[string]any{"prune": f.Destination != "", "selfHeal": true}
}

// Directory returns the folder that the Application applies.
func (f FolderApp) Directory() Directory {
	return Directory{RepoURL: f.RepoURL, Revision: revision(f.Revision), Path: f.Path, Recurse: true}
}

// StallOption is a sync option that apl-operator sets on its gitops apps. It can stall the sync of a root app.
const StallOption = respectIgnore

// PolicyOptions returns spec.syncPolicy.syncOptions.
func (a *Application) PolicyOptions() []string {
	return kubefields.NestedStrings(a.spec(), "syncPolicy", "syncOptions")
}

// Automation returns a copy of spec.syncPolicy.automated, or nil if it is not set. Automated sync may still be
// disabled; see Automated.
func (a *Application) Automation() map[string]any {
	automated := child(child(a.spec(), "syncPolicy"), "automated")
	if automated == nil {
		return nil
	}
	return Copy(automated)
}

// FieldManagers returns the distinct managers that own the field addressed by keys or any field below it, in the order
// of managedFields.
func (a *Application) FieldManagers(keys ...string) []Manager {
	return FieldManagers(a.object, keys...)
}

// FieldManagers is like Application.FieldManagers for an object of any kind.
func FieldManagers(object map[string]any, keys ...string) []Manager {
	var out []Manager
	for _, write := range writes(object, keys) {
		if !slices.Contains(out, write.Manager) {
			out = append(out, write.Manager)
		}
	}
	return out
}

// Overlaps reports whether two Directories are the same folder of a repo, or one is recursive and contains the other.
// It ignores revisions, because two branches usually hold the same objects. It also ignores include and exclude
// patterns, which Filtered detects.
func (d Directory) Overlaps(other Directory) bool {
	if !sameRepo(d.RepoURL, other.RepoURL) {
		return false
	}
	return d.Path == other.Path || d.Recurse && other.within(d.Path) || other.Recurse && d.within(other.Path)
}

func (d Directory) within(folder string) bool {
	return folder == "" || strings.HasPrefix(d.Path, folder+"/")
}

// Filtered reports whether the folder has include or exclude patterns. The Takes method tests a file against them.
func (d Directory) Filtered() bool { return d.include != "" || d.exclude != "" }
