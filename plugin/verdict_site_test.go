package plugin_test

import (
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/test/gittest"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/valuefile"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// verbatimTemplate renders the managed objects, or the custom ones in next once the platform lets them through. So a change
// can come from an edit or from an update, and has a custom value as its cause either way. Helm by itself knows no kinds, so a
// command that forgets the cluster's APIs sees no change. Values may hold no Secret, so the template makes that kind.
const verbatimTemplate = `{{- range and .Values.takesNext (.Capabilities.APIVersions.Has "v1/ConfigMap") .Values.next | default .Values.objects }}
{{- with .fail }}{{ fail . }}{{ end }}
---
{{ toYaml . | replace "RANDOM" (randAlpha 5 | lower) | replace "CONFIDENTIAL" "Secret" }}
{{- end }}
`

// verdictSite is a moved values repo with an app for each change, and a recording that .apl.yaml names.
type verdictSite struct {
	gittest.Repo
	charts, live string
}

func newVerdictSite(t *testing.T, changes []objectChange, takesNext bool) verdictSite {
	t.Helper()
	s := verdictSite{Repo: gittest.New(t), charts: t.TempDir(), live: filepath.Join(t.TempDir(), "live.json")}
	if err := os.CopyFS(s.charts, fstest.MapFS{
		"web/Chart.yaml":         {Data: []byte("{apiVersion: v2, name: web, version: 1.0.0}\n")},
		"web/values.yaml":        {Data: []byte("{objects: [], next: [], takesNext: false}\n")},
		"web/templates/all.yaml": {Data: []byte(verbatimTemplate)},
	}); err != nil {
		t.Fatal(err)
	}
	for _, args := range [][]string{{"init", "-q"}, {"remote", "add", "origin", verdictCharts}, {"add", "-A"}, {"commit", "-q", "-m", "Chart"}, {"tag", "v1"}} {
		s.Git(t, append([]string{"-C", s.charts}, args...)...)
	}
	s.Commit(t, recordedFacts(t, changes))
	s.writeLive(t, changes, takesNext)
	code, stdout, stderr := s.apl(t, "migrate", "-f", s.live, "--values-repo-url", "https://git.example.test/values.git", "--values-revision", "main",
		"--charts", s.charts, "--offline", "--backup", "none")
	if code != 0 {
		t.Fatalf("migrate: %s%s", stdout, stderr)
	}
	return s
}

const verdictCharts = "https://git.example.test/charts.git"

// recordedFacts returns the files of a repo that has only a recording, as ab18f23a writes it and with one level of
// Pod Security.
func recordedFacts(t *testing.T, changes []objectChange) map[string]string {
	namespaces := []string{"argocd", "tools", "neighbour"}
	for _, c := range changes {
		namespaces = append(namespaces, c.name)
	}
	const anywhere = "sourceRepos: ['*'], destinations: [{server: '*', namespace: '*'}], clusterResourceWhitelist: [{group: '*', kind: '*'}]"
	facts := fmt.Sprintf(`Facts: {ArgoCD: {Version: v3.4.4}}
Capabilities:
  KubeVersion: v1.36.4
  APIVersions: [v1/ConfigMap, v1/PersistentVolumeClaim, apps/v1/Deployment, apps/v1/StatefulSet, apps/v1/DaemonSet, batch/v1/Job, discovery.k8s.io/v1/EndpointSlice,
    rbac.authorization.k8s.io/v1/RoleBinding, rbac.authorization.k8s.io/v1/ClusterRole, apiextensions.k8s.io/v1/CustomResourceDefinition,
    v1/Secret, v1/Service, v1/LimitRange, autoscaling/v2/HorizontalPodAutoscaler,
    argoproj.io/v1alpha1/Application, alarms.example.test/v1/Alarm, monitoring.coreos.com/v1/Prometheus]
Installation:
  Namespace: argocd
  Namespaces: %s
  PodSecurity: {forbidden-pods: {Name: baseline}}
  Projects:
  - {Name: default, Spec: {%s}}
  - {Name: narrow, Spec: {%[2]s, namespaceResourceBlacklist: [{group: batch, kind: Job}]}}
Digest: %q
`, phrase.JSON(namespaces), anywhere, valuefile.Digest(nil))
	const alarms = `specs:
- group: alarms.example.test
  scope: Namespaced
  names: {kind: Alarm, plural: alarms}
  versions:
  - {name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object, properties: {spec: {type: object,
      properties: {every: {type: string, pattern: '^[0-9]+[sm]$'}}}}}}}
`
	return map[string]string{
		".apl.yaml":                           "recording: facts\n",
		"env/settings/otomi.yaml":             "spec: {version: v1}\n",
		"facts/apl-recording.json":            phrase.JSON(decodeYAML(t, facts)),
		"facts/applications.json":             "",
		"facts/crds/alarms.example.test.json": phrase.JSON(decodeYAML(t, alarms)),
	}
}

func decodeYAML(t *testing.T, text string) map[string]any {
	t.Helper()
	tree, err := values.DecodeObject("", []byte(text))
	if err != nil {
		t.Fatalf("%v: %s", err, phrase.Cut(text, 500))
	}
	return tree
}

// app returns the name of the change's app. Each has its own namespace.
func (c objectChange) app() string { return c.name + "/web" }

func (c objectChange) custom(t *testing.T) map[string]any {
	return decodeYAML(t, "next: ["+c.after+"]")
}

// applicationsOf returns the inline Applications as the operator writes them.
func applicationsOf(t *testing.T, changes []objectChange, takesNext bool) (all []*argocd.Application) {
	const application = `{apiVersion: argoproj.io/v1alpha1, kind: Application,
  metadata: {name: %[1]s-web, namespace: argocd, labels: {otomi.io/app: managed}, annotations: {%[2]s}},
  spec: {project: default, destination: {server: "https://kubernetes.default.svc", namespace: %[1]s},
    syncPolicy: {automated: {prune: true}, syncOptions: [%[3]s]},
    source: {repoURL: %[4]q, path: web, targetRevision: v1, helm: {releaseName: web, values: %[5]q}}}}`
	for _, c := range append([]objectChange{{name: "neighbour", before: aSharedRole}}, changes...) {
		annotation, option := "", c.way
		if c.way == serverDiff {
			annotation, option = "argocd.argoproj.io/compare-options: "+serverDiff, ""
		}
		managed := fmt.Sprintf("takesNext: %t\nobjects: [%s]\n", takesNext, c.before)
		tree := decodeYAML(t, fmt.Sprintf(application, c.name, annotation, option, verdictCharts, managed))
		a, err := argocd.New(values.Merge(tree, decodeYAML(t, "spec: {"+c.spec+"}")))
		if err != nil {
			t.Fatal(err)
		}
		all = append(all, a)
	}
	return all
}

func (s verdictSite) writeLive(t *testing.T, changes []objectChange, takesNext bool) {
	var text strings.Builder
	for _, a := range applicationsOf(t, changes, takesNext) {
		text.WriteString(phrase.JSON(a.Object()) + "\n")
	}
	if err := os.WriteFile(s.live, []byte(text.String()), 0o600); err != nil {
		t.Fatal(err)
	}
}

func (s verdictSite) writeCustomFiles(t *testing.T, changes []objectChange) {
	for _, c := range changes {
		s.Write(t, "env/values/"+c.app()+"/values.custom.yaml", "next: ["+c.after+"]\n")
	}
}

// apl runs a command in the site's repository.
func (s verdictSite) apl(t *testing.T, args ...string) (code int, stdout []byte, stderr string) {
	code, out, stderr := runInPool(t, sharedCommand{Args: append(args, "--repo", s.Dir), Variables: s.Env})
	return code, []byte(out), stderr
}

// decode runs a command with the charts, and reads its JSON.
func (s verdictSite) decode(t *testing.T, report any, args ...string) {
	t.Helper()
	_, stdout, stderr := s.apl(t, append(args, "--charts", s.charts, "--offline", "-o", "json")...)
	if err := json.Unmarshal(stdout, report); err != nil {
		t.Fatalf("%s: %v: %s", args[0], err, stderr)
	}
}
