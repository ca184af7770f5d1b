package syncrisk

import (
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kubectl-apl/kubectl-apl/internal/cluster/facts"
	"github.com/kubectl-apl/kubectl-apl/internal/kube/apicheck"
	"github.com/kubectl-apl/kubectl-apl/internal/kube/argoproject"
	"github.com/kubectl-apl/kubectl-apl/internal/kube/podsecurity"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
)

// repoWithWords is a values repo whose other files have only some words.
type repoWithWords []string

func (repoWithWords) Project(string) (p argoproject.Project, _ bool) { return p, false }

func (repoWithWords) Level(string) (level podsecurity.Level) { return level }

func (r repoWithWords) Mentions(word string, _ *argocd.Application) bool {
	return slices.Contains(r, word)
}

func (repoWithWords) Objects(string, *argocd.Application) []manifest.Object { return nil }

func TestChangedReferencesWithinApp(t *testing.T) {
	before := documents{
		"{apiVersion: apps/v1, kind: Deployment, metadata: {name: web}, spec: {selector: {matchLabels: {app: web}}, template: {metadata: {labels: {app: web}}, " +
			"spec: {containers: [{name: web, image: 'web:1', ports: [{name: http, containerPort: 8080}], envFrom: [{secretRef: {name: login}}]}]}}}}",
		"{apiVersion: v1, kind: Secret, metadata: {name: login}}",
		"{apiVersion: v1, kind: Service, metadata: {name: web}, spec: {selector: {app: web}, ports: [{name: a, port: 80, targetPort: http}, {name: b, port: 90}]}}",
		"{apiVersion: networking.k8s.io/v1, kind: Ingress, metadata: {name: web}, spec: {defaultBackend: {service: {name: web, port: {number: 80}}}}}",
		"{apiVersion: autoscaling/v2, kind: HorizontalPodAutoscaler, metadata: {name: web}, " +
			"spec: {maxReplicas: 2, scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: web}}}",
	}
	for name, tc := range map[string]struct {
		old, now string
		want     []string
	}{
		"a port that the Service lacks":     {"number: 80", "number: 81", []string{`the Service "web" has no port 81`}},
		"another port of the Service":       {"number: 80", "number: 90", nil},
		"a selector without pods":           {"selector: {app: web}", "selector: {app: front}", []string{"no pods have the labels that the Service selects"}},
		"a port that the pods lack":         {"targetPort: http", "targetPort: https", []string{`the selected pods have no port "https"`}},
		"a Service that nothing names":      {"service: {name: web", "service: {name: wbe", []string{`no app provides the Service "wbe"`}},
		"a Service that another file names": {"service: {name: web", "service: {name: proxy", nil},
		"a workload that nothing names":     {"kind: Deployment, name: web", "kind: Deployment, name: wbe", []string{`no app provides the Deployment "wbe"`}},
		"a Secret from outside git":         {"secretRef: {name: login", "secretRef: {name: other", nil},
	} {
		t.Run(name, func(t *testing.T) {
			var after documents
			for _, text := range before {
				after = append(after, strings.Replace(text, tc.old, tc.now, 1))
			}
			judge := NewJudge(facts.Cluster{}, &apicheck.Server{})
			judge.Repo = repoWithWords{"proxy"}
			assessed := judge.Objects(t.Context(), Change{Before: stateOf(t, "", before), After: stateOf(t, "", after), Everything: true})
			var got []string
			for _, o := range assessed.Objects {
				for _, r := range o.Risks {
					if r.Kind == BrokenReference {
						got = append(got, r.Reason)
					}
				}
			}
			if diff := cmp.Diff(tc.want, got); diff != "" {
				t.Errorf("(-want +got):\n%s", diff)
			}
		})
	}
}
