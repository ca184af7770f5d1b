//go:build e2e

// Package ci tests action.yml, the GitLab template, the pre-commit hook and their scripts, against servers on loopback.
// It needs kubectl-apl, go, curl, jq, shasum, pre-commit, shellcheck and actionlint on the PATH.
package ci

import (
	"archive/tar"
	"bytes"
	"compress/gzip"
	"crypto/sha256"
	"errors"
	"fmt"
	"io/fs"
	"net/http"
	"net/http/httptest"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"runtime"
	"strings"
	"sync"
	"testing"

	"sigs.k8s.io/yaml"

	"github.com/kubectl-apl/kubectl-apl/internal/test/gitserver"
)

const (
	root    = "../.."
	version = "v1.2.3"
	archive = "kubectl-apl_" + version + "_" + runtime.GOOS + "_" + runtime.GOARCH + ".tar.gz"

	custom = "env/values/edge-router/edge-router/values.custom.yaml"
	secret = "warm-kettle-19"
)

// files maps names to contents.
type files = map[string]string

func must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}

func read(path ...string) string { return string(must(os.ReadFile(filepath.Join(path...)))) }

// write writes files below dir. Those that start with #! are executable.
func write(t *testing.T, dir string, list files) {
	t.Helper()
	for name, text := range list {
		path, mode := filepath.Join(dir, name), os.FileMode(0o644)
		if strings.HasPrefix(text, "#!") {
			mode = 0o755
		}
		if err := errors.Join(os.MkdirAll(filepath.Dir(path), 0o755), os.WriteFile(path, []byte(text), mode)); err != nil {
			t.Fatal(err)
		}
	}
}

