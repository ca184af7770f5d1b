package source

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/kubectl-apl/kubectl-apl/internal/render/chart"
	"github.com/kubectl-apl/kubectl-apl/internal/test/fixture"
)

const otherURL = "https://git.example.invalid/team/charts.git"

// loadedChart is all that a side knows about the chart of a source.
type loadedChart struct {
	*chart.Chart
	Files          *Tree
	Dir, Key, Note string
	Exact          bool
}

func loadChart(t *testing.T, side *Side, src chart.Source) (*loadedChart, error) {
	t.Helper()
	folder, err := side.locate(t.Context(), MayFetch, src)
	if err != nil {
		return nil, err
	}
	c, note, err := side.repo.load(folder)
	if err != nil {
		return nil, err
	}
	return &loadedChart{c, folder.files, folder.dir, folder.key(), note, !folder.inexact}, nil
}

func TestOwn(t *testing.T) {
	home(t)
	dir := newClone(t, "git@git.example.invalid:team/repo.git", nil)
	git(t, dir, "tag", "stable")
	git(t, dir, "branch", "1.x")
	git(t, dir, "remote", "add", "short", "hub:fork")
	git(t, dir, "config", "url.https://hub.invalid/me/.insteadOf", "hub:")
	r := open(t, Options{Dir: dir, Map: map[string]string{"http://gitea.invalid:3000/values": dir}})
	for url, want := range map[string]bool{
		ownURL: true, ownURL + ".git/": true, "https://u:p@GIT.example.invalid:443/Team/repo/": true,
		"ssh://git@git.example.invalid:22/team/repo.git": true, "git.example.invalid:/team/repo": true,
		"http://gitea.invalid:3000/values.git": true, "https://hub.invalid/me/fork": true,
		ownURL + "2": false, "https://git.example.invalid:8443/team/repo": true, "": false,
		"https://other.invalid/@git.example.invalid/team/repo": false,
	} {
		if r.Work.Own(url, "") != want {
			t.Errorf("Own(%q) is not %v", url, want)
		}
	}
	for revision, want := range map[string]bool{
		"HEAD": true, "main": true, "elsewhere": true, "refs/heads/stable": true, "1.x": true,
		"stable": false, "refs/tags/none": false, "v1.2.3": false, "2.x": false, ">=1": false, r.Commit: false, r.Commit[:7]: false,
	} {
		if r.Work.Own(ownURL, revision) != want {
			t.Errorf("Own at %q is not %v", revision, want)
		}
	}
}

func TestRevisionsOfClones(t *testing.T) {
	home(t)
	dirs := map[string]string{ownURL: newClone(t, ownURL, nil), otherURL: newClone(t, otherURL, nil)}
	for _, dir := range dirs {
		for _, tag := range []string{"v1.0.0", "v1.1.0", "v2.0.0"} {
			commit(t, dir, files{"f": tag})
			git(t, dir, "tag", "-am", tag, tag)
		}
	}
	r := open(t, Options{Dir: dirs[ownURL], Map: map[string]string{otherURL: dirs[otherURL]}})
	for url, dir := range dirs {
		first := git(t, dir, "rev-parse", "v1.0.0^{}")
		for revision, want := range (files{"v1.0.0": "v1.0.0", "1.x": "v1.1.0", "main": "v2.0.0", first: "v1.0.0", first[:8]: "v1.0.0"}) {
			if got := fixture.Must(fixture.Must(r.Work.Files(t.Context(), url, revision)).ReadFile("f")); string(got) != want {
				t.Errorf("%s at %s: got %s", url, revision, got)
			}
		}
		if _, err := r.Work.Files(t.Context(), url, "v3.0.0"); !errors.Is(err, ErrUnavailable) || !strings.Contains(err.Error(), "git fetch --tags") {
			t.Errorf("%s: %v", url, err)
		}
	}
}

