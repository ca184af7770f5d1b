// Package fetch holds what the downloads of one command share: the indexes that it has, the repositories that have not
// answered, and its progress. A command opens several chart stores and git clients, so all this travels in the context.
// The package also decides which URLs get the user's credentials, and ends a transfer that has stalled.
package fetch

import (
	"context"
	"errors"
	"strings"
	"sync"
	"time"

	"github.com/Masterminds/semver/v3"

	"github.com/kubectl-apl/kubectl-apl/internal/lib/concurrent"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

const (
	// SilenceLimit is the time for which a server may send nothing.
	SilenceLimit = 20 * time.Second
	// TimeLimit ends a download that makes progress, but never finishes.
	TimeLimit = 30 * time.Minute
)

// ErrUnknownAlias means that a dependency names a repository by a name that this machine does not know. Argo CD may know it.
var ErrUnknownAlias = finding.WithNext(errors.New("a dependency names an unknown repository"), "add it with helm repo add")

// Run is the state of one command. The zero value is ready, and it is safe for concurrent use.
type Run struct {
	// Progress shows a stage until the returned function is called. It may be nil, and its stages never overlap.
	Progress func(stage string) (stop func())
	// SilenceLimit replaces the constant for HTTP requests, unless it is 0.
	SilenceLimit time.Duration

	// indexes holds an Index for each key of LoadIndex.
	indexes concurrent.Cache[string, any]
	// parsing is held while an index is parsed, so that only one takes memory.
	parsing sync.Mutex
	// silent holds the error of each repository that has not answered.
	silent sync.Map
	active activity
}

type runKey struct{}

// WithRun returns a context whose downloads belong to a run. A context that has a run keeps it.
func WithRun(ctx context.Context, run *Run) context.Context {
	if ctx.Value(runKey{}) != nil {
		return ctx
	}
	return context.WithValue(ctx, runKey{}, run)
}

func runOf(ctx context.Context) *Run {
	if run, hasRun := ctx.Value(runKey{}).(*Run); hasRun {
		return run
	}
	return &Run{}
}

// From calls download, unless the repository has been silent earlier in the run. The progress shows the subject, which must
// have no credentials.
func From[T any](ctx context.Context, repository, subject string, download func(context.Context) (T, error)) (result T, err error) {
	run := runOf(ctx)
	if earlier, isSilent := run.silent.Load(repository); isSilent {
		return result, earlier.(error)
	}
	defer run.active.begin(subject, run.Progress)()
	ctx, cancel := context.WithTimeout(ctx, TimeLimit)
	defer cancel()
	result, err = download(ctx)
	if errors.Is(err, ErrSilent) || errors.Is(err, ErrStalled) {
		run.silent.Store(repository, err)
	}
	return result, err
}

// IsExactVersion reports whether a revision is one version. To Helm, 1.2 is a range.
func IsExactVersion(revision string) bool {
	_, err := semver.StrictNewVersion(strings.TrimPrefix(revision, "v"))
	return err == nil
}
