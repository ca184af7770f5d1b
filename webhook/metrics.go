package webhook

import (
	"net/http"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	"github.com/prometheus/client_golang/prometheus/promhttp"
	ctrlmetrics "sigs.k8s.io/controller-runtime/pkg/metrics"

	"github.com/kubectl-apl/kubectl-apl/internal/model/schema"
)

// metrics holds one server's metrics. Labels never contain object names, which bounds cardinality and leaks nothing.
type metrics struct {
	registry     *prometheus.Registry
	requests     *prometheus.CounterVec
	duration     *prometheus.HistogramVec
	turnedAway   *prometheus.CounterVec
	changes      prometheus.Counter // catalog changes
	lastChange   prometheus.Gauge
	certificates *prometheus.CounterVec
}

const namespace = "apl_webhook"

func newMetrics() *metrics {
	m := &metrics{
		registry: prometheus.NewRegistry(),
		requests: prometheus.NewCounterVec(prometheus.CounterOpts{Namespace: namespace, Name: "requests_total",
			Help: "Requests by resource and verdict (allowed, warned, denied, error), regardless of mode."}, []string{"resource", "verdict"}),
		duration: prometheus.NewHistogramVec(prometheus.HistogramOpts{Namespace: namespace, Name: "request_duration_seconds",
			Help: "Time to validate a request.", Buckets: []float64{.0005, .001, .0025, .005, .01, .025, .05, .1, .25, .5, 1, 2.5, 5}}, []string{"resource"}),
		turnedAway: prometheus.NewCounterVec(prometheus.CounterOpts{Namespace: namespace, Name: "requests_turned_away_total",
			Help: "Requests rejected before validation, by reason: too large, too busy, too slow."}, []string{"reason"}),
		changes: prometheus.NewCounter(prometheus.CounterOpts{Namespace: namespace, Name: "catalog_changes_total",
			Help: "Catalog ConfigMaps added, updated or deleted."}),
		lastChange: prometheus.NewGauge(prometheus.GaugeOpts{Namespace: namespace, Name: "catalog_last_change_timestamp_seconds",
			Help: "Time of the last catalog change."}),
		certificates: prometheus.NewCounterVec(prometheus.CounterOpts{Namespace: namespace, Name: "certificate_changes_total",
			Help: "Certificate changes by this server: loaded, issued, ca_issued."}, []string{"change"}),
	}
	m.registry.MustRegister(m.requests, m.duration, m.turnedAway, m.changes, m.lastChange, m.certificates)
	return m
}

// observer returns a function that records the outcome and duration of a request for the given resource.
func (m *metrics) observer(resource string) func(result string, took time.Duration) {
	for _, result := range []string{resultAllowed, resultWarned, resultDenied, resultError} {
		m.requests.WithLabelValues(resource, result) // start at zero, so that alerts on rates see the first increase
	}
	return func(result string, took time.Duration) {
		m.requests.WithLabelValues(resource, result).Inc()
		m.duration.WithLabelValues(resource).Observe(took.Seconds())
	}
}

func (m *metrics) turnAway(reason string) { m.turnedAway.WithLabelValues(reason).Inc() }

func (m *metrics) certificateChanged(change string) { m.certificates.WithLabelValues(change).Inc() }

func (m *metrics) catalogChanged(now time.Time) {
	m.changes.Inc()
	m.lastChange.Set(float64(now.Unix()))
}

// registerGauges adds the gauges that are computed at scrape time.
func (m *metrics) registerGauges(p *catalogWatcher, schemas *schema.Cache, c *certificate) {
	gauge := func(name, help string, value func() float64) {
		m.registry.MustRegister(prometheus.NewGaugeFunc(prometheus.GaugeOpts{Namespace: namespace, Name: name, Help: help}, value))
	}
	gauge("catalog_charts", "Charts available for validation.", func() float64 { return float64(p.store.Catalog().Len()) })
	gauge("catalog_problems", "Invalid catalog ConfigMaps. The log names them.", func() float64 { return float64(len(p.store.Problems())) })
	gauge("schemas_cached", "Schemas compiled or being compiled.", func() float64 { return float64(schemas.Len()) })
	gauge("certificate_expiry_timestamp_seconds", "Expiry of the serving certificate; 0 if there is none.", func() float64 {
		pair := c.current.Load()
		if pair == nil {
			return 0
		}
		return float64(pair.Leaf.NotAfter.Unix())
	})
}

// handler serves these metrics and those of controller-runtime, which cover the process, watches and API requests.
func (m *metrics) handler() http.Handler {
	return promhttp.HandlerFor(prometheus.Gatherers{m.registry, ctrlmetrics.Registry}, promhttp.HandlerOpts{})
}
