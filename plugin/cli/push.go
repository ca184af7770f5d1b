package cli

import (
	"cmp"
	"context"
	"fmt"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/check/filesecrets"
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
	repo := c.openForPush(dir)
	if repo == nil {
		return in.Git("push"), nil
	}
	args, refusal := repo.PushByHand()
	command = finding.Command(in.Git().String() + " " + args)
	if refusal == nil {
		return command, nil
	}
	return command, rewordedError{cause: refusal, text: strings.Replace(refusal.Error(), "git "+args, command.String(), 1)}
}

// openForPush returns the clone around a folder, or nil. The write opens the clone too, and reports why that fails.
func (c *Command) openForPush(dir string) *gitrepo.Repo {
	repo, _ := gitrepo.Open(cmp.Or(dir, "."), c.Env.Now, gitrepo.WithEnv(c.Env.Lookup), gitrepo.WithPushDefaults())
	return repo
}

// PushCommand returns the git command that pushes the commit of this run.
func (c *Command) PushCommand() finding.Advice {
	command, _ := c.PushByHand(c.Repo.Dir) // The command is one that git does not refuse.
	return command
}

// checkPush refuses a --push that would move a branch which git push would not move, or that would publish a secret.
func (c *Command) checkPush(ctx context.Context) error {
	if !c.Push {
		return nil
	}
	_, refusal := c.PushByHand(c.Repo.Dir)
	if refusal == nil {
		refusal = c.checkOutgoing(ctx)
	}
	switch {
	case refusal == nil:
		return nil
	case c.Dry():
		c.Warn("a real run would be refused: %v", refusal)
		return nil
	}
	return fmt.Errorf("nothing was written: %w", refusal)
}

// checkOutgoing returns a RefusalError if the push would publish a secret with an earlier commit of the branch.
func (c *Command) checkOutgoing(ctx context.Context) error {
	repo := c.openForPush(c.Repo.Dir)
	if repo == nil {
		return nil
	}
	leak, err := filesecrets.FirstOutgoing(ctx, repo)
	switch {
	case err != nil:
		return fmt.Errorf("search the unpushed commits for secrets: %w", err)
	case leak == nil:
		return nil
	}
	const format = "--push would publish a secret: commit %.10s adds it at %s (%s); take it out of that commit, for example with %s, since a " +
		"later commit leaves it in the history. If it is not a secret, push that commit with git yourself"
	return RefusalError{finding.Errorf(format, leak.Commit, leak.Place, leak.Rule, c.Repo.Git("rebase", "--interactive", leak.Commit[:10]+"^"))}
}
