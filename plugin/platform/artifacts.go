package platform

import (
	"cmp"
	"context"
	"errors"
	"fmt"

	"github.com/spf13/cobra"

	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/artifact"
	"github.com/kubectl-apl/kubectl-apl/internal/move"
	"github.com/kubectl-apl/kubectl-apl/internal/move/publish"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/plugin/cli"
)

type artifactsOptions struct {
	cli.Command
	objects   cli.ObjectFlags
	platform  cli.PlatformFlags
	filenames []string
	release   app.ID // the release that rendered the objects of -f
	offline   bool
}

// NewCmdArtifacts returns the command kubectl apl artifacts.
func NewCmdArtifacts(streams cli.Streams, env cli.Env, connection *cli.Connection) *cobra.Command {
	o := &artifactsOptions{Command: cli.NewCommand(streams, env, connection)}
	f := o.Define(o.run, &cobra.Command{
		Use: `artifacts [RELEASE...] --releases FILE --charts DIR --managed DIR
  kubectl apl artifacts -f FILE -n NAMESPACE [--release NAME]`,
		Short: "Write rendered objects to git, one file for each object",
		Long: `Commits the objects of the platform's -artifacts releases to env/manifests, one
file for each object. Exits 1 and writes nothing if an object is rejected, such
as a Secret that contains data.`,
		Example: `  # Preview the files for objects read from standard input
  helm template web-artifacts apl-core/charts/raw -n web -f web.yaml |
    kubectl apl artifacts -f - -n web --repo values --dry-run

  # Write all -artifacts releases, and remove what they no longer render
  kubectl apl artifacts --releases releases.json --charts apl-core \
    --managed managed --repo values --prune`,
		ValidArgsFunction: cli.CompleteApps(cli.RegistryApps(&o.platform.Releases, true)).Apps,
	})
	f.StringSliceVarP(&o.filenames, "filename", "f", nil, "file, folder or - with rendered objects")
	f.StringVarP(&o.release.Namespace, "namespace", "n", "", "with -f, the namespace of the release")
	f.StringVar(&o.release.Release, "release", "", "with -f, the name of the release (default: from the labels)")
	f.BoolVar(&o.offline, "offline", false, "do not contact a cluster")
	f.Bool("fetch", false, "has no effect: this command reads its chart only from --charts")
	f.Mark(cli.Rare, "fetch")
	f.BoolVar(&o.objects.Options.Prune, "prune", false, "remove the files of objects that are no longer rendered")
	o.platform.Add(f)
	o.objects.Add(f)
	o.objects.AddCharts(f)
	f.WritesRepo()
	f.AddDryRun()
	f.Output(cli.Formats()...)
	return o.Cmd
}

func (o *artifactsOptions) validate(releases []string) error {
	if len(o.filenames) == 0 {
		err := cmp.Or(o.OnlyWith("filename", "namespace", "release"), o.Excludes("rendered", "charts", "managed"))
		switch {
		case err != nil, o.Has("helmfile"):
		case !o.Has("releases"):
			err = finding.Errorf("missing -f, --releases or --helmfile; see %s", finding.Command("kubectl apl artifacts --help"))
		case !o.Has("rendered") && (!o.Has("charts") || !o.Has("managed")):
			err = errors.New("--releases needs --rendered, or --charts and --managed")
		}
		return cmp.Or(err, o.RequirePlatform())
	}
	switch {
	case len(releases) > 0:
		return fmt.Errorf("-f takes no argument %q; name the release with -n and --release", releases[0])
	case app.ID{Namespace: cmp.Or(o.release.Namespace, "x"), Release: "x"}.Validate() != nil:
		return fmt.Errorf("-n %q is not a valid namespace", o.release.Namespace)
	case app.ID{Namespace: "x", Release: cmp.Or(o.release.Release, "x")}.Validate() != nil:
		return fmt.Errorf("--release %q is not a valid release name", o.release.Release)
	}
	// --prune needs --releases: files are pruned by release name, and two releases can share a name.
	return cmp.Or(o.Excludes("filename", "rendered", "charts", "managed", "helmfile"), o.OnlyWith("namespace", "release"),
		o.OnlyWith("release", "prune"), o.OnlyWith("releases", "prune"), o.OnlyWith("prune", "releases"))
}

func (o *artifactsOptions) run(ctx context.Context, releases []string) error {
	if err := cmp.Or(o.objects.Validate(), o.validate(releases)); err != nil {
		return err
	}
	cli.TuneGCForTexts(o.Env)
	o.objects.Checkout = cmp.Or(o.objects.Checkout, o.platform.Helmfile)
	request := move.ArtifactsRequest{
		Write: o.Write(), Objects: o.objects.Objects, Helm: o.Helm, Releases: releases, Offline: o.offline,
	}
	if len(o.filenames) > 0 {
		request.Streams = o.readStreams
	}
	deps := o.Deps()
	deps.Helmfile, deps.Namespace = o.platform.Source(), argocd.Namespace // in this command, -n is not Argo CD's namespace
	result, err := move.Artifacts(ctx, deps, request)
	if result.Plan == nil {
		return err
	}
	did := o.GitOutcome(result.Written, err)
	if result.Commit != "" && result.Plan.Summary.Add > 0 {
		did.Next = holdStep(&o.Command)
	}
	return o.Finish(o.View().Artifacts(result.Plan), result.Plan, result.Status == move.Refused, did)
}

// readStreams reads the objects in the files of -f. An input without objects is an error, except with --prune. An input
// of zero bytes is always an error, because the command that wrote it has probably failed.
func (o *artifactsOptions) readStreams(ctx context.Context) (out []publish.Source, err error) {
	prune, some := o.objects.Options.Prune, false
	err = cli.EachStream(ctx, "-f", o.filenames, o.Streams.In, func(name string, read *artifact.Stream) error {
		if prune && publish.Nothing(read) {
			return fmt.Errorf("-f %s: it is empty; did the command that wrote it fail? "+
				"To prune all files of the release, pass an empty line", name)
		}
		some = some || len(read.Objects)+len(read.Problems) > 0
		out = append(out, publish.Source{Release: o.release, Name: name, Stream: read})
		return nil
	})
	if err == nil && out != nil && !some && !prune {
		err = cli.ErrEmptyInput
	}
	return out, err
}
