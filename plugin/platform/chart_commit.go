package platform

import (
	"cmp"
	"context"
	"fmt"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/git/commit"
	"github.com/kubectl-apl/kubectl-apl/internal/git/gitrepo"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/move/environments"
	"github.com/kubectl-apl/kubectl-apl/internal/report"
	"github.com/kubectl-apl/kubectl-apl/pkg/yamltext"
	"github.com/kubectl-apl/kubectl-apl/plugin/cli"
)

type repoChanges struct {
	repo    *gitrepo.Repo
	dir     string // the repo's root, derived from the path that the user gave
	files   []string
	changes []gitrepo.Change
}

// splitByRepo groups the changes by repository, and checks with a dry run that every repository accepts them.
func (o *chartOptions) splitByRepo(ctx context.Context, plan *environments.Plan) (parts []*repoChanges, err error) {
	options := []gitrepo.Option{gitrepo.WithEnv(o.Env.Lookup)}
	if o.branch != "" || o.Repo.AllowDetached {
		options = append(options, gitrepo.WithDetached())
	}
	for _, c := range plan.Changes {
		repo, err := gitrepo.Open(filepath.Dir(c.File), o.Env.Now, options...)
		if err != nil {
			return nil, fmt.Errorf("%s: %w", c.File, err)
		}
		name := path.Join(repo.Prefix(), filepath.Base(c.File))
		i := slices.IndexFunc(parts, func(p *repoChanges) bool { return p.repo.Root() == repo.Root() })
		if i < 0 {
			dir := filepath.Join(c.File, strings.Repeat("../", strings.Count(name, "/")+1))
			i, parts = len(parts), append(parts, &repoChanges{repo: repo, dir: dir})
		}
		part := parts[i]
		now, _, err := part.repo.ReadFile(name)
		if err != nil || !yamltext.SameText(now, c.Before) && !yamltext.SameText(now, c.After) {
			return nil, cmp.Or(err, fmt.Errorf("%s has just changed, and nothing was written; try again", c.File))
		}
		part.files, part.changes = append(part.files, c.File), append(part.changes, gitrepo.Change{Path: name, Data: c.After})
	}
	for _, part := range parts {
		check := commit.Plan{Changes: part.changes, DryRun: true, NoCommit: o.Repo.NoCommit, Edit: true}
		if _, err := commit.Apply(ctx, part.repo, check); err != nil {
			return nil, fmt.Errorf("%s: %w", part.dir, err)
		}
	}
	return parts, nil
}

// commitPlan makes one commit in each repository, and adds the push and undo commands to the report.
func (o *chartOptions) commitPlan(ctx context.Context, plan *environments.Plan, r *report.Report) cli.Outcome {
	parts, err := o.splitByRepo(ctx, plan)
	if o.Dry() {
		return o.FilesOutcome(len(plan.Changes), "", err)
	}
	var last, review string
	var made []string
	for _, part := range parts {
		o.Streams.Progress("writing files", 0, 0)
		id, failed := o.commitPart(ctx, part, plan.Message(part.files))
		if failed != nil {
			err = fmt.Errorf("%s: %w", part.dir, failed)
			break
		}
		if last = id; id == "" {
			continue
		}
		in := cli.RepoFlags{Dir: part.dir}
		push, _ := o.PushByHand(part.dir) // The command is one that git does not refuse.
		undo := in.Git("revert", fmt.Sprintf("%.10s", id))
		if o.branch != "" {
			push = in.Git("push", "origin", o.branch)
			undo = in.Git("branch", "-D", o.branch)
		}
		// Changes to Flight environments, which live in the tenants repo, need a pull request.
		if o.branch == "" && strings.Contains(part.changes[0].Path, "xr-requests/") {
			push = in.Git("push", "origin", fmt.Sprintf("HEAD:refs/heads/chart-%.10s", id))
			review = " Open a pull request for the tenants repo."
		}
		r.Next = append(r.Next, push)
		r.Undo = slices.Insert(r.Undo, 0, undo)
		plan.Commits = append(plan.Commits, environments.Commit{Repo: part.dir, ID: id, Branch: o.branch})
		made = append(made, phrase.Join(" on branch ", fmt.Sprintf("%.10s in %s", id, part.dir), o.branch))
	}
	did := o.FilesOutcome(len(plan.Changes), last, err)
	did.Next, did.Undo = "", ""
	if len(made) > 0 {
		did.Text = "Committed " + strings.Join(made, ", ") + "." + review
	}
	if len(made) > 0 && o.Has("finish") { // warn even if a resumed run only unpins a canary
		did.Text += " Push the default first, and let it sync: a canary without its pin would go back to the old chart."
	}
	return did
}

func (o *chartOptions) commitPart(ctx context.Context, part *repoChanges, message string) (string, error) {
	plan := commit.Plan{Changes: part.changes, Message: message, NoCommit: o.Repo.NoCommit, Edit: true}
	if o.Repo.NoCommit || o.branch == "" {
		result, err := commit.Apply(ctx, part.repo, plan)
		return result.Commit, err
	}
	return commit.OnBranch(ctx, part.repo, o.branch, part.changes, func(dir string) (string, error) {
		repo, err := gitrepo.Open(dir, o.Env.Now, gitrepo.WithEnv(o.Env.Lookup), gitrepo.WithDetached())
		if err != nil {
			return "", err
		}
		result, err := commit.Apply(ctx, repo, plan)
		return result.Commit, err
	})
}
