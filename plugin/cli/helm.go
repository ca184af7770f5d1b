package cli

import (
	"context"

	"github.com/kubectl-apl/kubectl-apl/internal/check"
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
	Choice(f, &f.Helm, "helm", move.AutoHelm, "Helm version; auto is Argo CD's, or 3 offline", allowed...)
}

// ResolveHelm resolves --helm=auto. It uses a cluster recording if the files include one, and otherwise the cluster
// itself. The client can be nil.
func (c *Command) ResolveHelm(ctx context.Context, client *cluster.Client, files ...string) error {
	recorded, err := recording.Read(files...)
	if err == nil {
		c.Helm, err = c.Deps().ResolveHelm(ctx, c.Helm, recorded, client)
	}
	return err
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
