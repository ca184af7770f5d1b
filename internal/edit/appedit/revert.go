package appedit

import (
	"bytes"
	"context"
	"fmt"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/check"
	"github.com/kubectl-apl/kubectl-apl/internal/check/cause"
	"github.com/kubectl-apl/kubectl-apl/internal/check/filesecrets"
	"github.com/kubectl-apl/kubectl-apl/internal/edit/argoapps"
	"github.com/kubectl-apl/kubectl-apl/internal/git/gitrepo"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/internal/model/secret"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/source"
	"github.com/kubectl-apl/kubectl-apl/internal/search/valuesedit"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/origin"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/yamltext"
)

// This file makes the reverted files of an undo a part of an edit, so that they are checked and written like any other.

// Revert holds the files that an undo gives their earlier lines.
type Revert struct {
	// Commit is HEAD with the reverted Files. Both are empty if no file changes.
	Commit string
	Files  []string
	// Apps holds the apps in which a commit is taken back. The work tree need not have them.
	Apps []string
	// KeepsOthers is true if no other app may change. Edits.SharedFiles then names the files that change one.
	KeepsOthers bool

	// needsEdits is true if the revert is never made without the edits of a search.
	needsEdits bool
}

// RevertedFile is a file that `undo` reverts. Its lines are not shown, because they might contain secrets.
//
// No key tells which of the lines are secret.
type RevertedFile struct {
	// File is the path of the file.
	File string `json:"file"`
	// Change is one of `added`, `removed` and `changed`.
	Change manifest.Change `json:"change"`
}

// AfterRevert returns the repo as it is after a revert, in which a search can find further edits. It also returns the revert to
// make together with those edits. The caller must call CloseApps.
func (r Repo) AfterRevert(ctx context.Context, revert Revert) (Repo, *Revert, error) {
	options := r.previewOptions(r)
	options.Base = source.Head
	reverted, err := r.at(ctx, options, revert.Commit)
	reverted.Head = r.Head
	reverted.Deps = r.Deps
	revert.needsEdits = true
	return reverted, &revert, err
}

// revertedApps returns a result for each app of a revert. The first result has all files.
func (r Repo) revertedApps(ctx context.Context, request EditRequest) (results []*EditResult, _ error) {
	revert := request.Revert
	if request.Write.Wait {
		return nil, fmt.Errorf("--wait is for the platform's own apps, and %s is an add-on; follow the sync with argocd app wait", revert.Apps[0])
	}
	settings, err := r.Tree.Config()
	if err != nil {
		return nil, err
	}
	settings.Helm = r.Helm
	rules := NewRules(settings, r.Schemas, &cause.Repo{Cluster: r.Cluster})
	for _, name := range revert.Apps {
		after := App{Name: name, Cluster: r.Cluster, Rules: rules} // Only the edit of a search loads the app as it is going to be.
		a := after
		a.Argo = r.argoAppNamed(name)
		report := &origin.Report{APIVersion: finding.APIVersion, Kind: origin.Kind, App: name, Values: []origin.Leaf{}, Change: &origin.Change{Lines: []origin.Line{}}}
		inputs := append([]string{}, revert.Files...)
		if a.Argo != nil {
			inputs = append(inputs, a.Argo.Inputs()...)
		}
		results = append(results, &EditResult{
			Report: report, Changes: len(revert.Files) > 0, After: after, Hidden: Hider{detector: a.Detector},
			Reverted: []RevertedFile{}, before: a, files: appFiles{inputs: inputs}, isRevert: true,
		})
	}
	if len(revert.Files) == 0 {
		return results, nil
	}
	clone, err := r.Deps.Repo()
	if err != nil {
		return nil, err
	}
	if err := results[0].readReverted(ctx, clone, revert); err != nil {
		return nil, err
	}
	return results, results[0].refuseReturningSecret(ctx, clone, revert.Commit)
}

