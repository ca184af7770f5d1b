package plugin

import (
	"cmp"
	"context"
	"fmt"
	"path"
	"path/filepath"
	"slices"

	"github.com/spf13/cobra"

	"github.com/kubectl-apl/kubectl-apl/internal/overrides"
	"github.com/kubectl-apl/kubectl-apl/internal/overrides/argoapps"
	"github.com/kubectl-apl/kubectl-apl/internal/platform/repotree"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/source"
	"github.com/kubectl-apl/kubectl-apl/internal/workflow"
)

// argoFlags are the flags for an Argo CD repository that is no values repo.
type argoFlags struct {
	apps []string
	file string
	// These three are those of the preview.
	filenames, repos []string
	target           objectFlags
}

// addPreview adds the flags that say where the apps and their repos are, unless the command has one of them already.
func (a *argoFlags) addPreview(f flags) {
	f.takesAnyRepo()
	if f.Lookup("repo-map") == nil {
		f.StringArrayVar(&a.repos, "repo-map", nil, "outside App Platform, read a repo from a clone, as URL=DIR; repeatable")
		f.mark(rare, "repo-map")
	}
	if f.Lookup("filename") == nil {
		f.StringSliceVarP(&a.filenames, "filename", "f", nil, "outside App Platform, a recording, or Applications that are not in git")
		a.target.addTarget(f)
		f.Lookup("kube-version").Usage = "outside App Platform, the Kubernetes version to render for (default: " + workflow.BuiltInKubernetes + ")"
		f.Lookup("api-versions").Usage = "outside App Platform, API versions to render for, besides Helm's own"
		f.mark(rare, "filename")
	}
}

// addArgoFlags adds --app and the flags of the preview.
func (o *valuesOptions) addArgoFlags(f flags) {
	f.StringArrayVar(&o.argo.apps, "app", nil, "outside App Platform, only the app `NAME`; takes *; repeatable")
	f.complete("app", func(cmd *cobra.Command, _ []string, word string) ([]string, cobra.ShellCompDirective) {
		names, _ := o.completeArgoApps(cmd, nil, word)
		return names, cobra.ShellCompDirectiveNoFileComp
	})
	o.argo.addPreview(f)
}

// addArgoEditFlags is like addArgoFlags, and adds --file too.
func (o *valuesOptions) addArgoEditFlags(f flags) {
	o.addArgoFlags(f)
	f.StringVar(&o.argo.file, "file", "", "outside App Platform, write to this `FILE`, even a shared one")
	f.complete("file", cobra.FixedCompletions([]string{"yaml", "yml", "json"}, cobra.ShellCompDirectiveFilterFileExt))
}

// openAnyTree opens the files of a values repo or of another Argo CD repository, and refuses the flags of the other kind.
func (o *valuesOptions) openAnyTree(ctx context.Context) (*repotree.Tree, error) {
	o.argoRoot = o.findArgoRepo(ctx)
	if o.argoRoot == "" {
		tree, err := openTree(o.repo.dir)
		if err != nil {
			return nil, err
		}
		if err := o.refuseArgoFlags("app", "file", "filename", "repo-map", "kube-version", "api-versions"); err != nil {
			tree.Close()
			return nil, err
		}
		return tree, nil
	}
	for _, flag := range []struct{ name, instead string }{
		{"root-app", "leave it out"}, {"skip-charts", "leave it out"},
		{"blame", "kubectl apl why names the last commit of a field, and git blame that of each line"},
		{"origin", "each value is listed with its file"}, {"rename", "use --set and --unset"},
		{"follow", "no file follows another here"}, {"keep", "no file follows another here"},
	} {
		if o.cmd.Flags().Changed(flag.name) {
			return nil, errForPlatform("--"+flag.name, flag.instead)
		}
	}
	// To run the command again would make an edit such as --remove 'args[0]' twice, and edit would find nothing to do.
	isRepeatable := !o.has("remove") && !o.has("remove-json") && !o.asksToPush
	if o.push && !isRepeatable {
		o.retry = o.pushCommand()
	}
	return repotree.Open(o.argoRoot)
}

// refuseArgoFlags returns an error if one of some flags is set in a values repo.
func (c *command) refuseArgoFlags(names ...string) error {
	for _, name := range names {
		if c.cmd.Flags().Changed(name) {
			return fmt.Errorf("--%s is not for a values repo of App Platform; leave it out", name)
		}
	}
	return nil
}

// previewOptions returns the options with which the preview reads the same repo.
func (c *command) previewOptions(charts chartFlags, flags argoFlags) *diffOptions {
	o := &diffOptions{command: *c, charts: charts, filenames: flags.filenames}
	o.connection = nil // Here, -n is the namespace of an object, and not that of Argo CD.
	o.repo.dir = cmp.Or(c.argoRoot, c.repo.dir)
	o.base.repos = flags.repos
	o.base.target = flags.target
	return o
}

// argoRepo finds the apps of an Argo CD repository that is no values repo. The caller must close repo.Argo.
func (o *valuesOptions) argoRepo(ctx context.Context, tree *repotree.Tree) (overrides.Repo, error) {
	file, err := o.namedFile(tree)
	if err != nil {
		return overrides.Repo{}, err
	}
	options := o.previewOptions(o.charts, o.argo)
	options.base.schemaDir = o.schemaDir
	p, err := options.openPreview(ctx, source.OpenWorkTree)
	if err != nil {
		return overrides.Repo{}, err
	}
	o.helm = p.request.Helm
	index, err := argoapps.Open(ctx, argoapps.Input{Repo: p.repo, Request: p.request, Read: tree.Read, File: file})
	if err != nil {
		return overrides.Repo{}, err
	}
	repo := overrides.Repo{
		Deps: workflow.Deps{Repo: o.openRepo, Warn: o.warn, Worker: o.env.Executable},
		Tree: tree, Helm: o.helm, Schemas: p.request.Schemas, Cluster: p.request.Cluster, Argo: index, File: file,
	}
	if o.argo.apps != nil {
		repo.Selected, err = argoapps.Select(index.Apps, o.argo.apps)
	}
	if err != nil {
		index.Close()
		return overrides.Repo{}, fmt.Errorf("--app: %w", err)
	}
	return repo, nil
}

// namedFile returns the path of --file from the top of the repo, or "". The file need not exist. Its name starts at the working
// directory, or else at the top.
func (o *valuesOptions) namedFile(tree *repotree.Tree) (string, error) {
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
func (o *valuesOptions) completeApp(platform cobra.CompletionFunc) cobra.CompletionFunc {
	return func(cmd *cobra.Command, args []string, word string) ([]string, cobra.ShellCompDirective) {
		if names, isArgoRepo := o.completeArgoApps(cmd, args, word); isArgoRepo {
			return names, cobra.ShellCompDirectiveNoFileComp
		}
		return platform(cmd, args, word)
	}
}

// completeArgoApps returns the apps that start with a word and are not named yet, and reports whether this is no values repo.
func (o *valuesOptions) completeArgoApps(cmd *cobra.Command, named []string, word string) (names []string, isArgoRepo bool) {
	ctx, cancel := context.WithTimeout(cmd.Context(), completionTime)
	defer cancel()
	if o.findArgoRepo(ctx) == "" {
		return nil, false
	}
	all := *o
	all.argo.apps = nil
	repo, err := all.openForCompletion(ctx)
	if err != nil {
		return nil, true
	}
	defer repo.Close()
	names = withPrefix(argoapps.Names(repo.Argo.Apps), word)
	return slices.DeleteFunc(names, func(name string) bool { return slices.Contains(named, name) }), true
}
