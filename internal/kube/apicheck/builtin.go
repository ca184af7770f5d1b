package apicheck

import (
	"reflect"
	"slices"
	"strings"
	"sync"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/util/validation/field"
	"k8s.io/kubernetes/pkg/api/legacyscheme"
	"k8s.io/kubernetes/pkg/capabilities"

	"github.com/kubectl-apl/kubectl-apl/internal/kube"
	"github.com/kubectl-apl/kubectl-apl/internal/kube/apitypes"
	"github.com/kubectl-apl/kubectl-apl/internal/kube/dryrun"
)

// allowPrivileged does what --allow-privileged does, which every cluster with a CNI or CSI driver has.
var allowPrivileged = sync.OnceFunc(func() { capabilities.Setup(true, 0) }) //nolint:gochecknoglobals // Kubernetes keeps this setting for the process.

// object is a built-in object in the API server's internal version.
type object interface {
	runtime.Object
	metav1.Object
}

// builtIn checks an object of a kind that client-go knows. The typed object is empty.
func builtIn(request dryrun.Request, gvk schema.GroupVersionKind, typed runtime.Object) dryrun.Result {
	var problems []dryrun.Problem
	// Server-side apply drops the status before it decodes the values.
	if request.ServerSide && request.Object["status"] != nil {
		problems = apitypes.Decode(map[string]any{"status": request.Object["status"]}, typed.DeepCopyObject())
		problems = slices.DeleteFunc(problems, func(p dryrun.Problem) bool { return p.Type != dryrun.Dropped })
		delete(request.Object, "status")
	}
	problems = append(problems, apitypes.Decode(request.Object, typed)...)
	if refuses(problems) {
		return dryrun.Result{Problems: problems}
	}
	if request.ServerSide {
		problems = append(problems, duplicateKeys(request.Object, gvk)...)
	}
	rules, found := strategyOf(gvk.GroupKind())
	// The alpha and beta versions of these kinds had other rules.
	if !found || strings.Contains(gvk.Version, "alpha") || strings.Contains(gvk.Version, "beta") {
		metadata := slices.DeleteFunc(checkMetadata(request.Object), func(p dryrun.Problem) bool { return p.Type == dryrun.Dropped })
		webhooks := describeAll(validateWebhooks(typed), request.Object)
		return dryrun.Result{Unchecked: noValidation, Problems: unique(slices.Concat(problems, metadata, webhooks))}
	}
	allowPrivileged()
	kind := builtInKind{strategy: rules, serverSide: request.ServerSide}
	result := judge(kind, request, kind.createTyped(typed))
	result.Problems = unique(append(problems, result.Problems...))
	return result
}

// builtInKind implements validator.
type builtInKind struct {
	strategy
	serverSide bool
}

func (k builtInKind) create(manifest map[string]any) field.ErrorList {
	typed, errs := decodeTyped(manifest)
	if len(errs) > 0 {
		return errs
	}
	return k.createTyped(typed)
}

func (k builtInKind) createTyped(typed runtime.Object) field.ErrorList {
	created, errs := k.internal(typed)
	if len(errs) > 0 {
		return errs
	}
	return append(k.validateCreate(created), validateMetadata(created)...)
}

func (k builtInKind) update(before, manifest map[string]any) field.ErrorList {
	errs := k.updateTo(before, manifest)
	if len(errs) == 0 || !k.serverSide {
		return errs
	}
	pruned := kube.NestedMap(withoutEmptied(before, manifest))
	if !reflect.DeepEqual(pruned, manifest) && len(k.updateTo(before, pruned)) == 0 {
		return nil
	}
	return errs
}

func (k builtInKind) updateTo(before, manifest map[string]any) field.ErrorList {
	oldTyped, errs := decodeTyped(before)
	if len(errs) > 0 {
		return errs
	}
	old, errs := k.internal(oldTyped)
	if len(errs) > 0 {
		return errs
	}
	typed, errs := decodeTyped(applied(oldTyped, before, manifest, k.serverSide))
	if len(errs) > 0 {
		return errs
	}
	updated, errs := k.internal(typed)
	if len(errs) > 0 {
		return errs
	}
	// One of the manifests may leave the namespace to Argo CD.
	old.SetNamespace(updated.GetNamespace())
	return append(k.validateUpdate(updated, old), validateMetadata(updated)...)
}

// decodeTyped decodes a manifest into the Go type of its API version. It passes over unknown fields.
func decodeTyped(manifest map[string]any) (runtime.Object, field.ErrorList) {
	typed, err := legacyscheme.Scheme.New((&unstructured.Unstructured{Object: manifest}).GroupVersionKind())
	if err != nil || refuses(apitypes.Decode(manifest, typed)) {
		return nil, field.ErrorList{field.Invalid(nil, nil, "the object does not decode")}
	}
	return typed, nil
}

// internal sets the defaults in a typed object. It returns the object as the API server validates it: in the internal
// version, with metadata, and without a status.
func (k builtInKind) internal(typed runtime.Object) (object, field.ErrorList) {
	legacyscheme.Scheme.Default(typed)
	group := typed.GetObjectKind().GroupVersionKind().Group
	converted, err := legacyscheme.Scheme.ConvertToVersion(typed, schema.GroupVersion{Group: group, Version: runtime.APIVersionInternal})
	internal, ok := converted.(object)
	if err != nil || !ok {
		return nil, field.ErrorList{field.Invalid(nil, nil, "the object does not convert")}
	}
	admit(internal, k.namespaced)
	status := reflect.ValueOf(internal).Elem().FieldByName("Status")
	if status.IsValid() {
		status.SetZero()
	}
	return internal, nil
}
