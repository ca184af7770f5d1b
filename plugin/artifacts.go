package plugin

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
	"github.com/kubectl-apl/kubectl-apl/plugin/printer"
)

type artifactsOptions struct {
	command
	objects   objectFlags
	platform  platformFlags
	filenames []string
	release   app.ID // the release that rendered the objects of -f
	offline   bool
}

// NewCmdArtifacts returns the command kubectl apl artifacts.
func NewCmdArtifacts(streams Streams, env Env, connection *connection) *cobra.Command {
	o := &artifactsOptions{command: newCommand(streams, env, connection)}
	f := o.define(o.run, &cobra.Command{
		Use: `artifacts [RELEASE...] --releases FILE --charts DIR --managed DIR
  kubectl apl artifacts -f FILE -n NAMESPACE [--release NAME]`,
		Short: "Write rendered objects to git, one file each",
		Long: `Commits the objects of -artifacts releases to env/manifests, one file each.
Exits 1 and writes nothing if an object is refused, such as a Secret with data.`,
		Example: `  # Plan the files for a stream of objects
  helm template web-artifacts apl-core/charts/raw -n web -f web.yaml |
    kubectl apl artifacts -f - -n web --repo values --dry-run

  # Write all -artifacts releases, and remove what they no longer render
  kubectl apl artifacts --releases releases.json --charts apl-core \
    --managed managed --repo values --prune`,
		ValidArgsFunction: completeApps(registryApps(&o.platform.releases, true)).apps,
	})
	f.StringSliceVarP(&o.filenames, "filename", "f", nil, "file, folder or - with rendered objects")
	f.StringVarP(&o.release.Namespace, "namespace", "n", "", "with -f, the namespace of the release")
	f.StringVar(&o.release.Release, "release", "", "with -f, its name (default: from the labels)")
	f.BoolVar(&o.offline, "offline", false, "do not contact a cluster")
	f.Bool("fetch", false, "has no effect: this command reads its chart only from --charts")
	f.mark(rare, "fetch")
	f.BoolVar(&o.objects.Options.Prune, "prune", false, "remove the files of objects that are no longer rendered")
	o.platform.add(f)
	o.objects.add(f)
	o.objects.addCharts(f)
	f.writesRepo()
	f.addDryRun()
	f.output(printer.Formats()...)
	return o.cmd
}

func (o *artifactsOptions) validate(releases []string) error {
	if len(o.filenames) == 0 {
		err := cmp.Or(o.onlyWith("filename", "namespace", "release"), o.excludes("rendered", "charts", "managed"))
		switch {
		case err != nil, o.has("helmfile"):
		case !o.has("releases"):
			err = finding.Errorf("missing -f, --releases or --helmfile; see %s", finding.Command("kubectl apl artifacts --help"))
		case !o.has("rendered") && (!o.has("charts") || !o.has("managed")):
			err = errors.New("--releases needs --rendered, or --charts and --managed")
		}
		return cmp.Or(err, o.requirePlatform())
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
	return cmp.Or(o.excludes("filename", "rendered", "charts", "managed", "helmfile"), o.onlyWith("namespace", "release"),
		o.onlyWith("release", "prune"), o.onlyWith("releases", "prune"), o.onlyWith("prune", "releases"))
}

func (o *artifactsOptions) run(ctx context.Context, releases []string) error {
	if err := cmp.Or(o.objects.validate(), o.validate(releases)); err != nil {
		return err
	}
	tuneGCForTexts(o.env)
	o.objects.Checkout = cmp.Or(o.objects.Checkout, o.platform.helmfile)
	request := move.ArtifactsRequest{
		Write: o.write(), Objects: o.objects.Objects, Helm: o.helm, Releases: releases, Offline: o.offline,
	}
	if len(o.filenames) > 0 {
		request.Streams = o.readStreams
	}
	deps := o.deps()
	deps.Helmfile, deps.Namespace = o.platform.source(), argocd.Namespace // in this command, -n is not Argo CD's namespace
	result, err := move.Artifacts(ctx, deps, request)
	if result.Plan == nil {
		return err
	}
	did := o.gitOutcome(result.Written, err)
	if result.Commit != "" && result.Plan.Summary.Add > 0 {
		did.next = holdStep(&o.command)
	}
	return o.finish(o.view().Artifacts(result.Plan), result.Plan, result.Status == move.Refused, did)
}

// readStreams reads the objects in the files of -f. An input without objects is an error, except with --prune. An input
// of zero bytes is always an error, because the command that wrote it has probably failed.
func (o *artifactsOptions) readStreams(ctx context.Context) (out []publish.Source, err error) {
	prune, some := o.objects.Options.Prune, false
	err = eachStream(ctx, "-f", o.filenames, o.streams.In, func(name string, read *artifact.Stream) error {
		if prune && publish.Nothing(read) {
			return fmt.Errorf("-f %s: it is empty; did the command that wrote it fail? "+
				"To prune all files of the release, pass an empty line", name)
		}
		some = some || len(read.Objects)+len(read.Problems) > 0
		out = append(out, publish.Source{Source: artifact.Source{Release: o.release, Name: name, Stream: read}})
		return nil
	})
	if err == nil && out != nil && !some && !prune {
		err = errEmptyInput
	}
	return out, err
}