func TestChartsFolder(t *testing.T) {
	home(t)
	charts := newClone(t, otherURL, files{"charts/web/Chart.yaml": chartYAML("web", "1.0.0"), "charts/db/Chart.yaml": chartYAML("db", "1.0.0")})
	git(t, charts, "tag", "v1.0.0")
	commit(t, charts, files{"charts/web/Chart.yaml": chartYAML("web", "2.0.0")})
	git(t, charts, "tag", "v2.0.0")
	plain := t.TempDir()
	write(t, plain, files{"charts/web/Chart.yaml": chartYAML("web", "3.0.0"), "lib-1.0.0.tgz": string(pack("lib"))})
	dir := newClone(t, ownURL, nil)
	at := func(url, revision string) chart.Source {
		return chart.Source{RepoURL: url, Path: "charts/web", Revision: revision}
	}
	for _, c := range []struct {
		charts string
		src    chart.Source
		want   string
		exact  bool
	}{
		{charts, at(otherURL, "v1.0.0"), "web-1.0.0", true},
		{charts + "/charts", at(otherURL+"-fork", "v1.0.0"), "web-1.0.0", true},
		{charts, at(otherURL, "main"), "web-2.0.0", true},
		{charts, at(otherURL+"-fork", "main"), "web-2.0.0", false},
		{charts, at(otherURL, "v9.0.0"), "", false},
		{charts, at(otherURL+"-fork", "v9.0.0"), "", false},
		{plain, at(otherURL, "v1.0.0"), "web-3.0.0", false},
		{plain + "/charts", at(otherURL, "v1.0.0"), "web-3.0.0", false},
		{plain, chart.Source{RepoURL: otherURL, Chart: "web", Revision: "3.0.0"}, "web-3.0.0", true},
		{plain, chart.Source{RepoURL: otherURL, Chart: "lib", Revision: "1.0.0"}, "lib-1.0.0", true},
		{plain, chart.Source{RepoURL: otherURL, Chart: "lib", Revision: "2.0.0"}, "", false},
		{plain, chart.Source{RepoURL: otherURL, Path: "none"}, "", false},
		{charts, chart.Source{RepoURL: otherURL + "-fork", Path: "none", Revision: "v1.0.0"}, "", false},
	} {
		got, err := loadChart(t, open(t, Options{Dir: dir, Charts: c.charts}).Work, c.src)
		if c.want == "" || err != nil {
			if c.want != "" || !errors.Is(err, ErrUnavailable) {
				t.Errorf("%v: %v", c.src, err)
			}
			continue
		}
		if _, err := got.Files.Stat(filepath.Join(got.Dir, chartFile)); err != nil || got.Name() != c.want || got.Exact != c.exact || (got.Note == "") != c.exact {
			t.Errorf("%v: got %s %+v, %v", c.src, got.Name(), got, err)
		}
	}
	r := open(t, Options{Dir: dir, Charts: charts})
	db := func(revision string) *chart.Chart {
		return fixture.Must(loadChart(t, r.Work, chart.Source{RepoURL: otherURL, Path: "charts/db", Revision: revision})).Chart
	}
	if db("v1.0.0") != db("v2.0.0") {
		t.Error("an unchanged chart was loaded twice")
	}
	if _, err := r.Work.Files(t.Context(), otherURL+"-values", "main"); !errors.Is(err, ErrUnavailable) {
		t.Errorf("--charts stood in for the branch of another repo: %v", err)
	}
}

