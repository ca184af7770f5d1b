//go:build e2e && long

package e2e

import (
	"errors"
	"regexp"
	"strings"
	"time"
)

const clusterSettings = "env/databases/postgres.yaml"

// clusterCRD has the one rule of CloudNativePG that matters here. Argo CD's health check needs a status.
const clusterCRD = `apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: clusters.postgresql.cnpg.io}
spec:
  group: postgresql.cnpg.io
  scope: Namespaced
  names: {kind: Cluster, plural: clusters}
  versions:
  - name: v1
    served: true
    storage: true
    schema:
      openAPIV3Schema:
        type: object
        properties:
          status: {type: object, x-kubernetes-preserve-unknown-fields: true, default: {phase: Cluster in healthy state}}
          spec:
            type: object
            properties:
              bootstrap:
                type: object
                x-kubernetes-validations: [{rule: "!(has(self.initdb) && has(self.recovery))", message: only one bootstrap method can be specified at a time}]
                properties:
                  initdb: {type: object, additionalProperties: {type: string}}
                  recovery: {type: object, additionalProperties: {type: string}}
`

const clusterTemplate = `{{- with .Values.clusterSpec }}
apiVersion: postgresql.cnpg.io/v1
kind: Cluster
metadata: {name: db}
spec: {{ toJson . }}
{{- end }}
`

func bootstrapOf(settings map[string]any) map[string]any {
	if settings["recovery"] != nil {
		return map[string]any{"recovery": settings["recovery"]}
	}
	return map[string]any{"initdb": map[string]any{"database": "wiki"}}
}

// databaseSteps returns the code blocks of the manual's section, with the names of this platform.
func (u *unattended) databaseSteps() (blocks []string) {
	_, section, _ := strings.Cut(string(u.read("../../../docs/guide/restore.md")), "## Restore one database")
	names := strings.NewReplacer("harbor-otomi-db", "db", "harbor/harbor", "docs/wiki", "harbor-core", "wiki", "-n harbor", "-n docs")
	for _, match := range regexp.MustCompile("(?s)```sh\n(.*?)```").FindAllStringSubmatch(section, -1) {
		blocks = append(blocks, names.Replace(match[1]))
	}
	if len(blocks) != 4 {
		u.t.Fatalf("the section has %d code blocks, want 4", len(blocks))
	}
	return blocks
}

// restoreOneDatabase follows that section of the manual to its end (case RB6).
func (u *unattended) restoreOneDatabase() {
	steps := u.databaseSteps()
	kubectl := u.runWithKubectl
	// CloudNativePG adds defaults to initdb, which stay when Argo CD stops applying that field.
	kubectl(`kubectl patch clusters.postgresql.cnpg.io db -n docs --type merge -p '{"spec": {"bootstrap": {"initdb": {"encoding": "UTF8"}}}}'`)

	u.consoleCommit(clusterSettings, "spec: {recovery: {source: backup}}\n")
	u.check(contains(kubectl(steps[0]), "backup"))
	u.aplSays("status", 1, "the API server refuses Cluster db", "only one bootstrap method can be specified at a time")

	u.operator.change(func() { kubectl("kubectl scale deployment apl-operator -n apl-operator --replicas=0") })
	kubectl(steps[1])
	kubectl(steps[2])
	u.eventually(func() error {
		out := kubectl("kubectl get clusters.postgresql.cnpg.io -n docs -o 'jsonpath={.items[*].spec.bootstrap}'")
		return contains(out, `{"recovery":{"source":"backup"}}`)
	})
	u.check(contains(kubectl("kubectl get deployment wiki -n docs -o 'jsonpath=replicas={.spec.replicas}'"), "replicas=0"))

	resumedAt := time.Now()
	kubectl(strings.TrimSuffix(strings.TrimSpace(steps[3]), "kubectl apl status"))
	u.aplSays("status", 0)
	u.t.Logf("status exits 0 after %s", time.Since(resumedAt))
	u.eventually(func() error {
		if strings.Contains(kubectl("kubectl get deployment wiki -n docs -o 'jsonpath=replicas={.spec.replicas}'"), "replicas=0") {
			return errors.New("the app is still scaled to 0")
		}
		return nil
	})
}
