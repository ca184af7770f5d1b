package publish

import (
	"context"

	"github.com/kubectl-apl/kubectl-apl/internal/model/artifact"
	"github.com/kubectl-apl/kubectl-apl/internal/model/config"
	"github.com/kubectl-apl/kubectl-apl/internal/model/release"
	"github.com/kubectl-apl/kubectl-apl/internal/model/secret"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// Files reads the values repo. gitrepo.Repo implements it.
type Files interface {
	// ReadFile returns the content of a file in the work tree, and whether it exists.
	ReadFile(path string) (data []byte, found bool, err error)
	// HeadFile returns the content of a file in HEAD, and whether it exists.
	HeadFile(path string) (data []byte, found bool, err error)
	// List returns the work tree's files below dir, recursively. HeadFiles does the same for HEAD.
	List(dir string) ([]string, error)
	HeadFiles(ctx context.Context, dir string) ([]string, error)
}

// Source is a release and its rendered objects.
type Source struct {
	artifact.Source
	// Note explains why the release was not rendered, such as "not installed".
	Note string
	// Findings are the problems that occurred while reading or rendering the objects.
	Findings []finding.Finding

	inputs string // digest of chart and values; empty if rendering is deterministic
}

// Input holds the releases and the values repo for New.
type Input struct {
	Sources []Source
	// Skipped are the releases that the plan lists but does not process.
	Skipped []Skipped
	// Scopes determines which kinds are namespaced.
	Scopes *artifact.Scopes
	// Repo is the values repo. Config is its .apl.yaml, and may be nil.
	Repo   Files
	Config *config.Config
	// Registry lists all releases of the platform. It is required only for Options.Prune: labels name a release without
	// its namespace, so pruning must check that the name is unique.
	Registry *release.Registry
	// Detector finds secrets. If it is nil, secret.New() is used.
	Detector *secret.Detector
}

// Skipped is a release that is not processed, with the reason.
type Skipped struct {
	Release app.ID
	Reason  string
}

// Options configures New.
type Options struct {
	// Protect selects the objects to protect from pruning. The default is artifact.ProtectData.
	Protect artifact.Protection
	// Prune removes the files of objects that their release no longer renders.
	Prune bool
	// WorkTree is true if the files will not be committed. They are then compared only with the work tree, not HEAD.
	WorkTree bool
	// Progress, if not nil, is called for each scanned object.
	Progress func(what string, done, all int)
}
