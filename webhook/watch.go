package webhook

import (
	"context"
	"fmt"
	"time"

	admissionregistrationv1 "k8s.io/api/admissionregistration/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/client-go/util/workqueue"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller"
	ctrlhandler "sigs.k8s.io/controller-runtime/pkg/handler"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
	"sigs.k8s.io/controller-runtime/pkg/source"
)

// watch creates all informers up front, so that readiness waits for each of them.
func (s *server) watch(ctx context.Context) error {
	s.catalog = &catalogWatcher{
		log: s.options.Log, changed: make(chan struct{}, 1),
		observe: func() { s.metrics.catalogChanged(s.options.Now()) },
		prepare: s.judge.Prepare,
	}
	if err := s.catalog.watch(ctx, s.manager.GetCache()); err != nil {
		return err
	}
	s.synced = append(s.synced, s.catalog.ready)
	application := &unstructured.Unstructured{}
	application.SetGroupVersionKind(applicationKind())
	kinds := []client.Object{application, &corev1.Secret{}}
	if lacks, err := s.lacksArgoCD(); err != nil {
		return fmt.Errorf("look for Argo CD: %w", err)
	} else if lacks {
		kinds = kinds[1:]
	}
	if s.options.Certificates == CertificatesOwn {
		kinds = append(kinds, &admissionregistrationv1.ValidatingWebhookConfiguration{})
	}
	for _, kind := range kinds {
		informer, err := s.manager.GetCache().GetInformer(ctx, kind)
		if err != nil {
			return fmt.Errorf("watch %T: %w", kind, err)
		}
		s.synced = append(s.synced, informer.HasSynced)
	}
	if err := s.manager.Add(s.catalog); err != nil {
		return fmt.Errorf("run the catalog: %w", err)
	}
	return s.addCertController()
}

// addCertController runs a certReconciler at startup, when the Secret or configuration changes, and on requeue.
func (s *server) addCertController() error {
	k := &certReconciler{
		options: s.options, client: s.manager.GetClient(), issuer: newIssuer(s.options.Hosts), serving: s.certificate,
		log: s.options.Log, changed: s.metrics.certificateChanged,
	}
	yes, no := true, false
	c, err := controller.NewTyped("certificate", s.manager, controller.TypedOptions[request]{
		Reconciler:            reconcile.TypedFunc[request](k.reconcile),
		NeedLeaderElection:    &no,  // each replica must load the certificate
		SkipNameValidation:    &yes, // tests run several servers
		ReconciliationTimeout: 30 * time.Second,
	})
	if err != nil {
		return fmt.Errorf("set up the certificate controller: %w", err)
	}
	sources := []source.TypedSource[request]{
		source.TypedFunc[request](func(_ context.Context, queue workqueue.TypedRateLimitingInterface[request]) error {
			queue.Add(request{})
			return nil
		}),
		changes(s, &corev1.Secret{}),
	}
	if s.options.Certificates == CertificatesOwn {
		sources = append(sources, changes(s, &admissionregistrationv1.ValidatingWebhookConfiguration{}))
	}
	for _, source := range sources {
		if err := c.Watch(source); err != nil {
			return fmt.Errorf("set up the certificate controller: %w", err)
		}
	}
	return nil
}

// changes returns a source that enqueues a request whenever an object of the kind changes.
func changes[object client.Object](s *server, kind object) source.TypedSource[request] {
	enqueue := func(context.Context, object) []request { return []request{{}} }
	return source.TypedKind(s.manager.GetCache(), kind, ctrlhandler.TypedEnqueueRequestsFromMapFunc(enqueue))
}
