package source

import (
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/kubectl-apl/kubectl-apl/internal/render/chart"
	"github.com/kubectl-apl/kubectl-apl/internal/test/fixture"
)

const (
	ownURL = "https://git.example.invalid/team/repo"
	link   = "-> "
	gone   = "\x00"
)

type files = map[string]string

// home isolates a test from the user's settings.
func home(t testing.TB) string {
	dir := t.TempDir()
	for _, name := range []string{"HOME", "XDG_CONFIG_HOME", "XDG_CACHE_HOME", "DOCKER_CONFIG", "HELM_CONFIG_HOME"} {
		t.Setenv(name, dir)
	}
	t.Setenv("GIT_CONFIG_NOSYSTEM", "1")
	t.Setenv("GIT_CONFIG_GLOBAL", filepath.Join(dir, ".gitconfig"))
	return dir
}

func git(t testing.TB, dir string, args ...string) string {
	t.Helper()
	all := append([]string{"-C", dir, "-c", "user.name=T", "-c", "user.email=t@example.invalid"}, args...)
	out, err := exec.CommandContext(t.Context(), "git", all...).CombinedOutput()
	if err != nil {
		t.Fatalf("git %v: %v: %s", args, err, out)
	}
	return strings.TrimSpace(string(out))
}

func write(t testing.TB, dir string, content files) {
	t.Helper()
	for name, data := range content {
		name = filepath.Join(dir, name)
		err := os.RemoveAll(name)
		_ = os.MkdirAll(filepath.Dir(name), 0o700)
		if target, ok := strings.CutPrefix(data, link); ok {
			err = os.Symlink(target, name)
		} else if data != gone {
			err = os.WriteFile(name, []byte(data), 0o700)
		}
		if err != nil {
			t.Fatal(err)
		}
	}
}

func commit(t testing.TB, dir string, content files) string {
	t.Helper()
	write(t, dir, content)
	git(t, dir, "add", "-A")
	git(t, dir, "commit", "-q", "--allow-empty", "-m", "change")
	return git(t, dir, "rev-parse", "HEAD")
}

func newClone(t testing.TB, url string, content files) string {
	t.Helper()
	dir := t.TempDir()
	git(t, dir, "init", "-q", "-b", "main")
	git(t, dir, "remote", "add", "origin", url)
	commit(t, dir, content)
	return dir
}

func open(t testing.TB, o Options) *Repo {
	t.Helper()
	if o.Base == "" {
		o.Base = "HEAD"
	}
	r, err := Open(t.Context(), o)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(r.Close)
	return r
}

func chartYAML(name, version string, repositories ...string) string {
	text := "apiVersion: v2\nname: " + name + "\nversion: " + version + "\n"
	for _, url := range repositories {
		text += "dependencies:\n- {name: lib, version: 1.0.0, repository: '" + url + "'}\n"
	}
	return text
}

func TestWorkIsWhatGitWouldCommit(t *testing.T) {
	home(t)
	outside := t.TempDir()
	write(t, outside, files{"f": "private"})
	dir := newClone(t, ownURL, files{
		".gitignore": "*.tgz\n", ".gitattributes": "*.txt text eol=crlf\n", "same": "1", "edited": "1", "deleted": "1",
		"staged": "1", "uncached": "1", "file": "1", "folder/f": "1", "in/f": "1", "out/f": "1", "link": link + "same", "a.txt": "1\n",
	})
	write(t, dir, files{"staged": "2"})
	git(t, dir, "add", "staged")
	git(t, dir, "rm", "-q", "--cached", "uncached")
	write(t, dir, files{"file": gone, "folder": "2", "in": link + "new", "out": link + outside})
	write(t, dir, files{
		"edited": "22", "deleted": gone, "file/f": "2", "new/f": "1", "stale.tgz": "2", "link": link + "edited",
		"a.txt": "1\r\n2\r\n", "\"odd\\\n\tnäme\r": "2", "-dash": "",
	})
	git(t, dir, "add", "--intent-to-add", "new")
	before := git(t, dir, "count-objects") + git(t, dir, "ls-files", "--stage")
	r := open(t, Options{Dir: filepath.Join(dir, "new")})
	if after := git(t, dir, "count-objects") + git(t, dir, "ls-files", "--stage"); after != before || r.Changed() == nil {
		t.Errorf("Changed = %v; the clone went from %s to %s", r.Changed(), before, after)
	}
	commit(t, dir, nil)
	want := open(t, Options{Dir: dir})
	if got := r.Work.Tree; !slices.Equal(got.Paths(), want.Base.Tree.Paths()) || got.Digest(".") != want.Base.Tree.Digest(".") || want.Changed() != nil {
		t.Errorf("got %v, git committed %v", got.files, want.Base.Tree.files)
	}
	for name, want := range (files{"a.txt": "1\n2\n", "link": "22", "in/f": "1"}) {
		if got := fixture.Must(r.Work.Tree.ReadFile(name)); string(got) != want {
			t.Errorf("%s = %q", name, got)
		}
	}
	if err := fstest.TestFS(r.Base.Tree, "deleted", "folder/f"); err != nil {
		t.Error(err)
	}
}

func TestChartKeyFollowsInputs(t *testing.T) {
	home(t)
	content := files{
		"web/Chart.yaml": chartYAML("web", "1.0.0", "file://../lib"), "web/files": link + "../shared",
		"lib/Chart.yaml": chartYAML("lib", "1.0.0"), "shared/a": "1", "other": "1", ".gitignore": "*.tgz",
	}
	dir := newClone(t, ownURL, content)
	src := chart.Source{RepoURL: ownURL, Path: "./web/", Revision: "main"}
	for name, same := range map[string]bool{"other": true, "web/charts/lib-1.0.0.tgz": true, "shared/a": false, "lib/x": false, "web/x": false} {
		write(t, dir, files{name: "changed"})
		r := open(t, Options{Dir: dir})
		base, work := fixture.Must(loadChart(t, r.Base, src)), fixture.Must(loadChart(t, r.Work, src))
		if base.Key == work.Key != same || base.Chart == work.Chart != same {
			t.Errorf("%s: the chart is the same: want %v", name, same)
		}
		if work.Files != r.Work.Tree || base.Files != r.Base.Tree || work.Dir != "web" || !work.Exact {
			t.Errorf("%s: got %+v", name, work)
		}
		commit(t, dir, nil)
	}
}
