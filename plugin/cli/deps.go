package cli

import (
	"context"

	"github.com/kubectl-apl/kubectl-apl/internal/git/gitrepo"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/move"
	"github.com/kubectl-apl/kubectl-apl/internal/move/recording"
)

// Deps returns the dependencies of a workflow that needs neither charts nor helmfile.
func (c *Command) Deps() move.Deps {
	return move.Deps{
		Repo: c.OpenRepo, Cluster: c.Connection.Client, Namespace: c.Connection.Namespace(), Worker: c.Env.Executable,
		Now: c.Env.Now, Warn: c.Warn, Progress: c.Progress(0), QuietCluster: c.Connection.clientWithoutLogin,
	}
}

// PlatformDeps is like deps, for a command that takes -f and the helmfile flags.
func (c *Command) PlatformDeps(ctx context.Context, filenames []string, platform *PlatformFlags) move.Deps {
	deps := c.Deps()
	deps.Cluster = c.ClientOrFiles
	deps.Snapshot = Snapshot(filenames, c.ReadLiveFiles)
	deps.Helmfile = platform.Source(filenames...)
	deps.Repo = func() (*gitrepo.Repo, error) {
		repo, err := c.OpenRepo()
		return repo, c.WithCloneLine(ctx, err, filenames)
	}
	return deps
}

// Snapshot returns a function that reads the files of -f. It returns nil if -f is not set.
func Snapshot(filenames []string, read func(context.Context, []string) ([]*argocd.Application, error)) func(context.Context) (move.Snapshot, error) {
	if len(filenames) == 0 {
		return nil
	}
	return func(ctx context.Context) (s move.Snapshot, err error) {
		s.Recording, err = recording.Read(filenames...)
		if err == nil {
			s.Applications, err = read(ctx, filenames)
		}
		return s, err
	}
}

// Write returns the move.Write options from --dry-run, --no-commit, --push, --wait and --timeout.
func (c *Command) Write() move.Write {
	return move.Write{
		DryRun: c.Dry(), NoCommit: c.Repo.NoCommit, Push: c.Push, MayRebase: true, Wait: c.Has("wait"), Timeout: c.WaitTimeout(),
	}
}
