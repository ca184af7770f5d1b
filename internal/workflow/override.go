package workflow

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"math"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/git"
	"github.com/kubectl-apl/kubectl-apl/internal/platform"
	"github.com/kubectl-apl/kubectl-apl/internal/platform/customedit"
	"github.com/kubectl-apl/kubectl-apl/internal/text/charset"
	"github.com/kubectl-apl/kubectl-apl/internal/text/phrase"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/gitrepo"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
)

// OverrideRequest is the input of Override.
type OverrideRequest struct {
	Write
	App app.ID
	// Custom is the custom file, and Choices is overrides.yaml. If neither changes, an earlier commit is still pushed.
	Custom, Choices Texts
	Message         string
	RootApp         string
}

// Texts is a file before and after an edit. A file that does not exist is nil.
type Texts struct{ Before, After []byte }

func (t Texts) has(text []byte) bool {
	return charset.SameText(text, t.Before) || charset.SameText(text, t.After)
}

// Override writes an app's edited files, commits, pushes and waits. It fails if, since the edit was checked, such a
// file has changed in the work tree, or one of the app's files has changed on the remote.
func Override(ctx context.Context, deps Deps, request OverrideRequest) (Written, error) {
	r, err := deps.open(ctx, request.Write)
	if err != nil {
		return Written{Status: Failed}, err
	}
	custom, choices := layout.CustomFile(request.App), platform.OverridesFile(request.App)
	inputs := []string{custom, choices, layout.ManagedFile(request.App), layout.ApplicationFile(request.App)}
	plan := git.Plan{Message: request.Message, Edit: true, Inputs: inputs}
	if err := errors.Join(r.planEdit(&plan, custom, request.Custom), r.planEdit(&plan, choices, request.Choices)); err != nil {
		return Written{Status: Failed}, err
	}
	written, err := r.commit(ctx, plan)
	if err != nil {
		return written, err
	}
	err = r.await(ctx, &written, request.RootApp, []string{request.App.Name()})
	return written, err
}

// planEdit adds the change of a file to a plan, or a refusal.
func (r *run) planEdit(plan *git.Plan, file string, texts Texts) error {
	now, found, err := r.repo.ReadFile(file) // From this read on, the repo detects changes to the file.
	switch {
	case err != nil:
		return fmt.Errorf("read %s: %w", file, err)
	case found && !texts.has(now):
		plan.Refusal = fmt.Errorf("%s has just changed, and nothing was written; try again", file)
	case !bytes.Equal(texts.Before, texts.After):
		plan.Changes = append(plan.Changes, gitrepo.Change{Path: file, Data: texts.After, Delete: texts.After == nil})
	case (WorkTree{r.repo}).Uncommitted(file):
		plan.Refusal = fmt.Errorf("%s has uncommitted changes, which a push would leave out; commit them first", file)
	}
	return nil
}

// OverrideMessage returns the commit message for an edit. The subject names as many keys as fit, and the user's reason
// if there is room for it. The body has what the subject lacks.
func OverrideMessage(id app.ID, did []customedit.Clause, reason string) string {
	const width = 72
	summary := func(most int) string {
		var clauses []string
		for _, clause := range did {
			clauses = append(clauses, clause.Verb+" "+phrase.List(clause.Keys, most))
		}
		if len(clauses) == 0 { // The edit only drops the choices for overrides that are gone.
			clauses = []string{"update overrides.yaml"}
		}
		text := strings.Join(clauses, "; ") + " of " + id.String()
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
	return phrase.Join("\n\n", subject, reason, whole)
}
