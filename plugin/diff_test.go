//go:build apiserver

package plugin_test

import (
	"encoding/json"
	"errors"
	"os/exec"
	"path/filepath"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kubectl-apl/kubectl-apl/internal/check/compare"
	"github.com/kubectl-apl/kubectl-apl/internal/test/shared"
	"github.com/kubectl-apl/kubectl-apl/internal/test/testcluster"
)

// testDiff holds what a move of a real platform promises: no app has other values in the repo than in the cluster, but for the one that was accepted
// to get a key that the platform adds.
func testDiff(t *testing.T, c *testcluster.Cluster) {
	recorded := shared.Corpus(t)
	live, err := filepath.Glob(filepath.Join(recorded, "live", "*.yaml"))
	if err != nil || len(live) == 0 {
		t.Fatal(live, err)
	}
	c.Load(t, "apl-operator", live...)
	defer c.DeleteAll(t, testcluster.Applications())
	repo := filepath.Join(t.TempDir(), "values")
	gitRepo(t, recorded, repo)
	run(t, program(t), "migrate", "--keep-going", "--accept-introduced", "--releases", filepath.Join(recorded, "releases.json"),
		"--managed", filepath.Join(recorded, "managed"), "--charts", recorded, "--repo", repo, "--kubeconfig", c.Kubeconfig(t))

	out, err := exec.CommandContext(t.Context(), program(t), "diff", "--repo", repo, "--kubeconfig", c.Kubeconfig(t), "-o", "json").Output()
	exit, ok := errors.AsType[*exec.ExitError](err)
	if !ok || exit.ExitCode() != 1 {
		t.Fatalf("a difference ends with 1: %v", err)
	}
	var report compare.Report
	if err := json.Unmarshal(out, &report); err != nil {
		t.Fatal(err)
	}
	if diff := cmp.Diff(compare.Summary{Same: 41, Differs: 1}, report.Summary); diff != "" {
		t.Errorf("(-want +got)\n%s", diff)
	}
	for _, a := range report.Apps {
		var want []compare.Difference
		if a.App == "tekton-pipelines/tekton-pipelines" {
			want = []compare.Difference{{Path: "serviceaccount", Change: compare.Added, Repo: map[string]any{"annotations": map[string]any{"test": "v1"}}}}
		}
		if diff := cmp.Diff(want, a.Values); diff != "" {
			t.Errorf("%s: (-want +got)\n%s", a.App, diff)
		}
	}
}
