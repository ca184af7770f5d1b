package apps

import (
	"cmp"
	"context"
	"os"
	"path/filepath"

	"github.com/kubectl-apl/kubectl-apl/internal/check"
	"github.com/kubectl-apl/kubectl-apl/internal/check/cause"
	"github.com/kubectl-apl/kubectl-apl/internal/check/repotree"
	"github.com/kubectl-apl/kubectl-apl/internal/move"
	"github.com/kubectl-apl/kubectl-apl/internal/move/environments"
	"github.com/kubectl-apl/kubectl-apl/plugin/cli"
)

// findRepos returns the folder of .apl.yaml, and whether to check that folder as a values repo. It also sets --apps or
// --tenants if it detects an app's repo or a tenants repo in --repo, a single PATH argument or the working directory.
func (o *validateOptions) findRepos(paths []string) (dir string, platform bool) {
	here := cmp.Or(o.Repo.Dir, ".")
	if _, err := cli.FindRepo(""); err != nil && o.Repo.Dir == "" && len(paths) == 1 && repotree.CheckFolder("", paths[0]) == nil {
		here = paths[0]
	}
	// In a values repo, look for environments only if --defaults is set.
	if found, _ := cli.FindRepo(o.Repo.Dir); !cli.IsValuesRepo(found) || o.inputs.Defaults != "" {
		if _, err := os.Stat(filepath.Join(here, environments.AppFile)); err == nil {
			o.inputs.Apps = cmp.Or(o.inputs.Apps, here)
			return o.ConfigDir(), false // env/ in an app's repo is not the platform's
		}
		if len(o.inputs.Tenants) == 0 && repotree.CheckFolder("", filepath.Join(here, environments.TenantsDir)) == nil &&
			repotree.CheckFolder("", filepath.Join(here, environments.TenantsDir, environments.TenantsDir)) != nil {
			o.inputs.Tenants = []string{here}
		}
	}
	return o.ConfigDir(), o.inputs.Empty() || cli.IsValuesRepo(o.ConfigDir())
}

// checkEnvironments adds the findings of all environments. It ignores PATH and --changed-since, because a change in
// another repo can break an environment.
func (o *validateOptions) checkEnvironments(ctx context.Context, in check.Input, result *check.Result) error {
	fleet, err := cli.ReadFleet(o.inputs)
	if err != nil {
		return err
	}
	remote := o.charts
	remote.Dir = "" // a checkout has only one revision, but environments can pin others
	store, err := remote.Store()
	if err != nil {
		return err
	}
	r := environments.Renderer{
		Repos: store, Detector: in.Detector, Helm: o.Helm, SkipRender: o.skipRender,
		KubeVersion: o.known.RenderVersion(), APIVersions: o.known.APIVersions,
		Checker: cause.Checker{Server: in.Server, Cluster: in.Cluster, KubeVersion: o.known.KubeVersion},
	}
	if !o.skipCharts {
		r.Charts, r.Checkout = &move.ChartCache{Store: store, Helm: o.Helm}, in.Charts
	}
	more, err := fleet.Validate(ctx, r, in.Config, in.Schemas)
	result.Findings, result.Checked = append(result.Findings, more.Findings...), append(result.Checked, more.Checked...)
	result.Rendered += more.Rendered
	result.Objects.Add(more.Objects)
	o.texts = fleet.Text
	return err
}
