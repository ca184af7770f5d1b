package appedit

import (
	"context"
	"errors"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/check/syncrisk"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/internal/move"
	"github.com/kubectl-apl/kubectl-apl/internal/preview"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/result"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/source"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
)

// previewBase returns the upstream branch if --push would publish earlier commits too, so that the preview covers them.
// Otherwise it returns "". It fails if the checks have read uncommitted changes, which the push would leave out.
func (e *Edits) previewBase(ctx context.Context, repo Repo, write move.Write) (string, error) {
	if !write.Push {
		return "", nil
	}
	clone, err := repo.Deps.Repo()
	if err != nil {
		return "", err
	}
	branch, err := move.ReadBranch(ctx, clone)
	if err != nil {
		return "", err
	}
	hasEarlierCommits := branch.Ahead > 0
	if err := e.checkCommitted(ctx, repo, move.WorkTree{Repo: clone}, hasEarlierCommits); err != nil {
		return "", err
	}
	if !hasEarlierCommits {
		return "", nil
	}
	repo.Deps.Warn("the push also publishes %s of this branch; the diff covers the whole push", finding.Count(branch.Ahead, "earlier commit"))
	return branch.TrackingRef(), nil
}

// checkCommitted returns an error if a file that the checks have read has uncommitted changes. It looks at the files of the
// edited apps, or of all apps if allApps is set, and at .apl.yaml if that file lists accepted secrets. It skips the files
// that the edit writes, because Override checks those.
func (e *Edits) checkCommitted(ctx context.Context, repo Repo, tree move.WorkTree, allApps bool) error {
	var files []string
	for _, edited := range e.Apps {
		files = append(files, edited.files.onlyRead()...)
	}
	files = append(files, e.Uncommitted()...)
	if allApps {
		var err error
		files, err = repo.uncommittedOfAll(ctx, tree)
		if err != nil {
			return err
		}
	}
	files = slices.DeleteFunc(files, e.Writes)
	settings, err := move.ReadConfig(tree.Repo)
	if err != nil {
		return err
	}
	if len(settings.Secrets) > 0 {
		files = append(files, layout.ConfigFile)
	}
	return tree.CheckCommitted(files)
}

// CheckUnmodified returns an error if the edit is going to be committed, and a file in HEAD that its apps are made from has
// uncommitted changes. Like checkCommitted, it skips the files that the edit writes.
func (e *Edits) CheckUnmodified(repo Repo) error {
	if repo.Head == nil {
		return nil
	}
	isSkipped := func(file string) bool {
		_, isInHead, _ := repo.Head.HeadFile(file) // The commit reports an error.
		return !isInHead || e.Writes(file)
	}
	return move.WorkTree{Repo: repo.Head}.CheckCommitted(slices.DeleteFunc(e.Uncommitted(), isSkipped))
}

// Writes reports whether the edit changes a file.
func (e *Edits) Writes(file string) bool {
	return slices.ContainsFunc(e.Apps, func(edited *EditResult) bool { return slices.Contains(pathsOf(edited.files.written()), file) })
}

// Uncommitted returns the files that the edited apps are made from, and that may have uncommitted changes.
func (e *Edits) Uncommitted() (files []string) {
	for _, edited := range e.Apps {
		files = append(files, e.source.uncommitted(edited.before)...)
	}
	return files
}

// effect previews what the edited files change in the rendered objects. If no preview is possible, it returns a report that
// lists one edited app as not compared, with the reason.
func (e *Edits) effect(ctx context.Context, repo Repo, request EditRequest, base string) (*result.Report, error) {
	for _, edited := range e.Apps {
		if edited.before.Chart == nil && !edited.before.hasOnlyFiles() {
			err := finding.WithNext(errors.New("its chart was not loaded"), "pass --charts DIR, or --fetch")
			return edited.notCompared(result.CauseUnavailable, err), nil
		}
	}
	report, err := e.compare(ctx, repo, request, base)
	if err != nil {
		report = e.Apps[0].notCompared(result.CauseOther, err)
		report.Apps[0].Rendering = result.FailsAlike
		report.Apps[0].Unproven = pathsOf(e.Apps[0].files.all())
		return report, ctx.Err()
	}
	requireSignature(repo, request.Write, report)
	return report, nil
}

// requireSignature settles the preview's notes that a project takes only signed commits. They go if git signs the commit of the edit.
// Otherwise a push would stop the project's apps, so they become warnings.
func requireSignature(repo Repo, write move.Write, report *result.Report) {
	isAboutSignature := func(f finding.Finding) bool { return f.Rule == syncrisk.RuleUnsigned }
	for i, a := range report.Apps {
		at := slices.IndexFunc(a.Findings, isAboutSignature)
		if at < 0 {
			continue
		}
		switch clone, err := repo.Deps.Repo(); {
		case err == nil && clone.SignsCommits():
			report.Apps[i].Findings = slices.Delete(a.Findings, at, at+1)
		case write.Push:
			a.Findings[at].Severity = finding.Warning
		}
	}
}

