package controller

import (
	"errors"
	"os"
	"regexp"
	"testing"

	"github.com/google/go-cmp/cmp"
	"github.com/prometheus/client_golang/prometheus"
)

// TestChartNamesTheMetrics fails for a metric that only the chart has, and for one that the chart does not show.
func TestChartNamesTheMetrics(t *testing.T) {
	registry := prometheus.NewRegistry()
	all := newMetrics(registry)
	all.deadlines.WithLabelValues("shop-web")
	all.abandoned.WithLabelValues("shop/web")
	families, errGather := registry.Gather()
	rules, errRules := os.ReadFile("../../config/charts/apl/files/apl-controller.rules.yaml")
	dashboard, errDashboard := os.ReadFile("../../config/charts/apl/files/dashboard.json")
	if err := errors.Join(errGather, errRules, errDashboard); err != nil {
		t.Fatal(err)
	}
	registered, named := map[string]bool{}, map[string]bool{}
	for _, family := range families {
		registered[family.GetName()] = true
	}
	for _, name := range regexp.MustCompile(`apl_controller\w*`).FindAllString(string(rules)+string(dashboard), -1) {
		named[name] = true
	}
	if diff := cmp.Diff(registered, named); diff != "" {
		t.Errorf("(-registered +chart):\n%s", diff)
	}
}
