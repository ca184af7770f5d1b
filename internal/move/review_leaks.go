package move

import (
	"context"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/check/cause"
	"github.com/kubectl-apl/kubectl-apl/internal/model/secret"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/inventory"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/scan"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/secretvalues"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// judgeLeaks returns an error for each value that a change brings into git, and that only a render shows to be a secret.
func (r *reviewer) judgeLeaks(ctx context.Context, c change, after cause.App) (reviewed, error) {
	if r.inGit == nil {
		r.inGit = r.tokensInHead(ctx)
	}
	files := inventory.App{ID: c.id, Managed: c.after.managed, Custom: c.after.custom}
	inGit := secretvalues.InTrees(c.before.managed.Values, c.before.custom.Values).Or(r.inGit)
	leaks := secretvalues.MayLeak(secret.New(), files, inGit).Confirm(ctx, files, after.Input)
	inManaged, inCustom := secretvalues.Places(leaks.Managed), secretvalues.Places(leaks.Custom)
	found := slices.Concat(r.rules.Rendered(c.id, files.Managed, inManaged), r.rules.Rendered(c.id, files.Custom, inCustom))
	if slices.Contains(r.acceptedSecrets, c.id) {
		return reviewed{brought: found}, nil
	}
	guard := scan.Guard{Config: r.config, History: r.repo}
	changed, err := guard.CheckRendered(ctx, scan.Update{App: c.id, File: files.Managed.Name}, inManaged)
	for i := range changed {
		changed[i].Next = scan.AdviceForExcepted(c.id)
	}
	if len(changed) > 0 { // The notes that the values are accepted do not hold.
		found = slices.DeleteFunc(found, func(f finding.Finding) bool { return f.Severity == finding.Info })
	}
	return reviewed{brought: slices.Concat(changed, found)}, err
}

// tokensInHead tells which generated-looking texts the committed files below env have, such as the platform's settings.
func (r *run) tokensInHead(ctx context.Context) secretvalues.InGit {
	return secretvalues.InTexts(func() (texts []string) {
		files, _ := r.repo.HeadFiles(ctx, "env") // What cannot be read counts as not in git.
		for _, file := range files {
			text, _, _ := r.repo.HeadFile(file)
			texts = append(texts, string(text))
		}
		return texts
	})
}
