package cli

import (
	"context"

	"github.com/kubectl-apl/kubectl-apl/internal/check"
	"github.com/kubectl-apl/kubectl-apl/internal/check/repotree"
	"github.com/kubectl-apl/kubectl-apl/internal/cluster"
	"github.com/kubectl-apl/kubectl-apl/internal/model/helmversion"
	"github.com/kubectl-apl/kubectl-apl/internal/move"
	"github.com/kubectl-apl/kubectl-apl/internal/move/recording"
	"github.com/kubectl-apl/kubectl-apl/internal/render/helmtemplate"
)

// addHelm adds --helm. Its default comes from .apl.yaml.
func (f Flags) addHelm() {
	allowed := []string{"auto", "3", "4"}
	if f.Cmd.Name() == "validate" {
		allowed = append(allowed, string(helmversion.Both))
	} else {
		defer f.Mark(Rare, "helm")
	}
	Choice(f, &f.Helm, "helm", helmversion.OfArgoCD, "Helm version; auto selects the version that Argo CD runs", allowed...)
}

// ResolveHelm resolves --helm=auto. It uses a cluster recording if the files include one, and otherwise the cluster
// itself, or else the values repo. The client can be nil.
func (c *Command) ResolveHelm(ctx context.Context, client *cluster.Client, files ...string) error {
	recorded, err := recording.Read(files...)
	if err == nil {
		c.Helm, err = c.Deps().ResolveHelm(ctx, c.Helm, recorded, client, func() string { return c.argoCDInWorkTree(ctx) })
	}
	return err
}

// OfflineHelm returns the Helm for a command that reads no facts about the cluster. It leaves --helm=auto unresolved.
func (c *Command) OfflineHelm(ctx context.Context) helmversion.Major {
	if c.Helm != helmversion.OfArgoCD {
		return c.Helm
	}
	return move.HelmOf(c.Helm, c.argoCDInWorkTree(ctx))
}

// argoCDInWorkTree is like deployedArgoCD, for the repo that the command runs in, if there is one.
func (c *Command) argoCDInWorkTree(ctx context.Context) string {
	tree, err := repotree.Open(c.ConfigDir())
	if err != nil {
		return ""
	}
	defer tree.Close()
	return c.deployedArgoCD(ctx, tree)
}

// deployedArgoCD returns the version of Argo CD that a values repo deploys. It returns "" for any other repository.
func (c *Command) deployedArgoCD(ctx context.Context, tree *repotree.Tree) string {
	if !IsValuesRepo(tree.Dir) {
		return ""
	}
	repo, err := tree.Repo(ctx)
	if err != nil {
		return "" // The command reports that when it reads the apps.
	}
	return repo.DeployedArgoCD(move.ChartFiles(ctx, c.openCharts))
}

// WithEachHelm validates once, or twice for --helm=both. It marks the findings that only one Helm version produces.
func WithEachHelm(major helmversion.Major, validate func(helmversion.Major) (*check.Result, error)) (*check.Result, error) {
	result, err := validate(major)
	if err != nil || major != helmversion.Both {
		return result, err
	}
	old, err := validate(helmversion.V3)
	if err != nil {
		return nil, err
	}
	result.Findings = helmtemplate.UnionOfVersions(old.Findings, result.Findings)
	return result, nil
}
