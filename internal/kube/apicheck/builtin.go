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

	"github.com/kubectl-apl/kubectl-apl/internal/kube/dryrun"
	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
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
	sent := delivery{serverSide: request.ServerSide, patch: request.ServerSide || request.Before != nil}
	problems, onCreate := sent.decodeInto(request.Object, typed)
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
		admission := describeAll(append(validateWebhooks(typed, sent), validatePolicy(typed)...), request.Object)
		return dryrun.Result{Unchecked: noValidation, Problems: unique(slices.Concat(problems, metadata, admission))}
	}
	allowPrivileged()
	kind := builtInKind{strategy: rules, delivery: sent}
	result := judge(kind, request, kind.createTyped(typed))
	// An integer that overflows in a patch does not decode in a creation, so its field is not called immutable.
	if result.Refused() && refuses(onCreate) {
		return dryrun.Result{Problems: onCreate}
	}
	result.Problems = unique(append(problems, result.Problems...))
	result.Problems = append(result.Problems, aroundValidation(request, gvk, rules.namespaced, result.Refused())...)
	adviseOnStrategy(request, result.Problems)
	return result
}

// builtInKind implements validator.
type builtInKind struct {
	strategy
	delivery
}

func (k builtInKind) create(manifest map[string]any) field.ErrorList {
	typed, errs := k.decode(manifest)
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
	if len(errs) == 0 {
		return nil
	}
	// The merge with the live object can mend what is wrong with the manifest.
	merged := k.merged(before, manifest)
	if !reflect.DeepEqual(merged, manifest) && len(k.updateTo(before, merged)) == 0 {
		return nil
	}
	return errs
}

// merged returns the manifest as the merge with the earlier one leaves it.
func (k builtInKind) merged(before, manifest map[string]any) map[string]any {
	manifest = withStoredSource(before, manifest)
	if k.serverSide {
		return kubefields.NestedMap(withoutEmptied(before, manifest))
	}
	return patched(before, manifest)
}

func (k builtInKind) updateTo(before, manifest map[string]any) field.ErrorList {
	oldTyped, errs := k.decode(before)
	if len(errs) > 0 {
		return errs
	}
	old, errs := k.internal(oldTyped)
	if len(errs) > 0 {
		return errs
	}
	typed, errs := k.decode(applied(oldTyped, before, manifest, k.serverSide))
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

// decode decodes a manifest into the Go type of its API version. It passes over unknown fields.
func (k builtInKind) decode(manifest map[string]any) (runtime.Object, field.ErrorList) {
	typed, err := legacyscheme.Scheme.New((&unstructured.Unstructured{Object: manifest}).GroupVersionKind())
	var problems []dryrun.Problem
	if err == nil {
		problems, _ = k.decodeInto(manifest, typed)
	}
	if err != nil || refuses(problems) {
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
