package runner

import (
	"context"
	"errors"
	"fmt"
	"log"
	"os"
	"runtime"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/kubectl-apl/kubectl-apl/internal/lib/limit"
)

const asWorker = "as-worker"

func TestMain(m *testing.M) {
	if len(os.Args) == 2 && os.Args[1] == asWorker {
		os.Exit(ServeJobs(os.Stdin, os.Stdout, misbehave))
	}
	m.Run()
}

// misbehave does what a job names, and returns the ID of the process.
func misbehave(job string) string {
	var kept [][]byte
	var recurse func(int) int
	recurse = func(n int) int { return recurse(n+1) + 1 }
	switch job {
	case "hang":
		<-time.After(time.Hour)
	case "grow":
		for {
			kept = append(kept, make([]byte, 1<<20))
			runtime.KeepAlive(kept)
		}
	case "recurse":
		recurse(0)
	case "panic":
		panic(job)
	case "fatal":
		log.Fatal(job)
	case "environment":
		return os.Getenv("WORKER_TEST")
	}
	return fmt.Sprint(os.Getpid())
}

func newPool(t *testing.T, timeout time.Duration) *Pool[string, string] {
	t.Helper()
	self, err := os.Executable()
	if err != nil {
		t.Fatal(err)
	}
	p := NewPool[string, string]([]string{self, asWorker}, Limits{Time: timeout, Memory: 256 << 20})
	t.Cleanup(p.Close)
	return p
}

func TestDeathFailsOneJob(t *testing.T) {
	p := newPool(t, time.Minute)
	for job, want := range map[string]error{"grow": limit.ErrLimit, "recurse": limit.ErrLimit, "panic": limit.ErrLimit, "fatal": ErrGaveUp} {
		first, errFirst := p.Do(t.Context(), "work")
		second, errSecond := p.Do(t.Context(), "work")
		if errFirst != nil || errSecond != nil || first != second {
			t.Errorf("one worker must do both jobs: got %s, %v and %s, %v", first, errFirst, second, errSecond)
		}
		if _, err := p.Do(t.Context(), job); !errors.Is(err, want) {
			t.Errorf("%s: got %v, want %v", job, err, want)
		}
		if next, err := p.Do(t.Context(), "work"); err != nil || next == first {
			t.Errorf("after %s, a new worker must answer: got %s, %v", job, next, err)
		}
	}
}

func TestTimeAndInterrupt(t *testing.T) {
	_, err := newPool(t, 50*time.Millisecond).Do(t.Context(), "hang")
	if !errors.Is(err, limit.ErrLimit) || !strings.Contains(err.Error(), "more than 50ms") {
		t.Errorf("after its time: got %v", err)
	}
	ctx, interrupt := context.WithCancel(t.Context())
	time.AfterFunc(50*time.Millisecond, interrupt)
	if _, err := newPool(t, time.Hour).Do(ctx, "hang"); !errors.Is(err, context.Canceled) {
		t.Errorf("after an interrupt: got %v", err)
	}
}

// A parent that is killed can only close the pipes.
func TestBusyWorkerExitsWithItsInput(t *testing.T) {
	w, err := start(newPool(t, time.Hour).command, 256<<20)
	if err != nil {
		t.Fatal(err)
	}
	if err := errors.Join(w.jobs.Encode("hang"), w.input.Close(), w.cmd.Wait()); err != nil {
		t.Error(err)
	}
}

func TestWorkersAreFewAndGetNoEnvironment(t *testing.T) {
	t.Setenv("WORKER_TEST", "a token")
	p := newPool(t, time.Minute)
	var group sync.WaitGroup
	for range 8 * cap(p.slots) {
		group.Go(func() {
			if got, err := p.Do(t.Context(), "environment"); got != "" || err != nil {
				t.Errorf("got %q, %v", got, err)
			}
		})
	}
	group.Wait()
	if len(p.idle) == 0 || len(p.idle) > runtime.GOMAXPROCS(0) {
		t.Errorf("%d workers are left", len(p.idle))
	}
}

func TestMissingProgram(t *testing.T) {
	p := NewPool[string, string]([]string{t.TempDir() + "/gone"}, Limits{Time: time.Minute, Memory: 1 << 30})
	if _, err := p.Do(t.Context(), "work"); !errors.Is(err, errors.ErrUnsupported) {
		t.Errorf("got %v", err)
	}
}
