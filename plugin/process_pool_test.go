package plugin_test

import (
	"os"
	"sync"
	"testing"
)

// pool holds the shared processes in which no command is running. A command sets the standard logger of its process, so
// parallel tests cannot run their commands in the process of the tests.
var pool processPool

// processPool starts as many processes as there are commands at the same time.
type processPool struct {
	mu   sync.Mutex
	idle []*sharedProcess
}

// take returns a process that no other test uses until it is put back.
func (p *processPool) take() *sharedProcess {
	p.mu.Lock()
	defer p.mu.Unlock()
	if len(p.idle) == 0 {
		return &sharedProcess{}
	}
	last := len(p.idle) - 1
	process := p.idle[last]
	p.idle = p.idle[:last]
	return process
}

func (p *processPool) putBack(process *sharedProcess) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.idle = append(p.idle, process)
}

// stopIdle ends the processes that no test is using. The others end when the program of the tests does.
func (p *processPool) stopIdle() {
	p.mu.Lock()
	defer p.mu.Unlock()
	for _, process := range p.idle {
		process.stop()
	}
	p.idle = nil
}

// quietEnv is an environment in which git has no settings of whoever runs the tests.
func quietEnv(t testing.TB) map[string]string {
	return map[string]string{
		"HOME": t.TempDir(), "GIT_CONFIG_NOSYSTEM": "1", "GIT_CONFIG_GLOBAL": os.DevNull, "PATH": os.Getenv("PATH"),
		"GIT_AUTHOR_NAME": "Ada", "GIT_AUTHOR_EMAIL": "ada@example.test", "GIT_COMMITTER_NAME": "Cleo", "GIT_COMMITTER_EMAIL": "cleo@example.test",
	}
}

// runMain runs a command with quietEnv, in a process of the pool.
func runMain(t testing.TB, args ...string) (code int, out, errOut string) {
	t.Helper()
	return runInPool(t, sharedCommand{Args: args, Variables: quietEnv(t)})
}

// runInPool runs a command in the test's working directory. The libraries of the command see the test's environment.
func runInPool(t testing.TB, command sharedCommand) (code int, out, errOut string) {
	t.Helper()
	dir, err := os.Getwd()
	if err != nil {
		t.Fatal(err)
	}
	command.Dir = dir
	if testing.CoverMode() != "" { // A process writes its coverage data when it ends, and go test reads that after the last test.
		t.Cleanup(pool.stopIdle)
	}
	process := pool.take()
	defer pool.putBack(process)
	result, err := process.run(append(os.Environ(), "GORACE="+raceOptions), command)
	if err != nil {
		t.Fatalf("%q: %v\n%s", command.Args, err, result.errOut)
	}
	return result.code, result.out, result.errOut
}
