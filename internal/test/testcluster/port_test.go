package testcluster

import (
	"fmt"
	"net"
	"os"
	"os/exec"
	"strconv"
	"strings"
	"sync"
	"testing"
)

// asOtherProcess makes the test binary print the ports that it gets.
const asOtherProcess = "TEST_PRINT_FREE_PORTS"

// draws is so large that two processes which drew by chance would share about ten ports.
const draws = 500

// TestFreePortAcrossProcesses holds that the tests of two packages never get the same port, although no server listens yet.
func TestFreePortAcrossProcesses(t *testing.T) {
	ports := make([]string, draws)
	for i := range ports {
		ports[i] = strconv.Itoa(FreePort(t))
	}
	if os.Getenv(asOtherProcess) != "" {
		fmt.Fprintln(os.Stderr, strings.Join(ports, " "))
		return
	}

	self, err := os.Executable()
	if err != nil {
		t.Fatal(err)
	}
	var printed strings.Builder
	other := exec.CommandContext(t.Context(), self, "-test.run=^"+t.Name()+"$")
	other.Env = append(os.Environ(), asOtherProcess+"=1")
	other.Stderr = &printed
	err = other.Run()
	if err != nil {
		t.Fatalf("the other process failed: %v\n%s", err, printed.String())
	}
	ports = append(ports, strings.Fields(printed.String())...)
	if len(ports) != 2*draws {
		t.Fatalf("got %d ports, want %d", len(ports), 2*draws)
	}

	given := map[string]bool{}
	for _, port := range ports {
		if given[port] {
			t.Errorf("port %s was given twice", port)
		}
		given[port] = true
	}
}

// TestFreePortWhileProgramsStart holds that a server can listen at once, although new child processes copy our sockets.
func TestFreePortWhileProgramsStart(t *testing.T) {
	var starters sync.WaitGroup
	t.Cleanup(starters.Wait)
	for range 2 {
		starters.Go(func() {
			for t.Context().Err() == nil {
				_ = exec.CommandContext(t.Context(), "git", "version").Run() // Only the start matters.
			}
		})
	}

	for range 4 * draws {
		t.Run("", func(t *testing.T) {
			listen(t, FreePort(t))
		})
	}
}

func TestPortOfAServerIsNotFree(t *testing.T) {
	port := FreePort(t)
	listen(t, port)
	if checkUnused(port) == nil {
		t.Errorf("port %d counts as unused, but a server listens on it", port)
	}
}

// listen listens on a port until the test ends.
func listen(t *testing.T, port int) {
	t.Helper()
	listener, err := new(net.ListenConfig).Listen(t.Context(), "tcp", "127.0.0.1:"+strconv.Itoa(port))
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = listener.Close() })
}
