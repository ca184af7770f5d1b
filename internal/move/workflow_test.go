package move_test

import (
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/kubectl-apl/kubectl-apl/internal/git/gitrepo"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/move"
	"github.com/kubectl-apl/kubectl-apl/internal/move/migrate"
	"github.com/kubectl-apl/kubectl-apl/internal/render/chart"
	"github.com/kubectl-apl/kubectl-apl/internal/test/gittest"
)

// platform is a values repo with a remote, a repo of charts, and the Application that apl-operator has applied.
type platform struct {
	*testing.T
	dir    string
	values string // the Application's spec.source.helm.values
}

const (
	managedFile = "env/values/shop/web/values.managed.yaml"
	customFile  = "env/values/shop/web/values.custom.yaml"
)

// newPlatform returns a platform whose app has been migrated and pushed. Folder "clone" belongs to the workflows, and
// "other" to someone else who pushes to the same remote.
func newPlatform(t *testing.T) *platform {
	p := &platform{T: t, dir: t.TempDir(), values: "replicas: 1"}
	t.Setenv("HOME", p.dir)
	t.Setenv("GIT_CONFIG_NOSYSTEM", "1")
	gittest.Prepare(t, "a platform before the move", p.dir, func() {
		p.write(".gitconfig", "[user]\nname = Test\nemail = test@example.test\n[init]\ndefaultBranch = main\n")
		p.git(".", "init", "--template=", "charts")
		p.write("charts/web/Chart.yaml", "{apiVersion: v2, name: web, version: 1.0.0}\n")
		p.commit("charts", "Add the chart")
		p.git(".", "init", "--template=", "--bare", "remote")
		p.git(".", "clone", "--template=", "remote", "other")
		p.push("env/settings/otomi.yaml", "spec: {version: main}\n")
		p.git(".", "clone", "--template=", "remote", "clone")
	})
	result, err := move.Migrate(t.Context(), p.deps(), move.MigrateRequest{
		Push:    true,
		Options: migrate.Options{ValuesRepoURL: "https://git.example.test/values.git", ValuesRevision: "main"},
	})
	if err != nil || result.Status != move.Committed || result.Pushed == nil {
		t.Fatalf("migrate: %v, %+v, %+v", err, result, result.Plan)
	}
	p.git("other", "pull")
	return p
}

func (p *platform) deps() move.Deps {
	return move.Deps{
		Repo: func() (*gitrepo.Repo, error) { return gitrepo.Open(filepath.Join(p.dir, "clone"), time.Now) },
		Charts: func() (*chart.Store, error) {
			return chart.NewStore(chart.WithGit(gitrepo.NewRemotes()), chart.WithCache(filepath.Join(p.dir, "cache"))), nil
		},
		Snapshot: func(context.Context) (s move.Snapshot, err error) {
			text := fmt.Sprintf(`{apiVersion: argoproj.io/v1alpha1, kind: Application,
  metadata: {name: shop-web, namespace: argocd, labels: {otomi.io/app: managed}},
  spec: {project: default, destination: {server: "https://kubernetes.default.svc", namespace: shop},
    source: {repoURL: %q, path: web, targetRevision: main, helm: {releaseName: web, values: %q}}}}`,
				"file://"+filepath.ToSlash(p.dir)+"/charts", p.values+"\n")
			_, err = argocd.Read("live", strings.NewReader(text), func(a *argocd.Application) error {
				s.Applications = append(s.Applications, a)
				return nil
			})
			return s, err
		},
		Namespace: argocd.Namespace, Now: time.Now, Warn: p.Logf, Progress: func(string, int, int) {},
	}
}

func (p *platform) git(dir string, args ...string) string {
	p.Helper()
	cmd := exec.CommandContext(p.Context(), "git", args...)
	cmd.Dir = filepath.Join(p.dir, dir)
	out, err := cmd.CombinedOutput()
	if err != nil {
		p.Fatalf("git %v: %v: %s", args, err, out)
	}
	return strings.TrimSpace(string(out))
}

func (p *platform) write(name, text string) {
	p.Helper()
	file := filepath.Join(p.dir, name)
	if err := errors.Join(os.MkdirAll(filepath.Dir(file), 0o755), os.WriteFile(file, []byte(text), 0o600)); err != nil {
		p.Fatal(err)
	}
}

