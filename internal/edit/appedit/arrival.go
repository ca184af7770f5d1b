package appedit

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/check/syncrisk"
	"github.com/kubectl-apl/kubectl-apl/internal/cluster"
	"github.com/kubectl-apl/kubectl-apl/internal/cluster/liveapps"
	"github.com/kubectl-apl/kubectl-apl/internal/cluster/livefields"
	"github.com/kubectl-apl/kubectl-apl/internal/git/filelog"
	"github.com/kubectl-apl/kubectl-apl/internal/git/gitrepo"
	"github.com/kubectl-apl/kubectl-apl/internal/model/managedfields"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/move"
	"github.com/kubectl-apl/kubectl-apl/internal/render/random"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// maxMissing limits the fields and objects that the end of a wait names.
const maxMissing = 3

// arrival looks whether the cluster has the fields that a pushed edit has changed.
type arrival struct {
	apps []*EditResult
	// namespace is that of Argo CD.
	namespace string

	checker *livefields.Checker
	changes map[*EditResult]*livefields.Change // A change is nil if the app cannot be rendered.
}

// look implements move.Look. It reads the cluster once, and reports which changes of the edited apps are still missing
// there, and which objects could not be read.
func (a *arrival) look(ctx context.Context, client *cluster.Client, repo *gitrepo.Repo, before move.Branch) (move.Seen, error) {
	if a.checker == nil {
		if err := a.prepare(ctx, client, repo, before); err != nil {
			return move.Seen{}, err
		}
	}
	var found lacks
	for _, edited := range a.apps {
		if err := a.lookAt(ctx, client, edited, &found); err != nil {
			return move.Seen{}, err
		}
	}
	missing := phrase.List(found.missing, maxMissing)
	if missing != "" && a.checker.LacksSettings {
		missing += "; argocd-cm may ignore that field, but you lack permission to read argocd-cm"
	}
	return move.Seen{Missing: finding.JoinAdvice("; ", finding.Prose(missing), found.next), Unconfirmed: phrase.List(found.unread, maxMissing)}, nil
}

// prepare reads Argo CD's settings and renders the apps, which only the first look has to do.
func (a *arrival) prepare(ctx context.Context, client *cluster.Client, repo *gitrepo.Repo, before move.Branch) (err error) {
	a.checker, err = livefields.NewChecker(ctx, client, a.namespace)
	if err != nil {
		return err
	}
	a.changes = map[*EditResult]*livefields.Change{}
	for _, edited := range a.apps {
		// before.Tracked is the commit that the remote had before the push.
		a.changes[edited] = edited.pushedChange(ctx, repo, before.Tracked)
	}
	return nil
}

// lacks describes what one look has not found in the cluster.
type lacks struct {
	// missing describes each field that the cluster lacks, and unread each object that could not be read.
	missing, unread []string
	// next is the advice for the first missing field.
	next finding.Advice
}

// lookAt compares the change of one edited app with the cluster. It adds the missing fields and the unreadable objects to
// found.
func (a *arrival) lookAt(ctx context.Context, client *cluster.Client, edited *EditResult, found *lacks) error {
	application, err := liveapps.Get(ctx, client, a.namespace, edited.before.applicationName())
	if err != nil {
		return err
	}
	if application == nil || a.changes[edited] == nil {
		found.unread = append(found.unread, "the objects of "+edited.App+" (they are not known)")
		return nil
	}
	result, err := a.checker.Check(ctx, application, *a.changes[edited])
	if err != nil {
		return err
	}
	for _, m := range result.Missing {
		found.missing = append(found.missing, describeMissing(m, edited.Hidden))
		found.next = cmp.Or(found.next, nextFor(m, edited.App))
	}
	for _, u := range result.Unread {
		found.unread = append(found.unread, edited.Hidden.Name(u.Object.String())+" ("+u.Reason+")")
	}
	return nil
}

// otherManagers returns the managers of a missing field that are not Argo CD's.
func otherManagers(m livefields.Missing) []string {
	return slices.DeleteFunc(slices.Clone(m.Managers), livefields.IsArgoCD)
}

// nextFor returns the advice for a field that the cluster lacks.
func nextFor(m livefields.Missing, app string) finding.Advice {
	others := otherManagers(m)
	switch {
	case slices.Contains(others, managedfields.HelmManager): // Helm has run only once.
		return "get the command that removes it with " + finding.Command("kubectl apl diff", app, "--manifests", "--server-side")
	case len(others) > 0:
		return "stop that field manager from setting the field"
	}
	return "see what a sync would do with " + finding.Command("kubectl apl diff", app, "--manifests")
}

// describeMissing says how an object in the cluster differs from the pushed one. hidden masks the secrets in the text.
func describeMissing(m livefields.Missing, hidden Hider) string {
	object := hidden.Name(m.Object.String())
	others := otherManagers(m)
	switch {
	case m.IsLeftOver:
		return object + " still exists"
	case m.Field == nil:
		return object + " does not exist"
	case len(others) > 0:
		return fmt.Sprintf("%s has a different %s, which %s manages", object, hidden.Path(m.Field), strings.Join(others, " and "))
	case len(m.Managers) > 0:
		return fmt.Sprintf("%s has a different %s, which %s manages but has not updated", object, hidden.Path(m.Field), m.Managers[0])
	}
	return fmt.Sprintf("%s lacks %s", object, hidden.Path(m.Field))
}

// pushedChange returns what the push has done to the objects of an app, or nil if that is not known. remoteBefore is the
// commit that the remote had before the push.
func (e *EditResult) pushedChange(ctx context.Context, repo *gitrepo.Repo, remoteBefore string) *livefields.Change {
	log := repo.FileLog()
	if e.After.Chart == nil || e.isForUpgrade || log == nil {
		return nil
	}
	base := commitBefore(ctx, log, remoteBefore, pathsOf(e.files.owned))
	if base == "" {
		return nil
	}
	before, errBefore := withOverridesAt(ctx, e.After, repo, base)
	after, errAfter := withOverridesAt(ctx, e.After, repo, log.Head)
	if errBefore != nil || errAfter != nil {
		return nil
	}
	return objectChange(ctx, before, after)
}

// commitBefore returns a commit that has the files as they were before the pushed change, or "" if there is none.
// remoteBefore is the commit that the remote had before the push.
func commitBefore(ctx context.Context, log *filelog.Log, remoteBefore string, files []string) string {
	isNew := func(file string) bool { return !log.SameAt(remoteBefore, log.Head, file) }
	if remoteBefore != "" && slices.ContainsFunc(files, isNew) {
		return remoteBefore
	}
	// The push may not have changed the files, as when a command is repeated. Go back to before their last change.
	last, err := log.LastChangeBelow(ctx, log.Head, files...)
	if err != nil || len(last.Parents) == 0 {
		return ""
	}
	return last.Parents[0]
}

// objectChange returns the objects that differ between two states of an app, or nil if the later one does not render.
func objectChange(ctx context.Context, before, after App) *livefields.Change {
	_, later, err := after.Release().TryApplied(ctx)
	if err != nil {
		return nil
	}
	randomFields, err := random.Fields(ctx, later.Render, later.Output)
	if err != nil {
		return nil
	}
	_, earlier, _ := before.Release().TryApplied(ctx) // If the app did not render, all its objects count as new.
	return &livefields.Change{
		// Each side is compared with the other, so that unchanged documents are left out.
		Before: syncrisk.IndexObjects(earlier.Texts, later.Texts, false),
		After:  syncrisk.IndexObjects(later.Texts, earlier.Texts, false),
		Random: randomFields,
	}
}
