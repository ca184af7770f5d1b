package webhook

import (
	"context"
	"crypto/tls"
	"fmt"
	"net"
	"net/http"
	"strconv"
	"strings"
	"sync/atomic"
	"time"

	"github.com/go-logr/logr"
	authorizationv1 "k8s.io/api/authorization/v1"
	"k8s.io/client-go/rest"
	runtimeconfig "sigs.k8s.io/controller-runtime/pkg/config"
	"sigs.k8s.io/controller-runtime/pkg/manager"
	metricsserver "sigs.k8s.io/controller-runtime/pkg/metrics/server"

	"github.com/kubectl-apl/kubectl-apl/internal/check/admission"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/schema"
	"github.com/kubectl-apl/kubectl-apl/internal/model/secret"
)

// finishTime is how long requests in flight may take during shutdown. Their deadline is usually 3 seconds, at most 30.
const finishTime = 15 * time.Second

// A replica that loses the Lease exits, and its requests in flight fail. So the leader bears with a slow API server for
// longer than is usual. One that shuts down hands over at once.
const (
	leaseDuration = time.Minute
	renewDeadline = 40 * time.Second
)

// Run serves until ctx is done, continues for Options.ShutdownDelay, and then finishes the requests in flight. Any
// number of replicas can run at once. Run returns an error if the options are invalid, an address is in use, or a
// component of the server fails.
func Run(ctx context.Context, o Options) error {
	if err := o.complete(); err != nil {
		return fmt.Errorf("start the webhook: %w", err)
	}
	o.Log.InfoContext(ctx, "starting", "version", o.Version, "mode", o.Mode, "namespace", o.Namespace, "certificates", o.Certificates)
	s := &server{options: o, metrics: newMetrics(), certificate: &certificate{hosts: o.Hosts}}
	if err := s.setup(ctx); err != nil {
		return fmt.Errorf("start the webhook: %w", err)
	}
	running, stop := context.WithCancel(context.WithoutCancel(ctx))
	defer stop()
	drained := make(chan struct{})
	go func() {
		defer close(drained)
		defer stop()
		s.drain(ctx, running)
	}()
	err := s.manager.Start(running)
	stop()
	<-drained
	if err != nil {
		return fmt.Errorf("run the webhook: %w", err)
	}
	o.Log.InfoContext(ctx, "stopped")
	return nil
}

type server struct {
	options     Options
	manager     manager.Manager
	metrics     *metrics
	certificate *certificate
	judge       *admission.Judge
	catalog     *catalogWatcher
	synced      []func() bool // one function for each cache, which reports whether it has synced
	stopping    atomic.Bool
}

// drain waits for ctx to be done, marks the server as not ready, and waits for ShutdownDelay so that traffic stops.
func (s *server) drain(ctx, running context.Context) {
	select {
	case <-running.Done(): // the manager stopped first
		return
	case <-ctx.Done():
	}
	s.stopping.Store(true)
	s.options.Log.InfoContext(ctx, "shutting down: draining requests", "delay", s.options.ShutdownDelay.String())
	select {
	case <-running.Done():
	case <-time.After(s.options.ShutdownDelay):
	}
}

func (s *server) setup(ctx context.Context) (err error) {
	o := s.options
	config := rest.CopyConfig(o.Config)
	config.QPS = -1 // rely on the API server's priority and fairness
	config.UserAgent = "apl-webhook/" + o.Version
	watch, err := cacheOptions(o)
	if err != nil {
		return err
	}
	finish := finishTime
	s.manager, err = manager.New(config, manager.Options{
		MapperProvider: mapper, Cache: watch, Logger: logr.FromSlogHandler(o.Log.Handler()),
		Metrics:                 metricsserver.Options{BindAddress: "0"}, // disabled; see serveMetrics
		GracefulShutdownTimeout: &finish,
		// The priority queue of controller-runtime 0.24 can deadlock if it hands out an item while it shuts down.
		Controller: runtimeconfig.Controller{UsePriorityQueue: new(false)},
		// Every replica serves the webhooks, and one runs the reconcilers.
		LeaderElection: o.Instances, LeaderElectionID: "apl-instances", LeaderElectionNamespace: o.Namespace,
		LeaderElectionReleaseOnCancel: true, LeaseDuration: new(leaseDuration), RenewDeadline: new(renewDeadline),
	})
	if err != nil {
		return fmt.Errorf("create the manager: %w", err)
	}
	s.judge = &admission.Judge{
		Detector: secret.New(), Schemas: schema.NewCache(nil),
		UnknownChart: o.UnknownChart, Unevaluable: o.Unevaluable, Helm: o.Helm,
	}
	for _, step := range []func(context.Context) error{s.watch, s.serveHealth, s.serveMetrics, s.serveWebhooks} {
		if err := step(ctx); err != nil {
			return err
		}
	}
	return nil
}

func (s *server) serveMetrics(ctx context.Context) error {
	s.metrics.registerGauges(s.catalog, s.judge.Schemas, s.certificate)
	mux := http.NewServeMux()
	mux.Handle("/metrics", s.metrics.handler())
	return s.listen(ctx, "metrics", s.options.MetricsAddress, mux, nil)
}

func (s *server) serveWebhooks(ctx context.Context) error {
	o := s.options
	ask := func(ctx context.Context, review *authorizationv1.SubjectAccessReview) error {
		return s.manager.GetClient().Create(ctx, review)
	}
	mux := http.NewServeMux()
	for _, hook := range []struct {
		path, resource string
		mode           Mode
		reviewer       reviewer
	}{
		{pathApplications, "applications", o.Mode, applications{}},
		// Only the webhook knows who submits, so no later check could make up for a submission that it has let through.
		{pathSubmissions, "configmaps", ModeEnforce, &submissions{
			judge: s.judge, catalog: s.catalog.store.Catalog, access: newAccess(o.Now, ask),
			live: func(ctx context.Context, name string) (*argocd.Application, error) {
				return liveApplication(ctx, s.manager.GetCache(), s.manager.GetAPIReader(), name)
			},
		}},
	} {
		mux.Handle(hook.path, reviewHandler(hook.reviewer, hook.mode, o, hook.resource, s.metrics))
	}
	if o.Instances {
		if err := s.runInstances(mux); err != nil {
			return err
		}
	}
	address := net.JoinHostPort(strings.Trim(o.BindAddress, "[]"), strconv.Itoa(o.Port))
	return s.listen(ctx, "webhook", address, closing(&s.stopping, mux), tlsConfig(s.certificate))
}

// listen binds the address immediately, so that a conflict fails at startup, and adds the server to the manager.
func (s *server) listen(ctx context.Context, name, address string, handler http.Handler, config *tls.Config) error {
	listener, err := (&net.ListenConfig{}).Listen(ctx, "tcp", address)
	if err != nil {
		return fmt.Errorf("listen for %s: %w", name, err)
	}
	if config != nil {
		listener = tls.NewListener(listener, config)
	}
	return s.manager.Add(&manager.Server{Name: name, Server: newServer(handler, s.options.Log), Listener: listener})
}
