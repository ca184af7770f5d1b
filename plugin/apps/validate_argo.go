package apps

import (
	"context"
	"errors"
	"io/fs"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/check"
	"github.com/kubectl-apl/kubectl-apl/internal/check/repotree"
	"github.com/kubectl-apl/kubectl-apl/internal/edit/validate"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/internal/model/config"
	"github.com/kubectl-apl/kubectl-apl/internal/model/helmversion"
	"github.com/kubectl-apl/kubectl-apl/internal/model/rules"
	"github.com/kubectl-apl/kubectl-apl/internal/preview"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/source"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/plugin/cli"
)

// isInArgoRepo reports whether the command is to check an Argo CD repository that is no values repo, and has no environments.
func (o *validateOptions) isInArgoRepo(ctx context.Context, paths []string) bool {
	probe := *o // findRepos sets the flags of the environments that it finds.
	probe.findRepos(paths)
	return probe.inputs.Empty() && o.IsArgoRepo(ctx)
}

// runInArgoRepo checks the values and the objects of each app. names holds files, folders and apps.
func (o *validateOptions) runInArgoRepo(ctx context.Context, names []string) error {
	for _, flag := range []string{"skip-render", "strict-keys", "releases"} {
		if o.Cmd.Flags().Changed(flag) && o.Has(flag) { // The pre-commit hook passes --releases without a value.
			return cli.ErrForPlatform("--"+flag, "leave it out")
		}
	}
	tree, err := repotree.Open(o.ArgoRoot)
	if err != nil {
		return err
	}
	defer tree.Close()
	settings, err := o.readSettings(ctx, tree, tree.Dir)
	if err != nil {
		return err
	}
	if err := config.CheckRuleIDs(settings, ruleIDs(), "run "+finding.Command("kubectl apl explain")+" to list the rules"); err != nil {
		return err
	}
	result, err := cli.WithEachHelm(o.Helm, func(major helmversion.Major) (*check.Result, error) {
		o.Helm = major
		return o.checkApps(ctx, tree, settings, names)
	})
	if err != nil {
		return err
	}
	if err := o.checkStagedChange(ctx, tree.Dir, names, result); err != nil {
		return err
	}
	// The work tree's lines may not be the staged ones, and a file of manifests can have a Secret, so no excerpt is shown.
	noExcerpts := func(string) ([]byte, error) { return nil, fs.ErrNotExist }
	return o.printResult(result, rulesOf(slices.Concat(result.Findings, o.lowerOld())), noExcerpts)
}

// checkApps renders and checks the selected apps with one version of Helm. In a values repo, those are among its add-ons.
func (o *validateOptions) checkApps(ctx context.Context, tree *repotree.Tree, settings *config.Config, names []string) (*check.Result, error) {
	flags := argoFlags{filenames: o.filenames, repos: o.argo.repos, target: o.target}
	options := previewOptions(&o.Command, o.charts, flags)
	options.Repo.Dir = tree.Dir
	options.base.schemaDir = o.schemaDir
	p, err := options.openPreview(ctx, o.openChanges)
	if err != nil {
		return nil, err
	}
	defer p.repo.Close()
	p.request.Workers = o.workers
	o.known = p.request.Cluster
	hasBase := p.repo.Commit != "" // Before the first commit, all apps are new.
	onlyNew := o.staged || o.onlyNew
	selection := preview.Selection{OnlyChanged: hasBase && o.isAboutChange(), WithProjects: onlyNew, MayLackCharts: o.skipCharts || o.chartsOptional}
	if o.ArgoRoot == "" {
		selection.OnlyAddOns = true
		p.request.MayDeclare = isNotOfPlatform
	}
	for _, name := range names {
		switch path, err := tree.Within(name); {
		case err == nil:
			selection.Paths = append(selection.Paths, path)
		case errors.Is(err, fs.ErrNotExist):
			p.request.Apps = append(p.request.Apps, name)
		default:
			return nil, err
		}
	}
	p.request.Apps, err = options.appsOfObjects(ctx, p.request.Apps)
	if err != nil {
		return nil, err
	}
	found, err := validate.Run(ctx, p.repo, validate.Input{Request: p.request, Selection: selection, Config: settings, OnlyNew: onlyNew})
	if err != nil {
		return nil, err
	}
	o.old = append(o.old, found.Old...)
	o.unchecked = found.Unchecked
	o.others = found.Others
	return &found.Result, nil
}

// openChanges opens the files that --staged selects, with the base that --changed-since names.
func (o *validateOptions) openChanges(ctx context.Context, options source.Options) (*source.Repo, error) {
	options.Base = o.changedSince
	options.MergeBase = o.changedSince != ""
	if o.staged {
		options.Staged = true
		options.IndexFile = o.Getenv(cli.GitIndexFile)
	}
	repo, err := source.OpenWorkTree(ctx, options)
	if err != nil && o.changedSince != "" {
		return nil, errors.New(strings.ReplaceAll(err.Error(), "--base", "--changed-since"))
	}
	return repo, err
}

// rulesOf describes the rules of some findings, for the formats that list them.
func rulesOf(found []finding.Finding) (described []finding.Rule) {
	for _, same := range group.By(found, func(f finding.Finding) string { return f.Rule }) {
		rule, _ := rules.Lookup(same[0].Rule)
		described = append(described, finding.Rule{ID: same[0].Rule, Severity: same[0].Severity, Summary: rule.Meaning})
	}
	return described
}