// readTree returns the files below dir/sub, named from dir.
func readTree(t *testing.T, dir, sub string) files {
	t.Helper()
	list := files{}
	err := fs.WalkDir(os.DirFS(dir), sub, func(name string, entry fs.DirEntry, err error) error {
		if err == nil && !entry.IsDir() {
			list[name] = read(dir, name)
		}
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	return list
}

func parse(t *testing.T, text string, into any) {
	t.Helper()
	if err := yaml.Unmarshal([]byte(text), into); err != nil {
		t.Fatalf("%v in:\n%s", err, text)
	}
}

// snippet returns the block of YAML in the manual that starts with a prefix.
func snippet(t *testing.T, prefix string) string {
	t.Helper()
	match := regexp.MustCompile("(?s)```yaml\n(" + prefix + ".*?)```").FindStringSubmatch(read(root, "docs/guide/ci.md"))
	if match == nil {
		t.Fatalf("docs/guide/ci.md has no block that starts with %q", prefix)
	}
	return match[1]
}

func contains(t *testing.T, text string, parts ...string) {
	t.Helper()
	for _, part := range parts {
		if !strings.Contains(text, part) {
			t.Errorf("no %q in:\n%s", part, text)
		}
	}
}

func lacks(t *testing.T, text string, parts ...string) {
	t.Helper()
	for _, part := range parts {
		if strings.Contains(text, part) {
			t.Errorf("unwanted %q in:\n%s", part, text)
		}
	}
}

// machine runs programs with a home folder of their own, and without the caller's settings.
type machine struct {
	t   *testing.T
	env []string
}

// newMachine turns off the background processes of Go and git. They outlive the command that starts them, and would
// write to the test's folders while those are being removed.
func newMachine(t *testing.T) *machine {
	t.Helper()
	home := t.TempDir()
	m := &machine{t, []string{
		"PATH=" + os.Getenv("PATH"), "HOME=" + home, "TMPDIR=" + t.TempDir(), "GIT_CONFIG_NOSYSTEM=1", "GOPROXY=off",
		"KUBECTL_APL_REGISTRIES=none",
		"GIT_AUTHOR_NAME=Test", "GIT_AUTHOR_EMAIL=test@example.test", "GIT_COMMITTER_NAME=Test", "GIT_COMMITTER_EMAIL=test@example.test",
	}}
	m.exits(0, home, "go", "telemetry", "off") // No environment variable does this.
	m.git(home, "config", "--global", "maintenance.auto", "false")
	return m
}

func (m *machine) with(env ...string) *machine {
	return &machine{m.t, append(append([]string{}, m.env...), env...)}
}

// run returns a program's output and exit code.
func (m *machine) run(dir string, args ...string) (string, int) {
	m.t.Helper()
	cmd := exec.CommandContext(m.t.Context(), args[0], args[1:]...)
	cmd.Dir, cmd.Env = dir, m.env
	out, err := cmd.CombinedOutput()
	if cmd.ProcessState == nil {
		m.t.Fatal(err)
	}
	return string(out), cmd.ProcessState.ExitCode()
}

func (m *machine) exits(want int, dir string, args ...string) string {
	m.t.Helper()
	out, code := m.run(dir, args...)
	if code != want {
		m.t.Fatalf("%q exited with %d, want %d:\n%s", args, code, want, out)
	}
	return strings.TrimSpace(out)
}

func (m *machine) git(dir string, args ...string) string {
	m.t.Helper()
	return m.exits(0, dir, append([]string{"git"}, args...)...)
}

// commit commits files, and returns the commit.
func (m *machine) commit(dir string, list files) string {
	m.t.Helper()
	write(m.t, dir, list)
	m.git(dir, "add", "--all")
	m.git(dir, "commit", "--quiet", "--allow-empty", "--message=Change")
	return m.git(dir, "rev-parse", "HEAD")
}

// pack returns the files of a release that holds a program.
func pack(program string) files {
	var packed bytes.Buffer
	zip := must(gzip.NewWriterLevel(&packed, gzip.NoCompression))
	w := tar.NewWriter(zip)
	for name, text := range (files{"LICENSE": "license", "kubectl-apl": program}) {
		must(0, w.WriteHeader(&tar.Header{Name: name, Mode: 0o755, Size: int64(len(text))}))
		must(w.Write([]byte(text)))
	}
	must(0, errors.Join(w.Close(), zip.Close()))
	// The name of the SBOM starts with that of the archive.
	sums := fmt.Sprintf("%x  %s.sbom.json\n%x  %[2]s\n", sha256.Sum256(nil), archive, sha256.Sum256(packed.Bytes()))
	return files{archive: packed.String(), "checksums.txt": sums}
}

// realRelease holds a script that runs the kubectl-apl of the PATH. Each install of the binary itself would take seconds.
var realRelease = sync.OnceValue(func() files {
	return pack("#!/bin/sh\nexec '" + must(exec.LookPath("kubectl-apl")) + "' \"$@\"\n")
})

// serve serves a release, and returns the URL of its repository.
func serve(t *testing.T, release files) string {
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		text, ok := release[strings.TrimPrefix(r.URL.Path, "/tool/releases/download/"+version+"/")]
		if !ok {
			http.NotFound(w, r)
			return
		}
		fmt.Fprint(w, text)
	}))
	t.Cleanup(server.Close)
	return server.URL + "/tool"
}

// source returns the files of this repository that CI uses, as a fork with that release has them. They hold no Go code,
// so a build fails.
func source(t *testing.T, release files) files {
	list := readTree(t, root, "ci")
	for _, name := range []string{"action.yml", ".pre-commit-hooks.yaml"} {
		list[name] = read(root, name)
	}
	list["release.env"] = regexp.MustCompile(`(?m)^REPOSITORY=.+`).ReplaceAllString(read(root, "release.env"), "REPOSITORY="+serve(t, release))
	return list
}

// withProgram adds a small program to a source, which builds at once and prints "built".
func withProgram(list files) files {
	list["go.mod"] = "module example.test/tool\n"
	list["cmd/kubectl-apl/main.go"] = "package main\n\nfunc main() { println(\"built\") }\n"
	return list
}

