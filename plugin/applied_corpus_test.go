package plugin_test

import (
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/kubectl-apl/kubectl-apl/internal/model/secret"
	"github.com/kubectl-apl/kubectl-apl/internal/test/fixture"
	"github.com/kubectl-apl/kubectl-apl/internal/test/part"
	"github.com/kubectl-apl/kubectl-apl/internal/test/shared"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
	"github.com/kubectl-apl/kubectl-apl/plugin"
)

// TestCorpusWithoutInputs moves the recorded platform from its Applications alone. helmfile's output spells every app's
// values differently, but means something else only for the seven whose live values were edited.
func TestCorpusWithoutInputs(t *testing.T) {
	part.LeaveToGate(t)
	t.Parallel()
	dir, repo := shared.Corpus(t), filepath.Join(t.TempDir(), "values")
	if err := os.CopyFS(repo, os.DirFS(filepath.Join(dir, "values-repo"))); err != nil {
		t.Fatal(err)
	}
	commitAll(t, repo)
	live := filepath.Join(dir, "live")
	for _, step := range []struct {
		args []string
		code int
		want string
	}{
		{[]string{"migrate", "-f", live, "--keep-going", "--backup=none"}, plugin.ExitFinding,
			"42 of 44 apps committed, 2 blocked. Nothing that runs changes (42 of 42 proven equal"},
		{[]string{"reconcile", "-f", live, "--check"}, plugin.ExitDone, "Nothing to do."},
		{[]string{"reconcile", "--releases", filepath.Join(dir, "releases.json"), "--managed", filepath.Join(dir, "managed"), "--dry-run"},
			plugin.ExitDone, "35 same, 7 to update"},
	} {
		code, out, errOut := runMain(t, append(step.args, "--repo", repo)...)
		if code != step.code || !strings.Contains(out, step.want) {
			t.Fatalf("%v: exit code %d, want %d and %q:\n%s%s", step.args, code, step.code, step.want, out, errOut)
		}
	}
}

// TestCurrentReleases moves the default install of each current release with no exception, and upgrades it to the next. If APL_CORE is
// a clone that has their tags, the move is proven on their charts too.
func TestCurrentReleases(t *testing.T) {
	part.LeaveToGate(t)
	t.Parallel()
	apps := map[string]int{"v6.6.0": 71, "v7.0.0-rc.2": 66}
	tags := shared.Releases()
	for i, tag := range tags {
		t.Run(tag, func(t *testing.T) {
			repo := filepath.Join(t.TempDir(), "values")
			fixture.Check(t, os.CopyFS(repo, os.DirFS(shared.Release(t, tag, "values-repo"))))
			commitAll(t, repo)
			charts := os.Getenv("APL_CORE")
			run := func(want string, args ...string) {
				t.Helper()
				code, out, errOut := runMain(t, append(args, "--repo", repo, "--charts="+charts, "--offline")...)
				if code != plugin.ExitDone || !regexp.MustCompile(want).MatchString(out) {
					t.Fatalf("%v: exit code %d, want 0 and %q:\n%s%s", args, code, want, out, errOut)
				}
			}
			verify, proven := "--verify=none", 0
			if charts != "" {
				verify, proven = "--verify=values", apps[tag]
			}
			migrate := []string{"migrate", "--with-artifacts", "-f", shared.Release(t, tag, "applications.yaml"), "--backup=none", verify}
			if charts == "" {
				acceptUncheckedValues(t, repo, migrate)
			}
			run(fmt.Sprintf(`^%d of %[1]d apps committed.*\(%d of %[1]d proven equal, Helm v4`, apps[tag], proven), migrate...)
			run("^PASSED", "validate", "--skip-charts="+strconv.FormatBool(charts == ""))
			if i+1 == len(tags) {
				return
			}
			if charts == "" { // An app with an override is held unless its charts are there.
				custom := layout.CustomFile(app.ID{Namespace: "tekton-pipelines", Release: "tekton-pipelines"})
				fixture.Check(t, os.WriteFile(filepath.Join(repo, custom), nil, 0o600))
				commitAll(t, repo)
			}
			next := tags[i+1]
			run(fmt.Sprintf(`^\d+ apps: %d to update, \d+ skipped\.`, apps[next]), "reconcile", "-f", shared.Release(t, next, "applications.yaml"))
		})
	}
}

// acceptUncheckedValues commits an exception for each value that blocks a migration without charts, such as a logo in base64.
func acceptUncheckedValues(t *testing.T, repo string, migrate []string) {
	t.Helper()
	var plan struct {
		Apps []struct{ Findings []finding.Finding }
	}
	_, out, _ := runMain(t, slices.Concat(migrate, []string{"--repo", repo, "--offline", "--dry-run", "-o", "json"})...)
	fixture.Check(t, json.Unmarshal([]byte(out), &plan))
	settings := "secrets:\n"
	for _, a := range plan.Apps {
		for _, f := range a.Findings {
			if f.Rule == secret.RuleRendered {
				settings += fmt.Sprintf("- {app: %s, path: %q, rule: %s, reason: It is public.}\n", f.App, f.Path, f.Rule)
			}
		}
	}
	fixture.Check(t, os.WriteFile(filepath.Join(repo, layout.ConfigFile), []byte(settings), 0o600))
	commitAll(t, repo)
}
