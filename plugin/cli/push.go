package cli

import (
	"cmp"
	"fmt"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/git/gitrepo"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// PushByHand returns the git command that pushes the current branch of the clone around a folder. The refusal says why
// git push would not update the branch that --push updates.
func (c *Command) PushByHand(dir string) (command finding.Advice, refusal error) {
	in := RepoFlags{Dir: dir}
	if c.Repo.AllowDetached {
		return in.Git("push", "origin", "HEAD:BRANCH"), nil
	}
	folder := cmp.Or(dir, ".")
	options := []gitrepo.Option{gitrepo.WithEnv(c.Env.Lookup), gitrepo.WithPushDefaults()}
	repo, _ := gitrepo.Open(folder, c.Env.Now, options...)
	if repo == nil { // The write opens the clone too, and reports why that fails.
		return in.Git("push"), nil
	}
	args, refusal := repo.PushByHand()
	command = finding.Command(in.Git().String() + " " + args)
	if refusal == nil {
		return command, nil
	}
	return command, rewordedError{cause: refusal, text: strings.Replace(refusal.Error(), "git "+args, command.String(), 1)}
}

// PushCommand returns the git command that pushes the commit of this run.
func (c *Command) PushCommand() finding.Advice {
	command, _ := c.PushByHand(c.Repo.Dir) // The command is one that git does not refuse.
	return command
}

// checkPushTarget refuses a --push that would move a branch which git push would not move.
func (c *Command) checkPushTarget() error {
	if !c.Push {
		return nil
	}
	_, refusal := c.PushByHand(c.Repo.Dir)
	if refusal == nil {
		return nil
	}
	if c.Dry() {
		c.Warn("a run would be refused: %v", refusal)
		return nil
	}
	return fmt.Errorf("nothing was written: %w", refusal)
}
