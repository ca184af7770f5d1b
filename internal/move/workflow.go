// Package move runs the steps of migrate, reconcile and the other commands for a platform, between their flags and their reports:
// read the inputs, plan, then write to git or the cluster.
//
// Each workflow is a function that takes Deps and a request, and returns a result. It prints nothing and keeps no
// state, and opens the repo and the chart store on each call, so a process that calls it again sees new commits.
// A plan that is refused or has blocked apps is a result, not an error. If
// a workflow returns both a plan and an error, writing failed, and the result shows which steps were completed.
package move

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/kubectl-apl/kubectl-apl/internal/cluster"
	"github.com/kubectl-apl/kubectl-apl/internal/git/commit"
	"github.com/kubectl-apl/kubectl-apl/internal/git/gitrepo"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/config"
	"github.com/kubectl-apl/kubectl-apl/internal/model/release"
	"github.com/kubectl-apl/kubectl-apl/internal/move/applied"
	"github.com/kubectl-apl/kubectl-apl/internal/move/migrate"
	"github.com/kubectl-apl/kubectl-apl/internal/move/recording"
	"github.com/kubectl-apl/kubectl-apl/internal/render/chart"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/confignames"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
)

// ErrNoCluster is returned by Deps.Cluster if no cluster is configured.
var ErrNoCluster = errors.New("no cluster is configured; pass --kubeconfig or set KUBECONFIG")

// Deps are the dependencies of a workflow. A run calls only the functions that it needs.
type Deps struct {
	// Repo opens the clone of the values repo. Each call should open it again: a gitrepo.Repo caches what it reads.
	Repo func() (*gitrepo.Repo, error)
	// Push replaces the repo's own Push method, which uses the user's git settings. It can be nil.
	Push commit.PushFunc
	// Charts returns the source of charts. Each call should return a new store: a store resolves a branch only once.
	Charts func() (*chart.Store, error)
	// Verdicts carries the checks of apps against their charts from one run to the next. It can be nil.
	Verdicts *Verdicts
	// Cluster connects to the cluster.
	Cluster func() (*cluster.Client, error)
	// QuietCluster is like Cluster, but fails rather than start a login. It can be nil.
	QuietCluster func() (*cluster.Client, error)
	// Namespace is the namespace of Argo CD.
	Namespace string
	// Worker is the executable that runs Kustomize and Jsonnet for a preview; see runner.New.
	Worker string

	// Snapshot reads Applications from files, in place of the cluster's. It is nil if there are no such files.
	Snapshot func(ctx context.Context) (Snapshot, error)
	// Helmfile returns the releases and managed values that helmfile computes. If it is nil, they are read from the
	// spec.source that apl-operator has applied.
	Helmfile func(ctx context.Context) (*release.Registry, migrate.Managed, error)
	// Observed returns the named Application as a watch saw it just after apl-operator's last write, or nil. It is needed
	// because the root app can revert that write before Reconcile lists the Applications. The field can be nil.
	Observed func(name string) *argocd.Application

	Now      func() time.Time
	Warn     func(format string, args ...any)
	Progress func(stage string, done, total int)
}

// Snapshot is the state of a cluster, read from files.
type Snapshot struct {
	Applications []*argocd.Application
	Recording    *recording.Cluster // nil if the files hold only Applications
}

// run is the state of one call of a workflow.
type run struct {
	Deps
	write  Write
	repo   *gitrepo.Repo
	config *config.Config
	branch Branch
}

// open starts a run on the values repo. If the run is to push, a branch with nowhere to push to is an error.
func (d Deps) open(ctx context.Context, write Write) (*run, error) {
	repo, err := d.Repo()
	if err != nil {
		return nil, err
	}
	r := &run{Deps: d, write: write, repo: repo}
	r.config, err = ReadConfig(repo)
	if err != nil {
		return nil, err
	}
	if write.Push {
		r.branch, err = ReadBranch(ctx, repo)
		if err != nil {
			return nil, err
		}
	}
	return r, nil
}

// ReadConfig reads .apl.yaml from the work tree. A missing file is an empty configuration.
func ReadConfig(repo *gitrepo.Repo) (*config.Config, error) {
	data, found, err := repo.ReadFile(layout.ConfigFile)
	if !found && err == nil {
		err = confignames.MisnamedFile(func(name string) bool {
			_, found, _ := repo.ReadFile(name)
			return found
		})
	}
	if err != nil {
		return nil, fmt.Errorf("read %s: %w", layout.ConfigFile, err)
	}
	return config.Parse(layout.ConfigFile, data)
}

// readHelmfile calls Deps.Helmfile, or returns nil if it is not set.
func (r *run) readHelmfile(ctx context.Context) (*release.Registry, migrate.Managed, error) {
	if r.Helmfile == nil {
		return nil, nil, nil
	}
	return r.Helmfile(ctx)
}

// fromApplications returns the releases and managed values in spec.source. The operator argument is nil if unknown.
func fromApplications(apps []*argocd.Application, operator *cluster.Operator) (*release.Registry, migrate.Managed, error) {
	platform, err := applied.Read(apps, operator)
	return platform.Registry, platform, err
}
