package dryrun

import (
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/model/artifact"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
)

// MindData ends advice to delete objects whose kinds are not known.
const MindData = "deleting a PVC or a database can lose its data, so back that up first"

// Recreate returns the advice for objects whose immutable fields have to change, with what that costs. It names no
// command, because the right ones depend on the field.
func Recreate(objects ...manifest.ID) string {
	const advice = "replace the object once Argo CD has the change"
	switch {
	case slices.ContainsFunc(objects, HoldsData):
		return advice + "; that can lose its data, so back it up first"
	case slices.ContainsFunc(objects, func(id manifest.ID) bool { return id.Group == "apps" && id.Kind == "StatefulSet" }):
		return advice + ", which can stop its pods and, with whenDeleted: Delete, delete its PVCs"
	case slices.ContainsFunc(objects, func(id manifest.ID) bool { return id.Group == "apps" }):
		return advice + ", which stops its pods"
	}
	return advice
}

// HoldsData reports whether deleting an object can lose data.
func HoldsData(id manifest.ID) bool {
	return artifact.GroupKind{Group: id.Group, Kind: id.Kind}.HoldsData()
}
