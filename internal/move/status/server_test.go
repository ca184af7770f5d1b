//go:build apiserver

package status_test

import (
	"context"
	"encoding/json"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/kubectl-apl/kubectl-apl/internal/check/compare"
	"github.com/kubectl-apl/kubectl-apl/internal/cluster"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/secret"
	"github.com/kubectl-apl/kubectl-apl/internal/move/handoff"
	"github.com/kubectl-apl/kubectl-apl/internal/move/status"
	"github.com/kubectl-apl/kubectl-apl/internal/test/await"
	"github.com/kubectl-apl/kubectl-apl/internal/test/testcluster"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// life is one app on an API server, whom several write.
type life struct {
	t      *testing.T
	server *testcluster.Cluster
	client *cluster.Client
	in     status.Input
}

func (l *life) apply(manager, object string) {
	l.t.Helper()
	var tree map[string]any
	if err := json.Unmarshal([]byte(object), &tree); err != nil {
		l.t.Fatal(err)
	}
	if _, err := l.client.ServerSideApply(l.t.Context(), tree, cluster.WriteOptions{Manager: manager}, true); err != nil {
		l.t.Fatal(err)
	}
}

func (l *life) patch(manager, name, patch string) {
	l.t.Helper()
	_, err := l.server.Dynamic.Resource(testcluster.Applications()).Namespace("argocd").
		Patch(context.Background(), name, types.MergePatchType, []byte(patch), metav1.PatchOptions{FieldManager: manager})
	if err != nil {
		l.t.Fatal(err)
	}
}

func (l *life) handOff(component string) {
	l.t.Helper()
	plan, err := handoff.New(l.t.Context(), l.client, handoff.Options{Component: component, Namespace: "argocd", RootApp: argocd.RootApp, AcceptOperator: true})
	if err != nil {
		l.t.Fatal(err)
	}
	if err := plan.Carry(l.t.Context(), cluster.DryRunNone); err != nil {
		l.t.Fatal(err)
	}
}

func (l *life) status() status.App {
	l.t.Helper()
	var err error
	if l.in.Applications, err = l.client.Applications(l.t.Context(), cluster.ListOptions{Namespace: "argocd"}); err != nil {
		l.t.Fatal(err)
	}
	report, err := status.New(l.t.Context(), l.in)
	if err != nil || len(report.Apps) != 1 {
		l.t.Fatal(report, err)
	}
	return report.Apps[0]
}

// TestStages leads an app through all of its stages on a real API server, in the way that the platform does, and holds that each is told from the
// others, and what is to be typed next.
func TestStages(t *testing.T) {
	server := testcluster.Start(t)
	client, err := cluster.New(server.Config)
	if err != nil {
		t.Fatal(err)
	}
	l := &life{t: t, server: server, client: client}
	l.in = status.Input{Repo: files{}.repo(), Detector: secret.New(), RootApp: argocd.RootApp, Namespace: "argocd", RepoDir: "values"}
	l.in.Comparer = &compare.Comparer{Detector: l.in.Detector}
	const (
		again   = "kubectl annotate applications.argoproj.io gitops-ns-argocd -n argocd argocd.argoproj.io/refresh=normal --overwrite"
		dropApp = "kubectl apl handoff app/docs/wiki"
		follow  = "kubectl apl reconcile --push --wait"
	)
	for _, step := range []struct {
		reason string
		do     func()
		stage  status.Stage
		by     string
		next   string
	}{
		{"the operator makes it", func() { l.apply("apl-operator", inline) }, status.Inline, "", "kubectl apl migrate --help"},
		{"migrate writes its files", func() { l.in.Repo = written().repo() }, status.Written, "", "kubectl apl bootstrap"},
		{"there is a root app, which does not find them", func() { l.apply("kubectl-apl", root) }, status.Written, "", "git -C values push"},
		{"they are pushed, and the root app is synced by hand", func() { l.patch("argocd-application-controller", "gitops-ns-argocd", found) }, status.Written, "", "kubectl apl handoff apps"},
		{"somebody syncs it: the old source stays", func() { l.apply("argocd-controller", moved) }, status.Leftover, "", dropApp},
		{"the operator goes on, and changes nothing", func() { l.apply("apl-operator", inline) }, status.Leftover, "", dropApp},
		{"Argo CD writes its status", func() { l.patch("argocd-application-controller", "docs-wiki", synced) }, status.Leftover, "", dropApp},
		{"the source is dropped", func() { l.handOff("app/docs/wiki") }, status.Adopted, "", "kubectl apl handoff apps"},
		{"the root app syncs by itself", func() { l.handOff("apps") }, status.HandedOff, "", ""},
		{"the operator brings the source back", func() { l.apply("apl-operator", inline) }, status.Leftover, "", dropApp},
		{"it runs, so its source is current, and has a key that the managed file lacks", func() { l.in.Operator = cluster.Operator{Found: true, Replicas: 1} }, status.HandedOff, "", follow},
		{"the source is dropped once more", func() { l.handOff("app/docs/wiki") }, status.HandedOff, "", ""},
		{"somebody applies the old file by kubectl", func() {
			l.patch("kubectl-client-side-apply", "docs-wiki", `{"spec":{"source":{"repoURL":"https://git.example.test/charts.git","path":"charts/wiki"}}}`)
		}, status.Reverted, "kubectl-client-side-apply", dropApp},
		{"git changes the app after that: the record no longer tells", func() { l.apply("argocd-controller", strings.Replace(moved, `"main"`, `"next"`, 1)) }, status.Leftover, "", dropApp},
		{"somebody replaces the whole by the old form", func() {
			l.patch("kubectl-replace", "docs-wiki", `{"spec":{"sources":null,"source":{"targetRevision":"v2","helm":{"releaseName":"wiki","values":"a: 1\nb: {c: 2}\n"}}}}`)
		}, status.Reverted, "kubectl-replace", again},
	} {
		lastWrite := time.Now().Unix() // The times in managedFields have whole seconds.
		await.Until(t, "the next second", func() bool { return time.Now().Unix() > lastWrite })
		step.do()
		got := l.status()
		want := got
		want.Stage, want.RevertedBy, want.Next = step.stage, step.by, finding.Prose(step.next)
		want.Waits = step.stage != status.Inline && step.next != ""
		if diff := cmp.Diff(want, got); diff != "" {
			t.Errorf("%s (-want +got)\n%s", step.reason, diff)
		}
		if (got.Why == "") != (step.next == "") {
			t.Errorf("%s: why: %q", step.reason, got.Why)
		}
	}
}
