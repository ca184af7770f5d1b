//go:build long

package gitrepo

import (
	"context"
	"math/rand/v2"
	"testing"
	"time"
)

// noise returns data that does not compress.
func noise(size int) string {
	data := make([]byte, size)
	_, _ = rand.NewChaCha8([32]byte{}).Read(data)
	return string(data)
}

func TestDownloadStalls(t *testing.T) {
	t.Parallel()
	bothWays(t, func(t *testing.T, way Option) {
		l := newLinked(t)
		commit := l.server.Commit(t, "Large", map[string]string{"large": noise(1200 << 10)})
		remotes := NewRemotes(WithRemotesEnviron(l.Environ()))
		remotes.options = append(remotes.options, way, stallAfter(2*time.Second))
		l.link.StallAfter(200 << 10)
		wantStall(t, "the server stops in the middle of the pack", func(ctx context.Context) error {
			_, err := remotes.Fetch(ctx, l.url, "main", t.TempDir())
			return err
		})

		l.link.StallAfter(-1)
		l.link.Throttle(100 << 10)
		found, err := openTest(t, l.Repo, way, stallAfter(10*time.Second)).Contains(t.Context(), commit, l.at(t))
		if err != nil || !found {
			t.Errorf("a download that takes longer than the limit: %t, %v", found, err)
		}
	})
}

// The pack is several times the size of the kernel's buffers, whose content counts as sent.
func TestLargeUploadStalls(t *testing.T) {
	t.Parallel()
	bothWays(t, func(t *testing.T, way Option) {
		l := newLinked(t)
		l.Commit(t, map[string]string{"large": noise(16 << 20)})
		repo := openTest(t, l.Repo, way, stallAfter(2*time.Second))
		l.link.StallAfter(200 << 10)
		wantStall(t, "the server stops reading the pack", func(ctx context.Context) error {
			_, err := repo.Push(ctx, "", nil)
			return err
		})

		l.link.StallAfter(-1)
		l.link.Throttle(800 << 10)
		pushed, err := openTest(t, l.Repo, way, stallAfter(15*time.Second)).Push(t.Context(), "", nil)
		if err != nil || pushed.Commit != l.server.Head(t) {
			t.Errorf("an upload that takes longer than the limit: %+v, %v", pushed, err)
		}
	})
}
