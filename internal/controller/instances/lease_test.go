//go:build apiserver && long

package instances_test

import (
	"errors"
	"net/http"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	coordinationv1 "k8s.io/api/coordination/v1"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubectl-apl/kubectl-apl/webhook"
)

// leaseOutage fails the requests for Leases while it is on.
type leaseOutage struct {
	next http.RoundTripper
	on   *atomic.Bool
}

func (o leaseOutage) RoundTrip(request *http.Request) (*http.Response, error) {
	if o.on.Load() && strings.Contains(request.URL.Path, "/leases") {
		return nil, errors.New("the API server is busy")
	}
	return o.next.RoundTrip(request)
}

// A leader that loses its Lease exits, and takes its webhooks along. A short outage of the API server must not do that.
func TestLeaderOutlastsAnOutage(t *testing.T) {
	t.Parallel()
	w := start(t)
	var outage atomic.Bool
	w.cluster.Config = rest.CopyConfig(w.cluster.Config)
	w.cluster.Config.Wrap(func(next http.RoundTripper) http.RoundTripper { return leaseOutage{next, &outage} })
	w.serve(webhook.DefaultOptions().Engine, false)
	renewedAfter := func(moment time.Time) func() error {
		return func() error {
			var lease coordinationv1.Lease
			if err := w.api.Get(t.Context(), client.ObjectKey{Namespace: "apl-webhook", Name: "apl-instances"}, &lease); err != nil {
				return err
			}
			if lease.Spec.RenewTime == nil || lease.Spec.RenewTime.Time.Before(moment) {
				return errors.New("the Lease was not renewed")
			}
			return nil
		}
	}
	w.await(renewedAfter(time.Time{}))

	outage.Store(true)
	time.Sleep(15 * time.Second) // With the defaults of controller-runtime, a leader gives up after 12 seconds.
	outage.Store(false)

	w.await(renewedAfter(time.Now()))
	w.check(w.try(w.placeholder(`metadata: {name: afterwards}`)))
}
