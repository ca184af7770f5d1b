package move

import (
	"context"
	"os"

	"github.com/kubectl-apl/kubectl-apl/internal/check/repotree"
	"github.com/kubectl-apl/kubectl-apl/internal/cluster"
	"github.com/kubectl-apl/kubectl-apl/internal/cluster/facts"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/artifact"
	"github.com/kubectl-apl/kubectl-apl/internal/model/helmversion"
	"github.com/kubectl-apl/kubectl-apl/internal/move/publish"
	"github.com/kubectl-apl/kubectl-apl/internal/render/chart"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/artifactapps"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/inventory"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
)

// Objects configures how the objects of -artifacts releases are rendered, and how their files are planned.
type Objects struct {
	facts.Flags
	Options publish.Options
	// Rendered is a folder of rendered releases. Without it, releases are rendered from the charts in Checkout.
	Rendered string
	Checkout string
	// AtVersion returns a folder with the files of the given checkout as of the platform's version.
	AtVersion func(ctx context.Context, checkout string) (string, error)
	// DefineKinds adds the scopes of custom resources that the cluster may not serve. It can be nil.
	DefineKinds func(ctx context.Context, scopes *artifact.Scopes) error
}

// Available reports whether there is a source of objects.
func (o Objects) Available() bool { return o.Rendered+o.Checkout != "" }

type objectPlanner struct {
	*run
	Objects
	helm   helmversion.Major
	client *cluster.Client       // nil without a cluster
	kinds  []cluster.Kind        // the kinds that the cluster serves
	live   []*argocd.Application // compared with the planned files; nil skips the comparison
}

// plan works out the files for in.Sources. If that is nil, it reads the named releases, or all if none is named.
func (p *objectPlanner) plan(ctx context.Context, in publish.Input, names []string, managed publish.Managed) (*publish.Plan, error) {
	scopes, err := p.scopes(ctx)
	if err != nil {
		return nil, err
	}
	in.Scopes = scopes
	in.Repo = p.repo
	in.Config = p.config
	if in.Sources == nil {
		if err := p.readReleases(ctx, &in, names, managed); err != nil {
			return nil, err
		}
	}
	if err := p.refuseMovedApps(in.Sources); err != nil {
		return nil, err
	}
	p.Options.WorkTree = p.write.NoCommit
	p.Options.Progress = p.Progress
	return publish.New(ctx, in, p.Options)
}

// refuseMovedApps gives an error to each release that is in git as an app. The root app would undo the hold of its
// Application, and its objects would have two owners.
func (p *objectPlanner) refuseMovedApps(sources []publish.Source) error {
	for i := range sources {
		s := &sources[i]
		if !artifactapps.Named(s.Release) {
			continue
		}
		_, inGit, err := inventory.ReadOrFollow(p.repo, layout.ApplicationFile(s.Release))
		if err != nil {
			return err
		}
		live, isLive := argocd.Find(p.live, s.Release.Name())
		if inGit || isLive && live.HasSources() {
			s.Findings = []finding.Finding{{Rule: "artifact-moved-as-app", Severity: finding.Error, App: s.Release.String(),
				Message: "the release has moved to git as an app, so its resources would have two owners",
				Next:    "roll it back first: " + artifactapps.TakeBack()}}
		}
	}
	return nil
}

// scopes determines which kinds are namespaced.
func (p *objectPlanner) scopes(ctx context.Context) (*artifact.Scopes, error) {
	if p.client != nil && p.kinds == nil {
		kinds, err := p.client.Kinds(ctx)
		if err != nil {
			return nil, err
		}
		p.kinds = kinds
	}
	served := map[artifact.GroupKind]bool{}
	for _, kind := range p.kinds {
		served[artifact.GroupKind{Group: kind.Group, Kind: kind.Kind}] = kind.Namespaced
	}
	scopes := artifact.NewScopes(served)
	if p.DefineKinds != nil {
		if err := p.DefineKinds(ctx, scopes); err != nil {
			return nil, err
		}
	}
	return scopes, nil
}

func (p *objectPlanner) readReleases(ctx context.Context, in *publish.Input, names []string, managed publish.Managed) (err error) {
	in.Config.Helm, err = p.ResolveHelm(ctx, p.helm, nil, p.client, func() string { return argoCDInHead(ctx, p.repo, p.Charts) })
	if err != nil {
		return err
	}
	selected, skipped, err := publish.Select(in.Registry, names)
	if err != nil {
		return err
	}
	in.Skipped = skipped
	if p.Rendered != "" {
		if err := repotree.CheckFolder("rendered", p.Rendered); err != nil {
			return err
		}
		in.Sources, err = publish.Rendered(p.Rendered, os.DirFS(p.Rendered), selected)
		if err != nil {
			return err
		}
		checkLiveArtifacts(ctx, in, p.live, nil)
		return nil
	}
	if err := repotree.CheckFolder("charts", p.Checkout); err != nil {
		return err
	}
	known, err := p.OrCluster(ctx, p.client, p.Namespace)
	if err != nil {
		return err
	}
	checkout, err := p.AtVersion(ctx, p.Checkout)
	if err != nil {
		return err
	}
	r := publish.Renderer{
		Charts: chart.NewFolder(checkout), Managed: managed, Progress: p.Progress, Helm: in.Config.Helm,
		KubeVersion: known.RenderVersion(), APIVersions: known.APIVersions,
	}
	in.Sources, err = r.Sources(ctx, selected)
	if err != nil {
		return err
	}
	checkLiveArtifacts(ctx, in, p.live, &r)
	return nil
}
