// Package runner runs Kustomize and go-jsonnet, as Argo CD's repo server does. Their input is untrusted, and neither can
// be stopped, so they run in worker processes. They get only the files that were loaded for them, and no error quotes a
// value.
package runner

import (
	"context"
	"io"
	"time"

	"github.com/kubectl-apl/kubectl-apl/internal/lib/limit"
	"github.com/kubectl-apl/kubectl-apl/internal/render/jsonnet"
)

// WorkerArgument is the only argument of a worker process. Its program must call Serve for it.
const WorkerArgument = "__worker"

// The bounds of one source.
const (
	maxTime   = time.Minute
	maxMemory = 1 << 30
	maxOutput = 64 << 20
)

// Tools builds kustomizations and evaluates Jsonnet. It is safe for concurrent use.
type Tools struct {
	limits Limits
	pool   *Pool[job, answer] // It is nil without an executable.
	built  built
}

// New returns tools that start the executable when they need a worker. If it is "", they run in this process, with no
// bound on memory, and a job that runs out of time goes on in the background. The caller must call Close.
func New(executable string) *Tools {
	return newTools(executable, Limits{Time: maxTime, Memory: maxMemory})
}

func newTools(executable string, limits Limits) *Tools {
	t := &Tools{limits: limits}
	if executable != "" {
		t.pool = NewPool[job, answer]([]string{executable, WorkerArgument}, limits)
	}
	return t
}

// Close ends the workers.
func (t *Tools) Close() {
	if t.pool != nil {
		t.pool.Close()
	}
}

// Serve makes this process a worker, and returns its exit code. The caller must then exit.
func Serve(in io.Reader, out io.Writer) int { return ServeJobs(in, out, do) }

// job has one of its fields.
type job struct {
	Build      *build
	Evaluation *evaluation
}

// answer is the output of a job, or why there is none.
type answer struct {
	Texts    []string
	TooLarge bool
	Failure  *failure
}

// size returns the bytes of the output.
func (a answer) size() (size int) {
	for _, text := range a.Texts {
		size += len(text)
	}
	return size
}

// failure is an error of a tool, without any value of its input.
type failure struct {
	File         string
	Line, Column int
	Message      string
	// Import is the Jsonnet import that has failed, or nil. Only the loaded program knows why.
	Import *jsonnet.Site
}

func do(j job) answer {
	var a answer
	if j.Build != nil {
		a.Texts, a.Failure = j.Build.run()
	} else {
		a.Texts, a.Failure = j.Evaluation.run()
	}
	if a.size() > maxOutput {
		return answer{TooLarge: true}
	}
	return a
}

// run does a job within the bounds. If one is exceeded, the error wraps limit.ErrLimit.
func (t *Tools) run(ctx context.Context, j job) (answer, error) {
	runJob := t.runHere
	if t.pool != nil {
		runJob = t.pool.Do
	}
	a, err := runJob(ctx, j)
	if a.TooLarge {
		return answer{}, limit.Errorf("more than %d MiB of output", maxOutput>>20)
	}
	return a, err
}

func (t *Tools) runHere(ctx context.Context, j job) (answer, error) {
	ctx, cancel := context.WithTimeoutCause(ctx, t.limits.Time, t.limits.ErrTime())
	defer cancel()
	a, err := limit.Cancellable(ctx, func() (answer, error) { return do(j), nil })
	if err != nil {
		return answer{}, context.Cause(ctx)
	}
	return a, nil
}