func (p *platform) commit(dir, message string) {
	p.git(dir, "add", "--all")
	p.git(dir, "commit", "--message", message)
}

// push has someone else push a file, and returns their commit.
func (p *platform) push(name, text string) string {
	p.write("other/"+name, text)
	p.commit("other", "Edit "+name)
	p.git("other", "push", "--set-upstream", "origin", "main")
	return p.git("other", "rev-parse", "HEAD")
}

func TestReconcileAgainInOneProcess(t *testing.T) {
	p := newPlatform(t)
	deps, request := p.deps(), move.ReconcileRequest{Push: true}
	reconcile := func(want move.Status) move.ReconcileResult {
		t.Helper()
		result, err := move.Reconcile(t.Context(), deps, request)
		if err != nil || result.Status != want {
			t.Fatalf("got %q, %v; want %q", result.Status, err, want)
		}
		if got := p.git("remote", "show", "main:"+managedFile); !strings.HasSuffix(got, p.values) {
			t.Fatalf("the remote lacks %q:\n%s", p.values, got)
		}
		return result
	}
	p.values = "replicas: 2"
	first := reconcile(move.Committed)

	p.git("other", "pull")
	theirs := p.push(customFile, "host: shop.example.test\n")
	p.values = "replicas: 3"
	second := reconcile(move.Committed)
	want := second.Commit + "\n" + theirs + "\n" + first.Commit
	if got := p.git("remote", "rev-list", "--max-count=3", "main"); got != want || second.Pushed.Onto != theirs {
		t.Errorf("the remote has\n%s\nwant\n%s", got, want)
	}
	if got := p.git("remote", "show", "main:"+customFile); got != "host: shop.example.test" {
		t.Errorf("the other commit's custom file is now %q", got)
	}

	if third := reconcile(move.Unchanged); !third.Pushed.Already {
		t.Errorf("a run without a change pushed %+v", third.Pushed)
	}
}

func TestReconcileOutcomes(t *testing.T) {
	for name, tc := range map[string]struct {
		values string
		write  move.Write
		remote string // a new .apl.yaml that someone else pushes first
		want   move.Status
		err    error
	}{
		"DryRun":     {values: "replicas: 2", write: move.Write{DryRun: true, Push: true}, want: move.Planned},
		"NoCommit":   {values: "replicas: 2", write: move.Write{NoCommit: true}, want: move.InWorkTree},
		"Secret":     {values: "auth: {password: warm-kettle-19}", write: move.Write{Push: true}, want: move.Held},
		"StaleInput": {values: "replicas: 2", write: move.Write{Push: true}, remote: "helm: 4\n", want: move.Committed, err: gitrepo.ErrNotPushed},
	} {
		t.Run(name, func(t *testing.T) {
			p := newPlatform(t)
			if tc.remote != "" {
				p.push(".apl.yaml", tc.remote)
			}
			before := p.git("remote", "rev-parse", "main")
			p.values = tc.values
			result, err := move.Reconcile(t.Context(), p.deps(), move.ReconcileRequest{Write: tc.write})
			if !errors.Is(err, tc.err) || result.Status != tc.want || result.Plan == nil {
				t.Errorf("got %q, %v; want %q, %v", result.Status, err, tc.want, tc.err)
			}
			if after := p.git("remote", "rev-parse", "main"); after != before {
				t.Error("the remote has changed")
			}
		})
	}
}

func TestPublishSchemasFollowsABranch(t *testing.T) {
	p := newPlatform(t)
	deps := p.deps()
	for _, version := range []string{"1.1.0", "1.2.0"} {
		p.write("charts/web/Chart.yaml", "{apiVersion: v2, name: web, version: "+version+"}\n")
		p.commit("charts", "Release "+version)
		result, err := move.PublishSchemas(t.Context(), deps, move.SchemasRequest{EncodeOnly: true})
		if err != nil || len(result.Rows) != 1 || result.Rows[0].Version != version {
			t.Fatalf("got %+v, %v; want version %s", result, err, version)
		}
	}
}
