//go:build apiserver

package main

import (
	"strings"
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubectl-apl/kubectl-apl/internal/model/submission"
	"github.com/kubectl-apl/kubectl-apl/internal/test/await"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
)

// refusingTemplate has no schema to protect it. From the second version on, it adds a unit to the memory.
const refusingTemplate = `apiVersion: v1
kind: LimitRange
metadata: {name: {{ .Release.Name }}}
spec:
  limits:
  - {type: Container, max: {memory: "{{ .Values.memory | default 64 }}UNIT"}}
`

// TestRefusedByTheAPIServer follows one custom value through a refused submission, a hold during an upgrade, and its end.
//
//test:race
func TestRefusedByTheAPIServer(t *testing.T) {
	t.Parallel()
	p := newPlatform(t)
	for _, version := range []struct{ tag, unit string }{{"v1.0.0", ""}, {"v2.0.0", "Mi"}} {
		p.charts.Commit(t, "Limit the memory", map[string]string{"chart/templates/limits.yaml": strings.Replace(refusingTemplate, "UNIT", version.unit, 1)})
		p.charts.Git(t, "tag", "--force", version.tag, "main")
	}
	p.syncRoot()
	p.syncApps()
	p.run(nil, "--leader-elect=true") // status reads the Lease.

	configMaps := p.cluster.Client.CoreV1().ConfigMaps(submission.Namespace)
	submit := func(text string) {
		t.Helper()
		s := submission.Submission{App: web, Text: text, Base: submission.Digest(p.git.File(t, layout.CustomFile(web)))}
		_ = configMaps.Delete(t.Context(), submission.NameFor(web), metav1.DeleteOptions{}) // The first one replaces none.
		_, err := configMaps.Create(t.Context(), s.ConfigMap(), metav1.CreateOptions{})
		check(t, err)
	}
	submit("host: shop\nmemory: 1GB\n")
	var outcome string
	await.Until(t, "the outcome", func() bool {
		object, err := configMaps.Get(t.Context(), submission.NameFor(web), metav1.GetOptions{})
		check(t, err)
		outcome = object.Annotations["apl.io/outcome"]
		return outcome != "" || p.submission().Collected != ""
	})
	for _, part := range []string{`"refused"`, `"values-refused"`, `"path": "memory"`, `"line": 2`, "the API server refuses the field spec.limits[0].max.memory of LimitRange"} {
		if !strings.Contains(outcome, part) {
			t.Errorf("the outcome lacks %s:\n%s", part, outcome)
		}
	}
	submit("host: shop\nmemory: 1Gi\n")
	await.Until(t, "the commit of the submission", func() bool { return p.submission().Collected != "" })

	u := upgrade{user: p.user(), tag: "v2.0.0"}
	u.setStatus("deploying")
	u.awaitPaused(movedApps()...)
	u.write()
	await.Until(t, "the commit of the others", func() bool { return u.inGit("cache") && u.inGit("vault") })
	u.awaitPaused("cache", "vault") // The held app is released on its old chart.
	p.syncRoot()
	u.awaitPaused()
	await.Until(t, "the hold", func() bool { return len(p.state().Held) == 1 })
	if u.inGit("web") || strings.Contains(p.git.File(t, layout.ApplicationFile(web)), u.tag) {
		t.Error("git has the update of the held app")
	}
	u.want(1, "status", "HELD BACK BY THE CONTROLLER", "values-refused", layout.CustomFile(web)+":2:1", "memory: the custom values fail the chart at v2.0.0")

	submit("host: shop\nmemory: '1073741824'\n") // It has to make sense with both charts.
	u.awaitCommit()
	u.wantNoMixture()
	u.finish()
	await.Until(t, "the end of the hold", func() bool { return len(p.state().Held) == 0 })
}
