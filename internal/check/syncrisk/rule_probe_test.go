package syncrisk

import (
	"strings"
	"testing"

	"github.com/kubectl-apl/kubectl-apl/internal/test/fixture"
)

func TestBrokenProbes(t *testing.T) {
	const (
		web = "{apiVersion: apps/v1, kind: Deployment, metadata: {name: web}, spec: {replicas: 2, template: {spec: {containers: [" +
			"{name: a, image: 'a:1', ports: [{name: http, containerPort: 80}], readinessProbe: {httpGet: {port: http}}}, " +
			"{name: b, ports: [{name: admin, containerPort: 81}]}]}}}}"
		ofReadiness = "spec.template.spec.containers[0].readinessProbe.httpGet.port"
	)
	with := func(edits ...string) string { return strings.NewReplacer(edits...).Replace(web) }
	renamed := edits{"name: http", "name: main"}
	for name, tc := range map[string]struct {
		object string
		edits  edits
		want   string
	}{
		"the port is renamed":        {web, renamed, ofReadiness},
		"the probe is mistyped":      {web, edits{"port: http", "port: htp"}, ofReadiness},
		"another container has it":   {web, edits{"port: http", "port: admin"}, ofReadiness},
		"a startup probe":            {with("readiness", "startup", "httpGet", "tcpSocket"), renamed, "spec.template.spec.containers[0].startupProbe.tcpSocket.port"},
		"a sidecar":                  {with("containers", "initContainers"), renamed, "spec.template.spec.initContainers[0].readinessProbe.httpGet.port"},
		"the first pods get it":      {with("port: http", "port: htp", "replicas: 2", "replicas: 0"), edits{"replicas: 0", "replicas: 1"}, ofReadiness},
		"both are renamed":           {web, edits{": http", ": main"}, ""},
		"a number need not be there": {web, edits{"port: http", "port: 9000"}, ""},
		"a liveness probe":           {with("readiness", "liveness"), renamed, ""},
		"it was wrong before":        {with("port: http", "port: htp"), edits{"a:1", "a:2"}, ""},
		"no pod runs":                {with("replicas: 2", "replicas: 0"), renamed, ""},
		"a Job completes":            {with("apps/v1", "batch/v1", "Deployment", "Job"), renamed, ""},
		"an operator adds ports":     {with("apps/v1", "postgresql.cnpg.io/v1", "Deployment", "Pooler"), renamed, ""},
	} {
		got := ""
		for _, risk := range brokenProbes(ruleCase{object: tc.object, edits: tc.edits}.change(t)) {
			got += risk.Paths[0].String()
		}
		fixture.Same(t, name, got, tc.want)
	}
}
