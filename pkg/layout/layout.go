// Package layout builds and parses the file paths of a values repo. It does not read or write files.
//
// All paths are relative to the root of the repo and use slashes on every operating system.
package layout

import (
	"slices"

	"github.com/kubectl-apl/kubectl-apl/pkg/app"
)

// The fixed paths and names of a values repo.
const (
	// ValuesDir holds the value files, in folders named <namespace>/<release>.
	ValuesDir = "env/values"
	// ManifestsDir holds everything that Argo CD reconciles as plain manifests.
	ManifestsDir = "env/manifests"
	// ApplicationsDir holds the Application files. Its parent folder is synced by the Application gitops-ns-argocd.
	ApplicationsDir = NamespacesDir + "/argocd/applications"
	// GuardFile names the cluster that the managed values were computed for. The root app applies nothing on any other.
	GuardFile = NamespacesDir + "/argocd/cluster-guard.yaml"
	// SettingsFile names the platform's version and, on older platforms, the values repo's own URL.
	SettingsFile = "env/settings/otomi.yaml"
	// AppsFile records which platform apps are enabled, and their settings.
	AppsFile = "env/settings/apps.yaml"
	// AppsDir holds the old per-app settings files, which AppsFile replaces. They are read and removed, never written.
	AppsDir = "env/apps"
	// These three files are read but never written. AlertsFile and DNSFile decide whether some releases are installed.
	// VersionsFile holds the version of the settings format.
	AlertsFile   = "env/settings/alerts.yaml"
	DNSFile      = "env/settings/dns.yaml"
	VersionsFile = "env/settings/versions.yaml"
	// ConfigFile holds the user's exceptions and exclusions for kubectl apl.
	ConfigFile = ".apl.yaml"

	// ValuesRef is the name by which an Application's chart source refers to the values repo.
	ValuesRef = "values"

	managedName = "values.managed.yaml"
	customName  = "values.custom.yaml"
	extension   = ".yaml"
)

// ManagedFile returns the path of the values that the platform computes for an app.
func ManagedFile(id app.ID) string { return ValueFolder(id) + "/" + managedName }

// CustomFile returns the path of the values that users maintain for an app.
func CustomFile(id app.ID) string { return ValueFolder(id) + "/" + customName }

// ApplicationFile returns the path of an app's Application. The file is named "namespace-releaseName.yaml", so two IDs
// can map to the same path; see SharedApplications.
func ApplicationFile(id app.ID) string { return ApplicationsDir + "/" + id.Name() + extension }

// ValueFiles returns the exact list required in spec.sources[].helm.valueFiles of an app's Application: the managed
// file, then the custom file, which takes precedence.
func ValueFiles(id app.ID) []string {
	return []string{"$" + ValuesRef + "/" + ManagedFile(id), "$" + ValuesRef + "/" + CustomFile(id)}
}

// ValueFolder returns the folder with the value files of an app.
func ValueFolder(id app.ID) string { return ValuesDir + "/" + id.Namespace + "/" + id.Release }

// SharedApplications returns the groups of IDs that would share an Application file because they have the same app
// name, such as "a-b/c" and "a/b-c". Groups and their members are sorted, and duplicate IDs count once. Value files
// never collide in this way.
func SharedApplications(ids []app.ID) [][]app.ID {
	sorted := slices.Clone(ids)
	slices.SortFunc(sorted, app.Compare)
	sorted = slices.Compact(sorted)

	byName := make(map[string][]app.ID, len(sorted))
	for _, id := range sorted {
		byName[id.Name()] = append(byName[id.Name()], id)
	}
	var groups [][]app.ID
	for _, group := range byName {
		if len(group) > 1 {
			groups = append(groups, group)
		}
	}
	slices.SortFunc(groups, func(a, b []app.ID) int { return app.Compare(a[0], b[0]) })
	return groups
}
