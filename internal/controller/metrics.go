package controller

import (
	"github.com/prometheus/client_golang/prometheus"
	"github.com/prometheus/client_golang/prometheus/promauto"
)

// metrics are set only by the leader; the other replicas report zeros.
type metrics struct {
	lastSuccess, behind, blocked, pending prometheus.Gauge
}

func newMetrics(registry prometheus.Registerer) *metrics {
	gauge := func(name, help string) prometheus.Gauge {
		return promauto.With(registry).NewGauge(prometheus.GaugeOpts{Namespace: "apl_controller", Name: name, Help: help})
	}
	return &metrics{
		lastSuccess: gauge("last_success_timestamp_seconds", "When the last round without an error ended."),
		behind:      gauge("apps_behind", "Apps whose files in git are not what apl-operator has applied."),
		blocked:     gauge("apps_blocked", "Apps that are held back until someone fixes the cause."),
		pending:     gauge("pending_submissions", "Submissions that are not collected, refused ones included."),
	}
}
