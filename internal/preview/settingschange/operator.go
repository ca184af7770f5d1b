// Package settingschange works out what apl-operator does with a change to a values repo's settings. From the settings alone
// it finds the releases that the operator deletes. With the platform's helmfile it also computes, for both sides, the
// files and Applications that the operator's values lead to. It follows src/cmd/apply-as-apps.ts of linode/apl-core.
package settingschange

import (
	"context"
	"errors"
	"io/fs"
	"maps"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/release"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
)

// Core is a clone of apl-core. The package source implements it.
type Core interface {
	// Files returns the files of a revision. With tagOnly, it refuses any revision but a tag.
	Files(ctx context.Context, revision string, tagOnly bool) (fs.FS, error)
	// APIServer returns the addresses of the cluster's API server, or zero.
	APIServer() release.APIServer
	// Helmfile runs helmfile on such files, with an ENV_DIR that holds envFiles.
	Helmfile(ctx context.Context, core fs.FS, envFiles map[string][]byte) (*release.Registry, release.Managed, error)
}

// Change is the two sides of a repo. Only the base is trusted.
type Change struct {
	Base, Work fs.FS
	// Paths lists the files that differ.
	Paths []string
}

// Result is what the operator does with a change. It is empty for a repo that is no values repo.
type Result struct {
	Base, Work Side
	Deleted    []Deletion
	// NotCompared lists the files whose effect is unknown, whether or not an app reads them too.
	NotCompared []File
	// Explained lists the changed files whose effect is in the other fields, or that have none.
	Explained []string
	// Unloaded lists changed files that lie among the settings, but that the operator does not load. Their effect is
	// unknown unless an app reads them.
	Unloaded []File
	Notes    []string
	// Migrates is true if the change makes the operator migrate the settings, so that it can compute other values.
	Migrates bool
	// ValuesRepoURL is the URL by which the computed values name this repo.
	ValuesRepoURL string

	edits    []edit
	computed map[string]valuePair // by the name of the Application
}

// Side holds what helmfile computed for one side.
type Side struct {
	// Files replace those of git: value files, and Application files with another chart.
	Files map[string][]byte
	// Applications are those of the releases that are not in git, with their values inline.
	Applications []*argocd.Application
}

// Deletion is a release whose Application the operator deletes, with all its resources.
type Deletion struct {
	ID app.ID
	// Why names the setting, as in "apps.harbor.enabled is off". File and Line are its place, if that is known.
	Why  string
	File string
	Line int
	// Condition is set if the settings alone do not decide.
	Condition string
}

// File is a file whose effect is unknown.
type File struct{ Path, Reason string }

// refusal is the reason why helmfile gives no result for a change. Unlike other errors, it is part of the report.
type refusal string

func (r refusal) Error() string { return string(r) }

const needsHelmfile = "apl-operator generates Helm values from this file; to preview them, pass --helmfile with a clone of apl-core"

// Follow returns what the operator does with a change. core is nil without --helmfile. An error means that this machine
// lacks something, such as helmfile or a tag.
func Follow(ctx context.Context, change Change, core Core) (*Result, error) {
	r := &Result{}
	if !isValuesRepo(change.Base) && !isValuesRepo(change.Work) {
		return r, nil
	}
	base := readSettings(change.Base)
	work := readSettings(change.Work)
	edited := r.classify(change, base, work)
	if len(edited)+len(r.Unloaded)+len(r.NotCompared) == 0 {
		return r, nil
	}
	base.readApplications()
	work.readApplications()
	r.edits = findEdits(base, work)
	r.Deleted = disabledReleases(base, work)
	reason := needsHelmfile
	if core != nil {
		err := r.compute(ctx, core, base, work)
		refused, isRefusal := errors.AsType[refusal](err)
		if err != nil && !isRefusal {
			return nil, err
		}
		reason = string(refused)
	}
	if reason == "" {
		r.Explained = append(r.Explained, edited...)
		return r, nil
	}
	for _, file := range edited {
		r.NotCompared = append(r.NotCompared, File{Path: file, Reason: reason})
	}
	for i, file := range r.Unloaded {
		if isTeamFile(file.Path) {
			r.Unloaded[i].Reason = reason
		}
	}
	return r, nil
}

// sortedIDs returns the keys of a map of releases, sorted.
func sortedIDs[V any](releases map[app.ID]V) []app.ID {
	return slices.SortedFunc(maps.Keys(releases), app.Compare)
}
