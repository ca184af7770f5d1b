package plugin

import (
	"cmp"
	"fmt"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/git/gitrepo"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// pushByHand returns the git command that pushes the current branch of the clone around a folder. The refusal says why
// git push would not update the branch that --push updates.
func (c *command) pushByHand(dir string) (command finding.Advice, refusal error) {
	in := repoFlags{dir: dir}
	if c.repo.allowDetached {
		return in.git("push", "origin", "HEAD:BRANCH"), nil
	}
	folder := cmp.Or(dir, ".")
	options := []gitrepo.Option{gitrepo.WithEnv(c.env.Lookup), gitrepo.WithPushDefaults()}
	repo, _ := gitrepo.Open(folder, c.env.Now, options...)
	if repo == nil { // The write opens the clone too, and reports why that fails.
		return in.git("push"), nil
	}
	args, refusal := repo.PushByHand()
	command = finding.Command(in.git().String() + " " + args)
	if refusal == nil {
		return command, nil
	}
	return command, rewordedError{cause: refusal, text: strings.Replace(refusal.Error(), "git "+args, command.String(), 1)}
}

// pushCommand returns the git command that pushes the commit of this run.
func (c *command) pushCommand() finding.Advice {
	command, _ := c.pushByHand(c.repo.dir) // The command is one that git does not refuse.
	return command
}

// checkPushTarget refuses a --push that would move a branch which git push would not move.
func (c *command) checkPushTarget() error {
	if !c.push {
		return nil
	}
	_, refusal := c.pushByHand(c.repo.dir)
	if refusal == nil {
		return nil
	}
	if c.dry() {
		c.warn("a run would be refused: %v", refusal)
		return nil
	}
	return fmt.Errorf("nothing was written: %w", refusal)
}
