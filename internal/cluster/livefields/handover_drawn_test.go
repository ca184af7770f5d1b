//go:build apiserver

package livefields_test

import (
	"flag"
	"fmt"
	"math/rand/v2"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kubectl-apl/kubectl-apl/internal/cluster/livefields"
)

var draws = flag.Int("draws", 18, "the number of releases that TestDrawnRemovals installs")

// In these manifests, an override can remove what stands between < and >. What stands between ( and ) was installed, and
// the platform has dropped it since. A key that ends with ? is left out once it has no entries, as charts do.
var drawnManifests = []string{
	`{apiVersion: apps/v1, kind: Deployment, metadata: {name: web, namespace: NAMESPACE, labels?: {<tier: front, >}, annotations?: {<team: a, >(old: b, )}},
  spec: {(replicas: 3, )<minReadySeconds: 5, ><revisionHistoryLimit: 10, ><strategy: {rollingUpdate: {maxSurge: 2}}, >selector: {matchLabels: {app: web}},
  template: {metadata: {labels: {app: web, <zone: north, >}, annotations?: {<scrape: 'true', >(port: '90', )}}, spec: {
    <automountServiceAccountToken: false, >nodeSelector?: {<disk: ssd, ><gpu: none, >}, tolerations?: [<{key: a, operator: Exists}, ><{key: b, operator: Exists}, >],
    securityContext?: {<runAsUser: 7, ><fsGroup: 7, >}, volumes?: [<{name: cache, emptyDir: {}}, ><{name: files, configMap: {name: web}}, >],
    containers: [{name: main, image: 'web:1', <imagePullPolicy: Always, >args?: [<a, ><b, >],
      env?: [<{name: A, value: a}, >({name: OLD, value: o}, )<{name: B, valueFrom: {fieldRef: {fieldPath: metadata.name}}}, >],
      ports?: [<{containerPort: 80}, ><{containerPort: 80, protocol: UDP}, >],
      <livenessProbe: {httpGet: {port: 80}}, >readinessProbe: {tcpSocket: {port: 80}, <periodSeconds: 3, >},
      resources?: {limits?: {<cpu: 500m, ><memory: 1Gi, >}, requests?: {<cpu: 100m, >(memory: 1Mi, )}, }, },
      <{name: sidecar, image: 'sidecar:1', ports: [{containerPort: 90}]}, >]}}}}`,
	`{apiVersion: v1, kind: ConfigMap, metadata: {name: web, namespace: NAMESPACE, labels?: {<tier: front, >}},
  data?: {<a.conf: a, ><b: '', >(old: o, )}, binaryData?: {<c: Yw==, >}, }`,
	`{apiVersion: v1, kind: Service, metadata: {name: web, namespace: NAMESPACE, annotations?: {<example.test/a: a, >}},
  spec: {clusterIP: None, ipFamilyPolicy: SingleStack, <publishNotReadyAddresses: true, >selector?: {<app: web, ><zone: north, >},
    ports: [{name: main, port: 80, <appProtocol: http, >}, <{name: dns, port: 53, protocol: UDP}, ><{name: tcp, port: 53}, >({name: old, port: 81}, )]}}`,
}

var (
	removable = regexp.MustCompile(`<[^>]*>`)
	dropped   = regexp.MustCompile(`\([^)]*\)`)
	emptied   = regexp.MustCompile(`\w+\?: (\{\}|\[\])(,\s*)?`)
)

// plain turns one of drawnManifests into YAML.
func plain(text string) string {
	text = strings.NewReplacer("<", "", ">", "", "(", "", ")", "").Replace(text)
	for emptied.MatchString(text) {
		text = emptied.ReplaceAllString(text, "")
	}
	return strings.ReplaceAll(text, "?", "")
}

// TestDrawnRemovals removes fields from objects that Helm 3 or Helm 4 has installed. After the hand-over and a sync, each object
// has to be what the API server makes of the installed manifest without those fields.
func TestDrawnRemovals(t *testing.T) {
	server := newInstaller(t)
	// Argo CD has applied nothing, the manifests without the overrides, or those with them too.
	const mostSyncs = 2
	for seed := range *draws {
		helm, syncs := helms[seed%len(helms)], seed/len(helms)%(mostSyncs+1)
		t.Run(fmt.Sprintf("seed %d, %s, %d syncs", seed, helm, syncs), func(t *testing.T) {
			random := rand.New(rand.NewPCG(uint64(seed), 0))
			share := []float64{0.15, 0.5, 0.9}[random.IntN(3)]
			var installed, before, after, want []string
			for _, text := range drawnManifests {
				if random.IntN(2) == 0 {
					text = dropped.ReplaceAllString(text, "")
				}
				edited := removable.ReplaceAllStringFunc(text, func(field string) string {
					if random.Float64() < share {
						return ""
					}
					return field
				})
				installed = append(installed, plain(text))
				before = append(before, plain(dropped.ReplaceAllString(text, "")))
				after = append(after, plain(dropped.ReplaceAllString(edited, "")))
				want = append(want, plain(edited))
			}
			r := server.install(t, helm, installed...)
			var removals []livefields.Removal
			var unchanged []string
			for i := range installed {
				for _, text := range []string{before[i], after[i]}[:syncs] {
					r.sync(text, false)
				}
				removals = append(removals, r.removal(before[i], after[i]))
				unchanged = append(unchanged, content(r.live(before[i])))
			}
			r.handOver(removals...)
			for i, text := range after {
				if diff := cmp.Diff(unchanged[i], content(r.live(text))); diff != "" {
					t.Errorf("the hand-over has changed a value (-want +got):\n%s", diff)
				}
				if diff := cmp.Diff(r.created(want[i]), content(r.sync(text, false))); diff != "" {
					t.Errorf("after the sync of\n%s\n(-want +got):\n%s", text, diff)
				}
			}
			remaining := r.remaining(removals...)
			if causes := slices.Concat(remaining.Notices, []string{remaining.Leaving.Cause(), remaining.Stuck.Cause()}); strings.Join(causes, "") != "" {
				t.Errorf("something seems to remain: %q", causes)
			}
		})
	}
}
