//go:build apiserver

package plugin_test

import (
	"errors"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"github.com/rogpeppe/go-internal/testscript"
	rbacv1 "k8s.io/api/rbac/v1"

	"github.com/kubectl-apl/kubectl-apl/internal/model/submission"
	"github.com/kubectl-apl/kubectl-apl/internal/test/shared"
	"github.com/kubectl-apl/kubectl-apl/internal/test/testcluster"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
)

// TestCluster runs what wants a living cluster, one after the other, against one API server.
func TestCluster(t *testing.T) {
	t.Parallel() // it mostly waits, while TestScript computes
	c := testcluster.Start(t)
	t.Run("SameRepo", func(t *testing.T) { testSameRepo(t, c) })
	t.Run("Diff", func(t *testing.T) { testDiff(t, c) })
	t.Run("NoSubmissions", func(t *testing.T) { testNoSubmissions(t, c) })
	t.Run("StatusWatch", func(t *testing.T) { testStatusWatch(t, c) })
	t.Run("Script", func(t *testing.T) { testClusterScripts(t, c) })
	t.Run("Verdicts", func(t *testing.T) { testVerdictsOnServer(t, c) })
	t.Run("SubmittedVerdicts", func(t *testing.T) { testVerdictsOfSubmissions(t, c) })
	t.Run("Instances", func(t *testing.T) { testInstances(t, c) }) // last: it leaves its kinds behind
}

// testClusterScripts runs the scripts of testdata/cluster, each against a cluster without Applications. They have
// KUBECONFIG for an administrator, READER for a user who may get and list what migrate reads, LISTER for one who may
// list Applications only, MEMBER for one who may do so in namespace argocd only, ROLLER, BOOTSTRAPPER and REMOVER for those who
// may do what rollback, bootstrap and remove do, HANDER and WATCHER for handoff and status, those of submitters, GIVER for what a hand-over of ConfigMaps and Secrets does, and NOBODY for one
// who may do nothing.
func testClusterScripts(t *testing.T, c *testcluster.Cluster) {
	recorded, err := filepath.Abs(filepath.Join("..", "testdata", "platform"))
	if err != nil {
		t.Fatal(err)
	}
	getList := []string{"get", "list"}
	users := map[string]string{
		"KUBECONFIG": c.Kubeconfig(t),
		"READER": c.UserKubeconfig(t, "reader",
			rbacv1.PolicyRule{APIGroups: []string{"argoproj.io"}, Resources: []string{"applications", "appprojects"}, Verbs: getList},
			rbacv1.PolicyRule{APIGroups: []string{""}, Resources: []string{"secrets", "configmaps"}, Verbs: getList},
			rbacv1.PolicyRule{APIGroups: []string{"apps"}, Resources: []string{"deployments"}, Verbs: getList}),
		"RECORDER": c.UserKubeconfig(t, "recorder",
			rbacv1.PolicyRule{APIGroups: []string{"*"}, Resources: []string{"*"}, Verbs: getList}),
		"LISTER": c.UserKubeconfig(t, "lister",
			rbacv1.PolicyRule{APIGroups: []string{"argoproj.io"}, Resources: []string{"applications"}, Verbs: []string{"list"}}),
		"MEMBER": c.MemberKubeconfig(t, "argocd", "member",
			rbacv1.PolicyRule{APIGroups: []string{"argoproj.io"}, Resources: []string{"applications"}, Verbs: []string{"list"}}),
		"ROLLER": c.UserKubeconfig(t, "roller",
			rbacv1.PolicyRule{APIGroups: []string{"argoproj.io"}, Resources: []string{"applications"}, Verbs: []string{"get", "patch"}},
			rbacv1.PolicyRule{APIGroups: []string{""}, Resources: []string{"configmaps"}, Verbs: []string{"get"}},
			rbacv1.PolicyRule{APIGroups: []string{"apps"}, Resources: []string{"deployments"}, Verbs: []string{"get"}}),
		"GIVER":  c.UserKubeconfig(t, "giver", handoverRules()...),
		"NOBODY": c.UserKubeconfig(t, "nobody"),
	}
	maps.Copy(users, writers(t, c))
	c.Namespace(t, submission.Namespace)
	c.Namespace(t, chartsNamespace)
	maps.Copy(users, submitters(t, c))
	all := maps.Clone(commands)
	maps.Copy(all, actors(t, c))
	maps.Copy(all, trackers(t, c))
	all["argocd"], all["drop"], all["judge"] = argoCD(c), drop(c), judge(t, c)
	all["load"] = func(ts *testscript.TestScript, neg bool, args []string) {
		usage(ts, neg, len(args) >= 1, "load FILE...")
		var files []string
		for _, arg := range args {
			files = append(files, ts.MkAbs(arg))
		}
		c.Load(t, "apl-operator", files...)
	}
	all["unload"] = func(ts *testscript.TestScript, neg bool, args []string) {
		usage(ts, neg, len(args) >= 1, "unload FILE...")
		for _, arg := range args {
			c.Unload(t, ts.MkAbs(arg))
		}
	}
	scripts, err := filepath.Glob(filepath.Join("..", "testdata", "cluster", "*.txtar"))
	if err != nil {
		t.Fatal(err)
	}
	scripts = slices.DeleteFunc(scripts, func(name string) bool { return slices.Contains(instanceScripts, name) })
	scripts = append(scripts, "../testdata/compat/released.txtar", "../testdata/compat/3f7f62c/released_3f7f62c.txtar",
		"../testdata/compat/6490506a/released_6490506a.txtar", "../testdata/compat/d6bc1794/released_d6bc1794.txtar",
		"../testdata/compat/ab18f23a/released_ab18f23a.txtar", "../testdata/compat/41e089cb/released_41e089cb.txtar",
		"../testdata/compat/a7f91939/released_a7f91939.txtar", "../testdata/compat/4f911430/released_4f911430.txtar",
		"../testdata/compat/4d0978c7/released_4d0978c7.txtar", "../testdata/compat/b4f57be9/released_b4f57be9.txtar")
	testscript.RunT(serial{t}, testscript.Params{
		Files: scripts,
		Setup: func(env *testscript.Env) error {
			c.DeleteAll(t, testcluster.Applications())
			for name, value := range users {
				env.Setenv(name, value)
			}
			return errors.Join(setup(env, recorded), shareProcess(env, scripts))
		},
		Cmds:                all,
		UpdateScripts:       *update,
		RequireExplicitExec: true,
		ContinueOnError:     *keepGoing,
		RequireUniqueNames:  true,
	})
	c.DeleteAll(t, testcluster.Applications())
}

