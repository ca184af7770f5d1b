package plugin

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"os"
	"strings"

	"k8s.io/apimachinery/pkg/util/version"

	"github.com/kubectl-apl/kubectl-apl/internal/platform/repotree"
	"github.com/kubectl-apl/kubectl-apl/internal/workflow"
	"github.com/kubectl-apl/kubectl-apl/pkg/argocd"
	"github.com/kubectl-apl/kubectl-apl/pkg/artifact"
	"github.com/kubectl-apl/kubectl-apl/pkg/chart"
	"github.com/kubectl-apl/kubectl-apl/pkg/cluster"
	"github.com/kubectl-apl/kubectl-apl/pkg/migrate"
	"github.com/kubectl-apl/kubectl-apl/pkg/publish"
)

// builtInKubernetes is the version whose kinds are known without a cluster, and so the one to render for.
const builtInKubernetes = "1.36.0"

// objectReader reads or renders the objects of -artifacts releases, and plans their files.
type objectReader struct {
	command *command

	rendered    string
	charts      string
	crds        []string
	kubeVersion string
	apiVersions []string
	options     publish.Options

	client *cluster.Client       // nil offline
	kinds  []cluster.Kind        // what the cluster serves
	live   []*argocd.Application // whose objects must not change; nil compares nothing
}

func (o *objectReader) add(f flags) {
	o.command = f.command
	f.dir(&o.rendered, "rendered", "rendered -artifacts releases, as <namespace>-<releaseName>.yaml")
	f.StringSliceVar(&o.crds, "crds", nil, "CustomResourceDefinitions that tell which kinds are namespaced")
	choice(f, &o.options.Protect, "protect", artifact.ProtectData, "objects to protect from deletion", "data", "all", "none")
	f.mark(rare, "rendered", "crds", "protect")
	o.addTarget(f)
}

// addTarget adds the flags that say what charts are rendered for.
func (o *objectReader) addTarget(f flags) {
	fallback := "the cluster's"
	if f.connection == nil {
		fallback = builtInKubernetes
	}
	f.StringVar(&o.kubeVersion, "kube-version", "", "Kubernetes version to render for (default: "+fallback+")")
	f.StringSliceVar(&o.apiVersions, "api-versions", nil, "API versions to render for, besides Helm's own")
	f.mark(rare, "kube-version", "api-versions")
}

func (o *objectReader) addCharts(f flags) {
	f.dir(&o.charts, "charts", "checkout of apl-core, to render -artifacts releases")
	f.mark(fromInputs, "charts")
	f.addHelm()
}

func (o *objectReader) validate() error {
	if _, err := version.ParseGeneric(cmp.Or(o.kubeVersion, builtInKubernetes)); err != nil {
		return fmt.Errorf("--kube-version %q is not a version like 1.34.0", o.kubeVersion)
	}
	return nil
}

// capabilities returns what to render for: the flags, and the cluster where they are silent.
func (o *objectReader) capabilities(ctx context.Context) (*migrate.Capabilities, error) {
	out := &migrate.Capabilities{KubeVersion: o.kubeVersion, APIVersions: o.apiVersions, Source: "flags"}
	if o.client == nil || o.kubeVersion != "" && len(o.apiVersions) > 0 {
		return out, nil
	}
	asked, err := o.client.Capabilities(ctx)
	out.KubeVersion, out.Source = cmp.Or(o.kubeVersion, asked.KubeVersion), "flags and the cluster"
	if len(o.apiVersions) == 0 {
		if out.APIVersions = asked.APIVersions; o.kubeVersion == "" {
			out.Source = "the cluster"
		}
	}
	return out, err
}

// eachStream calls use with the objects of each input that a flag names.
func eachStream(ctx context.Context, flag string, names []string, stdin io.Reader, use func(string, *artifact.Stream) error) error {
	return eachInput(ctx, flag, names, stdin, func(name string, r io.Reader) error {
		read, err := artifact.Read(r)
		if err != nil {
			return fmt.Errorf("%s %s: %w", flag, name, err)
		}
		return use(name, read)
	})
}

// scopes tells which kinds are namespaced, by the cluster and by --crds.
func (o *objectReader) scopes(ctx context.Context) (scopes *artifact.Scopes, err error) {
	if o.client != nil && o.kinds == nil {
		if o.kinds, err = o.client.Kinds(ctx); err != nil {
			return nil, err
		}
	}
	served := map[artifact.GroupKind]bool{}
	for _, kind := range o.kinds {
		served[artifact.GroupKind{Group: kind.Group, Kind: kind.Kind}] = kind.Namespaced
	}
	scopes, some := artifact.NewScopes(served), false
	err = eachStream(ctx, "--crds", o.crds, nil, func(name string, read *artifact.Stream) error {
		for _, p := range read.Problems {
			return fmt.Errorf("--crds %s:%d: %s", name, p.Line, p.Message)
		}
		for _, object := range read.Objects {
			some = some || object.ID.Kind == "CustomResourceDefinition"
			if err := scopes.Define(object); err != nil {
				return fmt.Errorf("--crds %s:%d: CustomResourceDefinition %s: %w", name, object.Line, object.ID.Name, err)
			}
		}
		return nil
	})
	if err == nil && len(o.crds) > 0 && !some {
		err = fmt.Errorf("--crds %s: it holds no CustomResourceDefinition", strings.Join(o.crds, ","))
	}
	return scopes, err
}

// plan plans the files of in.Sources or, without any, of the named releases.
func (o *objectReader) plan(ctx context.Context, in publish.Input, names []string, managed publish.Managed) (_ *publish.Plan, err error) {
	if in.Scopes, err = o.scopes(ctx); err == nil && in.Sources == nil {
		if err = o.command.askArgoCD(ctx, o.client, argocd.Namespace); err == nil {
			in.Config.Helm = o.command.helm
			err = o.readReleases(ctx, &in, names, managed)
		}
	}
	if err != nil {
		return nil, err
	}
	o.options.WorkTree, o.options.Progress = o.command.repo.noCommit, o.command.streams.Progress
	return publish.New(ctx, in, o.options)
}

func (o *objectReader) readReleases(ctx context.Context, in *publish.Input, names []string, managed publish.Managed) error {
	selected, skipped, err := publish.Select(in.Registry, names)
	if in.Skipped = skipped; err != nil {
		return err
	}
	if o.rendered != "" {
		if err := repotree.CheckFolder("rendered", o.rendered); err != nil {
			return err
		}
		in.Sources, err = publish.Rendered(o.rendered, os.DirFS(o.rendered), selected)
		workflow.CheckLiveArtifacts(ctx, in, o.live, nil)
		return err
	}
	target, err := o.capabilities(ctx)
	if err = cmp.Or(repotree.CheckFolder("charts", o.charts), err); err != nil {
		return err
	}
	r := publish.Renderer{
		Charts: chart.NewFolder(o.command.platformCheckout(ctx, o.charts)), Managed: managed,
		Progress: o.command.streams.Progress, Helm: o.command.helm,
		KubeVersion: cmp.Or(target.KubeVersion, builtInKubernetes), APIVersions: target.APIVersions,
	}
	in.Sources, err = r.Sources(ctx, selected)
	workflow.CheckLiveArtifacts(ctx, in, o.live, &r)
	return err
}
