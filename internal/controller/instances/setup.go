package instances

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"sync"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	clientscheme "k8s.io/client-go/kubernetes/scheme"
	"sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/cluster"
	"sigs.k8s.io/controller-runtime/pkg/controller"
	"sigs.k8s.io/controller-runtime/pkg/handler"
	"sigs.k8s.io/controller-runtime/pkg/manager"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
	"sigs.k8s.io/controller-runtime/pkg/source"

	"github.com/kubectl-apl/kubectl-apl/internal/instances/api/apps"
	"github.com/kubectl-apl/kubectl-apl/internal/instances/api/ops"
	vendor "github.com/kubectl-apl/kubectl-apl/internal/model/schema"
	"github.com/kubectl-apl/kubectl-apl/internal/model/secret"
	"github.com/kubectl-apl/kubectl-apl/internal/render/catalog"
)

// recheck is the polling interval for objects that are not watched: a missing CRD, a ConfigMap, a Backup.
const recheck = 20 * time.Second

// Options configure the controllers.
type Options struct {
	Engine          string // flux or argocd; "" selects the one that is installed
	ClusterReleases bool   // releases may create objects outside their namespace
	Catalog         func() *catalog.Catalog
	Schemas         *vendor.Cache
	Detector        *secret.Detector
	Now             func() time.Time
}

// apiClient is a controller's access to the cluster. Its embedded Client bypasses the cache.
type apiClient struct {
	Options
	client.Client
	cache      cache.Cache
	controller controller.Controller
	watching   sync.Map // keyed by schema.GroupVersionKind
}

// Setup adds both reconcilers to a manager, and returns their admission handlers. The reconcilers get their own cache,
// because the manager's cache holds only the objects that the other webhooks need.
func Setup(m manager.Manager, o Options) (*Admission, error) {
	scheme := runtime.NewScheme()
	for version, types := range map[string][]runtime.Object{
		apps.APIVersion: {&apps.ApplicationInstance{}, &apps.ApplicationInstanceList{}},
		ops.APIVersion:  {&ops.Operation{}, &ops.OperationList{}},
	} {
		gv := schema.FromAPIVersionAndKind(version, "").GroupVersion()
		scheme.AddKnownTypes(gv, types...)
		metav1.AddToGroupVersion(scheme, gv)
	}
	ours, err := labels.Parse(apps.OwnerLabel)
	if err = errors.Join(err, clientscheme.AddToScheme(scheme)); err != nil {
		return nil, err
	}
	own, err := cluster.New(m.GetConfig(), func(c *cluster.Options) {
		all := cache.ByObject{Label: labels.Everything()}
		c.Scheme, c.Cache = scheme, cache.Options{
			DefaultLabelSelector: ours, DefaultTransform: cache.TransformStripManagedFields(),
			ByObject: map[client.Object]cache.ByObject{&apps.ApplicationInstance{}: all, &ops.Operation{}: all},
		}
	})
	if err != nil {
		return nil, fmt.Errorf("%w; apply kubectl apl webhook manifests --instances first", err)
	}
	live, err := client.New(m.GetConfig(), client.Options{Scheme: scheme, Mapper: own.GetRESTMapper(), HTTPClient: own.GetHTTPClient()})
	if err != nil {
		return nil, err
	}
	// Unknown fields must fail rather than be dropped: a dropped field could lift a restriction on a release.
	live = client.WithFieldValidation(live, metav1.FieldValidationStrict)
	newClient := func() *apiClient { return &apiClient{Options: o, Client: live, cache: own.GetCache()} }
	i, op := instanceReconciler{newClient()}, operationReconciler{newClient()}
	// Operations get one worker, so that two exclusive Operations cannot start at the same time.
	err = errors.Join(m.Add(own), i.start(m, "applicationinstance", i, 8, &apps.ApplicationInstance{}), op.start(m, "operation", op, 1, &ops.Operation{}))
	if err != nil {
		return nil, err
	}
	for _, kind := range []client.Object{&apps.ApplicationInstance{}, &ops.Operation{}} {
		err = errors.Join(err, op.controller.Watch(source.Kind(op.cache, kind, handler.EnqueueRequestsFromMapFunc(op.waitingFor))))
	}
	return &Admission{i.apiClient}, errors.Join(err, m.Add(manager.RunnableFunc(op.releaseOrphans)))
}

func (k *apiClient) start(m manager.Manager, name string, r reconcile.Reconciler, workers int, kind client.Object) (err error) {
	k.controller, err = controller.New(name, m, controller.Options{
		Reconciler: r, MaxConcurrentReconciles: workers, ReconciliationTimeout: 30 * time.Second,
		SkipNameValidation: new(true), // tests run several managers
	})
	if err != nil {
		return err
	}
	return k.controller.Watch(source.Kind(k.cache, kind, &handler.EnqueueRequestForObject{}))
}

// watch starts watching a kind on its first use, so that an engine's CRDs need not exist at startup.
func (k *apiClient) watch(kind schema.GroupVersionKind) error {
	if _, already := k.watching.LoadOrStore(kind, true); already {
		return nil
	}
	var object client.Object = &metav1.PartialObjectMetadata{}
	object.GetObjectKind().SetGroupVersionKind(kind)
	owner := func(_ context.Context, o client.Object) []reconcile.Request {
		namespace, name, _ := strings.Cut(o.GetAnnotations()[ownerAnnotation], "/")
		return []reconcile.Request{{Namespace: namespace, Name: name}}
	}
	return k.controller.Watch(source.Kind(k.cache, object, handler.EnqueueRequestsFromMapFunc(owner)))
}