func TestCleanClonesHaveNoDifference(t *testing.T) {
	home(t)
	origin := newClone(t, ownURL, files{"a/f": "1\n", "b/f": "2\n", "link": link + "b/f"})
	git(t, origin, "update-index", "--add", "--cacheinfo", "160000,"+git(t, origin, "rev-parse", "HEAD")+",module")
	git(t, origin, "commit", "-qm", "submodule")
	for name, steps := range map[string][]string{
		"autocrlf": {"clone -c core.autocrlf=true ORIGIN ."},
		"no links": {"clone -c core.symlinks=false ORIGIN ."},
		"shallow":  {"clone --depth=1 ORIGIN .", "checkout --detach"},
		"sparse":   {"clone ORIGIN .", "sparse-checkout set --cone --sparse-index a"},
		"linked":   {"-C " + origin + " worktree add --detach DIR"},
	} {
		dir := t.TempDir()
		for _, step := range steps {
			git(t, dir, strings.Fields(strings.NewReplacer("ORIGIN", "file://"+origin, "DIR", dir).Replace(step))...)
		}
		r := open(t, Options{Dir: dir})
		if data, err := r.Work.Tree.ReadFile("link"); r.Changed() != nil || string(data) != "2\n" {
			t.Errorf("%s: Changed = %v, link = %q, %v", name, r.Changed(), data, err)
		}
		if _, err := r.Work.Tree.ReadFile("module/f"); !errors.Is(err, ErrUnavailable) {
			t.Errorf("%s: submodule: %v", name, err)
		}
		if name != "shallow" {
			continue
		}
		if _, err := Open(t.Context(), Options{Dir: dir, Base: "HEAD~1"}); !strings.Contains(fmt.Sprint(err), "fetch-depth: 0") {
			t.Errorf("%s: %v", name, err)
		}
	}
}

func TestPartialCloneFetchesNothing(t *testing.T) {
	home(t)
	origin, dir := newClone(t, ownURL, files{"f": "1", "same": "same"}), t.TempDir()
	commit(t, origin, files{"f": "2"})
	git(t, origin, "config", "uploadpack.allowFilter", "true")
	git(t, dir, "clone", "--filter=blob:none", "file://"+origin, ".")
	r := open(t, Options{Dir: dir, Base: "HEAD~1"})
	if _, err := r.Base.Tree.ReadFile("f"); !errors.Is(err, ErrUnavailable) {
		t.Errorf("got %v", err)
	}
	if _, err := r.Base.Tree.ReadFile("same"); err != nil {
		t.Error(err)
	}
}

func TestOpenRefuses(t *testing.T) {
	home(t)
	dir, plain := newClone(t, ownURL, nil), t.TempDir()
	for want, o := range map[string]Options{
		"pass --repo":         {Dir: plain, Base: "HEAD"},
		`"none" is not a`:     {Dir: dir, Base: "none"},
		`"--all" is not a`:    {Dir: dir, Base: "--all"},
		`"^main" is not a`:    {Dir: dir, Base: "^main"},
		"is not a git clone":  {Dir: dir, Base: ":/change", Map: map[string]string{otherURL: plain}},
		"/none: not a folder": {Dir: dir, Base: "HEAD", Charts: plain + "/none"},
	} {
		if _, err := Open(t.Context(), o); !strings.Contains(fmt.Sprint(err), want) {
			t.Errorf("got %v, want %s", err, want)
		}
	}
	t.Setenv("PATH", plain)
	if _, err := Open(t.Context(), Options{Dir: dir}); !strings.Contains(fmt.Sprint(err), "needs git") {
		t.Errorf("got %v", err)
	}
}

func TestNoProgramRuns(t *testing.T) {
	user := home(t)
	dir := newClone(t, ownURL, files{"f": "1", ".gitattributes": "f filter=one\ng filter=two\n"})
	write(t, user, files{"mark": "#!/bin/sh\ntouch " + user + "/ran\ncat\n"})
	for _, key := range []string{"filter.one.clean", "filter.one.smudge", "filter.two.process", "core.fsmonitor"} {
		git(t, dir, "config", key, user+"/mark")
	}
	git(t, dir, "config", "filter.one.required", "true")
	write(t, dir, files{"f": "2", "g": "2"})
	r := open(t, Options{Dir: dir})
	if got := string(fixture.Must(r.Base.Tree.ReadFile("f"))) + string(fixture.Must(r.Work.Tree.ReadFile("f"))); got != "12" {
		t.Errorf("got %s", got)
	}
	if _, err := os.Stat(user + "/ran"); err == nil {
		t.Error("a program ran")
	}
}

