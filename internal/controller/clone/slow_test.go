//go:build long

package clone

import (
	"testing"
	"time"

	"github.com/kubectl-apl/kubectl-apl/internal/test/gitserver"
)

func TestSlowFetch(t *testing.T) {
	eachProtocol(t, func(f *fixture, link *gitserver.Link) {
		f.server.Commit(f.t, "Large", files{"large": noise(1200 << 10)})
		link.Throttle(100 << 10)
		f.stallAfter(10 * time.Second)
		f.check(f.trySync(f.t.Context()))
	})
}

// The pack is several times the size of the kernel's buffers, whose content counts as sent.
func TestSlowPush(t *testing.T) {
	eachProtocol(t, func(f *fixture, link *gitserver.Link) {
		f.commit("large", noise(16<<20))
		link.Throttle(800 << 10)
		f.stallAfter(15 * time.Second)
		f.check(f.tryPush(f.t.Context()))
	})
}
