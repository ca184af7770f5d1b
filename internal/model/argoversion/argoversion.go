// Package argoversion lists what the versions of Argo CD do differently, and since when.
package argoversion

import (
	"fmt"
	"slices"
	"sync/atomic"

	"k8s.io/apimachinery/pkg/util/version"
)

const (
	// Reference is the version that counts if none is known. App Platform ships it, and it is the newest that we know.
	Reference = "3.6"
	// Oldest is the oldest version that the preview was compared with. An older one is treated like it.
	Oldest = "3.2"
)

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

// IsNewerThanReference reports whether the version can have fields and rules that we do not know.
func (v Version) IsNewerThanReference() bool {
	return v.IsKnown() && v.atLeast(Reference) && !v.IsSameMinor(Reference)
}

// After returns the version that runs once a change is synced, given the versions that git deploys before and after it. Either can be
// "". Git counts only if it has deployed this minor version, since it could otherwise describe the Argo CD of another cluster.
func (v Version) After(before, after string) Version {
	if _, err := Parse(before); err != nil || !v.IsSameMinor(before) {
		return v
	}
	later, err := Parse(after)
	if err != nil || before == after {
		return v
	}
	return later
}

// Has reports whether the version has a feature. Call it only where the answer can change a result; see Mattered.
func (v Version) Has(f Feature) bool {
	since := f.since()
	has := v.atLeast(since[0]) || slices.ContainsFunc(since[1:], v.hasPatch)
	if has {
		v.Matter()
	}
	return has
}

// Peek returns the version in a form whose answers do not count for Mattered. The caller calls Matter if an answer has had an effect.
func (v Version) Peek() Version { return Version{number: v.number} }

// Matter notes that a result can be another one with the Oldest.
func (v Version) Matter() {
	if v.mattered != nil {
		v.mattered.Store(true)
	}
}

// MayHave reports whether the version has a feature, or could have it. An unknown version could be any, and one without a patch
// number could be any of its patches. A repository that needs such a feature gets a warning instead of an error.
func (v Version) MayHave(f Feature) bool {
	if v.Has(f) || v.number == nil {
		return true
	}
	lacksPatch := len(v.number.Components()) < 3
	return lacksPatch && slices.ContainsFunc(f.since(), v.IsSameMinor)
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
	switch {
	case v.Has(ClaimTemplateOption):
		return "v5.8.3"
	case v.Has(ChartNamespaces):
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

// hasPatch reports whether the version is a patch, or a later one of the same minor version.
func (v Version) hasPatch(patch string) bool { return v.IsSameMinor(patch) && v.atLeast(patch) }

// IsSameMinor reports whether the version is known, and differs from another at most in its patch number.
func (v Version) IsSameMinor(other string) bool {
	number := version.MustParseGeneric(other)
	return v.number != nil && v.number.Major() == number.Major() && v.number.Minor() == number.Minor()
}
