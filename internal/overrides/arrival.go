package overrides

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/argo/liveapps"
	"github.com/kubectl-apl/kubectl-apl/internal/argo/livefields"
	"github.com/kubectl-apl/kubectl-apl/internal/assess"
	"github.com/kubectl-apl/kubectl-apl/internal/helm/random"
	"github.com/kubectl-apl/kubectl-apl/internal/helm/valuesinput"
	"github.com/kubectl-apl/kubectl-apl/internal/overrides/state"
	"github.com/kubectl-apl/kubectl-apl/internal/platform"
	"github.com/kubectl-apl/kubectl-apl/internal/text/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/workflow"
	"github.com/kubectl-apl/kubectl-apl/pkg/cluster"
	"github.com/kubectl-apl/kubectl-apl/pkg/gitrepo"
	"github.com/kubectl-apl/kubectl-apl/pkg/inventory"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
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

// look implements workflow.Look.
func (a *arrival) look(ctx context.Context, client *cluster.Client, repo *gitrepo.Repo, before workflow.Branch) (seen workflow.Seen, err error) {
	if a.checker == nil {
		a.checker, err = livefields.NewChecker(ctx, client, a.namespace)
		if err != nil {
			return seen, err
		}
		a.changes = map[*EditResult]*livefields.Change{}
		for _, edited := range a.apps {
			a.changes[edited] = edited.pushedChange(ctx, repo, before.Tracked)
		}
	}
	var missing, unread []string
	var next string
	for _, edited := range a.apps {
		application, err := liveapps.Get(ctx, client, a.namespace, edited.files.App.Name())
		if err != nil {
			return seen, err
		}
		if application == nil || a.changes[edited] == nil {
			unread = append(unread, "the objects of "+edited.App+" (they are not known)")
			continue
		}
		result, err := a.checker.Check(ctx, application, *a.changes[edited])
		if err != nil {
			return seen, err
		}
		for _, m := range result.Missing {
			missing = append(missing, edited.of.describeMissing(m))
			next = cmp.Or(next, nextFor(m, edited.App))
		}
		for _, u := range result.Unread {
			unread = append(unread, edited.of.hidden.Hide(u.Object.String())+" ("+u.Reason+")")
		}
	}
	seen = workflow.Seen{Missing: phrase.List(missing, maxMissing), Unconfirmed: phrase.List(unread, maxMissing)}
	if seen.Missing != "" && a.checker.LacksSettings {
		seen.Missing += "; argocd-cm may ignore that, but you may not get it"
	}
	seen.Missing = phrase.Join("; ", seen.Missing, next)
	return seen, nil
}

// otherManagers returns the managers of a missing field that are not Argo CD's.
func otherManagers(m livefields.Missing) []string {
	return slices.DeleteFunc(slices.Clone(m.Managers), livefields.IsArgoCD)
}

func nextFor(m livefields.Missing, app string) string {
	if len(otherManagers(m)) > 0 {
		return "make that manager leave the field alone"
	}
	return "see what a sync would do with kubectl apl diff " + app + " --manifests"
}

func (s *AppValues) describeMissing(m livefields.Missing) string {
	object := s.hidden.Hide(m.Object.String())
	others := otherManagers(m)
	switch {
	case m.IsLeftOver:
		return object + " still exists"
	case m.Field == nil:
		return object + " does not exist"
	case len(others) > 0:
		return fmt.Sprintf("%s has another %s, which %s manages", object, s.shownPath(m.Field), strings.Join(others, " and "))
	case len(m.Managers) > 0:
		return fmt.Sprintf("%s has another %s, which %s manages and has not applied", object, s.shownPath(m.Field), m.Managers[0])
	}
	return fmt.Sprintf("%s lacks %s", object, s.shownPath(m.Field))
}

// pushedChange returns what the push has done to the objects of an app, or nil if that is not known. The remote had the given
// commit before. If that had these overrides already, as for a repeated command, their last change counts.
func (a *EditResult) pushedChange(ctx context.Context, repo *gitrepo.Repo, remote string) *livefields.Change {
	s, id := a.of, a.files.App
	log := repo.FileLog()
	if s.chart == nil || a.isForUpgrade || log == nil {
		return nil
	}
	files := []string{layout.CustomFile(id), platform.OverridesFile(id)}
	isNew := func(file string) bool { return !log.SameAt(remote, log.Head, file) }
	base := remote
	if remote == "" || !slices.ContainsFunc(files, isNew) {
		last, err := log.LastChangeBelow(ctx, log.Head, files...)
		if err != nil || len(last.Parents) == 0 {
			return nil
		}
		base = last.Parents[0]
	}
	before, errBefore := a.withOverridesOf(ctx, repo, base)
	after, errAfter := a.withOverridesOf(ctx, repo, log.Head)
	if errBefore != nil || errAfter != nil {
		return nil
	}
	_, later, err := s.release(after).TryApplied(ctx)
	if err != nil {
		return nil
	}
	noise, err := random.Fields(ctx, later.Render, later.Output)
	if err != nil {
		return nil
	}
	_, earlier, _ := s.release(before).TryApplied(ctx) // If the app did not render, all its objects count as new.
	return &livefields.Change{
		Before: assess.IndexObjects(earlier.Texts, later.Texts, false), After: assess.IndexObjects(later.Texts, earlier.Texts, false), Random: noise,
	}
}

// withOverridesOf returns the app with today's managed values, and the overrides and removals of a commit.
func (a *EditResult) withOverridesOf(ctx context.Context, repo *gitrepo.Repo, commit string) (inventory.App, error) {
	id, parser := a.files.App, valuesinput.For(a.of.request.Helm)
	read := func(file string) ([]byte, error) {
		text, _, err := repo.FileAt(ctx, commit, file)
		return text, err
	}
	versioned := a.of.App
	custom, err := read(layout.CustomFile(id))
	if err != nil {
		return versioned, err
	}
	versioned.Custom, err = parser.Skim(layout.CustomFile(id), custom)
	if err != nil {
		return versioned, err
	}
	choices, err := state.Read(id, read)
	if err != nil {
		return versioned, err
	}
	body, err := choices.ManagedBody(a.files.Managed.After)
	if err != nil {
		return versioned, err
	}
	versioned.Managed, err = parser.Skim(layout.ManagedFile(id), body)
	return versioned, err
}
