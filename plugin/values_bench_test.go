package plugin_test

import (
	"math"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"
)

// BenchmarkValuesSet compares the CPU time of values --set, in the repo of a real platform, with two runs of helm template
// for that app. The best time of each counts.
//
//bench:bound
func BenchmarkValuesSet(b *testing.B) {
	charts, r := aplCore(b), migratedCorpus(b)
	helm := helmProgram(b)
	for name, edit := range map[string]string{
		"harbor/harbor":                  "core.replicas=3",
		"cert-manager/cert-manager":      "replicaCount=3",
		"monitoring/prometheus-operator": "prometheusOperator.resources.limits.memory=777Mi",
	} {
		b.Run(filepath.Base(name), func(b *testing.B) {
			file := r.path("env/manifests/namespaces/argocd/applications/" + strings.ReplaceAll(name, "/", "-") + ".yaml")
			args, _, custom := helmTemplate(b, r, charts, file)
			args = append(args, "--values", custom)
			ours, rival := time.Duration(math.MaxInt64), time.Duration(math.MaxInt64)
			for b.Loop() {
				for range 10 {
					out, took := cpuOf(b, "../bin/kubectl-apl", "values", name, "--set", edit, "--repo", r.dir, "--charts", charts)
					if !strings.Contains(string(out), "changes 1 object") {
						b.Fatalf("want one changed object:\n%s", out)
					}
					_, before := cpuOf(b, helm, args...)
					_, after := cpuOf(b, helm, slices.Concat(args, []string{"--set", edit})...)
					ours = min(ours, took)
					rival = min(rival, before+after)
				}
			}
			share := float64(ours) / float64(rival)
			b.ReportMetric(ours.Seconds(), "cpu-s/edit")
			b.ReportMetric(share, "of-helm")
			if share > 2 {
				b.Errorf("values --set takes %.1f times the CPU time of helm template twice (%s), want at most 2", share, rival)
			}
		})
	}
}

func helmProgram(b *testing.B) string {
	b.Helper()
	helm := os.Getenv("HELM")
	if helm == "" {
		b.Skip("HELM does not name the program; make bench builds it")
	}
	return helm
}
