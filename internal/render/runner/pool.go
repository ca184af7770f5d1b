package runner

import (
	"context"
	"encoding/gob"
	"errors"
	"fmt"
	"io"
	"os/exec"
	"runtime"
	"sync"
	"time"

	"github.com/kubectl-apl/kubectl-apl/internal/lib/limit"
)

// A worker is a child process for code that cannot be stopped, or that can end its process. It gets one job at a time
// through its standard input, and exits when that closes, so it does not outlive a killed parent.

// Limits bounds one job.
type Limits struct {
	Time time.Duration
	// Memory is the size of the worker's heap, in bytes.
	Memory int64
}

// ErrGaveUp means that the job has ended its worker on purpose, as log.Fatal does.
var ErrGaveUp = errors.New("the worker has exited")

// Pool starts workers on demand, and reuses those that answer. It is safe for concurrent use. Package gob must be able
// to encode the jobs and the answers.
type Pool[Job, Answer any] struct {
	command []string
	limits  Limits
	// slots has an item for each job that runs, and idle holds the workers that wait for one.
	slots chan struct{}
	idle  chan *process
	// growing starts the timer that frees all slots but the first.
	growing sync.Once
}

// growAfter is how long a pool has only one worker. A short command ends sooner than a second process pays off.
const growAfter = 400 * time.Millisecond

// NewPool returns a pool whose workers are started by a command that calls Serve. The caller must call Close.
func NewPool[Job, Answer any](command []string, limits Limits) *Pool[Job, Answer] {
	// Each worker can reach its limit at the same time, and the parent needs room too.
	size := min(runtime.GOMAXPROCS(0), max(1, int(machineMemory()/(2*limits.Memory))))
	return &Pool[Job, Answer]{command: command, limits: limits, slots: make(chan struct{}, size), idle: make(chan *process, size)}
}

// Do returns the answer to a job. If the job needs too much time or its worker crashes, the error wraps limit.ErrLimit.
// If no worker starts, it wraps errors.ErrUnsupported.
func (p *Pool[Job, Answer]) Do(ctx context.Context, job Job) (Answer, error) {
	var none Answer
	p.growing.Do(p.growLater)
	select {
	case p.slots <- struct{}{}:
		defer func() { <-p.slots }()
	case <-ctx.Done():
		return none, context.Cause(ctx)
	}
	w, err := p.take()
	if err != nil {
		return none, fmt.Errorf("%w: cannot start a worker process: %w", errors.ErrUnsupported, err)
	}
	ctx, cancel := context.WithTimeoutCause(ctx, p.limits.Time, p.limits.ErrTime())
	defer cancel()
	spare := context.AfterFunc(ctx, w.kill)
	var answer Answer
	err = w.ask(job, &answer)
	if isAlive := spare(); isAlive && err == nil {
		p.idle <- w
		return answer, nil
	}
	code := w.stop()
	switch {
	case ctx.Err() != nil:
		return none, context.Cause(ctx)
	case code == exitFatal:
		return none, ErrGaveUp
	}
	// Go reports a failed allocation and a full stack alike, and the kernel's OOM killer leaves no reason at all.
	return none, limit.Errorf("rendering needs more than %d MiB of memory, possibly because of endless recursion", p.limits.Memory>>20)
}

// growLater takes all slots but one, until growAfter has passed.
func (p *Pool[Job, Answer]) growLater() {
	for range cap(p.slots) - 1 {
		p.slots <- struct{}{}
		time.AfterFunc(growAfter, func() { <-p.slots })
	}
}

// ErrTime returns the error of a job that has run out of time.
func (l Limits) ErrTime() error { return limit.Errorf("more than %s", l.Time) }

// take returns an idle worker, or else a new one.
func (p *Pool[Job, Answer]) take() (*process, error) {
	select {
	case w := <-p.idle:
		return w, nil
	default:
		return start(p.command, p.limits.Memory)
	}
}

// Close ends the workers. No call of Do may be running.
func (p *Pool[Job, Answer]) Close() {
	for len(p.idle) > 0 {
		(<-p.idle).stop()
	}
}

// process is a running worker.
type process struct {
	cmd     *exec.Cmd
	input   io.WriteCloser
	jobs    *gob.Encoder
	answers *gob.Decoder
}

// start starts a worker. Its standard error is discarded, because a crash can quote the job.
func start(command []string, memory int64) (*process, error) {
	cmd := exec.Command(command[0], command[1:]...) //nolint:noctx // The worker outlives the context of its first job.
	cmd.Env = []string{}
	in, err := cmd.StdinPipe()
	if err != nil {
		return nil, err
	}
	out, err := cmd.StdoutPipe()
	if err != nil {
		return nil, err
	}
	if err := cmd.Start(); err != nil {
		return nil, err
	}
	w := &process{cmd: cmd, input: in, jobs: gob.NewEncoder(in), answers: gob.NewDecoder(out)}
	_ = w.jobs.Encode(memory) // If the worker is gone already, its first job fails.
	return w, nil
}

func (w *process) ask(job, answer any) error {
	if err := w.jobs.Encode(job); err != nil {
		return err
	}
	return w.answers.Decode(answer)
}

func (w *process) kill() {
	_ = w.cmd.Process.Kill() // It may have exited.
}

// stop kills the worker, waits for it, and returns its exit code.
func (w *process) stop() int {
	w.kill()
	_ = w.cmd.Wait() // The exit code says the same.
	return w.cmd.ProcessState.ExitCode()
}
