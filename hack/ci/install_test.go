//go:build e2e

package ci

import (
	"maps"
	"net/http"
	"net/http/httptest"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/google/go-cmp/cmp"
)

// only returns a PATH with what the script always needs, and these programs.
func only(t *testing.T, programs ...string) string {
	dir := t.TempDir()
	for _, name := range append(programs, strings.Fields("awk chmod cp dirname grep gzip mkdir mktemp mv rm sed tar tr uname")...) {
		must(0, os.Symlink(must(exec.LookPath(name)), filepath.Join(dir, name)))
	}
	return "PATH=" + dir
}

// system returns a PATH on which uname names another system.
func system(t *testing.T, kernel, processor string) string {
	dir := t.TempDir()
	write(t, dir, files{"uname": "#!/bin/sh\ncase $1 in -s) echo " + kernel + " ;; -m) echo " + processor + " ;; esac\n"})
	return "PATH=" + dir + ":" + os.Getenv("PATH")
}

func TestInstall(t *testing.T) {
	t.Parallel()
	good := pack("new")
	sums := good["checksums.txt"]
	but := func(name, text string) files {
		release := maps.Clone(good)
		release[name] = text
		return release
	}
	builtFor := func(platform string) files {
		name := strings.Replace(archive, runtime.GOOS+"_"+runtime.GOARCH, platform, 1)
		return files{name: good[archive], "checksums.txt": strings.ReplaceAll(sums, archive, name)}
	}
	withPassword := strings.Replace(serve(t, nil), "//", "//user:"+secret+"@", 1)
	for name, c := range map[string]struct {
		release      files
		version, env string
		problem      string // empty if the release is installed
	}{
		"a release":                    {release: good},
		"checksums with CRLF":          {release: but("checksums.txt", strings.ReplaceAll(sums, "\n", "\r\n"))},
		"checksums in binary mode":     {release: but("checksums.txt", strings.ReplaceAll(sums, "  ", " *"))},
		"a mirror":                     {env: "KUBECTL_APL_REPOSITORY=" + serve(t, good) + "/"},
		"shasum, as on macOS":          {release: good, env: only(t, "curl", "shasum")},
		"macOS on arm64":               {release: builtFor("darwin_arm64"), env: system(t, "Darwin", "arm64")},
		"Linux on arm64":               {release: builtFor("linux_arm64"), env: system(t, "Linux", "aarch64")},
		"another archive":              {release: but(archive, pack("other")[archive]), problem: "does not match checksums.txt"},
		"another archive, with shasum": {release: but(archive, pack("other")[archive]), env: only(t, "curl", "shasum"), problem: "does not match checksums.txt"},
		"no line for the archive":      {release: but("checksums.txt", strings.Split(sums, "\n")[0]), problem: "has no line for " + archive},
		"no checksums":                 {release: files{archive: good[archive]}, problem: "checksums.txt; check that the release exists"},
		"no archive":                   {release: files{"checksums.txt": sums}, problem: archive + "; check that the release exists"},
		"a password in the URL":        {env: "KUBECTL_APL_REPOSITORY=" + withPassword, problem: "cannot download http://127.0.0.1"},
		"no program for checksums":     {release: good, env: only(t, "curl"), problem: "needs sha256sum or shasum"},
		"no curl":                      {release: good, env: only(t), problem: "needs curl"},
		"no Go":                        {version: "source", env: only(t), problem: "needs Go"},
		"a version without v":          {release: good, version: "1.2.3", problem: "write it as v1.2.3"},
		"a version with a path":        {release: good, version: "v1.2.3-x/../v1.2.3", problem: "is not a version"},
		"Windows":                      {release: good, env: system(t, "MINGW64_NT-10.0", "x86_64"), problem: "supports Linux and macOS, not MINGW64"},
		"another processor":            {release: good, env: system(t, "Linux", "riscv64"), problem: "supports amd64 and arm64, not riscv64"},
	} {
		t.Run(name, func(t *testing.T) {
			dir, temp := t.TempDir(), t.TempDir()
			write(t, dir, withProgram(source(t, c.release))) // a build would succeed, so a fallback would show
			write(t, dir, files{"my bin/kubectl-apl": "old"})
			m := newMachine(t).withGo().with("TMPDIR="+temp, c.env)
			if c.version == "" {
				c.version = version
			}
			code, want := 0, "new"
			if c.problem != "" {
				code, want = 2, "old"
			}
			out := m.exits(code, dir, "sh", "ci/install.sh", "my bin", c.version)
			contains(t, out, c.problem)
			lacks(t, out, secret)
			if diff := cmp.Diff(files{"kubectl-apl": want}, readTree(t, dir+"/my bin", ".")); diff != "" {
				t.Errorf("the folder (-want +got):\n%s", diff)
			}
			if left := must(os.ReadDir(temp)); len(left) > 0 {
				t.Errorf("left in TMPDIR: %v", left)
			}
		})
	}
}

func TestInstallRetriesAndKeepsToHTTPSOnRedirects(t *testing.T) {
	t.Parallel()
	release, dir := pack("new"), t.TempDir()
	var requests atomic.Int32
	mirror := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		switch rest, moved := strings.CutPrefix(r.URL.Path, "/moved"); {
		case moved:
			http.Redirect(w, r, rest, http.StatusFound)
		case requests.Add(1) == 1:
			http.Error(w, "busy", http.StatusServiceUnavailable)
		default:
			_, _ = w.Write([]byte(release[filepath.Base(rest)]))
		}
	}))
	defer mirror.Close()
	m := newMachine(t)
	contains(t, m.with("KUBECTL_APL_REPOSITORY="+mirror.URL+"/moved").exits(2, root, "sh", "ci/install.sh", dir, version), "cannot download")
	m.with("KUBECTL_APL_REPOSITORY="+mirror.URL).exits(0, root, "sh", "ci/install.sh", dir, version)
	contains(t, read(dir, "kubectl-apl"), "new")
}
