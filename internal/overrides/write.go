package overrides

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"math"
	"os"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/git"
	"github.com/kubectl-apl/kubectl-apl/internal/overrides/customedit"
	"github.com/kubectl-apl/kubectl-apl/internal/platform"
	"github.com/kubectl-apl/kubectl-apl/internal/text/charset"
	"github.com/kubectl-apl/kubectl-apl/internal/text/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/workflow"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/gitrepo"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
)

// OverrideRequest is the input of Override.
type OverrideRequest struct {
	workflow.Write
	// Apps holds the edited files. If none changes, an earlier commit is still pushed.
	Apps    []AppFiles
	Message string
	RootApp string
	// Command is that of EditRequest.
	Command string

	// edits holds the checked edit of each of Apps.
	edits []*EditResult
}

// AppFiles holds the files of an app that an edit can change: the custom file, overrides.yaml, and the managed file for the
// removal of a key.
type AppFiles struct {
	App                      app.ID
	Custom, Choices, Managed Texts
}

// byPath returns the three files by their paths.
func (a AppFiles) byPath() map[string]Texts {
	return map[string]Texts{layout.CustomFile(a.App): a.Custom, platform.OverridesFile(a.App): a.Choices, layout.ManagedFile(a.App): a.Managed}
}

// changeValues reports whether Argo CD gets other value files.
func (a AppFiles) changeValues() bool { return a.Custom.differ() || a.Managed.differ() }

// Texts is a file before and after an edit. A file that does not exist is nil.
type Texts struct{ Before, After []byte }

func (t Texts) differ() bool { return !bytes.Equal(t.Before, t.After) }

func (t Texts) has(text []byte) bool {
	return charset.SameText(text, t.Before) || charset.SameText(text, t.After)
}

// Override writes the edited files of apps, commits, pushes, and waits until the cluster has the changed fields. It fails if,
// since the edit was checked, such a file has changed in the work tree, or one of those apps' files has changed on the remote.
func Override(ctx context.Context, deps workflow.Deps, request OverrideRequest) (workflow.Written, error) {
	changes := &arrival{apps: request.edits, namespace: deps.Namespace}
	awaited := workflow.Awaited{RootApp: request.RootApp, Look: changes.look}
	for _, a := range request.Apps {
		awaited.Names = append(awaited.Names, a.App.Name())
	}
	var clone *gitrepo.Repo
	written, err := deps.CommitAndWait(ctx, request.Write, awaited, func(repo *gitrepo.Repo) (git.Plan, error) {
		clone = repo
		plan, err := request.plan(repo)
		commits := len(plan.Changes) > 0 && !request.NoCommit
		isAccepted := err == nil && plan.Refusal == nil
		if isAccepted && (commits || request.Push) {
			_ = request.noteUnfinished(repo) // If the git folder takes no file, a commit fails too, and says why.
		}
		return plan, err
	})
	lacksCommit := written.Files > 0 && written.Commit == ""
	if (err == nil || lacksCommit) && HasFailed(clone, request.Command) {
		err = errors.Join(err, os.Remove(unfinishedFile(clone)))
	}
	return written, err
}

// checkEarlierCommits returns the error with which Override would refuse to push the earlier commits of the branch.
func (r OverrideRequest) checkEarlierCommits(ctx context.Context, deps workflow.Deps) error {
	if !r.Push {
		return nil
	}
	repo, err := deps.Repo()
	if err != nil {
		return err
	}
	plan, err := r.plan(repo)
	if err != nil {
		return err
	}
	return deps.CheckEarlierCommits(ctx, repo, plan.Changes)
}

func (r OverrideRequest) plan(repo *gitrepo.Repo) (git.Plan, error) {
	plan := git.Plan{Message: r.Message, Edit: true, NoCommit: r.NoCommit}
	for _, a := range r.Apps {
		custom, choices := layout.CustomFile(a.App), platform.OverridesFile(a.App)
		plan.Inputs = append(plan.Inputs, custom, choices, layout.ManagedFile(a.App), layout.ApplicationFile(a.App))
		if err := errors.Join(planEdit(repo, &plan, custom, a.Custom), planEdit(repo, &plan, choices, a.Choices)); err != nil {
			return git.Plan{}, err
		}
		if !a.Managed.differ() {
			continue
		}
		if err := planEdit(repo, &plan, layout.ManagedFile(a.App), a.Managed); err != nil {
			return git.Plan{}, err
		}
	}
	return plan, nil
}

// planEdit adds the change of a file to a plan, or a refusal.
func planEdit(repo *gitrepo.Repo, plan *git.Plan, file string, texts Texts) error {
	now, found, err := repo.ReadFile(file) // From this read on, the repo detects changes to the file.
	isUncommitted := func() bool { return workflow.WorkTree{Repo: repo}.Uncommitted(file) }
	hasOtherText := found && !texts.has(now)
	switch {
	case err != nil:
		return fmt.Errorf("read %s: %w", file, err)
	case hasOtherText && !plan.NoCommit && isUncommitted():
		plan.Refusal = fmt.Errorf("%s has uncommitted changes, and nothing was written; commit or stash them first", file)
	case hasOtherText:
		plan.Refusal = fmt.Errorf("%s has just changed, and nothing was written; try again", file)
	case texts.differ():
		plan.Changes = append(plan.Changes, gitrepo.Change{Path: file, Data: texts.After, Delete: texts.After == nil})
	case isUncommitted():
		plan.Refusal = fmt.Errorf("%s has uncommitted changes, which a push would leave out; commit them first", file)
	}
	return nil
}

// overrideMessage returns the commit message for an edit. The subject names as many keys as fit, and the user's reason
// if there is room for it. The body has what the subject lacks.
func overrideMessage(apps []string, did []customedit.Clause, reason string) string {
	const width, maxKeys = 72, 10
	target, list := apps[0], ""
	if len(apps) > 1 {
		target = finding.Count(len(apps), "app")
		list = strings.Join(apps, "\n")
	}
	summary := func(most int) string {
		var clauses []string
		for _, clause := range did {
			clauses = append(clauses, clause.Verb+" "+phrase.List(clause.Keys, most))
		}
		if len(clauses) == 0 { // The edit only drops the choices for overrides that are gone.
			clauses = []string{"update overrides.yaml"}
		}
		text := strings.Join(clauses, "; ") + " of " + target
		return strings.ToUpper(text[:1]) + text[1:]
	}
	subject := summary(1)
	for most := 2; most <= maxKeys && len(summary(most)) <= width; most++ {
		subject = summary(most)
	}
	whole := summary(math.MaxInt)
	if len(whole) <= width || whole == subject {
		subject = whole
		whole = ""
	}
	reason = strings.TrimSpace(reason)
	if withReason := phrase.Join(": ", subject, reason); len(withReason) <= width && !strings.Contains(reason, "\n") {
		subject = withReason
		reason = ""
	}
	return phrase.Join("\n\n", subject, reason, whole, list)
}
