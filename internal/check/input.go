package check

import (
	"context"

	"github.com/kubectl-apl/kubectl-apl/internal/cluster/facts"
	"github.com/kubectl-apl/kubectl-apl/internal/git/filelog"
	"github.com/kubectl-apl/kubectl-apl/internal/kube/dryrun"
	"github.com/kubectl-apl/kubectl-apl/internal/model/config"
	"github.com/kubectl-apl/kubectl-apl/internal/model/release"
	"github.com/kubectl-apl/kubectl-apl/internal/model/schema"
	"github.com/kubectl-apl/kubectl-apl/internal/model/secret"
	"github.com/kubectl-apl/kubectl-apl/internal/render/chart"
)

// Input is a values repo and the dependencies needed to check it.
type Input struct {
	// Files are all files below env/, sorted by path.
	Files []File
	// Read returns the content of a file. It must be safe for concurrent use.
	Read func(path string) ([]byte, error)
	// Select lists the files and folders to check, relative to the root; nil selects everything. It may include deleted
	// paths. Files that depend on a selected path are checked too.
	Select []string
	Config *config.Config
	// Charts loads the charts that Applications refer to. If it is nil, checks that need a chart are skipped.
	Charts Charts
	// OwnCharts loads the charts that the repo has itself, from its work tree. If it is nil, Charts loads those too.
	OwnCharts Charts
	// Registry is the platform's release registry. It may be nil.
	Registry *release.Registry
	Detector *secret.Detector
	Schemas  *schema.Cache
	// Server judges rendered objects and manifests. If it is nil, manifests are checked for names and types only. It is
	// an input because the webhook, which shares these rules, must not link the API server's code.
	Server dryrun.Server
	// Cluster holds the facts that the Server was made with.
	Cluster facts.Cluster
	// History tells which overrides are stale. If it is nil, that is reported as unknown.
	History *filelog.Log
}

// File is a file of the repo.
type File struct {
	// Path is relative to the root, with slashes.
	Path string
	// Irregular is true for a symbolic link that is not followed, or any other non-regular file. It is never read.
	Irregular bool
}

// Charts loads charts. An implementation must be safe for concurrent use and load each source only once. Its errors
// wrap chart.ErrNotFound, ErrOffline, ErrUnreachable or ErrUnfit where they apply.
type Charts interface {
	Chart(ctx context.Context, source chart.Source) (*chart.Chart, error)
}

// Options enables optional checks.
type Options struct {
	// StrictKeys reports custom keys that are in neither the chart's defaults nor its schema.
	StrictKeys bool
	// Render, if set, renders each app for its KubeVersion and APIVersions, which may be empty; its other fields are
	// ignored. StrictKeys then reports only keys whose removal changes no rendered object.
	Render *chart.Rendering
}
