package plugin

import (
	"context"

	"github.com/kubectl-apl/kubectl-apl/internal/git/gitrepo"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/move"
	"github.com/kubectl-apl/kubectl-apl/internal/move/recording"
)

// deps returns the dependencies of a workflow that needs neither charts nor helmfile.
func (c *command) deps() move.Deps {
	return move.Deps{
		Repo: c.openRepo, Cluster: c.connection.client, Namespace: c.connection.namespace(), Worker: c.env.Executable,
		Now: c.env.Now, Warn: c.warn, Progress: c.progress(0), QuietCluster: c.connection.clientWithoutLogin,
	}
}

// platformDeps is like deps, for a command that takes -f and the helmfile flags.
func (c *command) platformDeps(ctx context.Context, filenames []string, platform *platformFlags) move.Deps {
	deps := c.deps()
	deps.Cluster = c.clientOrFiles
	deps.Snapshot = snapshot(filenames, c.readLiveFiles)
	deps.Helmfile = platform.source()
	deps.Repo = func() (*gitrepo.Repo, error) {
		repo, err := c.openRepo()
		return repo, c.withCloneLine(ctx, err, filenames)
	}
	return deps
}

// snapshot returns a function that reads the files of -f. It returns nil if -f is not set.
func snapshot(filenames []string, read func(context.Context, []string) ([]*argocd.Application, error)) func(context.Context) (move.Snapshot, error) {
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

// write returns the move.Write options from --dry-run, --no-commit, --push, --wait and --timeout.
func (c *command) write() move.Write {
	return move.Write{
		DryRun: c.dry(), NoCommit: c.repo.noCommit, Push: c.push, MayRebase: true, Wait: c.has("wait"), Timeout: c.waitTimeout(),
	}
}
