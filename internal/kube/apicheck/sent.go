package apicheck

import (
	"slices"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/util/strategicpatch"
	"k8s.io/client-go/kubernetes/scheme"

	"github.com/kubectl-apl/kubectl-apl/internal/kube/dryrun"
	"github.com/kubectl-apl/kubectl-apl/internal/model/apitypes"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// delivery is how a manifest reaches the API server.
type delivery struct {
	serverSide bool
	// patch is true for server-side apply, and for every update.
	patch bool
}

// decodeInto fills an empty typed object as it arrives in the API server. Client-side apply sends no nulls, which would
// become zero quantities. In a patch, an integer can overflow without an error. If one does, onCreate has the problems
// of creating the object.
func (d delivery) decodeInto(manifest map[string]any, typed runtime.Object) (problems, onCreate []dryrun.Problem) {
	if !d.serverSide {
		manifest = values.WithoutNulls(manifest)
	}
	problems = apitypes.Decode(manifest, typed)
	if !d.patch || !refuses(problems) {
		return problems, nil
	}
	others := slices.DeleteFunc(slices.Clone(problems), func(p dryrun.Problem) bool {
		value, _ := values.Lookup(manifest, p.At)
		return p.Type == dryrun.Invalid && isNumber(value)
	})
	if !refuses(others) && runtime.DefaultUnstructuredConverter.FromUnstructured(manifest, typed) == nil {
		return others, problems
	}
	return problems, nil
}

func isNumber(value any) bool {
	switch value.(type) {
	case int64, float64:
		return true
	}
	return false
}

// patched returns the earlier manifest with the patch of client-side apply, which merges list items that have the same
// key. It returns the new manifest if there is no such patch.
func patched(before, manifest map[string]any) map[string]any {
	typed, err := scheme.Scheme.New((&unstructured.Unstructured{Object: manifest}).GroupVersionKind())
	if err != nil {
		return manifest
	}
	patch, err := strategicpatch.CreateTwoWayMergeMapPatch(copyObject(before), copyObject(manifest), typed)
	if err != nil {
		return manifest
	}
	merged, err := strategicpatch.StrategicMergeMapPatch(copyObject(before), patch, typed)
	if err != nil {
		return manifest
	}
	return merged
}
