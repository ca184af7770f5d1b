package plugin

import (
	"cmp"
	"errors"
	"fmt"
	"os"
	"path/filepath"

	"github.com/spf13/cobra"
)

// withStaged wraps the command so that, with --staged, it reads a private copy of the index. The copy must exist before
// the command starts, because flag defaults come from the staged .apl.yaml.
func (o *validateOptions) withStaged(run func(*cobra.Command, []string) error) func(*cobra.Command, []string) error {
	return func(cmd *cobra.Command, args []string) error {
		if !o.staged || o.isInArgoRepo(cmd.Context(), args) { // The preview reads the index by itself.
			return run(cmd, args)
		}
		dir := o.configDir()
		repo, err := o.openHistory(dir)
		if repo == nil || !isValuesRepo(dir) {
			return fmt.Errorf("--staged: %s: %w", dir, cmp.Or(err, errors.New("not the root of a git repository with env/; "+
				"pass the values repo as --repo, or leave out --staged")))
		}
		if o.stagedDir, err = os.MkdirTemp("", "kubectl-apl-staged-"); err != nil {
			return fmt.Errorf("--staged: %w", err)
		}
		defer os.RemoveAll(o.stagedDir) //nolint:errcheck // does not affect the result, and the folder is private
		o.stagedChanges, err = repo.CheckoutStaged(cmd.Context(), o.getenv(gitIndexFile), o.stagedDir, o.changedSince, "env")
		if err = cmp.Or(err, os.MkdirAll(filepath.Join(o.stagedDir, "env"), 0o700)); err != nil {
			return fmt.Errorf("--staged: %w", err)
		}
		return run(cmd, args)
	}
}
