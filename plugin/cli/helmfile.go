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
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/helmfileinput"
)

// runHelmfile runs helmfile in the given checkout against the values repo. It returns the releases and managed values.
func (c *Command) runHelmfile(ctx context.Context, dir string) (_ *release.Registry, _ release.Managed, err error) {
	if err := repotree.CheckFolder("helmfile", dir); err != nil {
		return nil, release.Managed{}, err
	}
	temp, err := os.MkdirTemp("", "kubectl-apl-env-") // private: MkdirTemp uses mode 0700
	if err != nil {
		return nil, release.Managed{}, fmt.Errorf("create a temporary folder: %w", err)
	}
	defer func() { err = errors.Join(err, os.RemoveAll(temp)) }()
	envDir, err := c.envDir(temp)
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
func (c *Command) envDir(temp string) (string, error) {
	dir, err := FindRepo(c.Repo.Dir)
	if err != nil {
		return "", err
	}
	repo, err := os.OpenRoot(dir)
	if err != nil {
		return "", err
	}
	defer repo.Close() //nolint:errcheck // nothing was written
	if own, _ := c.Env.Lookup("ENV_DIR"); own != "" {
		file := filepath.Join(own, helmfileinput.File)
		if _, err := os.Stat(file); err == nil {
			if err := helmfileinput.CheckCurrent(own, repo.FS()); err != nil {
				c.Warn("using %s of ENV_DIR, but %v", file, err)
			}
			return own, nil
		}
		c.Warn("ENV_DIR has no %s; assembling it from %s", helmfileinput.File, filepath.Join(dir, "env"))
	}
	return temp, helmfileinput.Write(temp, repo.FS(), c.flagValue("values-repo-url"), c.flagValue("values-revision"), c.Warn)
}
