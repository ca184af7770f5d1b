//go:build e2e

package e2e

import (
	"encoding/json"
	"fmt"
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubectl-apl/kubectl-apl/internal/edit/valuehistory"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
)

// tellHistory has a console user and a person change the wiki, beside the owner's submission. It asks who did what, and
// asks again after a rollback and a second move.
func (u *unattended) tellHistory() {
	as := func(author, command string) string {
		return u.run("cd values; git pull -q; GIT_AUTHOR_NAME=" + author + " kubectl-apl " + command)
	}
	u.git.Commit(u.t, "otomi-api commit by console@example.test", map[string]string{
		layout.AppsDir + "/wiki.yaml": appSettings("wiki", "resources: {limits: {cpu: 950m}}"),
	})
	u.reaches("docs", "wiki", "cpu:950m")
	u.check(contains(as("editor", "values wiki --set image.tag=v9 --charts ../platform --push --wait"), "Argo CD has synced 1 app."))
	deployment, err := u.Client.AppsV1().Deployments("docs").Get(u.t.Context(), "wiki", metav1.GetOptions{})
	u.check(err)
	u.check(contains(deployment.Spec.Template.Spec.Containers[0].Image, ":v9"))
	u.lastChangesAre(map[string]string{
		"resources.limits.cpu": "platform by console@example.test",
		"search.enabled":       "submission by system:serviceaccount:docs:owner",
		"image.tag":            "edit by editor",
		"replicas":             "move by e2e",
	})

	as("reverter", "rollback wiki --push --yes")
	as("mover", "migrate wiki --push --wait")
	u.lastChangesAre(map[string]string{
		"resources.limits.cpu": "platform by console@example.test",
		"search.enabled":       "rollback by reverter",
		"image.tag":            "rollback by reverter",
		"replicas":             "move by e2e",
	})
	u.waitUntilSynced()
}

// lastChangesAre checks the cause and the user of the last change of some of the wiki's keys.
func (u *unattended) lastChangesAre(want map[string]string) {
	u.t.Helper()
	var report valuehistory.Report
	u.check(json.Unmarshal([]byte(u.run("kubectl-apl history wiki --repo values -o json")), &report))
	got := map[string]string{}
	for _, entry := range slices.Backward(report.Entries) {
		for _, change := range entry.Changes {
			got[change.Path] = fmt.Sprintf("%s by %s", entry.Cause, change.By)
		}
	}
	for key := range want {
		if got[key] != want[key] {
			u.t.Errorf("the last change of %s is %q, want %q", key, got[key], want[key])
		}
	}
}
