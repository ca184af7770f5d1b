//go:build linux

package clone

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/kubectl-apl/kubectl-apl/internal/git/gitrepo"
	"github.com/kubectl-apl/kubectl-apl/internal/test/gitserver"
)

// mustSyncLarge is like mustSync, but does not ask git, which cannot read a pack that lacks its large objects.
func (f *fixture) mustSyncLarge() {
	f.t.Helper()
	f.check(f.trySync(f.t.Context()))
	if f.base.String() != f.server.Head(f.t) {
		f.t.Fatalf("synced to %s", f.base)
	}
}

// diskUsage returns the bytes that the clone takes on disk, which leaves out holes.
func (f *fixture) diskUsage() (total int64) {
	f.check(filepath.Walk(f.dir, func(_ string, info fs.FileInfo, err error) error {
		if err == nil && !info.IsDir() {
			total += info.Sys().(*syscall.Stat_t).Blocks * 512
		}
		return err
	}))
	return total
}

func (f *fixture) wantFile(commit, path, want string) {
	f.t.Helper()
	got, _, err := f.FileAt(f.t.Context(), commit, path)
	if err != nil || string(got) != want {
		f.t.Errorf("%s at %.7s: got %d bytes, %v; want the %d that were committed", path, commit, len(got), err, len(want))
	}
}

func TestLargeFileIsLeftOut(t *testing.T) {
	f := start(t, gitserver.Options{})
	f.maxFileSize = 64 << 10
	atLimit := noise(64 << 10)
	large := noise(3 << 20)[1<<20:]
	f.server.Commit(t, "Add", files{"env/large.yaml": large, "env/limit.yaml": atLimit, "env/z.yaml": "z: 1\n"})
	f.mustSyncLarge()
	f.wantFile(f.server.Head(t), "env/limit.yaml", atLimit)
	f.wantFile(f.server.Head(t), "env/z.yaml", "z: 1\n")
	used := f.diskUsage()
	if used > 1<<20 {
		t.Errorf("the clone takes %d KiB", used>>10)
	}

	const refusal = `"env/large.yaml": apl-controller reads no file of more than 65536 bytes; make it smaller`
	repo, err := f.Open()
	f.check(err)
	_, _, err = repo.ReadFile("env/large.yaml")
	f.wantError(err, refusal)
	_, _, err = repo.HeadFile("env/large.yaml")
	f.wantError(err, refusal)
	_, err = repo.Save(t.Context(), []gitrepo.Change{{Path: "env/large.yaml", Data: []byte("{}")}}, "Replace")
	f.wantError(err, refusal)

	f.server.Commit(t, "Make it smaller", files{"env/large.yaml": "small: true\n"})
	f.mustSyncLarge()
	repo, err = f.Open()
	f.check(err)
	got, _, err := repo.ReadFile("env/large.yaml")
	if err != nil || string(got) != "small: true\n" {
		t.Errorf("after the fix: %.20q, %v", got, err)
	}
}

func TestLargeBaseOfSmallFile(t *testing.T) {
	f := start(t, gitserver.Options{})
	f.maxFileSize = maxInMemory
	text := noise(3 * maxInMemory / 2)
	sizes := []int{len(text), len(text) - 1000, 600 << 10, 100 << 10}
	var commits []string
	for _, size := range sizes {
		commits = append(commits, f.server.Commit(t, "Shorten", files{"env/values.yaml": text[:size]}))
	}
	f.server.Git(t, "repack", "-adf")
	f.mustSyncLarge()
	f.wantRequests("refs", "fetch", "refs", "fetch")
	f.wantFile(commits[2], "env/values.yaml", text[:sizes[2]])
	f.wantFile(commits[3], "env/values.yaml", text[:sizes[3]])
	_, _, err := f.FileAt(t.Context(), commits[1], "env/values.yaml")
	f.wantError(err, "make it smaller")
	f.wantNoTemporaryFile()
}

func (f *fixture) wantNoTemporaryFile() {
	f.t.Helper()
	left, err := filepath.Glob(filepath.Join(f.dir, ".git/objects/pack/tmp_*"))
	if err != nil || len(left) > 0 {
		f.t.Errorf("left behind: %v, %v", left, err)
	}
}

func TestFetchedBytesAreBounded(t *testing.T) {
	f := start(t, gitserver.Options{})
	f.mustSync()
	f.growth = maxGrowth - 250<<10
	for version, wantPacks := range []int{2, 3, 4, 1, 2} {
		f.server.Commit(t, "Edit", files{"data": noise(100<<10) + fmt.Sprint(version)})
		f.mustSync()
		got := f.git("count-objects", "-v")
		if !strings.Contains(got, fmt.Sprintf("\npacks: %d\n", wantPacks)) {
			t.Errorf("fetch %d: want %d packs:\n%s", version+1, wantPacks, got)
		}
	}
}

func TestRestartRemovesLeftovers(t *testing.T) {
	f := start(t, gitserver.Options{})
	f.mustSync()
	f.write(".git/objects/pack/tmp_pack_1", "half a download")
	f.Clone = New(f.dir, time.Now)
	f.mustSync()
	f.wantNoTemporaryFile()
}

func TestFullDiskEndsDownload(t *testing.T) {
	t.Parallel()
	full, err := os.OpenFile("/dev/full", os.O_WRONLY, 0)
	if err != nil {
		t.Fatal(err)
	}
	defer full.Close() //nolint:errcheck // nothing can be written to it
	p := &pack{file: full, maxSize: maxFileSize}
	err = p.receive(strings.NewReader(packOf(wholeBlob(noise(64 << 10)))))
	if !errors.Is(err, syscall.ENOSPC) {
		t.Errorf("got %v, want ENOSPC", err)
	}
}
