//go:build apiserver

package config_test

import (
	"strings"
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/yaml"

	"github.com/kubectl-apl/kubectl-apl/config"
	"github.com/kubectl-apl/kubectl-apl/internal/check/admission"
	"github.com/kubectl-apl/kubectl-apl/internal/cluster/liveapps"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/managedfields"
	"github.com/kubectl-apl/kubectl-apl/internal/test/fixture"
	"github.com/kubectl-apl/kubectl-apl/internal/test/testcluster"
)

const (
	// inlineApp is an Application as apl-operator writes it, and movedApp is the same one as the root app applies it.
	inlineApp = appHeader + inlineSource
	movedApp  = appHeader + `  sources:
  - {repoURL: 'https://git.example.test/apl-core.git', path: charts/harbor, targetRevision: v1,
     helm: {releaseName: harbor, valueFiles: [` + managed + `, ` + custom + `]}}
  - {repoURL: 'https://git.example.test/values.git', targetRevision: main, ref: values}
`
	appHeader = `apiVersion: argoproj.io/v1alpha1
kind: Application
metadata: {name: harbor-harbor, namespace: argocd, labels: {otomi.io/app: managed}}
spec:
  project: default
  destination: {namespace: harbor, server: 'https://kubernetes.default.svc'}
`
	inlineSource = `  source: {repoURL: 'https://git.example.test/apl-core.git', path: charts/harbor, targetRevision: v1, helm: {releaseName: harbor, values: 'a: 1'}}
`
)

