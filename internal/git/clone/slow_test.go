//go:build long

package clone

import (
	"testing"
	"time"

	"github.com/kubectl-apl/kubectl-apl/internal/git/stall"
	"github.com/kubectl-apl/kubectl-apl/internal/test/gitserver"
)

func TestSlowFetch(t *testing.T) {
	eachProtocol(t, func(f *fixture, link *gitserver.Link) {
		f.server.Commit(f.t, "Large", files{"large": noise(1200 << 10)})
		link.Throttle(100 << 10)
		f.check(f.trySync(stall.WithLimit(f.t.Context(), 10*time.Second)))
	})
}

// The pack is several times the size of the kernel's buffers, whose content counts as sent.
func TestSlowPush(t *testing.T) {
	eachProtocol(t, func(f *fixture, link *gitserver.Link) {
		f.commit("large", noise(16<<20))
		link.Throttle(800 << 10)
		f.check(f.tryPush(stall.WithLimit(f.t.Context(), 15*time.Second)))
	})
}
