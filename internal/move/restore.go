package move

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/cluster/liveapps"
	"github.com/kubectl-apl/kubectl-apl/internal/cluster/pause"
	"github.com/kubectl-apl/kubectl-apl/internal/git/gitrepo"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/helmversion"
	"github.com/kubectl-apl/kubectl-apl/internal/move/reconcile"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/inventory"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/settings"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/valuefile"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

const ruleRestoreStale = "restore-stale"

// reposInUse returns the values repos that the Application files of HEAD name, each once.
func (r *run) reposInUse(ctx context.Context) (repos []argocd.ValuesRepo, err error) {
	head, err := r.repo.Head()
	if err != nil {
		return nil, err
	}
	files, err := r.repo.HeadFiles(ctx, "env")
	if err != nil {
		return nil, err
	}
	ids, _ := inventory.AppsWithValues(files)
	for _, id := range ids {
		if file := pause.FileAt(ctx, r.repo, head.Commit, id); file != nil {
			branch := liveapps.ValuesBranch(file)
			repo := argocd.ValuesRepo{URL: branch.URL, Revision: branch.Revision}
			if repo.URL != "" && !slices.ContainsFunc(repos, func(known argocd.ValuesRepo) bool { return agrees(known, repo) }) {
				repos = append(repos, repo)
			}
		}
	}
	return repos, nil
}

// chooseValuesRepo decides where the Application files point if no root app tells. Only a restore moves them, because
// the flags also get their values from .apl.yaml, which may be out of date.
func (r *run) chooseValuesRepo(ctx context.Context, in *planInput, request ReconcileRequest) error {
	named := argocd.ValuesRepo{URL: request.Options.ValuesURL, Revision: request.Options.ValuesRevision}
	if named.URL == "" && named.Revision == "" {
		return nil
	}
	inUse, err := r.reposInUse(ctx)
	if err != nil {
		return err
	}
	in.formerRepos = slices.DeleteFunc(slices.Clone(inUse), func(repo argocd.ValuesRepo) bool { return agrees(repo, named) })
	if len(in.formerRepos) == 0 {
		return nil
	}
	wanted := filled(named, inUse[0])
	if !request.Restore {
		in.findings = append(in.findings, finding.Finding{Rule: argocd.RuleRepoDiffers, Severity: finding.Warning,
			Message: "the Application files keep their values repo, " + in.formerRepos[0].String() + ", although the flags or " + layout.ConfigFile + " name " + wanted.String(),
			Next:    "to point them there for a new cluster, add --restore"})
		return nil
	}
	if err := errors.Join(argocd.CheckRepoURL(wanted.URL), argocd.CheckRevision(wanted.Revision)); err != nil {
		return fmt.Errorf("--restore: %w", err)
	}
	in.ValuesRepo = wanted
	return nil
}

// checkRestore adds to a plan what a new cluster would get wrong. An app that would get its old settings is an error.
// It returns the commands that answer the errors about overrides.
func (r *run) checkRestore(ctx context.Context, in planInput, plan *reconcile.Plan, review *reviewer) (answers []finding.Advice, err error) {
	changes := plan.Changes()
	for i := range plan.Apps {
		a := &plan.Apps[i]
		id, _ := app.Parse(a.App) // A plan has only valid IDs.
		_, hasFile, _ := r.repo.HeadFile(layout.ApplicationFile(id))
		staysBehind := slices.ContainsFunc(a.Findings, func(f finding.Finding) bool { return f.Rule == argocd.RuleRepoDiffers })
		isSkipped := a.Action == reconcile.Skipped && hasFile
		_, isExcluded := r.config.Excluded(id)
		isHarmless := isSkipped && isExcluded && !r.replacesNewValues(in, plan, id, review.helm)
		switch {
		case isSkipped && !isHarmless, staysBehind:
			plan.Findings = append(plan.Findings, finding.Finding{Rule: ruleRestoreStale, Severity: finding.Error, App: a.App,
				File: layout.ApplicationFile(id), Message: "the new cluster would get this app as it was: " + a.Reason,
				Next: "remove that cause, or delete the file so that the app is installed inline, without its overrides"})
		case a.Action == reconcile.Same, a.Action == reconcile.Update, a.Action == reconcile.Add:
			answers = append(answers, r.checkOldOverrides(ctx, a, changes, review.helm)...)
			for _, f := range review.fixedAtCreation(ctx, id, changes) {
				f.App = a.App
				a.Findings = append(a.Findings, f)
			}
		}
	}
	others, err := r.filesWithFormerRepo(ctx, in, changes)
	plan.Findings = append(plan.Findings, others...)
	return answers, errors.Join(err, ctx.Err())
}

// replacesNewValues reports whether an app's committed managed file may replace other values of the new cluster. It does not if the
// platform computes the same values, or has dropped the app.
func (r *run) replacesNewValues(in planInput, plan *reconcile.Plan, id app.ID, helm helmversion.Major) bool {
	text, name, err := in.Managed.Read(id)
	if errors.Is(err, fs.ErrNotExist) {
		return !settings.HasDropped(plan.Version, id)
	}
	if err != nil {
		return true
	}
	computed, err := helm.Parse(name, text)
	if err != nil {
		return true
	}
	text, found, err := r.repo.HeadFile(layout.ManagedFile(id))
	if err != nil || !found {
		return true
	}
	committed, err := helm.Parse(layout.ManagedFile(id), text)
	return err != nil || !values.Equal(valuefile.Computed(committed), computed.Values)
}

// filesWithFormerRepo warns of each file that still has the old URL of the values repo after the changes.
func (r *run) filesWithFormerRepo(ctx context.Context, in planInput, changes []gitrepo.Change) (found []finding.Finding, err error) {
	formerRepos := slices.DeleteFunc(slices.Clone(in.formerRepos), func(repo argocd.ValuesRepo) bool { return argocd.SameRepo(repo.URL, in.ValuesRepo.URL) })
	if len(formerRepos) == 0 {
		return nil, nil
	}
	files, err := WorkTree{r.repo}.YAMLFiles(ctx, "env")
	if err != nil {
		return nil, err
	}
	for _, file := range append(files, layout.ConfigFile) {
		text, _, _ := readFile(r.repo.ReadFile).after(changes)(file) // A file that cannot be read names no repo.
		for _, repo := range formerRepos {
			if before, _, has := bytes.Cut(text, []byte(repo.URL)); has {
				found = append(found, finding.Finding{Rule: ruleRestoreStale, Severity: finding.Warning, File: file, Line: 1 + bytes.Count(before, []byte("\n")),
					Message: "the file still names the old values repo", Next: "change it to the new URL, and commit"})
				break
			}
		}
	}
	return found, nil
}
