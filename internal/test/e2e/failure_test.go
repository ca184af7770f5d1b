//go:build e2e

package e2e

import (
	"fmt"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
)

// logControllerIfFailed shows whether a change has reached git, and what the controller did last. It writes to the
// stage's own log, because the logs of the servers come much later and CI cuts long output.
func (u *unattended) logControllerIfFailed() {
	if !u.t.Failed() {
		return
	}
	u.t.Logf("the newest commits:\n%s", u.git.Git(u.t, "log", "-4", "--format=%h %cI %an: %s", "main"))

	const shown = 8
	lines := strings.Split(strings.TrimSpace(u.log()), "\n")
	last := lines[max(len(lines)-shown, 0):]
	u.t.Logf("the end of the controller's log:\n%s", strings.Join(last, "\n"))
}

// logApplicationsIfFailed shows what Argo CD has read and is doing, in one line for each Application.
func (p *platform) logApplicationsIfFailed() {
	if !p.t.Failed() {
		return
	}
	list, err := p.apps.List(p.t.Context(), metav1.ListOptions{})
	if err != nil {
		p.t.Logf("cannot list the Applications: %v", err)
		return
	}
	var lines []string
	for i := range list.Items {
		lines = append(lines, describeApplication(&list.Items[i]))
	}
	p.t.Logf("the Applications:\n%s", strings.Join(lines, "\n"))
}

func describeApplication(app *unstructured.Unstructured) string {
	revisions := field(app, "status", "sync", "revisions") + field(app, "status", "sync", "revision")
	parts := []string{fmt.Sprintf("%s is %s at %s", app.GetName(), field(app, "status", "sync", "status"), revisions)}
	for _, detail := range [][2]string{
		{"compared at", field(app, "status", "reconciledAt")},
		{"repo", lastRepo(app, "spec")},
		{"compared with", lastRepo(app, "status", "sync", "comparedTo")},
		{"syncing from", lastRepo(app, "operation", "sync")},
		{"last sync", field(app, "status", "operationState", "message")},
		{"refresh", app.GetAnnotations()[argocd.Refresh]},
		{"paused", app.GetAnnotations()[argocd.SkipReconcile]},
		{"conditions", field(app, "status", "conditions")},
	} {
		if detail[1] != "" {
			parts = append(parts, detail[0]+": "+detail[1])
		}
	}
	return strings.Join(parts, "; ")
}

// lastRepo returns the URL of the last source at a path. For a moved app, that is the values repo.
func lastRepo(app *unstructured.Unstructured, path ...string) string {
	parent := kubefields.NestedMap(app.Object, path...)
	source := kubefields.NestedMap(parent, "source")
	for _, item := range kubefields.Nested[[]any](parent, "sources") {
		source, _ = item.(map[string]any)
	}
	return kubefields.NestedString(source, "repoURL")
}
