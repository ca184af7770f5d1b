package clone

import (
	"fmt"
	"os/exec"
	"strings"
	"testing"
	"time"

	"github.com/go-git/go-git/v5/plumbing"

	"github.com/kubectl-apl/kubectl-apl/internal/test/gitserver"
	"github.com/kubectl-apl/kubectl-apl/internal/test/part"
)

// addCommits adds commits to the server, each of which changes one of the files apps/N/values.yaml.
func addCommits(t testing.TB, server *gitserver.Server, count, apps int) {
	t.Helper()
	var input strings.Builder
	from := "from " + server.Head(t) + "\n"
	for i := range count {
		fmt.Fprintf(&input, "commit refs/heads/main\ncommitter Ann <ann@example.com> %d +0000\ndata 6\nUpdate\n%s", 1e9+i, from)
		fmt.Fprintf(&input, "M 644 inline apps/%d/values.yaml\ndata <<END\ncount: %d\nEND\n\n", i%apps, i)
		from = ""
	}
	cmd := exec.CommandContext(t.Context(), "git", "--git-dir", server.Dir, "fast-import", "--quiet")
	cmd.Stdin = strings.NewReader(input.String())
	if out, err := cmd.CombinedOutput(); err != nil {
		t.Fatalf("%v: %s", err, out)
	}
}

func TestLastChangeAgreesWithGit(t *testing.T) {
	f := start(t, gitserver.Options{})
	f.server.Commit(t, "Add\n\nA body.", files{"env/apps/b.yaml": "b: 1\n", "environment": "", "gone/file": ""})
	fork := f.server.Commit(t, "Remove", files{"gone/file": gitserver.Delete})
	side := f.server.Commit(t, "On a side branch", files{"merged": ""})
	merge := f.server.Git(t, "-c", "user.name=Ann", "-c", "user.email=a@example.com", "commit-tree", "-m", "Merge", "-p", fork, "-p", side, side+"^{tree}")
	f.server.Git(t, "update-ref", "refs/heads/main", merge)
	f.mustSync()
	f.commit("apps/x/values.yaml", "not: pushed\n")
	compare := func() {
		for _, paths := range []string{"env", "env/", "env/a.yaml", "env/apps", "gone", "merged", "apps", ".", "never", "environment/x", "gone env"} {
			got, err := f.LastChange(t.Context(), strings.Fields(paths)...)
			f.check(err)
			text := ""
			if got.ID != "" {
				text = fmt.Sprint(got.ID, " ", got.Author, " ", got.Subject, " ", got.Time.Unix())
			}
			if want := f.git(strings.Fields("log -1 --first-parent --format=%H%x20%an%x20%s%x20%ct -- " + paths)...); text != want {
				t.Errorf("%s: got %q, want %q", paths, text, want)
			}
		}
	}
	compare()
	f.server.Commit(t, "Change one", files{"env/a.yaml": "a: 2\n"})
	f.mustSync()
	compare() // with the results of the first searches, some of which are for a dropped commit
	if ok, err := f.Contains(t.Context(), merge, side); !ok || err != nil {
		t.Errorf("a merge does not contain its second parent: %v", err)
	}
}

func TestLongHistory(t *testing.T) {
	part.LeaveToGate(t)
	f := start(t, gitserver.Options{})
	addCommits(t, f.server, depth+10, 3)
	f.roundTrip("mine", "1")
	f.server.Commit(t, "Other", files{"other": ""})
	f.roundTrip("mine", "2")
	if got := f.git("rev-list", "--count", "HEAD"); got != fmt.Sprint(depth+3) {
		t.Errorf("the clone has %s commits", got)
	}
	if got, err := f.LastChange(t.Context(), "env"); got.ID != "" || err != nil {
		t.Errorf("beyond the depth: %v, %v", got, err)
	}
	if ok, err := f.Contains(t.Context(), f.server.Head(t), strings.Repeat("1", 40)); ok || err != nil {
		t.Errorf("contains an unknown commit: %v, %v", ok, err)
	}
	f.git("fsck", "--strict")
}

func TestContainsFetches(t *testing.T) {
	f := start(t, gitserver.Options{User: "admin", Password: password})
	f.roundTrip("a", "1")
	pushed := f.server.Head(t)
	_, _, err := f.FileAt(t.Context(), pushed, "a")
	f.check(err)
	later := f.server.Commit(t, "Later", files{"a": "2"})
	for _, test := range []struct {
		tip, ancestor string
		want          bool
	}{{later, pushed, true}, {pushed, later, false}, {later, later, true}, {strings.Repeat("1", 40), pushed, false}, {"v1.0", pushed, false}} {
		if got, err := f.Contains(t.Context(), test.tip, test.ancestor); got != test.want || err != nil {
			t.Errorf("%+v: got %v, %v", test, got, err)
		}
	}
	if data, _, err := f.FileAt(t.Context(), later, "a"); string(data) != "2" || f.git("rev-parse", "HEAD") != pushed {
		t.Errorf("got %q, %v; HEAD must stay", data, err)
	}
	f.roundTrip("a", "3")
}

// BenchmarkClone shows how the costs grow with the repo, whose history is longer than the clone's.
func BenchmarkClone(b *testing.B) {
	for _, apps := range []int{100, 1000} {
		server, all := gitserver.Start(b, gitserver.Options{}), files{}
		for i := range 3 * apps {
			all[fmt.Sprintf("apps/%d/%d.yaml", i/3, i%3)] = strings.Repeat(fmt.Sprintf("key: value %d\n", i), 200)
		}
		server.Commit(b, "Start", all)
		addCommits(b, server, 2*depth, apps)
		f := &fixture{Clone: New(b.TempDir()+"/clone", time.Now), t: b, server: server, access: Access{URL: server.URL, Branch: "main"}}
		sync := func() error { _, err := f.Sync(b.Context(), f.access); return err }
		run := func(name string, do func() error) {
			b.Run(fmt.Sprint(name, "/", apps), func(b *testing.B) {
				for f.t = b; b.Loop(); {
					f.check(do())
				}
			})
		}
		run("clone", func() error { f.base = plumbing.ZeroHash; return sync() })
		run("unchanged", sync)
		run("commit", func() error {
			_, err := f.Push(b.Context(), f.commit("apps/0/0.yaml", f.base.String()), nil)
			return err
		})
		run("search", func() error { f.resetLog(); _, err := f.LastChange(b.Context(), "apps/none"); return err })
	}
}
