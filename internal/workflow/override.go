package workflow

import (
	"bytes"
	"context"
	"fmt"
	"math"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/git"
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
	// Before and After are the texts of the app's custom file. If they are equal, an earlier commit is still pushed.
	Before, After []byte
	Message       string
	RootApp       string
}

// Override writes an app's custom file, commits, pushes and waits. It fails if, since the edit was checked, the custom
// file has changed in the work tree, or one of the app's files has changed on the remote.
func Override(ctx context.Context, deps Deps, request OverrideRequest) (Written, error) {
	r, err := deps.open(ctx, request.Write)
	if err != nil {
		return Written{Status: Failed}, err
	}
	file := layout.CustomFile(request.App)
	now, found, err := r.repo.ReadFile(file) // From this read on, the repo detects changes to the file.
	if err != nil {
		return Written{Status: Failed}, fmt.Errorf("read %s: %w", file, err)
	}
	plan := git.Plan{Message: request.Message, Edit: true, Inputs: []string{file, layout.ManagedFile(request.App), layout.ApplicationFile(request.App)}}
	switch {
	case found && !charset.SameText(now, request.Before) && !charset.SameText(now, request.After):
		plan.Refusal = fmt.Errorf("%s has just changed, and nothing was written; try again", file)
	case !bytes.Equal(request.Before, request.After):
		plan.Changes = []gitrepo.Change{{Path: file, Data: request.After}}
	case (WorkTree{r.repo}).Uncommitted(file):
		plan.Refusal = fmt.Errorf("%s has uncommitted changes, which a push would leave out; commit them first", file)
	}
	written, err := r.commit(ctx, plan)
	if err != nil {
		return written, err
	}
	err = r.await(ctx, &written, request.RootApp, []string{request.App.Name()})
	return written, err
}

// OverrideMessage returns the commit message for keys that are set and unset. The subject names as many keys as fit,
// and the user's reason if there is room for it. The body has what the subject lacks.
func OverrideMessage(id app.ID, set, unset []string, reason string) string {
	const width = 72
	summary := func(most int) string {
		var clauses []string
		if len(set) > 0 {
			clauses = append(clauses, "set "+phrase.List(set, most))
		}
		if len(unset) > 0 {
			clauses = append(clauses, "unset "+phrase.List(unset, most))
		}
		text := strings.Join(clauses, "; ") + " of " + id.String()
		return strings.ToUpper(text[:1]) + text[1:]
	}
	if len(set)+len(unset) == 0 {
		return ""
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