// testPlatformWrites shows that the writes of an installation, an upgrade and a reinstall pass while no webhook answers.
// A write that the webhook would deny does not pass, whichever field manager it claims.
func testPlatformWrites(t *testing.T, c *testcluster.Cluster) {
	const operator, argoCD = liveapps.OperatorManager, managedfields.ArgoCDManager
	changed := func(text string, pairs ...string) string { return strings.NewReplacer(pairs...).Replace(text) }
	swapped := changed(movedApp, managed, custom, custom, managed)
	type write struct{ old, updated, manager string }
	passing := map[string]write{
		"the operator installs an app":            {"", inlineApp, operator},
		"the operator upgrades an inline app":     {inlineApp, changed(inlineApp, ": v1,", ": v2,"), operator},
		"the operator first writes a moved app":   {movedApp, movedApp + inlineSource, operator},
		"the operator upgrades a moved app":       {movedApp + inlineSource, movedApp + changed(inlineSource, ": v1,", ": v2,"), operator},
		"the operator writes beside an old fault": {swapped, swapped + inlineSource, operator},
		"the root app creates an app":             {"", movedApp, argoCD},
		"the root app moves an inline app":        {inlineApp, movedApp + inlineSource, argoCD},
		"the root app upgrades an app":            {movedApp, changed(movedApp, ": v1,", ": v2,"), argoCD},
		"the root app repairs an app":             {swapped, movedApp, argoCD},
		"a cluster's name, and options of Helm": {
			"", changed(movedApp, "server: 'https://kubernetes.default.svc'", "name: in-cluster", "helm: {", "helm: {skipTests: true, "), argoCD,
		},
	}
	withHelm := func(option string) string { return changed(movedApp, "helm: {", "helm: {"+option+", ") }
	denied := map[string]string{
		"swapped files":         swapped,
		"one file":              changed(movedApp, ", "+custom, ""),
		"another app's files":   changed(movedApp, "harbor/harbor", "harbor/web"),
		"values":                withHelm("values: 'a: 1'"),
		"valuesObject":          withHelm("valuesObject: {a: 1}"),
		"parameters":            withHelm("parameters: [{name: a, value: b}]"),
		"fileParameters":        withHelm("fileParameters: [{name: a, path: b}]"),
		"missing files":         withHelm("ignoreMissingValueFiles: true"),
		"no release name":       changed(movedApp, "releaseName: harbor, ", ""),
		"another tool":          changed(movedApp, "path: charts/harbor", "path: charts/harbor, plugin: {name: a}"),
		"no path":               changed(movedApp, "path: charts/harbor", "path: ''"),
		"no chart repo":         changed(movedApp, "https://git.example.test/apl-core.git", ""),
		"another ref":           changed(movedApp, "ref: values", "ref: other"),
		"a path beside the ref": changed(movedApp, "ref: values", "ref: values, path: env"),
		"values in a registry":  changed(movedApp, "https://git.example.test/values.git", "oci://r.example.test/values"),
		"one repo twice":        changed(movedApp, "values.git", "apl-core"),
		"a third source":        movedApp + "  - {repoURL: 'https://git.example.test/more.git', path: more}\n",
		"two clusters":          changed(movedApp, "{namespace: harbor,", "{namespace: harbor, name: in-cluster,"),
		"another namespace":     changed(movedApp, "{namespace: harbor,", "{namespace: other,"),
		"a hydrator": movedApp + "  sourceHydrator: {drySource: {repoURL: 'https://git.example.test/dry.git', path: a, targetRevision: main}," +
			" syncSource: {path: a, targetBranch: live}}\n",
	}
	rejected := map[string]write{
		"the operator reverts a move": {movedApp, inlineApp, operator},
		"the root app reverts a move": {movedApp, inlineApp, argoCD},
		"a new app with a wrong name": {"", changed(movedApp, "name: harbor-harbor", "name: harbor"), argoCD},
	}
	for name, text := range denied {
		for _, manager := range []string{operator, argoCD} {
			rejected[manager+" creates "+name] = write{"", text + inlineSource, manager}
			rejected[manager+" updates to "+name] = write{movedApp, text + inlineSource, manager}
		}
	}

	parse := func(text string) *unstructured.Unstructured {
		object := &unstructured.Unstructured{}
		fixture.Check(t, yaml.Unmarshal([]byte(text), object))
		return object
	}
	applications := c.Dynamic.Resource(testcluster.Applications()).Namespace(argocd.Namespace)
	// try makes a real write, because a dry run of Argo CD never reaches the webhook.
	try := func(w write) error {
		updated := parse(w.updated)
		if w.old == "" {
			_, err := applications.Create(t.Context(), updated, metav1.CreateOptions{FieldManager: w.manager})
			return err
		}
		live := fixture.Must(applications.Get(t.Context(), updated.GetName(), metav1.GetOptions{}))
		updated.SetResourceVersion(live.GetResourceVersion())
		_, err := applications.Update(t.Context(), updated, metav1.UpdateOptions{FieldManager: w.manager})
		return err
	}
	// from starts with one live Application, or with none if its text is empty.
	live := "unknown"
	from := func(old string) {
		if old == live {
			return
		}
		c.DeleteAll(t, testcluster.Applications())
		if old != "" {
			c.Webhooks(t, manifests(t, config.Options{Mode: "audit"}), nowhere, nil)
			c.Create(t, "test", parse(old))
		}
		c.Webhooks(t, manifests(t, config.Options{}), nowhere, nil)
		live = old
	}
	for name, w := range passing {
		from(w.old)
		if err := try(w); err != nil {
			t.Errorf("%s: %v", name, err)
		}
		live = "unknown"
	}
	for _, old := range []string{"", movedApp} {
		var before *argocd.Application
		if old != "" {
			before = fixture.Must(argocd.New(parse(old).Object))
		}
		for name, w := range rejected {
			if w.old != old {
				continue
			}
			from(old)
			if verdict := admission.Application(before, fixture.Must(argocd.New(parse(w.updated).Object))); len(verdict.Denied) == 0 {
				t.Errorf("%s: the webhook would allow it", name)
			}
			if err := try(w); err == nil || !strings.Contains(err.Error(), `failed calling webhook "applications.apl.io"`) {
				t.Errorf("%s must reach the webhook: %v", name, err)
				live = "unknown"
			}
		}
	}
	c.DeleteAll(t, testcluster.Applications())
}
