package plugin

import (
	"cmp"
	"context"
	"fmt"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/pkg/gitrepo"
)

// pushByHand returns the git command that pushes the current branch of the clone around a folder. The refusal says why
// git push would not update the branch that --push updates.
func (c *command) pushByHand(dir string) (command string, refusal error) {
	in := repoFlags{dir: dir}
	if c.repo.allowDetached {
		return in.git("push origin HEAD:BRANCH"), nil
	}
	folder := cmp.Or(dir, ".")
	options := []gitrepo.Option{gitrepo.WithEnv(c.env.Lookup), gitrepo.WithPushDefaults()}
	repo, _ := gitrepo.Open(folder, c.env.Now, options...)
	if repo == nil { // The write opens the clone too, and reports why that fails.
		return in.git("push"), nil
	}
	args, refusal := repo.PushByHand()
	command = in.git(args)
	if refusal == nil {
		return command, nil
	}
	return command, rewordedError{cause: refusal, text: strings.Replace(refusal.Error(), "git "+args, command, 1)}
}

// pushCommand returns the git command that pushes the commit of this run.
func (c *command) pushCommand() string {
	command, _ := c.pushByHand(c.repo.dir) // The command is one that git does not refuse.
	return command
}

// checkPushTarget refuses a --push that would move a branch which git push would not move. In a values repo, released
// scripts rely on such a push, so it only warns there, and asks on a terminal.
func (c *command) checkPushTarget(ctx context.Context) error {
	if !c.push {
		return nil
	}
	_, refusal := c.pushByHand(c.repo.dir)
	if refusal == nil {
		return nil
	}
	if c.findArgoRepo(ctx) == "" {
		return c.confirmPushTarget(ctx, refusal)
	}
	if c.dry() {
		c.warn("a run would be refused: %v", refusal)
		return nil
	}
	return fmt.Errorf("nothing was written: %w", refusal)
}

func (c *command) confirmPushTarget(ctx context.Context, refusal error) error {
	c.warn("--push updates the upstream branch: %v", refusal)
	if c.dry() || c.has("yes") || !c.streams.interactive() {
		return nil
	}
	if err := c.streams.confirm(ctx, "Push to the upstream anyway? [y/N]", "y", "yes"); err != nil {
		return fmt.Errorf("%w; nothing was written", err)
	}
	return nil
}
