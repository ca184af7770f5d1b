package testcluster

import (
	"math/rand/v2"
	"net"
	"strconv"
	"syscall"
	"testing"
)

// FreePort returns an unused TCP port, and reserves it until the test ends. No other test gets it, in this process or
// another, even while its server is not running. It is below the kernel's ephemeral range, so no socket gets it by chance.
func FreePort(t testing.TB) int {
	t.Helper()
	const first, count, tries = 10000, 22000, 100
	var err error
	for range tries {
		port := first + rand.IntN(count)
		err = reserve(t, port)
		if err == nil {
			return port
		}
	}
	t.Fatalf("no free port found in %d tries: %v", tries, err)
	return 0
}

// reserve holds the UDP port of the same number as a lock. The kernel gives it to one process at a time, and frees it if
// that process dies.
func reserve(t testing.TB, port int) error {
	t.Helper()
	lock, err := new(net.ListenConfig).ListenPacket(t.Context(), "udp", "127.0.0.1:"+strconv.Itoa(port))
	if err != nil {
		return err
	}
	t.Cleanup(func() { _ = lock.Close() })
	return checkUnused(port)
}

// checkUnused returns an error if a server listens on the TCP port.
//
// It binds the port, but does not listen. A child process that starts at this moment keeps a copy of the socket after we
// have closed ours, and a copy that listens would keep the test's server from starting.
func checkUnused(port int) error {
	socket, err := syscall.Socket(syscall.AF_INET, syscall.SOCK_STREAM, 0)
	if err != nil {
		return err
	}
	defer func() { _ = syscall.Close(socket) }()
	syscall.CloseOnExec(socket)

	err = syscall.SetsockoptInt(socket, syscall.SOL_SOCKET, syscall.SO_REUSEADDR, 1)
	if err != nil {
		return err
	}
	return syscall.Bind(socket, &syscall.SockaddrInet4{Port: port})
}
