package runner

import (
	"encoding/gob"
	"io"
	"runtime"
	"runtime/debug"
	"time"

	"github.com/kubectl-apl/kubectl-apl/internal/lib/limit"
)

// The exit codes of a worker. Go's runtime uses 2.
const (
	exitDone   = 0
	exitFatal  = 1 // that of log.Fatal
	exitMemory = 3
)

// ballast is the least that the garbage collector takes for live, in bytes. With more, a short command spends more time on
// new pages of memory than it saves in collections.
const ballast = 16 << 20

// ServeJobs answers the jobs of a Pool until the input closes or a job needs too much memory, and returns an exit code. The
// caller must then exit, since a job can still be running. Serve takes over the memory settings of the process.
func ServeJobs[Job, Answer any](in io.Reader, out io.Writer, do func(Job) Answer) int {
	decoder := gob.NewDecoder(in)
	var memory int64
	if decoder.Decode(&memory) != nil {
		return exitDone
	}
	runtime.GOMAXPROCS(1) // The pool has a worker for each core.
	debug.SetGCPercent(200)
	// A small heap would be collected several times in each job. This counts as live, but takes no memory, since nothing touches it.
	defer runtime.KeepAlive(make([]byte, ballast))
	debug.SetMemoryLimit(memory)
	debug.SetMaxStack(int(memory / 2))
	restrictMemory(memory + memory/2) // The watch below cannot prevent one huge allocation.

	closed := make(chan struct{})
	go func() {
		defer close(closed)
		encoder := gob.NewEncoder(out)
		for {
			var job Job
			if decoder.Decode(&job) != nil {
				return
			}
			// The parent sends no job before it has the answer, so this loop only waits for the end of the input.
			go func() { _ = encoder.Encode(do(job)) }() // A parent that takes no answer has closed the input too.
		}
	}()
	watch := time.NewTicker(50 * time.Millisecond)
	defer watch.Stop()
	for !limit.Heap(0).GrewBy(memory) {
		select {
		case <-closed:
			return exitDone
		case <-watch.C:
		}
	}
	return exitMemory
}
