package admission

import (
	"fmt"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"sigs.k8s.io/yaml"

	"github.com/kubectl-apl/kubectl-apl/internal/render/chart"
	"github.com/kubectl-apl/kubectl-apl/internal/test/shared"
	"github.com/kubectl-apl/kubectl-apl/internal/test/speed"
)

// BenchmarkValues judges values that are fine, as most are. It reports its median as a multiple of the floor's, "x-floor": Helm's parser reading the same
// text once, measured in turn in the same run.
func BenchmarkValues(b *testing.B) {
	for _, c := range []struct{ name, recording, head, indent string }{
		{"edge-router", "Platform", "resources:\n", "  "},
		{"cert-manager", "Corpus", "extraObjects:\n- ", "  "},
		{"loki", "Corpus", "", ""},
	} {
		for _, size := range []int{1 << 10, 20 << 10, 200 << 10} {
			b.Run(fmt.Sprintf("%s/%dKB", c.name, size>>10), func(b *testing.B) {
				dir := filepath.Join(shared.Recordings()[c.recording](b), "charts", c.name)
				loaded, err := chart.NewFolder(dir).Load(".")
				if err != nil {
					b.Fatal(err)
				}
				s := store{charts: map[string]chart.Interface{"v1": loaded.Interface()}}
				text := c.head + strings.TrimPrefix(vendorValues(size, c.indent), c.indent)
				if c.indent == "" || strings.HasSuffix(c.head, "\n") {
					text = c.head + vendorValues(size, c.indent)
				}
				benchmark(b, Values{App: harbor(), Text: text, Application: application(b, good()), Catalog: s.catalog(b)})
			})
		}
	}
}

func benchmark(b *testing.B, v Values) {
	b.Helper()
	j := judge()
	j.Prepare(b.Context(), v.Catalog)
	if got := j.Values(b.Context(), v); len(got.Denied)+len(got.Warnings) > 0 {
		b.Fatal(got.Message(1000), got.Warnings)
	}
	b.SetBytes(int64(len(v.Text)))
	b.ReportAllocs()
	var floor, own []time.Duration
	for b.Loop() {
		began := time.Now()
		var tree map[string]any
		if err := yaml.Unmarshal([]byte(v.Text), &tree); err != nil {
			b.Fatal(err)
		}
		parsed := time.Now()
		j.Values(b.Context(), v)
		own = append(own, time.Since(parsed))
		floor = append(floor, parsed.Sub(began))
	}
	b.ReportMetric(float64(speed.Median(own))/float64(speed.Median(floor)), "x-floor")
	b.ReportMetric(float64(speed.Median(own).Microseconds()), "median-µs")
}

// vendorValues are values of about size bytes as vendors shape them, indented.
func vendorValues(size int, indent string) string {
	var b strings.Builder
	for i := 0; b.Len() < size; i++ {
		text := strings.NewReplacer("%n", fmt.Sprint(i), "%p", fmt.Sprint(8000+i%1000)).Replace(component)
		for line := range strings.Lines(text) {
			if b.Len() > size && line == "\n" {
				break
			}
			b.WriteString(indent + line)
		}
	}
	return b.String()
}

const component = `component%n:
  ## Whether it runs
  ## ref: https://docs.example.test/component-%n
  enabled: true
  # Number of replicas
  replicaCount: 2
  image:
    registry: registry.example.test
    repository: "vendor/component-%n"
    tag: 1.%n.0-debian-12-r3
    pullPolicy: IfNotPresent
    pullSecrets: []
  resources:
    limits: {cpu: 500m, memory: 512Mi}
    requests:
      cpu: 250m
      memory: 256Mi
  podAnnotations:
    prometheus.io/scrape: "true"
    prometheus.io/port: "%p"
  extraEnvVars:
    - name: LOG_LEVEL
      value: info
    - name: TOKEN
      valueFrom:
        secretKeyRef: {name: component-%n, key: token}
  nodeSelector: {}
  tolerations: []
  livenessProbe:
    httpGet:
      path: /healthz
      port: http
    initialDelaySeconds: 10
    timeoutSeconds: 1.5
  configuration: |
    # inside
    [server]
    listen = 0.0.0.0:%p
    root = {{ .Values.global.root }}
  # existingSecret: ""
  service:
    type: ClusterIP
    ports:
      http: %p
    externalIPs: ~

`
