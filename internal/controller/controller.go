package controller

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"net/http"
	"sync"
	"sync/atomic"
	"time"

	"github.com/go-logr/logr"
	"github.com/prometheus/client_golang/prometheus"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/util/workqueue"
	"sigs.k8s.io/controller-runtime/pkg/builder"
	"sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"
	runtimecontroller "sigs.k8s.io/controller-runtime/pkg/controller"
	"sigs.k8s.io/controller-runtime/pkg/healthz"
	"sigs.k8s.io/controller-runtime/pkg/manager"
	metricsserver "sigs.k8s.io/controller-runtime/pkg/metrics/server"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
	"sigs.k8s.io/controller-runtime/pkg/source"

	"github.com/kubectl-apl/kubectl-apl/internal/cluster"
	"github.com/kubectl-apl/kubectl-apl/internal/cluster/controllerstatus"
	"github.com/kubectl-apl/kubectl-apl/internal/controller/clone"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/move"
)

const (
	// resync is the time between rounds while nothing changes. apl-operator uses the same interval.
	resync = 5 * time.Minute
	// maxBackoff is the longest pause after failed rounds.
	maxBackoff = time.Minute
	// requestTime limits the requests that do not go through package cluster.
	requestTime = 30 * time.Second
)

// Options configure Run.
type Options struct {
	Config  *rest.Config
	Log     *slog.Logger
	Metrics prometheus.Registerer // controller-runtime's registry, which MetricsAddress serves
	Version string

	Namespace        string // holds the Lease and the state ConfigMap
	WebhookNamespace string
	RootApp          string
	GitSecret        types.NamespacedName
	GitURL           string // replaces the Secret's repoUrl
	WorkDir          string // for the clone and the chart cache
	ChartLogins      string // a folder with logins for private charts, or ""

	MoveNew bool
	DryRun  bool // only log what would be committed; write nothing, not even the Lease

	Timing
	Poll          time.Duration
	QuietPeriod   time.Duration
	PauseLimit    time.Duration // the longest pause of an app; 0 pauses none
	LeaderElect   bool
	LeaseDuration time.Duration

	HealthAddress, MetricsAddress string
}

// controller is the state of one call of Run. Only the worker goroutine may use the fields that have no lock.
type controller struct {
	Options
	api     client.Client // never cached
	cluster *cluster.Client
	clone   *clone.Clone
	watch   *watch
	metrics *metrics

	head       atomic.Value // string: the remote's head, as of the last fetch or push
	cache      fileCache
	emptied    time.Time // when the chart cache was last emptied
	published  publication
	verdicts   move.Verdicts
	checkRetry time.Duration // the last time between two checks of an unchecked app; 0 if there is none
	refresher  refresher
	reporter   reporter
	pauser     pauser
	progress   progress
	stateMu    sync.Mutex // makes each update of the state one step

	operatorSucceeded time.Time // when the operator's last round ended; only followOperator uses it
}

// Run runs the controller until ctx ends. It returns an error if it cannot start, or loses the Lease.
func Run(ctx context.Context, o Options) error {
	config := rest.CopyConfig(o.Config)
	config.UserAgent = controllerstatus.Name + "/" + o.Version
	renew := o.LeaseDuration * 2 / 3
	retry := o.LeaseDuration / 7
	m, err := manager.New(config, manager.Options{
		MapperProvider: mapper, Logger: logr.FromSlogHandler(o.Log.Handler()),
		Cache:   cache.Options{DefaultNamespaces: map[string]cache.Config{argocd.Namespace: {}}, DefaultTransform: trim},
		Metrics: metricsserver.Options{BindAddress: o.MetricsAddress}, HealthProbeBindAddress: o.HealthAddress,
		LeaderElection: o.LeaderElect && !o.DryRun, LeaderElectionID: controllerstatus.Name, LeaderElectionNamespace: o.Namespace,
		LeaseDuration: &o.LeaseDuration, RenewDeadline: &renew, RetryPeriod: &retry, LeaderElectionReleaseOnCancel: true,
	})
	if err != nil {
		return fmt.Errorf("create the manager: %w", err)
	}
	c := &controller{
		Options: o, clone: clone.New(o.cloneDir(), o.Now),
		watch: newWatch(o.Now), metrics: newMetrics(o.Metrics),
	}
	c.pauser.lastPause = o.Now() // The previous controller may just have paused an app.
	c.cluster, err = cluster.New(config)
	if err != nil {
		return err
	}
	config = rest.CopyConfig(config)
	config.Timeout = requestTime
	c.api, err = client.New(config, client.Options{Mapper: m.GetRESTMapper()})
	if err != nil {
		return fmt.Errorf("connect: %w", err)
	}
	err = builder.ControllerManagedBy(m).Named("apl").
		WithOptions(runtimecontroller.Options{
			RateLimiter: workqueue.NewTypedItemExponentialFailureRateLimiter[reconcile.Request](time.Second/2, maxBackoff),
		}).
		Watches(newApplication(), c.watch.handler()).
		WatchesRawSource(source.Func(c.start)).
		Complete(c)
	err = errors.Join(err, m.Add(manager.RunnableFunc(c.finish)), m.AddHealthzCheck("ping", healthz.Ping), m.AddReadyzCheck("ping", healthz.Ping))
	if err != nil {
		return fmt.Errorf("set up the controller: %w", err)
	}
	o.Log.InfoContext(ctx, "starting", "version", o.Version, "moveNew", o.MoveNew, "dryRun", o.DryRun)
	return m.Start(ctx)
}

// mapper returns a static RESTMapper, so that the controller waits for Argo CD's CRDs instead of exiting.
func mapper(*rest.Config, *http.Client) (meta.RESTMapper, error) {
	m := meta.NewDefaultRESTMapper(nil)
	m.Add(corev1.SchemeGroupVersion.WithKind("Secret"), meta.RESTScopeNamespace)
	m.Add(corev1.SchemeGroupVersion.WithKind("Event"), meta.RESTScopeNamespace)
	m.Add(newApplication().GroupVersionKind(), meta.RESTScopeNamespace)
	return m, nil
}

// Reconcile makes a round for all apps. Every trigger adds the same empty request, so that triggers are merged.
func (c *controller) Reconcile(ctx context.Context, _ reconcile.Request) (reconcile.Result, error) {
	wait := c.watch.settleTime(c.QuietPeriod, c.DeployingQuiet, func() bool { return c.operatorDeploying(ctx) })
	if wait > 0 {
		return reconcile.Result{RequeueAfter: wait}, nil
	}
	start := c.Now()
	r := &round{controller: c}
	var done func()
	r.interruptible, r.operatorWrote, done = c.watch.beginRound(ctx)
	defer done()
	c.expireCharts()
	err := c.freeIfFull(r.run(ctx))
	if errors.Is(err, errOperatorWrote) || errors.Is(err, move.ErrInterrupted) || ctx.Err() != nil {
		return reconcile.Result{RequeueAfter: c.QuietPeriod}, nil
	}
	c.watch.settled(start)
	if err := r.report(ctx, err); err != nil {
		return reconcile.Result{}, err
	}
	if r.mayRelease {
		return reconcile.Result{RequeueAfter: max(c.QuietPeriod, time.Millisecond)}, nil
	}
	return reconcile.Result{RequeueAfter: min(c.published.nextRound(c.Now()), r.nextCheck())}, nil
}

// operatorDeploying reports whether apl-operator's status is "deploying". It returns false on an error.
func (c *controller) operatorDeploying(ctx context.Context) bool {
	status, err := c.operatorStatus(ctx)
	return err == nil && status.deploying
}
