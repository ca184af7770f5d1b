package testcluster

import (
	"math/rand/v2"
	"net"
	"strconv"
	"sync"
	"testing"
)

// givenPorts holds the ports that FreePort has returned. Their servers may not have started yet.
var givenPorts sync.Map //nolint:gochecknoglobals // ports belong to the process, so all its tests share the record

// FreePort returns an unused port below the kernel's ephemeral range, so that no other socket gets it by chance before the
// server binds it.
func FreePort(t testing.TB) int {
	t.Helper()
	const first, count, tries = 10000, 22000, 100
	for range tries {
		port := first + rand.IntN(count)
		if _, given := givenPorts.LoadOrStore(port, true); given {
			continue
		}
		if listener, err := new(net.ListenConfig).Listen(t.Context(), "tcp", ":"+strconv.Itoa(port)); err == nil && listener.Close() == nil {
			return port
		}
	}
	t.Fatal("no free port found")
	return 0
}