func TestNothingOutsideIsRead(t *testing.T) {
	home(t)
	outside := newClone(t, otherURL, files{"Chart.yaml": chartYAML("lib", "1.0.0")})
	dir := newClone(t, ownURL, nil)
	up := fixture.Must(filepath.Rel(dir, outside))
	write(t, dir, files{
		"absolute": link + outside, "relative": link + up, "git": link + ".git", "loop": link + "loop", "large": strings.Repeat("x", maxFile+1),
		"linked/Chart.yaml": chartYAML("web", "1.0.0"), "linked/f": link + outside + "/Chart.yaml",
		"cycle/Chart.yaml": chartYAML("web", "1.0.0"), "cycle/a": link + ".", "cycle/b": link + ".",
		"up/Chart.yaml":      chartYAML("web", "1.0.0", "file://../"+up),
		"rooted/Chart.yaml":  chartYAML("web", "1.0.0", "file://"+outside),
		"through/Chart.yaml": chartYAML("web", "1.0.0", "file://../relative"),
		"broken/Chart.yaml":  "name: [",
	})
	commit(t, dir, nil)
	r := open(t, Options{Dir: dir, Fetch: true})
	for _, name := range []string{"absolute/Chart.yaml", "relative/Chart.yaml", up + "/Chart.yaml", outside + "/Chart.yaml", "git/config", ".git/config", "loop", "large"} {
		if _, err := r.Work.Tree.ReadFile(name); err == nil {
			t.Errorf("read %s", name)
		}
	}
	for _, path := range []string{"absolute", "relative", up, outside, "linked", "cycle", "up", "rooted", "through", "broken", "none"} {
		_, err := loadChart(t, r.Work, chart.Source{RepoURL: ownURL, Path: path})
		if err == nil || strings.Contains(err.Error(), r.temp) || errors.Is(err, ErrUnavailable) != (path == "up" || path == "rooted") {
			t.Errorf("%s: %v", path, err)
		}
	}
	helper := "ext::touch " + outside + "/ran"
	r.Trust(helper, "--version")
	for _, url := range []string{outside, "file://" + outside, helper, "--version"} {
		if _, err := r.Work.Files(t.Context(), url, "main"); !errors.Is(err, ErrUnavailable) {
			t.Errorf("%s: %v", url, err)
		}
	}
	r.Trust(outside)
	fixture.Must(fs.ReadFile(fixture.Must(r.Work.Files(t.Context(), outside, "main")), chartFile))
	if _, err := r.Work.Files(t.Context(), outside, "--upload-pack=true"); !errors.Is(err, chart.ErrNotFound) {
		t.Errorf("got %v", err)
	}
}

// BenchmarkRead opens a clone of 1,000 apps with one change, and reads what finding the change takes.
func BenchmarkRead(b *testing.B) {
	home(b)
	content := files{}
	for i := range 1000 {
		content[fmt.Sprint("apps/", i)], content[fmt.Sprint("values/", i, "/a")], content[fmt.Sprint("values/", i, "/b")] = fmt.Sprint("app", i), fmt.Sprint("a", i), fmt.Sprint("b", i)
	}
	content["web/Chart.yaml"] = chartYAML("web", "1.0.0")
	dir := newClone(b, ownURL, content)
	write(b, dir, files{"values/1/a": "changed"})
	for b.Loop() {
		r := fixture.Must(Open(b.Context(), Options{Dir: dir, Base: "HEAD"}))
		for _, side := range []*Side{r.Base, r.Work} {
			for _, name := range side.Tree.Paths()[:1000] {
				fixture.Must(side.Tree.ReadFile(name))
				side.Tree.Digest("values/" + filepath.Base(name))
				side.Tree.chartKey("web")
			}
		}
		r.Close()
	}
}
