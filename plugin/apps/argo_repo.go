package apps

import (
	"cmp"
	"context"
	"fmt"
	"path"
	"path/filepath"
	"slices"

	"github.com/spf13/cobra"

	"github.com/kubectl-apl/kubectl-apl/internal/check/repotree"
	"github.com/kubectl-apl/kubectl-apl/internal/edit/appedit"
	"github.com/kubectl-apl/kubectl-apl/internal/edit/argoapps"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/internal/move"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/inventory"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/plugin/cli"
)

// argoFlags are the flags for an Argo CD repository that is no values repo.
type argoFlags struct {
	apps []string
	file string
	// These three are those of the preview.
	filenames, repos []string
	target           cli.ObjectFlags
}

// addPreview adds the flags that say where the apps and their repos are, unless the command has one of them already.
func (a *argoFlags) addPreview(f cli.Flags) {
	f.TakesAnyRepo()
	if f.Lookup("repo-map") == nil {
		f.StringArrayVar(&a.repos, "repo-map", nil, "outside App Platform, read a repository from a local clone, as URL=DIR; repeatable")
		f.Mark(cli.Rare, "repo-map")
	}
	if f.Lookup("filename") == nil {
		a.addApplications(f, "filename", "f")
	}
}

// addApplications adds the flag for the Applications that git lacks, and those for the facts of their cluster.
func (a *argoFlags) addApplications(f cli.Flags, name, shorthand string) {
	f.StringSliceVarP(&a.filenames, name, shorthand, nil, "outside App Platform, read a recording or Applications that are not in git")
	a.target.AddTarget(f)
	a.target.AddArgoVersion(f)
	f.Lookup("kube-version").Usage = "outside App Platform, the Kubernetes version to render for (default: " + move.BuiltInKubernetes + ")"
	f.Lookup("api-versions").Usage = "outside App Platform, API versions to render for, in addition to Helm's defaults"
	f.Mark(cli.Rare, name)
}

// addArgoFlags adds --app and the flags of the preview.
func (o *repoOptions) addArgoFlags(f cli.Flags) {
	f.StringArrayVar(&o.argo.apps, "app", nil, "select the app `NAME`; supports *; repeatable")
	f.Complete("app", o.completeAppFlag)
	o.argo.addPreview(f)
}

// completeAppFlag completes a flag that names an app.
func (o *repoOptions) completeAppFlag(cmd *cobra.Command, _ []string, word string) ([]string, cobra.ShellCompDirective) {
	return o.completeApp(cli.CompleteApps(cli.RepoApps(&o.Repo.Dir)).Apps)(cmd, nil, word)
}

// addArgoEditFlags is like addArgoFlags, and adds --file too.
func (o *repoOptions) addArgoEditFlags(f cli.Flags) {
	o.addArgoFlags(f)
	f.StringVar(&o.argo.file, "file", "", "outside App Platform, write to this `FILE`, even if other apps use it")
	f.Complete("file", cobra.FixedCompletions([]string{"yaml", "yml", "json"}, cobra.ShellCompDirectiveFilterFileExt))
}

// platformFlag returns the first flag that is set and that only App Platform's own apps take, with what to do for another app.
// It returns "" if there is none.
func (o *repoOptions) platformFlag() (name string, instead finding.Advice) {
	if o.skipCharts {
		return "--skip-charts", "leave it out"
	}
	for _, flag := range []struct {
		name    string
		instead finding.Advice
	}{
		{"root-app", "leave it out"},
		{"blame", finding.Command("kubectl apl why") + " shows the last commit of a field, and git blame shows the last commit of each line"},
		{"origin", "each value is listed with its file"}, {"rename", "use --set and --unset"},
		{"follow", "overrides can follow only App Platform's managed values"}, {"keep", "overrides can follow only App Platform's managed values"},
	} {
		if o.Cmd.Flags().Changed(flag.name) {
			return "--" + flag.name, flag.instead
		}
	}
	return "", ""
}

// previewOptions returns the options with which the preview reads the same repo.
func previewOptions(c *cli.Command, charts cli.ChartFlags, flags argoFlags) *diffOptions {
	o := &diffOptions{Command: *c, charts: charts, filenames: flags.filenames}
	o.Connection = nil // Here, -n is the namespace of an object, and not that of Argo CD.
	o.Repo.Dir = cmp.Or(c.ArgoRoot, c.Repo.Dir)
	o.base.repos = flags.repos
	o.base.target = flags.target
	return o
}

// namedFile returns the path of --file from the top of the repo, or "". The file need not exist. Its name starts at the working
// directory, or else at the top.
func (o *repoOptions) namedFile(tree *repotree.Tree) (string, error) {
	name := o.argo.file
	if name == "" {
		return "", nil
	}
	if existing, err := tree.Within(name); err == nil {
		return existing, nil
	}
	if folder, err := tree.Within(filepath.Dir(name)); err == nil {
		return path.Join(folder, filepath.Base(name)), nil
	}
	if !filepath.IsLocal(name) {
		return "", fmt.Errorf("--file %s is outside the repository; name a value file of the app", name)
	}
	return path.Clean(filepath.ToSlash(name)), nil
}

// completeApp completes the name of an app in either kind of repository. platform is the completion for a values repo.
func (o *repoOptions) completeApp(platform cobra.CompletionFunc) cobra.CompletionFunc {
	return func(cmd *cobra.Command, args []string, word string) ([]string, cobra.ShellCompDirective) {
		ctx := cmd.Context()
		if o.FindArgoRepo(ctx) != "" {
			return o.completeArgoApps(ctx, args, word), cobra.ShellCompDirectiveNoFileComp
		}
		names, directive := platform(cmd, args, word)
		if dir, err := cli.FindRepo(o.Repo.Dir); err == nil && cli.HasAny(dir, inventory.AddOnsDir+"/[^.]*") {
			names = group.Once(append(names, o.completeArgoApps(ctx, args, word)...))
		}
		return names, directive
	}
}

// completeArgoApps returns the apps that start with a word and are not named yet. In a values repo, those are its add-ons.
func (o *repoOptions) completeArgoApps(ctx context.Context, named []string, word string) (names []string) {
	all := *o
	all.argo.apps = nil
	repo, err := all.openForCompletion(ctx)
	if err != nil {
		return nil
	}
	defer repo.Close()
	for _, ref := range repo.Deployed() {
		names = append(names, ref.Name)
	}
	if _, isPlatform := repo.PlatformFiles(); isPlatform {
		names = argoapps.Names(appedit.AddOnsAmong(repo.Deployed()))
	}
	names = cli.WithPrefix(names, word)
	return slices.DeleteFunc(names, func(name string) bool { return slices.Contains(named, name) })
}
