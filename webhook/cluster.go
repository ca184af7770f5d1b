package webhook

import (
	"context"
	"errors"
	"fmt"
	"net/http"

	admissionregistrationv1 "k8s.io/api/admissionregistration/v1"
	authorizationv1 "k8s.io/api/authorization/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/fields"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/render/catalog"
)

func applicationKind() schema.GroupVersionKind {
	return schema.GroupVersionKind{Group: "argoproj.io", Version: "v1alpha1", Kind: "Application"}
}

// mapper returns a static RESTMapper for the kinds that the server uses. It avoids discovery, so on a cluster without
// Argo CD's CRDs the server waits instead of exiting.
func mapper(*rest.Config, *http.Client) (meta.RESTMapper, error) {
	m := meta.NewDefaultRESTMapper(nil)
	m.Add(corev1.SchemeGroupVersion.WithKind("ConfigMap"), meta.RESTScopeNamespace)
	m.Add(corev1.SchemeGroupVersion.WithKind("Secret"), meta.RESTScopeNamespace)
	m.Add(admissionregistrationv1.SchemeGroupVersion.WithKind("ValidatingWebhookConfiguration"), meta.RESTScopeRoot)
	m.Add(authorizationv1.SchemeGroupVersion.WithKind("SubjectAccessReview"), meta.RESTScopeRoot)
	m.Add(applicationKind(), meta.RESTScopeNamespace)
	return m, nil
}

// cacheOptions limits the cache to the objects that the server needs, which also limits the permissions it needs.
func cacheOptions(o Options) (cache.Options, error) {
	published, err := labels.Parse(catalog.Label)
	if err != nil {
		return cache.Options{}, fmt.Errorf("select the catalog: %w", err)
	}
	application := &unstructured.Unstructured{}
	application.SetGroupVersionKind(applicationKind())
	shared := true // cached objects are never modified
	in := func(namespace string, config cache.Config) cache.ByObject {
		return cache.ByObject{Namespaces: map[string]cache.Config{namespace: config}, UnsafeDisableDeepCopy: &shared}
	}
	named := func(name string) fields.Selector { return fields.OneTermEqualSelector("metadata.name", name) }
	return cache.Options{
		ReaderFailOnMissingInformer: true,
		DefaultTransform:            cache.TransformStripManagedFields(),
		ByObject: map[client.Object]cache.ByObject{
			&corev1.ConfigMap{}: in(o.Namespace, cache.Config{LabelSelector: published}),
			&corev1.Secret{}:    in(o.Namespace, cache.Config{FieldSelector: named(certificateSecret)}),
			application:         in(argocd.Namespace, cache.Config{Transform: trim}),
			&admissionregistrationv1.ValidatingWebhookConfiguration{}: {Field: named(o.Configuration), UnsafeDisableDeepCopy: &shared},
		},
	}, nil
}

// trim reduces a cached Application to the fields that identify its app and chart. Helm values, including those in the
// last-applied annotation, must not stay in memory. The status is dropped because it can be most of the object.
func trim(object any) (any, error) {
	application, ok := object.(*unstructured.Unstructured)
	if !ok {
		return object, nil // a tombstone of a deleted object
	}
	tree := application.Object
	delete(tree, "status")
	delete(tree, "operation")
	unstructured.RemoveNestedField(tree, "metadata", "managedFields")
	unstructured.RemoveNestedField(tree, "metadata", "annotations", corev1.LastAppliedConfigAnnotation)
	spec, _ := tree["spec"].(map[string]any)
	sources, _ := spec["sources"].([]any)
	for _, source := range append([]any{spec["source"]}, sources...) {
		source, _ := source.(map[string]any)
		helm, _ := source["helm"].(map[string]any)
		for _, key := range []string{"values", "valuesObject", "parameters", "fileParameters"} {
			delete(helm, key)
		}
	}
	return application, nil
}

// liveApplication returns the named Application, or nil if it does not exist. It waits for the cache to sync. On a
// cache miss it queries the API server, because the same kubectl apply may have just created the Application.
func liveApplication(ctx context.Context, cached, server client.Reader, name string) (*argocd.Application, error) {
	object := &unstructured.Unstructured{}
	object.SetGroupVersionKind(applicationKind())
	at := client.ObjectKey{Namespace: argocd.Namespace, Name: name}
	err := cached.Get(ctx, at, object)
	if _, unwatched := errors.AsType[*cache.ErrResourceNotCached](err); unwatched || apierrors.IsNotFound(err) {
		err = server.Get(ctx, at, object)
	}
	if err != nil {
		return nil, client.IgnoreNotFound(err)
	}
	return argocd.New(object.Object)
}
