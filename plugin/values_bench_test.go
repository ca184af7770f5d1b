package plugin_test

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/kubectl-apl/kubectl-apl/internal/test/speed"
)

// BenchmarkValuesSet compares the CPU time of values --set, in the repo of a real platform, with two runs of helm template
// for that app.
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
			ours := func() time.Duration {
				out, took := cpuOf(b, "../bin/kubectl-apl", "values", name, "--set", edit, "--repo", r.dir, "--charts", charts)
				if !strings.Contains(string(out), "changes 1 object") {
					b.Fatalf("want one changed object:\n%s", out)
				}
				return took
			}
			speed.HoldToRatio(b, 2, "x-helm", ours, func() time.Duration {
				_, before := cpuOf(b, helm, args...)
				_, after := cpuOf(b, helm, slices.Concat(args, []string{"--set", edit})...)
				return before + after
			})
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