// argoAppNamed returns the first source of the Application that has exactly a name, or nil.
func (r Repo) argoAppNamed(name string) *argoapps.App {
	refs, _ := r.Whole().Named(name, "") // The undone commit can have removed the app.
	for _, ref := range refs {
		if ref.Application == name {
			return ref.argo
		}
	}
	return nil
}

// readReverted gives the result the texts of the reverted files.
func (e *EditResult) readReverted(ctx context.Context, clone *gitrepo.Repo, revert *Revert) error {
	for _, path := range revert.Files {
		before, existed, err := clone.HeadFile(path)
		if err != nil {
			return fmt.Errorf("read %s: %w", path, err)
		}
		after, exists, err := clone.FileAt(ctx, revert.Commit, path)
		if err != nil {
			return fmt.Errorf("read the earlier %s: %w", path, err)
		}
		onDisk, _, _ := clone.ReadFile(path) // The write reports the error.
		f := file{path: path, before: before, after: withLineEndingsOf(onDisk, before, after), isReverted: true}
		change := manifest.Changed
		switch {
		case !exists:
			change = manifest.Removed
			f.after = nil
		case !existed:
			change = manifest.Added
		}
		e.files.owned = append(e.files.owned, f)
		e.Reverted = append(e.Reverted, RevertedFile{File: path, Change: change})
	}
	e.Change.File = revert.Files[0]
	e.clauses = []valuesedit.Clause{{Verb: "revert", Keys: revert.Files}}
	return nil
}

// withLineEndingsOf returns a new text of a file with CRLF if git has checked the file out that way. The result is never nil.
func withLineEndingsOf(onDisk, inGit, text []byte) []byte {
	isConverted := !slices.Equal(onDisk, inGit) && slices.Equal(yamltext.LF(onDisk), inGit)
	if isConverted {
		text = bytes.ReplaceAll(yamltext.LF(text), []byte("\n"), []byte("\r\n"))
	}
	return append([]byte{}, text...)
}

// refuseReturningSecret refuses a revert that would commit a secret again, by the scan that a push has for each commit.
func (e *EditResult) refuseReturningSecret(ctx context.Context, clone *gitrepo.Repo, commit string) error {
	head, err := clone.Head()
	if err != nil {
		return err
	}
	leak, err := filesecrets.FirstIn(ctx, clone, []gitrepo.Outgoing{{ID: commit, Parents: []string{head.Commit}}})
	if err != nil || leak == nil {
		return err
	}
	e.add([]finding.Finding{{
		Rule: check.RuleSecret, Severity: finding.Error, App: e.App,
		Message: secret.NameRule("the revert would commit a plaintext secret again ("+leak.Place+")", leak.Rule),
		Next:    "revert the other changes by hand, or add an exception for the value under secrets in .apl.yaml",
	}})
	return nil
}

// Readers says who reads a file.
type Readers int

// The values of Readers.
const (
	// ReadByNamedApps means that only some named apps read the file, or apps that these deploy.
	ReadByNamedApps Readers = iota
	// ReadByUnknownApps means that only a render shows which apps a line concerns, as in a parent chart, or
	// if a reader is only assumed.
	ReadByUnknownApps
	// ReadByOtherApps means that another app renders the file.
	ReadByOtherApps
)

// ReadersAmong says whether a file is read only by some named apps.
func (r Repo) ReadersAmong(file string, apps []string) Readers {
	isNamed := func(name string) bool { return slices.Contains(apps, name) }
	all := r.Whole().Readers(file)
	if len(all) == 0 {
		return ReadByUnknownApps
	}
	readers := ReadByNamedApps
	for _, reader := range all {
		switch a := reader.argo; {
		case isNamed(a.Pair.Name()), slices.ContainsFunc(a.OwnerNames(), isNamed):
		case a.IsAssumed(), a.Pair.IsSet(), len(a.Pair.After.Children) > 0:
			readers = ReadByUnknownApps
		default:
			return ReadByOtherApps
		}
	}
	return readers
}
