package controller

import (
	"github.com/prometheus/client_golang/prometheus"
	"github.com/prometheus/client_golang/prometheus/promauto"

	"github.com/kubectl-apl/kubectl-apl/internal/cluster/pause"
)

// metrics are set only by the leader; the other replicas report zeros.
type metrics struct {
	lastSuccess, behind, unknown, blocked, conflicts, pending, suspended, operatorFailing prometheus.Gauge

	abandoned *prometheus.GaugeVec
	deadlines *prometheus.GaugeVec
	paused    map[string]bool // the Applications whose deadline is set; guarded by the pauser's lock
}

func newMetrics(registry prometheus.Registerer) *metrics {
	options := func(name, help string) prometheus.GaugeOpts {
		return prometheus.GaugeOpts{Namespace: "apl_controller", Name: name, Help: help}
	}
	gauge := func(name, help string) prometheus.Gauge { return promauto.With(registry).NewGauge(options(name, help)) }
	deadlines := options("pause_deadline_timestamp_seconds", "When the pause or suspension of an Application has to end, or 0 once it has ended.")
	abandoned := options("app_abandoned", "1 for each moved app that apl-operator no longer writes.")
	return &metrics{
		abandoned:       promauto.With(registry).NewGaugeVec(abandoned, []string{"app"}),
		lastSuccess:     gauge("last_success_timestamp_seconds", "When the last round without an error ended."),
		behind:          gauge("apps_behind", "Apps for which Argo CD has not synced what apl-operator last wrote, unknown ones included."),
		unknown:         gauge("apps_unknown", "Apps of which nothing is known, because the last round could not plan."),
		blocked:         gauge("apps_blocked", "Apps that are held back until someone fixes the cause."),
		conflicts:       gauge("override_conflicts", "Followed overrides that keep their last value until someone answers a conflict."),
		pending:         gauge("pending_submissions", "Submissions that are not collected, refused ones included."),
		suspended:       gauge("suspended", "1 while the controller is suspended."),
		operatorFailing: gauge("operator_failing", "1 if the last finished round of apl-operator has failed."),
		deadlines:       promauto.With(registry).NewGaugeVec(deadlines, []string{"application"}),
	}
}

// setDeadlines keeps the series of a released app, as 0. So the last values of a controller that has died show which
// apps it left paused.
func (m *metrics) setDeadlines(apps map[string]*liveApp) {
	paused := map[string]bool{}
	for name, a := range apps {
		mark, marked := pause.MarkOf(a.Application)
		until := mark.Until
		suspension, suspended := pause.SuspensionOf(a.Application)
		if suspended {
			until = suspension.Until
		}
		if marked || suspended {
			paused[name] = true
			m.deadlines.WithLabelValues(name).Set(float64(max(until.Unix(), 1)))
		}
	}
	for name := range m.paused {
		if !paused[name] {
			m.deadlines.WithLabelValues(name).Set(0)
		}
	}
	m.paused = paused
}
