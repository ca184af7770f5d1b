// Package pause keeps Argo CD from syncing an app between two steps of an upgrade. Argo CD reads new values as soon as
// they are pushed, but the new chart only once the root app has applied the app's file.
//
// A paused app does not heal. So each pause is marked on the Application, with its cause and a deadline, and anyone who
// finds the mark can tell whether it is time to release the app.
package pause

import (
	"encoding/json"
	"strings"
	"time"

	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

const (
	// Limit is how long an app stays paused by default. apl-operator's hooks wait for 30 minutes.
	Limit = 10 * time.Minute
	// Settle is how long a push has to wait after a pause. Argo CD still makes the comparisons that it had queued, which
	// the platform's settings delay by up to two seconds.
	Settle = 3 * time.Second
)

// Chart identifies a chart within its repository. An empty Path stands for any path.
type Chart struct {
	Revision string `json:"revision"`
	Path     string `json:"path,omitempty"`
}

// ChartOf returns the chart that Argo CD renders for an Application, or the zero Chart if it has none.
func ChartOf(a *argocd.Application) Chart {
	source, err := a.ChartSource()
	if err != nil {
		return Chart{}
	}
	return Chart{Revision: source.TargetRevision, Path: source.Path}
}

// Matches reports whether other is the chart that c names.
func (c Chart) Matches(other Chart) bool {
	return argocd.SameRevision(c.Revision, other.Revision) && (c.Path == "" || c.Path == other.Path)
}

// Mark is the value of the annotation argocd.Paused.
type Mark struct {
	// By names the program that paused the app.
	By string `json:"by"`
	// Chart is what spec.sources has to name before the app may sync again.
	Chart Chart     `json:"chart"`
	Until time.Time `json:"until"`
}

// MarkOf returns an Application's mark, and reports whether it has one. A damaged mark is overdue.
func MarkOf(a *argocd.Application) (Mark, bool) {
	text, found := annotations(a)[argocd.Paused].(string)
	var mark Mark
	if !found || json.Unmarshal([]byte(text), &mark) != nil {
		return Mark{}, found
	}
	return mark, true
}

// Overdue reports whether the deadline has passed.
func (m Mark) Overdue(now time.Time) bool { return now.After(m.Until) }

// Ended reports whether a pause has lost its cause, as far as the Application shows it: the app has the new chart, no
// longer reads git, or is being deleted, which Argo CD would not finish during a pause.
func (m Mark) Ended(a *argocd.Application) bool {
	_, _, readsGit := a.ValuesSource()
	return !readsGit || a.Deleting() || m.Chart.Matches(ChartOf(a))
}

// Skipped reports whether Argo CD leaves an Application alone, whoever asked for that.
func Skipped(a *argocd.Application) bool {
	return argocd.SkipsReconcile(a.Annotation(argocd.SkipReconcile))
}

// Foreign reports whether someone else has set argocd.SkipReconcile, to any value. We never change such an Application.
func Foreign(a *argocd.Application) bool {
	_, set := annotations(a)[argocd.SkipReconcile]
	_, marked := MarkOf(a)
	return set && !marked
}

// Command returns the kubectl command that releases Applications.
func Command(namespace string, names ...string) finding.Advice {
	var quoted []string
	for _, name := range names {
		quoted = append(quoted, finding.ShellQuote(name))
	}
	return finding.Command("kubectl annotate applications.argoproj.io "+strings.Join(quoted, " "), "-n", namespace, argocd.SkipReconcile+"-", argocd.Paused+"-")
}

func annotations(a *argocd.Application) map[string]any {
	return kubefields.NestedMap(a.Object(), "metadata", "annotations")
}
