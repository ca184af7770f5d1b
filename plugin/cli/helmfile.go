package cli

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"

	"github.com/kubectl-apl/kubectl-apl/internal/check/repotree"
	"github.com/kubectl-apl/kubectl-apl/internal/model/release"
	"github.com/kubectl-apl/kubectl-apl/internal/model/secret"
	"github.com/kubectl-apl/kubectl-apl/internal/move/recording"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/helmfileinput"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// runHelmfile runs helmfile in the given checkout against the values repo. It returns the releases and managed values. It asks the
// cluster only if helmfile cannot do without it, which depends on the platform's version and settings.
func (c *Command) runHelmfile(ctx context.Context, dir string, filenames []string) (*release.Registry, release.Managed, error) {
	if err := repotree.CheckFolder("helmfile", dir); err != nil {
		return nil, release.Managed{}, err
	}
	recorded, err := recording.Read(filenames...)
	if err != nil {
		return nil, release.Managed{}, err
	}
	server := recorded.Known().APIServer
	registry, managed, err := c.runHelmfileFor(ctx, dir, server, c.Warn)
	if server.IsKnown() || !release.LacksAPIServer(err) {
		return registry, managed, err
	}
	server, err = c.findAPIServer(ctx)
	if err != nil {
		return nil, release.Managed{}, finding.Errorf("--helmfile: %s, but %w", release.NeedsAPIServer, err)
	}
	return c.runHelmfileFor(ctx, dir, server, func(string, ...any) {}) // The first run has given the warnings.
}

// runHelmfileFor runs helmfile once, for a cluster with the given API server. That can be zero.
func (c *Command) runHelmfileFor(
	ctx context.Context, dir string, server release.APIServer, warn func(string, ...any),
) (_ *release.Registry, _ release.Managed, err error) {
	temp, err := os.MkdirTemp("", "kubectl-apl-env-") // private: MkdirTemp uses mode 0700
	if err != nil {
		return nil, release.Managed{}, fmt.Errorf("create a temporary folder: %w", err)
	}
	defer func() { err = errors.Join(err, os.RemoveAll(temp)) }()
	envDir, err := c.envDir(temp, server, warn)
	if err == nil {
		envDir, err = filepath.Abs(envDir) // helmfile would resolve a relative path from helmfile.d
	}
	if err != nil {
		return nil, release.Managed{}, fmt.Errorf("--helmfile: assemble %s: %w", helmfileinput.File, err)
	}
	checkout, err := c.platformCheckout(ctx, dir)
	if err != nil {
		return nil, release.Managed{}, fmt.Errorf("--helmfile: %w", err)
	}
	return release.NewHelmfile(checkout, release.WithEnviron(append(os.Environ(), "ENV_DIR="+envDir)),
		release.WithMask(secret.New().Mask), release.WithStage(c.Streams.During)).Read(ctx)
}

// envDir returns the user's ENV_DIR if it has values-repo.yaml. Otherwise it builds an ENV_DIR in the given folder.
func (c *Command) envDir(temp string, server release.APIServer, warn func(string, ...any)) (string, error) {
	dir, err := FindRepo(c.Repo.Dir)
	if err != nil {
		return "", err
	}
	repo, err := os.OpenRoot(dir)
	if err != nil {
		return "", err
	}
	defer repo.Close() //nolint:errcheck // nothing was written
	own, hasFile := c.ownEnvDir()
	if hasFile {
		if err := helmfileinput.CheckCurrent(own, repo.FS()); err != nil {
			warn("using %s of ENV_DIR, but %v", filepath.Join(own, helmfileinput.File), err)
		}
		return own, nil
	}
	if own != "" {
		warn("ENV_DIR has no %s; assembling it from %s", helmfileinput.File, filepath.Join(dir, "env"))
	}
	fromCluster := helmfileinput.Cluster{URL: c.flagValue("values-repo-url"), Branch: c.flagValue("values-revision"), APIServer: server}
	return temp, helmfileinput.Write(temp, repo.FS(), fromCluster, warn)
}

// ownEnvDir returns the user's ENV_DIR or "", and reports whether it has values-repo.yaml.
func (c *Command) ownEnvDir() (dir string, hasFile bool) {
	dir, _ = c.Env.Lookup("ENV_DIR")
	if dir == "" {
		return "", false
	}
	_, err := os.Stat(filepath.Join(dir, helmfileinput.File))
	return dir, err == nil
}
