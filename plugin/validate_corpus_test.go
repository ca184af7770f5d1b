package plugin_test

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/kubectl-apl/kubectl-apl/internal/test/gittest"
	"github.com/kubectl-apl/kubectl-apl/internal/test/shared"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/plugin"
)

// corpusExceptions accept what the recorded platform holds: defaults that its charts document, and Secrets that stay out of git.
const corpusExceptions = `secrets:
- {app: argocd/argocd-artifacts, path: Secret/argocd/argocd-repo-apl-core, rule: artifact-secret, reason: recorded}
- {app: keycloak/keycloak-artifacts, path: Secret/keycloak/custom-ca, rule: artifact-secret, reason: recorded}
- {app: monitoring/prometheus-operator-artifacts, path: Secret/monitoring/alertmanager-platform-config, rule: artifact-secret, reason: recorded}
- {app: gitea/gitea, path: "gitea.additionalConfigFromEnvs[6].value", rule: secret-url-password, reason: recorded}
- {app: gitea/gitea, path: "gitea.additionalConfigFromEnvs[7].value", rule: secret-url-password, reason: recorded}
- {app: gitea/gitea, path: "gitea.additionalConfigFromEnvs[10].value", rule: secret-url-password, reason: recorded}
- {app: gitea/gitea-valkey, path: auth.password, rule: secret-named-key, reason: recorded}
- {file: env/settings/apps.yaml, path: apps.redis-shared.password, rule: secret-named-key, reason: recorded}
- {file: env/settings/kms.yaml, path: spec.sops.azure.clientSecret, rule: secret-named-key, reason: recorded}
`

// migratedCorpus moves the recorded platform, apps, objects and settings.
func migratedCorpus(tb testing.TB) *platformRepo {
	tb.Helper()
	dir := shared.Corpus(tb)
	r := &platformRepo{dir: filepath.Join(tb.TempDir(), "values"), charts: dir, registry: filepath.Join(dir, "releases.json")}
	gittest.Prepare(tb, "the moved corpus", r.dir, func() { migrateCorpus(tb, dir, r) })
	return r
}

// migrateCorpus moves the recorded platform of dir into the folder of r.
func migrateCorpus(tb testing.TB, dir string, r *platformRepo) {
	tb.Helper()
	if err := os.CopyFS(r.dir, os.DirFS(filepath.Join(dir, "values-repo"))); err != nil {
		tb.Fatal(err)
	}
	r.write(tb, r.path(".apl.yaml"), corpusExceptions)
	commitAll(tb, r.dir)
	args := []string{"migrate", "--all", "-f", filepath.Join(dir, "live"), "--releases", r.registry, "--managed", filepath.Join(dir, "managed"),
		"--charts", dir, "--rendered", filepath.Join(dir, "artifacts"), "--repo", r.dir, "--accept-introduced", "--backup", "none"}
	// One live object has an override that the recorded rendering lacks.
	if _, out, _ := runMain(tb, args...); strings.Count(out, "[artifact-live-differs]") != 1 || !strings.Contains(out, "gitea-backup: spec.storageClassName") {
		tb.Fatalf("the storage class of gitea-backup does not block, or more does:\n%s", out)
	}
	r.write(tb, r.path(".apl.yaml"), corpusExceptions+"exclude: [{app: gitea/gitea-artifacts, reason: its storage class would change}]\n")
	commitAll(tb, r.dir)
	if code, _, errOut := runMain(tb, args...); code != plugin.ExitDone {
		tb.Fatalf("migrate: exit code %d: %s", code, errOut)
	}
}

// commitAll makes a git repo of a folder, with one commit.
func commitAll(tb testing.TB, dir string) {
	tb.Helper()
	for _, args := range [][]string{{"init", "-q", "-b", "main", "--template="}, {"add", "-A"}, {"commit", "-q", "-m", "As the platform left it"}} {
		cmd := exec.CommandContext(tb.Context(), "git", append([]string{"-C", dir}, args...)...)
		for name, value := range quietEnv(tb) {
			cmd.Env = append(cmd.Env, name+"="+value)
		}
		if out, err := cmd.CombinedOutput(); err != nil {
			tb.Fatalf("git %v: %v\n%s", args, err, out)
		}
	}
}

// TestValidateCorpus holds that nothing is wrong with the recorded platform before its move, nor after it.
func TestValidateCorpus(t *testing.T) {
	t.Parallel()
	before := &platformRepo{dir: filepath.Join(shared.Corpus(t), "values-repo"), charts: shared.Corpus(t)}
	if list := before.validate(t); len(list) > 0 {
		t.Errorf("a repo that has not moved yet is clean: %s", worst(list, finding.Info))
	}
	r := migratedCorpus(t)
	list := r.validate(t, "--releases", r.registry, "--strict-keys")
	if got := worst(list, finding.Error); got != "" {
		t.Errorf("after the move no error: %s", got)
	}
	t.Logf("%d findings; warnings: %s", len(list), worst(list, finding.Warning))
}

// worst lists the findings of a severity and worse, a line each.
func worst(list []finding.Finding, from finding.Severity) string {
	var out strings.Builder
	for _, f := range list {
		if f.Severity == finding.Error || f.Severity == from || from == finding.Info {
			fmt.Fprintf(&out, "\n%s %s %s:%d:%d %s: %s", f.Severity, f.Rule, f.File, f.Line, f.Column, f.Path, f.Message)
		}
	}
	return out.String()
}

// TestValidateIsQuiet holds that what Helm logs of values which nobody installs is not shown.
func TestValidateIsQuiet(t *testing.T) {
	t.Parallel()
	r := migratedCorpus(t)
	r.write(t, r.path(".apl.yaml"), corpusExceptions)
	code, _, errOut := runMain(t, "validate", "--repo", r.dir, "--charts", r.charts)
	if code != plugin.ExitDone || errOut != "" {
		t.Errorf("exit code %d: %s", code, errOut)
	}
}
