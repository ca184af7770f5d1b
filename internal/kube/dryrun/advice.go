package dryrun

import (
	"slices"

	"github.com/kubectl-apl/kubectl-apl/pkg/artifact"
	"github.com/kubectl-apl/kubectl-apl/pkg/manifest"
)

// MindData ends advice to delete objects whose kinds are not known.
const MindData = "deleting a claim or a database can lose its data, so back that up first"

// Recreate returns the advice for objects whose immutable fields have to change. It warns if one of them holds data.
func Recreate(objects ...manifest.ID) string {
	const advice = "delete the object so that Argo CD creates it again"
	if slices.ContainsFunc(objects, HoldsData) {
		return advice + "; that can lose its data, so back it up first"
	}
	if slices.ContainsFunc(objects, func(id manifest.ID) bool { return id.Group == "apps" }) {
		return advice + " (--cascade=orphan keeps its pods)"
	}
	return advice
}

// HoldsData reports whether deleting an object can lose data.
func HoldsData(id manifest.ID) bool {
	return artifact.GroupKind{Group: id.Group, Kind: id.Kind}.HoldsData()
}
