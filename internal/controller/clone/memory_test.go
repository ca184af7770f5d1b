//go:build linux && long

package clone

import (
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/kubectl-apl/kubectl-apl/internal/test/alloc"
	"github.com/kubectl-apl/kubectl-apl/internal/test/gitserver"
)

// This test is not parallel, because it counts the allocations of the whole process. The file compresses well, so that
// those of the server count for little.
func TestMemoryBesideLargeFile(t *testing.T) {
	const size = 3 * maxFileSize / 2
	server := gitserver.Start(t, gitserver.Options{})
	f := &fixture{Clone: New(filepath.Join(t.TempDir(), "clone"), time.Now), t: t, server: server, access: Access{URL: server.URL, Branch: "main"}}
	text := strings.Repeat(noise(1<<10), size>>10)
	round := func(when string) {
		t.Helper()
		blob := server.Git(t, "rev-parse", "main:env/dump.yaml")
		allocated := alloc.Bytes(func() {
			f.mustSyncLarge()
			f.commit("env/a.yaml", when)
			f.check(f.tryPush(t.Context()))
			f.mustSyncLarge()
		})
		if allocated > size/2 {
			t.Errorf("%s: allocated %d MiB beside a file of %d MiB", when, allocated>>20, size>>20)
		}
		got := server.Git(t, "rev-parse", "main:env/dump.yaml")
		if got != blob || server.File(t, "env/a.yaml") != when {
			t.Errorf("%s: the push made %s of the large file %s, or lost the small one", when, got, blob)
		}
	}
	server.Commit(t, "Add", files{"env/dump.yaml": text})
	round("the first clone")
	server.Commit(t, "Edit", files{"env/dump.yaml": text + "more"})
	round("a later commit")
	f.Clone = New(f.dir, time.Now)
	round("a restart, which gets one version as a delta")
}