// notCompared returns the effect of an edit that cannot be previewed.
func (e *EditResult) notCompared(cause result.Cause, err error) *result.Report {
	return result.Unknown(result.App{Name: e.App, File: e.files.application}, cause, err)
}

// compare previews the edit for all apps, because another app can read the same file.
func (e *Edits) compare(ctx context.Context, repo Repo, request EditRequest, base string) (*result.Report, error) {
	before, after := map[string][]byte{}, map[string][]byte{}
	for _, edited := range e.Apps {
		for _, f := range edited.files.all() {
			if f.differs() || f.path == edited.files.editable().path {
				before[f.path] = f.before
				after[f.path] = f.after
			}
		}
	}
	options, known := repo.preview(ctx, repo, e.Apps, base != "")
	known.Manifests = request.Manifests
	known.KeysChecked = true
	if base != "" { // The edit has searched only its own values for secrets.
		known.SecretChecks = e.Apps[0].After.Checks
	}
	options.Base = base
	options.MergeBase = base != ""
	sides, err := source.OpenEdit(ctx, options, before, after)
	if err != nil {
		return nil, err
	}
	defer sides.Close()
	return e.show(ctx, repo, request, sides, options, known)
}

// show previews the sides of an edit, which were opened with some options. Before a push, it keeps what it has shown, so that a
// rebased commit can be compared with it.
func (e *Edits) show(ctx context.Context, repo Repo, request EditRequest, sides *source.Repo, options source.Options, known preview.Request) (*result.Report, error) {
	known.Registries = request.Write.Registries
	report, err := touchedApps(ctx, sides, known)
	if err != nil {
		return nil, err
	}
	if request.Write.Push {
		known.Workers = nil // The repo may be closed before the push.
		e.Override.shown = newShownEffect(report, options, known)
		e.Override.shown.repo = repo
		e.Override.shown.asked = request.Asked
	}
	return report, nil
}

// touchedApps previews a change, and leaves out the apps that it does not concern.
func touchedApps(ctx context.Context, sides *source.Repo, request preview.Request) (*result.Report, error) {
	report, err := preview.Run(ctx, sides, request)
	if err != nil {
		return nil, err
	}
	report.Apps = slices.DeleteFunc(report.Apps, func(a result.App) bool { return !a.MayBeAffected() })
	return report, nil
}

// OwnEffect splits the Effect. The report has the edited apps and the readers of their files, and decides the first line and
// the question before a push. The rest has what is only assumed of their owners, and the other apps that could not be rendered.
// The report is nil if the Effect is.
func (e *Edits) OwnEffect() (own *result.Report, rest []result.App) {
	if e.Effect == nil {
		return nil, nil
	}
	own = new(*e.Effect)
	own.Apps = nil
	for _, a := range e.Effect.Apps {
		if a.Reach == result.MayBeReached {
			rest = append(rest, a)
			continue
		}
		hadObjects := len(a.Objects) > 0
		a.Objects = slices.DeleteFunc(slices.Clone(a.Objects), e.holdsInlineValues)
		onlyPassesOn := hadObjects && len(a.Objects)+len(a.Risks)+len(a.Findings)+len(a.Settings) == 0
		if onlyPassesOn {
			continue
		}
		if a.OfOwners != nil {
			rest = append(rest, result.App{Name: a.Name, Assumptions: a.OfOwners})
			isOwn := func(one result.Assumption) bool { return !slices.Contains(a.OfOwners, one) }
			a.Assumptions = slices.Concat(group.Where(a.Assumptions, isOwn)) // It has to be nil if it is empty.
		}
		own.Apps = append(own.Apps, a)
	}
	return own, rest
}

// holdsInlineValues reports whether a changed object is the Application of an edited app, whose own entry shows the change.
func (e *Edits) holdsInlineValues(o result.Object) bool {
	return e.isEditedApplication(o) && len(o.Risks) == 0
}

// isEditedApplication reports whether a changed object is the Application of an edited app, or the ApplicationSet that generates it.
func (e *Edits) isEditedApplication(o result.Object) bool {
	isEdited := func(edited *EditResult) bool {
		if edited.before.Argo == nil {
			return false
		}
		pair := edited.before.Argo.Pair
		if o.Kind == argocd.Kind {
			return pair.After.Name == o.Name
		}
		return pair.HasSetAsOwner() && pair.Owner.After.Tree["kind"] == o.Kind && pair.Owner.After.Name == o.Name
	}
	return o.Change == manifest.Changed && slices.ContainsFunc(e.Apps, isEdited)
}
