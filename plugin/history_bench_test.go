package plugin_test

import (
	"bytes"
	"fmt"
	"maps"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"helm.sh/helm/v3/pkg/chartutil"

	"github.com/kubectl-apl/kubectl-apl/internal/test/gittest"
	"github.com/kubectl-apl/kubectl-apl/internal/test/speed"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
)

func numberedApp(n int) app.ID {
	return app.ID{Namespace: fmt.Sprint("space", n/4), Release: fmt.Sprint("app", n)}
}

// generatedRepo returns a clone in which commits change the apps in turn: one key of a managed file of 4 KB or, in every
// third round, of the custom file.
func generatedRepo(b *testing.B, apps, commits int) gittest.Repo {
	rest := numbered("part%[1]d:\n  image: {name: web, tag: v%[1]d}\n  resources:\n    limits:\n      cpu: 100m\n      memory: 1Gi\n", 4000)
	var stream bytes.Buffer
	commit := func(n int, author, message string, files map[string]string) {
		fmt.Fprintf(&stream, "commit refs/heads/main\ncommitter %s <a@example.test> %d +0000\ndata %d\n%s\n", author, 1_700_000_000+n, len(message), message)
		for path, text := range files {
			fmt.Fprintf(&stream, "M 100644 inline %s\ndata %d\n%s\n", path, len(text), text)
		}
	}
	all := map[string]string{}
	for n := range apps {
		maps.Copy(all, appFiles(numberedApp(n), "https://git.example.test/charts.git", rest, "replicas: 0\n"))
	}
	commit(0, "Ada", "Move", all)
	for n := 1; n < commits; n++ {
		id := numberedApp(n % apps)
		if n/apps%3 == 0 {
			commit(n, "Ada", fmt.Sprint("Scale to ", n), map[string]string{layout.CustomFile(id): fmt.Sprintln("replicas:", n)})
			continue
		}
		message := fmt.Sprintf("Update %s [ci skip]\n\nFollows settings commit %040x\n  by Bob: Change the settings\n", id, n)
		commit(n, "apl-controller", message, map[string]string{layout.ManagedFile(id): fmt.Sprintln("workers:", n) + rest})
	}
	repo := gittest.New(b)
	if _, err := repo.Try(stream.Bytes(), "fast-import", "--quiet"); err != nil {
		b.Fatal(err)
	}
	repo.Git(b, "repack", "-adfq")
	repo.Git(b, "reset", "-q", "--hard")
	return repo
}

// pluginTimer is a speed.WallTimer for the built plugin, whose output must start with a text.
func pluginTimer(b *testing.B, want string, args ...string) func() time.Duration {
	return speed.WallTimer(func() {
		out, err := exec.CommandContext(b.Context(), "../bin/kubectl-apl", args...).CombinedOutput()
		if err != nil || !bytes.HasPrefix(out, []byte(want)) {
			b.Fatalf("%v: %v; run make bench\n%.300s", args, err, out)
		}
	})
}

// BenchmarkHistory compares history for one of 50 apps among 20,000 commits with git log -p on its three files.
//
//bench:bound
func BenchmarkHistory(b *testing.B) {
	repo := generatedRepo(b, 50, 20_000)
	id := numberedApp(7)
	ours := pluginTimer(b, id.String()+": 401 commits", "history", id.Release, "--repo", repo.Dir)
	speed.HoldToRatio(b, 3, "x-git-log", ours, speed.WallTimer(func() {
		repo.Git(b, "log", "-p", "--", layout.ManagedFile(id), layout.CustomFile(id), layout.ApplicationFile(id))
	}))
}

// BenchmarkGet compares get for 1,000 apps, each last changed by another commit, with Helm's parser on their files.
//
//bench:bound
func BenchmarkGet(b *testing.B) {
	repo := generatedRepo(b, 1000, 1000)
	files := strings.Fields(repo.Git(b, "ls-files"))
	ours := pluginTimer(b, "1000 apps", "get", "--repo", repo.Dir)
	speed.HoldToRatio(b, 2, "x-parsing", ours, speed.WallTimer(func() {
		for _, file := range files {
			if _, err := chartutil.ReadValuesFile(filepath.Join(repo.Dir, file)); err != nil {
				b.Fatal(err)
			}
		}
	}))
}
