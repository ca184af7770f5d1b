package appedit

import (
	"context"
	"fmt"
	"maps"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/source"
)

// This file evaluates a command again on another commit. Its patterns can match other apps and containers there, and its test
// operations can fail.

// Asked returns what a command asks of a repository: a text to compare for each app or object that is to change, by its name.
// The names have no secret.
type Asked func(ctx context.Context, repo Repo) (map[string]string, error)

// AskedOfApps returns the Asked of a command that makes the same edit in each app with Helm values that some names mean.
func AskedOfApps(names []string) Asked {
	return func(_ context.Context, repo Repo) (map[string]string, error) {
		apps, err := repo.ChartsOf(names)
		asked := map[string]string{}
		for _, name := range apps {
			asked[name] = name
		}
		return asked, err
	}
}

// askedIn evaluates a command on the files of a commit.
func (r Repo) askedIn(ctx context.Context, commit string, asked Asked) (map[string]string, error) {
	past, err := r.at(ctx, r.Whole().previewOptions(r), commit)
	if err != nil {
		return nil, err
	}
	defer past.CloseApps()
	return asked(ctx, past)
}

// at returns the repo with the files of a commit. The caller must call CloseApps.
func (r Repo) at(ctx context.Context, options source.Options, commit string) (Repo, error) {
	sides, err := source.OpenRebased(ctx, options, commit, commit)
	if err != nil {
		return Repo{}, err
	}
	past := r.Whole()
	past.Tree = r.Tree.WithFiles(sides.Work.Tree)
	past.Head = nil
	past.Deps.Warn = func(string, ...any) {} // The first evaluation has printed the warnings.
	past.Source, err = past.reopen(ctx, past, sides)
	if err != nil {
		return Repo{}, err
	}
	narrowed, err := past.Only(r.narrowedTo)
	if err != nil {
		past.CloseApps()
	}
	return narrowed, err
}

// whyOtherRequest says how a command differs on a later commit from what it was on the commit for which its edit was made. It
// returns "" if it does not differ, or if the command has no Asked.
func (r Repo) whyOtherRequest(ctx context.Context, asked Asked, madeFor, later string) (string, error) {
	if asked == nil {
		return "", nil
	}
	before, err := r.askedIn(ctx, madeFor, asked)
	if err != nil {
		return "", fmt.Errorf("evaluate the command again: %w", err)
	}
	after, err := r.askedIn(ctx, later, asked)
	if err != nil {
		return fmt.Sprintf("the command fails (%v)", err), ctx.Err()
	}
	if names := namesThatDiffer(before, after); names != "" {
		return "the command would now make a different change to " + names, nil
	}
	return "", nil
}

// namesThatDiffer lists the first few keys that have another text in two maps, or returns "".
func namesThatDiffer(before, after map[string]string) string {
	const few = 3
	differing := maps.Clone(after)
	maps.Copy(differing, before)
	maps.DeleteFunc(differing, func(name, _ string) bool { return before[name] == after[name] })
	if len(differing) == 0 {
		return ""
	}
	return phrase.List(slices.Sorted(maps.Keys(differing)), few)
}
