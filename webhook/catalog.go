package webhook

import (
	"context"
	"fmt"
	"log/slog"
	"sync"
	"sync/atomic"
	"time"

	corev1 "k8s.io/api/core/v1"
	toolscache "k8s.io/client-go/tools/cache"
	"sigs.k8s.io/controller-runtime/pkg/cache"

	"github.com/kubectl-apl/kubectl-apl/internal/render/catalog"
)

// settle is the delay between a catalog change and the report of its problems. The "schema publish" command writes
// ConfigMaps one by one, and a half-written chart is not a problem yet.
const settle = time.Second

// firstPreparation limits how long schema compilation can delay readiness. A platform's schemas take less than a
// second, but a crafted one can take minutes and must not keep the webhook down.
const firstPreparation = 20 * time.Second

// catalogWatcher keeps the catalog up to date with the ConfigMaps that kubectl apl schema publish writes.
type catalogWatcher struct {
	store   catalog.Store
	log     *slog.Logger
	changed chan struct{} // buffered, with capacity 1
	observe func()        // called for each added, updated or deleted ConfigMap
	prepare func(context.Context, *catalog.Catalog)

	prepared     atomic.Bool // the first call of prepare has returned
	registration toolscache.ResourceEventHandlerRegistration
}

// watch feeds ConfigMap events into the store. If a ConfigMap is invalid, the store keeps its last valid data.
func (p *catalogWatcher) watch(ctx context.Context, informers cache.Informers) error {
	informer, err := informers.GetInformer(ctx, &corev1.ConfigMap{})
	if err != nil {
		return fmt.Errorf("watch the catalog: %w", err)
	}
	put := func(object any) {
		if object, ok := object.(*corev1.ConfigMap); ok {
			p.store.Put(object)
			p.notice()
		}
	}
	p.registration, err = informer.AddEventHandler(toolscache.ResourceEventHandlerFuncs{
		AddFunc: put,
		UpdateFunc: func(before, after any) {
			old, was := before.(*corev1.ConfigMap)
			if now, is := after.(*corev1.ConfigMap); was && is && old.ResourceVersion != now.ResourceVersion { // skip resyncs
				put(now)
			}
		},
		DeleteFunc: func(object any) {
			if gone, ok := object.(toolscache.DeletedFinalStateUnknown); ok {
				object = gone.Obj
			}
			if object, ok := object.(*corev1.ConfigMap); ok {
				p.store.Delete(object.Name)
				p.notice()
			}
		},
	})
	if err != nil {
		return fmt.Errorf("watch the catalog: %w", err)
	}
	return nil
}

func (p *catalogWatcher) notice() {
	p.observe()
	select {
	case p.changed <- struct{}{}:
	default: // a signal is already pending
	}
}

// ready reports whether the initial ConfigMaps are loaded and their schemas are compiled, or compilation timed out.
func (p *catalogWatcher) ready() bool { return p.prepared.Load() }

// Start compiles the catalog's schemas after each change, and logs each new problem once. It runs until ctx is done.
func (p *catalogWatcher) Start(ctx context.Context) error {
	if !toolscache.WaitForCacheSync(ctx.Done(), p.registration.HasSynced) {
		return nil // ctx is done
	}
	first, cancel := context.WithTimeout(ctx, firstPreparation)
	p.prepare(first, p.store.Catalog())
	cancel()
	p.prepared.Store(true)
	logged, stop := map[catalog.Problem]bool{}, func() {}
	defer func() { stop() }()
	for {
		select {
		case <-ctx.Done():
			return nil
		case <-p.changed:
		}
		select {
		case <-ctx.Done():
			return nil
		case <-time.After(settle):
		}
		current := p.store.Catalog()
		p.log.InfoContext(ctx, "catalog changed", "charts", current.Len())
		now := map[catalog.Problem]bool{}
		for _, problem := range p.store.Problems() {
			if now[problem] = true; !logged[problem] {
				p.log.WarnContext(ctx, "invalid or incomplete catalog ConfigMap; keeping the previous data",
					"configMap", problem.ConfigMap, "problem", problem.Message, "next", problem.Next)
			}
		}
		logged = now
		stop()
		stop = p.prepareAsync(ctx, current)
	}
}

// prepareAsync compiles the catalog's schemas in the background, which can take minutes. The returned function cancels
// the compilation and waits for it to stop.
func (p *catalogWatcher) prepareAsync(ctx context.Context, c *catalog.Catalog) (stop func()) {
	ctx, cancel := context.WithCancel(ctx)
	var preparing sync.WaitGroup
	preparing.Go(func() { p.prepare(ctx, c) })
	return func() {
		cancel()
		preparing.Wait()
	}
}

// NeedLeaderElection returns false, because each replica keeps its own catalog.
func (p *catalogWatcher) NeedLeaderElection() bool { return false }