// withGo shares the caller's Go caches.
func (m *machine) withGo() *machine {
	var env []string
	for _, name := range []string{"GOCACHE", "GOMODCACHE", "GOPROXY", "GOSUMDB", "GOTOOLCHAIN"} {
		out := must(exec.CommandContext(m.t.Context(), "go", "env", name).Output())
		env = append(env, name+"="+strings.TrimSpace(string(out)))
	}
	return m.with(env...)
}

// platform migrates the demo platform, and returns its values repo, which lies beside apl-core. The Applications name a
// git server on loopback, which is also returned, and has the charts.
func (m *machine) platform() (string, *gitserver.Server) {
	t, dir := m.t, m.t.TempDir()
	m.exits(0, root, "sh", "hack/demo/setup.sh", dir)
	m.exits(1, dir, "kubectl-apl", "migrate", "-f", "live", "--repo", "values", "--releases", "releases.json", "--managed", "managed", "--charts", "apl-core", "--keep-going")
	charts := gitserver.Start(t, gitserver.Options{})
	charts.Git(t, "tag", "v6.2.0", charts.Commit(t, "Charts", readTree(t, dir+"/apl-core", "charts")))

	values := filepath.Join(dir, "values")
	list := readTree(t, values, "env")
	for name, text := range list {
		text = strings.ReplaceAll(text, "https://git.example.test/platform/apl-core.git", charts.URL)
		list[name] = regexp.MustCompile(`https?://\S+/platform/values\.git`).ReplaceAllString(text, strings.TrimSuffix(charts.URL, "values.git")+"platform/values.git")
	}
	m.commit(values, list)
	return values, charts
}

// pullRequest is a change in a repository: the tips of its target and its branch, the commit that it started from, and
// the merge that the server made.
type pullRequest struct{ repo, base, head, start, merge string }

// propose makes a pull request. Meanwhile the target gets a change of the wiki, which no preview may show.
func (m *machine) propose(repo string, change files) pullRequest {
	p := pullRequest{repo: repo, start: m.git(repo, "rev-parse", "main")}
	m.git(repo, "checkout", "--quiet", "-B", "change", p.start)
	p.head = m.commit(repo, change)
	m.git(repo, "checkout", "--quiet", "-B", "target", p.start)
	other := files{}
	if _, err := os.Stat(filepath.Join(repo, "env/values/docs/wiki")); err == nil {
		other["env/values/docs/wiki/values.custom.yaml"] = "replicas: 77\n"
	}
	p.base = m.commit(repo, other)
	m.git(repo, "checkout", "--quiet", "-B", "merge")
	m.git(repo, "merge", "--quiet", "--no-ff", "--message=Merge", "change")
	p.merge = m.git(repo, "rev-parse", "HEAD")
	return p
}

// checkout clones a commit as CI systems do. Depth 0 is the whole history.
func (m *machine) checkout(dir, repo, commit string, depth int) {
	m.git(".", "init", "--quiet", dir)
	m.git(dir, "remote", "add", "origin", "file://"+repo)
	if depth == 0 {
		m.git(dir, "fetch", "--quiet", "origin")
	} else {
		m.git(dir, "fetch", "--quiet", fmt.Sprint("--depth=", depth), "origin", commit)
	}
	m.git(dir, "checkout", "--quiet", commit)
}

// spy returns a PATH on which some programs note their arguments, and the file with the notes.
func spy(t *testing.T, programs ...string) (path, notes string) {
	dir := t.TempDir()
	notes = filepath.Join(dir, "notes")
	for _, name := range programs {
		write(t, dir, files{name: fmt.Sprintf("#!/bin/sh\necho %s \"$@\" >>'%s'\nexec '%s' \"$@\"\n", name, notes, must(exec.LookPath(name)))})
	}
	return "PATH=" + dir + ":" + os.Getenv("PATH"), notes
}

// The tests copy the scripts, so they would not notice a missing mode.
func TestScriptsAreExecutable(t *testing.T) {
	for name, text := range readTree(t, root, "ci") {
		if strings.HasPrefix(text, "#!") && must(os.Stat(filepath.Join(root, name))).Mode()&0o100 == 0 {
			t.Errorf("%s is not executable", name)
		}
	}
}
