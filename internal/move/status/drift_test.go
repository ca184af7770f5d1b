package status_test

import (
	"context"
	"maps"
	"slices"
	"strings"
	"testing"

	"github.com/kubectl-apl/kubectl-apl/internal/check/compare"
	"github.com/kubectl-apl/kubectl-apl/internal/cluster"
	"github.com/kubectl-apl/kubectl-apl/internal/git/filelog"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/secret"
	"github.com/kubectl-apl/kubectl-apl/internal/move/status"
	"github.com/kubectl-apl/kubectl-apl/internal/test/fixture"
)

// clone is what HEAD has, and what the remote has as it was last seen: nil where it was not.
type clone struct {
	head, remote files
	behind       bool
}

func (c clone) HeadFiles(context.Context, string) ([]string, error) { return names(c.head), nil }

func (c clone) TrackedFiles(context.Context, string) ([]string, bool, error) {
	return names(c.remote), c.remote != nil, nil
}

func names(f files) []string { return slices.Sorted(maps.Keys(f)) }

func (c clone) Tracked(context.Context) (commit string, merged bool, err error) {
	if c.remote == nil {
		return "", false, nil
	}
	return "remote", !c.behind, nil
}

func (clone) FileLog() *filelog.Log { return nil }

func (c clone) HeadFile(path string) ([]byte, bool, error) {
	text, found := c.head[path]
	return []byte(text), found, nil
}

func (c clone) FileAt(_ context.Context, _, path string) ([]byte, bool, error) {
	text, found := c.remote[path]
	return []byte(text), found, nil
}

const (
	commit  = "git -C values status"
	push    = "git -C values push"
	refresh = "kubectl annotate applications.argoproj.io gitops-ns-argocd -n argocd argocd.argoproj.io/refresh=normal --overwrite"
)

// TestNotPushed holds that what is written and not in the cluster says where it has got stuck, and that a push comes before a root app.
func TestNotPushed(t *testing.T) {
	all := written()
	running := cluster.Operator{Found: true, Replicas: 1}
	fresh := root[:strings.Index(root, `"status"`)] + `"status":{}}`
	for name, test := range map[string]struct {
		root     string
		clone    status.Clone
		operator cluster.Operator
		next     string
	}{
		"NoClone":          {root, nil, cluster.Operator{}, push},
		"NotCommitted":     {root, clone{remote: files{}}, running, commit},
		"NotPushed":        {root, clone{head: all, remote: files{}}, cluster.Operator{}, push},
		"OperatorRuns":     {root, clone{head: all, remote: files{}}, running, push},
		"Pushed":           {root, clone{head: all, remote: all}, running, refresh},
		"NotLookedAtYet":   {fresh, clone{head: all, remote: all}, running, "kubectl get pods -n argocd"},
		"NoRootNoCommit":   {"", clone{remote: files{}}, running, commit},
		"NoRootNoPush":     {"", clone{head: all, remote: files{}}, cluster.Operator{}, push},
		"NoRootNoRemote":   {"", clone{head: all}, cluster.Operator{}, "kubectl apl bootstrap"},
		"NoRoot":           {"", clone{head: all, remote: all}, running, "kubectl apl status --watch"},
		"NoRootNoOperator": {"", clone{head: all, remote: all}, cluster.Operator{}, "kubectl apl bootstrap"},
	} {
		t.Run(name, func(t *testing.T) {
			in := status.Input{Applications: []*argocd.Application{fixture.Application(t, inline)}, Repo: all.repo(), Clone: test.clone, Operator: test.operator,
				Detector: secret.New(), RootApp: argocd.RootApp, Namespace: "argocd", RepoDir: "values"}
			if test.root != "" {
				in.Applications = append(in.Applications, fixture.Application(t, test.root))
			}
			report, err := status.New(t.Context(), in)
			if err != nil {
				t.Fatal(err)
			}
			if got := report.Apps[0]; got.Stage != status.Written || got.Next.String() != test.next {
				t.Errorf("%s, because %s: %s", got.Stage, got.Why, got.Next)
			}
		})
	}
}

// TestDrift holds that an app that is handed off, and has other values in the cluster, says where the repo's have got stuck.
//
//test:race
func TestDrift(t *testing.T) {
	old, edited := written(), written()
	edited["env/values/docs/wiki/values.custom.yaml"] = "b: {c: 3}\n"
	oldChart := written()
	oldChart["env/manifests/namespaces/argocd/applications/docs-wiki.yaml"] += "\n# another chart\n"
	follows := strings.NewReplacer(`"resources":[]`, `"resources":[{"group":"argoproj.io","version":"v1alpha1","kind":"Application","namespace":"argocd","name":"docs-wiki"}]`,
		`"destination":{"namespace":"argocd"}`, `"destination":{"namespace":"argocd"},"syncPolicy":{"automated":{}}`).Replace(root)
	const applied = `"status":{"sync":{"status":"Synced","revisions":["v1","live"],"comparedTo":{"destination":{},"sources":`
	live := fixture.Application(t, moved)
	sources := moved[strings.Index(moved, `"sources":`)+len(`"sources":`) : len(moved)-2]
	byHand := strings.TrimSuffix(moved, "}") + "," + applied + sources + "}}}}"
	byItself := strings.Replace(byHand, `"project":"default"`, `"project":"default","syncPolicy":{"automated":{}}`, 1)
	waiting := strings.Replace(byItself, `"status":{`, `"status":{"operationState":{"phase":"Running","message":"waiting for completion of hook batch/Job/wiki-migrate"},`, 1)
	for name, test := range map[string]struct {
		live  string
		clone clone
		next  string
	}{
		"NotCommitted": {byItself, clone{head: old, remote: old}, commit},
		"NotPushed":    {byItself, clone{head: edited, remote: old}, push},
		"NewChart":     {byItself, clone{head: edited, remote: oldChart}, "kubectl apl reconcile --push --wait"},
		"Behind":       {byItself, clone{head: edited, remote: old, behind: true}, "git -C values pull"},
		"NoRemote":     {byItself, clone{head: edited}, "kubectl apl diff docs/wiki"},
		"ByHand":       {byHand, clone{head: edited, remote: edited}, "kubectl apl diff docs/wiki"},
		"NotSynced":    {byItself, clone{head: edited, remote: edited}, strings.Replace(refresh, argocd.RootApp, live.Name(), 1)},
		"Stuck":        {waiting, clone{head: edited, remote: edited}, "kubectl describe applications.argoproj.io docs-wiki -n argocd"},
	} {
		t.Run(name, func(t *testing.T) {
			report, err := status.New(t.Context(), status.Input{Applications: []*argocd.Application{fixture.Application(t, follows), fixture.Application(t, test.live)}, Repo: edited.repo(),
				Clone: test.clone, Comparer: &compare.Comparer{Detector: secret.New(), Commits: clone{remote: old}}, Detector: secret.New(),
				RootApp: argocd.RootApp, Namespace: "argocd", RepoDir: "values"})
			if err != nil {
				t.Fatal(err)
			}
			if got := report.Apps[0]; got.Stage != status.HandedOff || got.Drift == nil || *got.Drift != 1 || got.Next.String() != test.next || !got.Waits {
				t.Errorf("%s, because %s: %s", got.Stage, got.Why, got.Next)
			}
		})
	}
}
