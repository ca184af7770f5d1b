//go:build apiserver

package main

import (
	"os"
	"os/exec"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/kubectl-apl/kubectl-apl/internal/cluster"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/test/testcluster"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
	"github.com/kubectl-apl/kubectl-apl/plugin"
	"github.com/kubectl-apl/kubectl-apl/plugin/cli"
)

// This file plays Argo CD step by step, and runs the plugin as a user does.

func movedApps() []string { return []string{"cache", "vault", "web"} }

// live returns the Application of a release.
func (p platform) live(release string) *argocd.Application {
	p.t.Helper()
	client, err := cluster.New(p.cluster.Config)
	check(p.t, err)
	a, err := client.Application(p.t.Context(), argocd.Namespace, "shop-"+release)
	check(p.t, err)
	return a
}

func (p platform) patch(name, patch string) {
	p.t.Helper()
	_, err := p.cluster.Dynamic.Resource(testcluster.Applications()).Namespace(argocd.Namespace).Patch(p.t.Context(), name,
		types.MergePatchType, []byte(patch), metav1.PatchOptions{FieldManager: "argocd-application-controller"})
	check(p.t, err)
}

// syncRoot applies the Application files of the branch, as the root app does.
func (p platform) syncRoot() {
	p.t.Helper()
	var resources []any
	for _, release := range movedApps() {
		id := app.ID{Namespace: "shop", Release: release}
		p.apply("argocd-controller", testcluster.Applications(), argocd.Namespace, id.Name(), p.git.File(p.t, layout.ApplicationFile(id)))
		resources = append(resources, map[string]any{"group": "argoproj.io", "kind": "Application", "namespace": argocd.Namespace, "name": id.Name()})
	}
	status := map[string]any{"resources": resources, "sync": map[string]any{"status": "Synced", "revision": p.git.Head(p.t)}}
	p.patch(argocd.RootApp, phrase.JSON(map[string]any{"status": status}))
}

// syncApps makes the apps Synced at the head of the branch.
func (p platform) syncApps() {
	p.t.Helper()
	for _, release := range movedApps() {
		spec := kubefields.NestedMap(p.live(release).Object(), "spec")
		sync := map[string]any{
			"status": "Synced", "revisions": []string{"chart", p.git.Head(p.t)},
			"comparedTo": map[string]any{"destination": spec["destination"], "sources": spec["sources"]},
		}
		p.patch("shop-"+release, phrase.JSON(map[string]any{"status": map[string]any{"sync": sync, "operationState": nil}}))
	}
}

// user runs kubectl apl in a folder that is no clone.
type user struct {
	platform
	kubeconfig string
	later      time.Duration // how far the user's clock is ahead
}

func (p platform) user() user { return user{platform: p, kubeconfig: p.cluster.Kubeconfig(p.t)} }

// run returns the exit code, and both streams with each run of white space as one space.
func (u user) run(args ...string) (int, string) {
	var out, errOut strings.Builder
	env := cli.Env{Lookup: os.LookupEnv, Now: func() time.Time { return time.Now().Add(u.later) }}
	streams := cli.Streams{In: strings.NewReader(""), Out: &out, ErrOut: &errOut}
	code := plugin.Main(u.t.Context(), append(args, "--kubeconfig", u.kubeconfig), streams, env)
	wantNoSecret(u.t, "the plugin's output", out.String()+errOut.String())
	return code, strings.Join(strings.Fields(out.String()+errOut.String()), " ")
}

// want runs a command, and checks its exit code and parts of its output.
func (u user) want(code int, command string, parts ...string) {
	u.t.Helper()
	got, out := u.run(strings.Fields(command)...)
	for _, part := range parts {
		if !strings.Contains(out, part) {
			u.t.Errorf("kubectl apl %s does not print %q:\n%s", command, part, out)
		}
	}
	if got != code {
		u.t.Fatalf("kubectl apl %s exits %d, want %d:\n%s", command, got, code, out)
	}
}

// clone returns the flag --repo for a new clone.
func (u user) clone() string {
	u.t.Helper()
	dir := u.t.TempDir()
	out, err := exec.CommandContext(u.t.Context(), "git", "clone", "-c", "user.name=Ada", "-c", "user.email=ada@example.test", u.git.Dir, dir).CombinedOutput()
	if err != nil {
		u.t.Fatalf("git clone: %v\n%s", err, out)
	}
	return " --repo=" + dir
}
