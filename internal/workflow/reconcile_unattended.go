package workflow

import (
	"context"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/git"
	"github.com/kubectl-apl/kubectl-apl/internal/helm"
	"github.com/kubectl-apl/kubectl-apl/internal/platform/rawvalues"
	"github.com/kubectl-apl/kubectl-apl/internal/platform/repofiles"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/argocd"
	"github.com/kubectl-apl/kubectl-apl/pkg/gitrepo"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// unattended implements applied.Unattended for one run of Reconcile.
type unattended struct {
	*run
	history  git.History
	helm     helm.Major
	charts   *chartCheck         // nil until a chart is needed
	versions map[string][]string // of the value files; nil until they are needed
}

// StaleCopies counts a leaf as migrate's copy if it was a raw value when the custom file was created, and every version
// of the file has had it. Later commits are unreliable: the settings change before the operator's values do, so they
// may have new raw values and old copies.
func (u *unattended) StaleCopies(ctx context.Context, id app.ID, leaves []values.Leaf) (_ []values.Leaf, err error) {
	file := layout.CustomFile(id)
	created := ""
	if u.versions == nil {
		u.versions, err = u.history.Versions(ctx, layout.ValuesDir)
		if err != nil {
			return nil, err
		}
	}
	for _, commit := range u.versions[file] {
		text, found, err := u.history.FileAt(ctx, commit, file)
		if err != nil {
			return nil, ctx.Err() // a version that cannot be read proves no copy
		}
		if !found || len(leaves) == 0 {
			break
		}
		custom, _ := values.DecodeObject(file, text) // an invalid version has no copies
		leaves = slices.DeleteFunc(leaves, func(leaf values.Leaf) bool { return !rawvalues.Has(custom, leaf) })
		created = commit
	}
	if created == "" { // the file is not committed
		return nil, nil
	}
	return rawvalues.Outdated(id, leaves, u.filesAt(ctx, created), u.repo.HeadFile), nil
}

func (u *unattended) filesAt(ctx context.Context, commit string) func(string) ([]byte, bool, error) {
	return func(path string) ([]byte, bool, error) { return u.history.FileAt(ctx, commit, path) }
}

// appFiles is the content of an app's three files. A file that is missing or invalid is empty.
type appFiles struct {
	application     *argocd.Application // nil if empty
	source          argocd.Source
	managed, custom *values.Document
}

// readApp returns an app's files as they are in the work tree, with changes applied.
func (u *unattended) readApp(id app.ID, changes []gitrepo.Change) (files appFiles) {
	read := func(path string) *values.Document {
		text, _, _ := repofiles.ReadOrFollow(u.repo, path) // the plan has read it before
		if i := slices.IndexFunc(changes, func(c gitrepo.Change) bool { return c.Path == path }); i >= 0 {
			text = changes[i].Data
		}
		if doc, err := u.helm.Parse(path, text); err == nil {
			return doc
		}
		return &values.Document{Name: path}
	}
	files.managed = read(layout.ManagedFile(id))
	files.custom = read(layout.CustomFile(id))
	application, err := argocd.New(read(layout.ApplicationFile(id)).Values)
	if err != nil {
		return files
	}
	source, err := application.ChartSource()
	if err != nil {
		return files
	}
	files.application = application
	files.source = source
	return files
}
