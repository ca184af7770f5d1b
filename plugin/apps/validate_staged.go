package apps

import (
	"context"
	"fmt"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/kubectl-apl/kubectl-apl/internal/check"
	"github.com/kubectl-apl/kubectl-apl/internal/check/baseline"
	"github.com/kubectl-apl/kubectl-apl/internal/check/repotree"
	"github.com/kubectl-apl/kubectl-apl/internal/git/gitrepo"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
	"github.com/kubectl-apl/kubectl-apl/plugin/cli"
)

// withStaged wraps the command so that, with --staged, it reads a private copy of the index. The copy must exist before
// the command starts, because flag defaults come from the staged .apl.yaml.
func (o *validateOptions) withStaged(run func(*cobra.Command, []string) error) func(*cobra.Command, []string) error {
	return func(cmd *cobra.Command, args []string) error {
		if !o.staged || o.isInArgoRepo(cmd.Context(), args) { // The preview reads the index by itself.
			return run(cmd, args)
		}
		dir := o.ConfigDir()
		repo, err := o.OpenHistory(dir)
		if err != nil {
			return fmt.Errorf("cannot read the staged files in %s: %w", dir, err)
		}
		if repo == nil || !cli.IsValuesRepo(dir) {
			return fmt.Errorf("cannot read the staged files, because %s is not the root of a git repository with an env/ folder; "+
				"pass the values repo as --repo, or leave out --staged", dir)
		}
		o.StagedDir, err = os.MkdirTemp("", "kubectl-apl-staged-")
		if err != nil {
			return fmt.Errorf("--staged: %w", err)
		}
		defer os.RemoveAll(o.StagedDir) //nolint:errcheck // does not affect the result, and the folder is private
		if err := o.copyStaged(cmd.Context(), repo); err != nil {
			return fmt.Errorf("--staged: %w", err)
		}
		return run(cmd, args)
	}
}

// copyStaged fills StagedDir with the files that the checks read. Only the staged .apl.yaml tells whether a recording is among them.
func (o *validateOptions) copyStaged(ctx context.Context, repo *gitrepo.Repo) error {
	checkOut := func(folders ...string) (err error) {
		o.stagedChanges, err = repo.CheckoutStaged(ctx, o.Getenv(cli.GitIndexFile), o.StagedDir, o.changedSince, folders...)
		if err != nil {
			return err
		}
		return os.MkdirAll(filepath.Join(o.StagedDir, "env"), 0o700)
	}
	if err := checkOut("env"); err != nil {
		return err
	}
	tree, err := repotree.Open(o.StagedDir)
	if err != nil {
		return err
	}
	settings, _ := tree.Config() // The command reports a faulty file.
	tree.Close()
	if settings.Recording == "" {
		return nil
	}
	if err := os.RemoveAll(o.StagedDir); err != nil {
		return err
	}
	if err := os.Mkdir(o.StagedDir, 0o700); err != nil {
		return err
	}
	return checkOut("env", path.Clean(settings.Recording))
}

// setOldApart returns the findings of a values repo that the staged files add, and records the others. It checks HEAD as the staged
// files were checked. A missing chart is never old, since it is about this run.
func (o *validateOptions) setOldApart(ctx context.Context, staged check.Input, t *repotree.Tree, found []finding.Finding) ([]finding.Finding, error) {
	if !slices.ContainsFunc(found, func(f finding.Finding) bool { return f.Severity != finding.Info }) {
		return found, nil
	}
	clone, err := o.OpenHistory(o.ConfigDir())
	if err != nil {
		return nil, err
	}
	changed := t.WithLinks(o.stagedChanges)
	head, err := withCommitted(staged, clone, changed)
	if err != nil {
		return nil, fmt.Errorf("--staged: %w", err)
	}
	var errHead error
	checkHead := func(apps []string) []finding.Finding {
		head.Select = withoutOtherApps(head.Select, apps)
		var result *check.Result
		result, errHead = check.Run(ctx, head, o.options)
		if errHead != nil {
			return nil
		}
		return slices.DeleteFunc(result.Findings, func(f finding.Finding) bool { return f.Rule == "chart-missing" })
	}
	added, old := baseline.New(head.Read, staged.Read, changed, staged.Detector).Split(found, checkHead)
	o.old = append(o.old, old...)
	return added, errHead
}

// withoutOtherApps returns some selected paths without the value files of other apps, so that those are not rendered. It returns all
// paths if one of the apps has no value file among them, since any of the paths may then have selected that app.
func withoutOtherApps(paths, apps []string) []string {
	const folder = layout.ValuesDir + "/"
	kept := group.Where(paths, func(name string) bool { return !strings.HasPrefix(name, folder) })
	for _, app := range apps {
		own := group.Where(paths, func(name string) bool { return strings.HasPrefix(name, folder+app+"/") })
		if len(own) == 0 {
			return paths
		}
		kept = append(kept, own...)
	}
	return kept
}

// withCommitted returns an input that has some of its files as HEAD has them.
func withCommitted(in check.Input, clone *gitrepo.Repo, changed []string) (check.Input, error) {
	committed := map[string][]byte{}
	isChanged := map[string]bool{}
	for _, name := range group.Where(changed, func(name string) bool { return strings.HasPrefix(name, "env/") }) {
		text, isFound, err := clone.HeadFile(name)
		if err != nil {
			return in, err
		}
		isChanged[name] = true
		if isFound {
			committed[name] = text
		}
	}
	head := in
	head.Files = group.Where(in.Files, func(file check.File) bool { return !isChanged[file.Path] })
	for name := range committed {
		head.Files = append(head.Files, check.File{Path: name})
	}
	slices.SortFunc(head.Files, func(a, b check.File) int { return strings.Compare(a.Path, b.Path) })
	head.Read = func(name string) ([]byte, error) {
		if !isChanged[name] {
			return in.Read(name)
		}
		if text, isFound := committed[name]; isFound {
			return text, nil
		}
		return nil, fs.ErrNotExist
	}
	return head, nil
}
