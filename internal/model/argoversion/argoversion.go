// Package argoversion lists what the versions of Argo CD do differently, and since when.
package argoversion

import (
	"fmt"
	"sync/atomic"

	"k8s.io/apimachinery/pkg/util/version"
)

const (
	// Reference is the version that counts if none is known. App Platform ships it.
	Reference = "3.4"
	// Oldest is the oldest version that the preview was compared with. An older one is treated like it.
	Oldest = "3.2"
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
	// HelmVersion4 means that helm.version of a source can be v4.
	HelmVersion4
	// SyncLeavesStatus means that a sync with RespectIgnoreDifferences does not write an object's status back, which stalls a
	// root app (argo-cd pull request 28201).
	SyncLeavesStatus
	// TakesOverFields means that a sync moves the fields of the manager in appspec.MigrationManager to Argo CD. From 3.1 on,
	// older versions know that annotation too, but run a client-side apply under the manager's name, which removes nothing.
	TakesOverFields
)

// since returns the first version with a feature, and the first patch of an older minor version that has got it too, or "".
func (f Feature) since() (first, backport string) {
	switch f {
	case ChartNamespaces, PreDeleteHooks, NamedClusterResources, OptionsOfLiveObject:
		return "3.3", ""
	case ServerSideRBAC:
		return "3.4.5", "3.3.13"
	case SyncLeavesStatus:
		return "3.4.4", "3.3.12"
	case TakesOverFields:
		return "3.3.2", ""
	case HelmVersion4:
		return "3.5", ""
	}
	return "3.4", ""
}

// Version is a version of Argo CD. The zero value is the Reference. It is safe for concurrent use.
type Version struct {
	number *version.Version // nil if it is not known
	// mattered is set once an assumed version has answered otherwise than the Oldest would.
	mattered *atomic.Bool
}

// Parse reads a version such as 3.2 or v3.4.4.
func Parse(text string) (Version, error) {
	number, err := version.ParseGeneric(text)
	if err != nil {
		return Version{}, fmt.Errorf("%q is not a version like %s", text, Reference)
	}
	return Version{number: number}, nil
}

// MustParse is like Parse for a constant.
func MustParse(text string) Version { return Version{number: version.MustParseGeneric(text)} }

// Assumed returns the Reference in a form that remembers whether the choice has mattered.
func Assumed() Version { return Version{mattered: &atomic.Bool{}} }

// IsKnown reports whether the version was parsed.
func (v Version) IsKnown() bool { return v.number != nil }

// Has reports whether the version has a feature. Call it only where the answer can change a result; see Mattered.
func (v Version) Has(f Feature) bool {
	first, backport := f.since()
	has := v.atLeast(first) || v.hasPatch(backport)
	if has && v.mattered != nil {
		v.mattered.Store(true)
	}
	return has
}

// LacksOuterValuesInMatrix reports whether the values of a matrix's second generator cannot use the parameters of the first.
// Only 3.4.0 to 3.4.3 have this fault (argo-cd issue 27827). A repository that uses such values does not work on them, so
// the fault is never assumed.
func (v Version) LacksOuterValuesInMatrix() bool {
	return v.IsKnown() && v.atLeast("3.4") && !v.atLeast("3.4.4")
}

// IsKnownToHave reports whether a text, such as an image's tag, is a version that has a feature.
func IsKnownToHave(text string, f Feature) bool {
	v, err := Parse(text)
	return err == nil && v.Has(f)
}

// Mattered reports whether the result of Assumed was asked for a feature that the Oldest lacks.
func (v Version) Mattered() bool { return v.mattered != nil && v.mattered.Load() }

// Kustomize returns the version of Kustomize that comes with this one.
func (v Version) Kustomize() string {
	if v.Has(ChartNamespaces) {
		return "v5.8.1"
	}
	return "v5.7.0"
}

func (v Version) String() string {
	if v.number == nil {
		return Reference
	}
	return v.number.String()
}

func (v Version) atLeast(other string) bool {
	return version.MustParseGeneric(v.String()).AtLeast(version.MustParseGeneric(other))
}

// hasPatch reports whether the version is a patch, which may be "", or a later one of the same minor version.
func (v Version) hasPatch(patch string) bool {
	if patch == "" || v.number == nil {
		return false
	}
	return v.atLeast(patch) && v.number.Minor() == version.MustParseGeneric(patch).Minor()
}
