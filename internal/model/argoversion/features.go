package argoversion

import (
	"slices"
	"strings"
)

// Feature is something that Argo CD does since some version.
type Feature int

// The features. The method since has their versions.
const (
	// ChartNamespaces is Kustomize 5.8, which passes a kustomization's namespace to Helm, and no longer sets it on the
	// objects of a chart.
	ChartNamespaces Feature = iota
	// PreDeleteHooks means that the deletion of an Application runs those hooks.
	PreDeleteHooks
	// NamedClusterResources means that an AppProject can permit a cluster-scoped object by its name.
	NamedClusterResources
	// OptionsOfLiveObject means that Force=true and Replace=true also count if only the live object has them.
	OptionsOfLiveObject
	// PruneOptionsOfApp means that Prune= and Delete= among an Application's sync options are defaults for its objects.
	PruneOptionsOfApp
	// PruneConfirmsDeletion means that Prune=confirm also holds back the deletion of an Application.
	PruneConfirmsDeletion
	// SelectorSeesLabels means that the selector of a generator sees the labels and annotations of a cluster, also with
	// goTemplate.
	SelectorSeesLabels
	// LocalClusterLast is the place of a local cluster without a Secret among the results of a cluster generator.
	LocalClusterLast
	// OwnValuesInMatrix means that the values of a matrix's second generator can use that generator's own parameters.
	OwnValuesInMatrix
	// PlainReplaceOfRBAC means that the replace of a binding goes without kubectl auth reconcile.
	PlainReplaceOfRBAC
	// ValueFilePatterns means that an entry of helm.valueFiles can be a glob pattern.
	ValueFilePatterns
	// ServerSideRBAC means that server-side apply of a binding goes without kubectl auth reconcile.
	ServerSideRBAC
	// HelmVersion4 means that Helm 4 renders the charts, and that helm.version of a source can be v4.
	HelmVersion4
	// NewerJsonnet is go-jsonnet 0.22, which is built in. Older versions have 0.21.
	NewerJsonnet
	// SyncLeavesStatus means that a sync with RespectIgnoreDifferences does not write an object's status back, which stalls a
	// root app (argo-cd pull request 28201).
	SyncLeavesStatus
	// ClaimTemplateOption is Kustomize 5.8.3. Its includeTemplates leaves the claim templates of a StatefulSet alone, and its
	// includeVolumeClaimTemplates labels them. The function kustomize.AsOlder has the other differences from 5.8.1.
	ClaimTemplateOption
	// DurationFunctions is Helm 4.3, whose templates can call durationSeconds and its like.
	DurationFunctions
	// RefusesExternalSchemas is Helm 4.3.3, which does not fetch a $ref of values.schema.json. Argo CD's notes name 3.6.6, but
	// the source of 3.6.5 has that Helm too.
	RefusesExternalSchemas
	// ExtensionFilterOption means that directory.disableExtensionFilter makes files of any extension manifests.
	ExtensionFilterOption
	// SkipsEmptyComponents means that kustomize.ignoreMissingComponents also skips a folder without a kustomization.
	SkipsEmptyComponents
	// SkipsClusters means that argocd.SkipReconcile also counts on the Secret of a cluster.
	SkipsClusters
	// IgnoreAnnotation means that an object can name its own ignored fields, in the annotation syncrules.IgnoreAnnotation.
	IgnoreAnnotation
	// ApplyImpliesServerSideDiff means that an Application with ServerSideApply=true gets server-side diff, unless it opts out.
	ApplyImpliesServerSideDiff
	// TplInSets means that the template of an ApplicationSet can call the function tpl.
	TplInSets
	// DeniesNamesLikeServers means that a destination of an AppProject that denies by a cluster's name does so only together with
	// its namespace, as one with a server always has.
	DeniesNamesLikeServers
	// ServerSideIgnoresForce means that Force=true does not fail a server-side apply (argo-cd issue 29624).
	ServerSideIgnoresForce
	// ManualDefaults means that a sync which is not automated obeys syncPolicy.manualDefaults. It was read in the source of 3.7.0-rc1.
	ManualDefaults
)

// since returns the first version with a feature. The first patches of older minor versions that have got it too follow.
func (f Feature) since() []string {
	switch f {
	case ChartNamespaces, PreDeleteHooks, NamedClusterResources, OptionsOfLiveObject:
		return []string{"3.3"}
	case SyncLeavesStatus:
		return []string{"3.4.4", "3.3.12"}
	case ServerSideRBAC:
		return []string{"3.4.5", "3.3.13"}
	case HelmVersion4, NewerJsonnet:
		return []string{"3.5"}
	case ClaimTemplateOption:
		return []string{"3.6", "3.5.12", "3.4.18"}
	case DurationFunctions, ExtensionFilterOption, SkipsEmptyComponents:
		return []string{"3.6"}
	case IgnoreAnnotation, ApplyImpliesServerSideDiff, TplInSets, DeniesNamesLikeServers, ServerSideIgnoresForce:
		return []string{"3.6"}
	case RefusesExternalSchemas:
		return []string{"3.6.5"}
	case ManualDefaults:
		return []string{"3.7"}
	}
	return []string{"3.4"}
}

// Versions names the versions that have a feature, as in "Argo CD 3.5 or later" or "Argo CD 3.3.12, 3.4.4 or later".
func (f Feature) Versions() string {
	versions := f.since()
	slices.Reverse(versions)
	return "Argo CD " + strings.Join(versions, ", ") + " or later"
}

// BundledHelm returns the version of Helm in the last patch of a minor version such as 3.4, or "" if that is not known. Earlier
// patches differ at most in Helm's patch version.
func BundledHelm(minor string) string {
	return map[string]string{
		"2.6": "v3.10.3", "2.7": "v3.11.2", "2.8": "v3.12.1", "2.9": "v3.13.2", "2.10": "v3.14.4", "2.11": "v3.14.4",
		"2.12": "v3.15.2", "2.13": "v3.15.4", "2.14": "v3.16.3", "3.0": "v3.17.1", "3.1": "v3.18.4", "3.2": "v3.18.4",
		"3.3": "v3.19.4", "3.4": "v3.19.4", "3.5": "v4.2.1", "3.6": "v4.3.3",
	}[minor]
}
