//go:build apiserver

package apicheck_test

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"regexp"
	"slices"
	"testing"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/jsonmergepatch"
	"k8s.io/apimachinery/pkg/util/strategicpatch"
	"k8s.io/apimachinery/pkg/util/wait"
	"k8s.io/client-go/dynamic"
	"k8s.io/client-go/kubernetes/scheme"
	"k8s.io/client-go/restmapper"
	kubectl "k8s.io/kubectl/pkg/util"
	kjson "sigs.k8s.io/json"

	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/internal/test/testcluster"
)

const fieldManager = "argocd-controller"

// realServer sends manifests to an API server as Argo CD does. Its methods return what makes the sync fail.
type realServer struct {
	*testcluster.Cluster
	mapper meta.RESTMapper
}

// install creates CRDs, and waits until they are served.
func (s *realServer) install(t *testing.T, crds []map[string]any) {
	var kinds []schema.GroupKind
	var manifests []byte
	for _, crd := range crds {
		manifests = append(manifests, encode(crd)...)
		kinds = append(kinds, schema.GroupKind{Group: kubefields.NestedString(crd, "spec", "group"), Kind: kubefields.NestedString(crd, "spec", "names", "kind")})
	}
	s.Install(t, manifests)
	missing := func(kind schema.GroupKind) bool {
		_, err := s.mapper.RESTMapping(kind)
		return err != nil
	}
	err := wait.PollUntilContextTimeout(t.Context(), 100*time.Millisecond, 2*time.Minute, true, func(context.Context) (bool, error) {
		groups, err := restmapper.GetAPIGroupResources(s.Client.Discovery())
		s.mapper = restmapper.NewDiscoveryRESTMapper(groups)
		return !slices.ContainsFunc(kinds, missing), err
	})
	if err != nil {
		t.Fatalf("wait for the CRDs: %v", err)
	}
}

// encode returns the JSON of a tree, which cannot fail.
func encode(tree any) []byte {
	text, _ := json.Marshal(tree)
	return text
}

// target is a manifest that is ready to be sent, and the client of its resource.
type target struct {
	client dynamic.ResourceInterface
	object *unstructured.Unstructured
}

// target reads a manifest as kubectl does, after it got or lost its namespace as in Argo CD.
func (s *realServer) target(manifest map[string]any, destination string) (target, error) {
	object := &unstructured.Unstructured{}
	if err := object.UnmarshalJSON(encode(manifest)); err != nil {
		return target{}, err
	}
	kind := object.GroupVersionKind()
	mapping, err := s.mapper.RESTMapping(kind.GroupKind(), kind.Version)
	if err != nil {
		return target{}, err
	}
	switch {
	case mapping.Scope.Name() != meta.RESTScopeNameNamespace:
		object.SetNamespace("")
	case object.GetNamespace() == "":
		object.SetNamespace(destination)
	}
	if err := kjson.UnmarshalCaseSensitivePreserveInts(encode(object), &metav1.PartialObjectMetadata{}); err != nil {
		return target{}, err
	}
	return target{s.Dynamic.Resource(mapping.Resource).Namespace(object.GetNamespace()), object}, nil
}

// apply creates or updates the object. dryRun is the option of the request.
func (t target) apply(ctx context.Context, serverSide bool, dryRun ...string) error {
	if serverSide {
		force := true
		options := metav1.PatchOptions{FieldManager: fieldManager, Force: &force, DryRun: dryRun}
		_, err := t.client.Patch(ctx, t.object.GetName(), types.ApplyPatchType, encode(t.object), options)
		return err
	}
	live, err := t.client.Get(ctx, t.object.GetName(), metav1.GetOptions{})
	if apierrors.IsNotFound(err) {
		return t.create(ctx, dryRun...)
	}
	if err != nil {
		return err
	}
	patchType, patch, err := threeWayPatch(live, t.object.DeepCopy())
	if err != nil {
		return fmt.Errorf("kubectl cannot make the patch: %w", err)
	}
	_, err = t.client.Patch(ctx, t.object.GetName(), patchType, patch, metav1.PatchOptions{FieldManager: fieldManager, DryRun: dryRun})
	return err
}

// create creates the object as client-side apply does.
func (t target) create(ctx context.Context, dryRun ...string) error {
	object := t.object.DeepCopy()
	if err := kubectl.CreateApplyAnnotation(object, unstructured.UnstructuredJSONScheme); err != nil {
		return err
	}
	dropNulls(object.Object)
	object.SetResourceVersion("")
	_, err := t.client.Create(ctx, object, metav1.CreateOptions{FieldManager: fieldManager, DryRun: dryRun})
	return err
}

func dropNulls(tree any) {
	switch tree := tree.(type) {
	case map[string]any:
		for key, value := range tree {
			if value == nil {
				delete(tree, key)
			}
			dropNulls(value)
		}
	case []any:
		for _, item := range tree {
			dropNulls(item)
		}
	}
}

func threeWayPatch(live, object runtime.Object) (_ types.PatchType, _ []byte, err error) {
	defer func() { // The library panics on some values, such as a merge key that is a map.
		if cause := recover(); cause != nil {
			err = fmt.Errorf("%v", cause)
		}
	}()
	applied, err := kubectl.GetOriginalConfiguration(live)
	if err != nil {
		return "", nil, err
	}
	modified, err := kubectl.GetModifiedConfiguration(object, true, unstructured.UnstructuredJSONScheme)
	if err != nil {
		return "", nil, err
	}
	typed, err := scheme.Scheme.New(object.GetObjectKind().GroupVersionKind())
	if err != nil {
		patch, err := jsonmergepatch.CreateThreeWayJSONMergePatch(applied, modified, encode(live))
		return types.MergePatchType, patch, err
	}
	mergeKeys, err := strategicpatch.NewPatchMetaFromStruct(typed)
	if err != nil {
		return "", nil, err
	}
	patch, err := strategicpatch.CreateThreeWayMergePatch(applied, modified, encode(live), mergeKeys, true)
	return types.StrategicMergePatchType, patch, err
}

// bind does to a claim what the volume controller does.
func (t target) bind(ctx context.Context) error {
	spec := kubefields.NestedMap(t.object.Object, "spec")
	options := metav1.PatchOptions{FieldManager: "kube-controller-manager"}
	if spec["volumeName"] == nil {
		_, err := t.client.Patch(ctx, t.object.GetName(), types.MergePatchType, []byte(`{"spec":{"volumeName":"pvc-1"}}`), options)
		if err != nil {
			return err
		}
	}
	status := map[string]any{"phase": "Bound", "accessModes": spec["accessModes"], "capacity": kubefields.NestedMap(spec, "resources", "requests")}
	_, err := t.client.Patch(ctx, t.object.GetName(), types.MergePatchType, encode(map[string]any{"status": status}), options, "status")
	return err
}

var allocation = regexp.MustCompile(`failed to allocate|provided port is|not configured on this cluster|not configured for dual-stack`)

// dependsOnCluster reports whether the server's allocator refused an address, an IP family or a node port. These are
// the only refusals that the test counts apart.
func dependsOnCluster(err error) bool {
	status, ok := errors.AsType[*apierrors.StatusError](err)
	return ok && allocation.MatchString(status.Error())
}