// serial runs scripts one after the other: they share a cluster.
type serial struct{ *testing.T }

// Parallel does nothing.
func (serial) Parallel() {}

// Run runs a script.
func (s serial) Run(name string, run func(testscript.T)) {
	s.T.Run(name, func(t *testing.T) { run(serial{t}) })
}

// Verbose tells whether a script's log is wanted.
func (serial) Verbose() bool { return testing.Verbose() }

// testSameRepo holds that migrate writes the same bytes from a cluster as from files.
func testSameRepo(t *testing.T, c *testcluster.Cluster) {
	for name, recording := range shared.Recordings() {
		t.Run(name, func(t *testing.T) {
			recorded := recording(t)
			live, err := filepath.Glob(filepath.Join(recorded, "live", "*.yaml"))
			if err != nil || len(live) == 0 {
				t.Fatal(live, err)
			}
			c.Load(t, "apl-operator", live...)
			defer c.DeleteAll(t, testcluster.Applications())
			args := []string{
				"migrate", "--keep-going", "--accept-introduced", "--releases", filepath.Join(recorded, "releases.json"),
				"--managed", filepath.Join(recorded, "managed"), "--charts", recorded,
			}
			fromFiles := migrated(t, recorded, append(args, "-f", filepath.Join(recorded, "live"))...)
			fromCluster := migrated(t, recorded, append(args, "--kubeconfig", c.Kubeconfig(t))...)
			delete(fromCluster, layout.GuardFile) // Files do not tell which cluster they are from.
			if diff := cmp.Diff(fromFiles, fromCluster); diff != "" {
				t.Errorf("(-files +cluster)\n%s", diff)
			}
			if len(fromFiles) < 3 {
				t.Errorf("only %d files were written", len(fromFiles))
			}
		})
	}
}

// migrated migrates into a new values repo and returns its files.
func migrated(t *testing.T, platform string, args ...string) map[string]string {
	t.Helper()
	repo := filepath.Join(t.TempDir(), "values")
	gitRepo(t, platform, repo)
	run(t, program(t), append(args, "--repo", repo)...)
	files := map[string]string{}
	err := fs.WalkDir(os.DirFS(repo), ".", func(path string, entry fs.DirEntry, err error) error {
		if err != nil || entry.IsDir() || strings.HasPrefix(path, ".git/") {
			return err
		}
		data, err := os.ReadFile(filepath.Join(repo, path))
		files[path] = string(data)
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	return files
}
