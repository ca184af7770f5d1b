package move

import (
	"context"

	"github.com/kubectl-apl/kubectl-apl/internal/cluster"
	"github.com/kubectl-apl/kubectl-apl/internal/cluster/facts"
	"github.com/kubectl-apl/kubectl-apl/internal/git/gitrepo"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/fetch"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argoversion"
	"github.com/kubectl-apl/kubectl-apl/internal/model/config"
	"github.com/kubectl-apl/kubectl-apl/internal/model/helmversion"
	"github.com/kubectl-apl/kubectl-apl/internal/move/recording"
	"github.com/kubectl-apl/kubectl-apl/internal/render"
	"github.com/kubectl-apl/kubectl-apl/internal/render/chart"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/inventory"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
)

// This file chooses the version of Helm.

// HelmOf resolves helmversion.OfArgoCD from the version of Argo CD, which is "" if unknown.
func HelmOf(major helmversion.Major, argoCD string) helmversion.Major {
	if major != helmversion.OfArgoCD {
		return major
	}
	return helmversion.Of(facts.Cluster{ArgoCD: argoCD}.ArgoVersion())
}

// KnownOr returns a version of Argo CD, or the result of deployed if it is no version. deployed can be nil.
func KnownOr(version string, deployed func() string) string {
	if _, err := argoversion.Parse(version); err == nil || deployed == nil {
		return version
	}
	return deployed()
}

// ResolveHelm replaces helmversion.OfArgoCD by the Helm version that Argo CD runs. It takes Argo CD's version from the recording, or
// else from the cluster, and warns if that does not show it. The version then comes from deployed. The last three arguments can be nil.
func (d Deps) ResolveHelm(ctx context.Context, major helmversion.Major, recorded *recording.Cluster, client *cluster.Client, deployed func() string) (_ helmversion.Major, err error) {
	var version string
	switch {
	case major != helmversion.OfArgoCD:
		return major, nil
	case recorded != nil:
		version = recorded.Facts.ArgoCD.Version
	case client != nil:
		version, err = facts.ReadArgoVersion(ctx, client, d.Namespace)
		if err != nil {
			return HelmOf(major, ""), err
		}
	default:
		return HelmOf(major, KnownOr("", deployed)), nil
	}
	major = HelmOf(major, KnownOr(version, deployed))
	if _, err := argoversion.Parse(version); err != nil {
		d.Warn("cannot read the version of Argo CD, so Helm %s is assumed; set --helm", major)
	}
	return major, nil
}

// ChartFiles returns a reader of the Chart.yaml files in a store. It downloads nothing for a release of the platform, whose tag tells
// its Helm too. The function that opens the store can be nil.
func ChartFiles(ctx context.Context, open func() (*chart.Store, error)) inventory.ChartFile {
	return func(source chart.Source) []byte {
		if open == nil {
			return nil
		}
		store, err := open()
		if err != nil {
			return nil // The command reports that when it needs a chart.
		}
		if fetch.IsExactVersion(argocd.ShortRevision(source.Revision)) {
			store = store.CacheOnly()
		}
		located, err := store.Locate(ctx, source)
		if err != nil {
			return nil
		}
		text, _ := located.ReadFile(render.ChartFile) // Without it, the version is not known.
		return text
	}
}

// argoCDInHead returns the version of Argo CD that the last commit deploys, or "".
func argoCDInHead(ctx context.Context, repo *gitrepo.Repo, open func() (*chart.Store, error)) string {
	files, _ := repo.HeadFiles(ctx, layout.ValuesDir) // Without them, only Argo CD's own app tells the version.
	head := inventory.Repo{Files: files, Read: readFile(repo.HeadFile).existing}
	return head.DeployedArgoCD(ChartFiles(ctx, open))
}

// chooseParser sets the Helm by which a run reads value files before it has a chart. That must delay no commit, so it asks
// neither the cluster nor the charts' host, and only the platform's release tells the version.
func chooseParser(ctx context.Context, repo *gitrepo.Repo, file *config.Config, requested helmversion.Major) {
	switch {
	case requested == helmversion.V3, requested == helmversion.V4:
		file.Helm = requested
	case file.Helm == helmversion.Auto:
		file.Helm = HelmOf(helmversion.OfArgoCD, argoCDInHead(ctx, repo, nil))
	}
}
