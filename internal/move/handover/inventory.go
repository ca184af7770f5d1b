package handover

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/git/gitrepo"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/artifact"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/inventory"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
)

// filesInGit indexes the manifests in HEAD of the values repo.
type filesInGit struct {
	byRef map[argocd.ObjectRef][]file
	// broken holds a folder's first invalid file, keyed by Application. Argo CD syncs nothing from such a folder.
	broken map[string]string
	// unpushed holds the paths that differ between HEAD and the upstream branch.
	unpushed map[string]bool
	upstream gitrepo.Upstream
}

type file struct {
	path string
	// adopter is the Application that syncs the file's folder.
	adopter string
}

var errBehindUpstream = errors.New("the upstream has files missing from HEAD")

// readInventory reads all manifests in HEAD and compares them with the upstream branch.
func readInventory(ctx context.Context, repo Repo) (*filesInGit, error) {
	v := &filesInGit{byRef: map[argocd.ObjectRef][]file{}, broken: map[string]string{}, unpushed: map[string]bool{}}
	paths, err := repo.HeadFiles(ctx, layout.ManifestsDir)
	if err != nil {
		return nil, err
	}
	for _, p := range paths {
		if err := ctx.Err(); err != nil {
			return nil, fmt.Errorf("read %s: %w", layout.ManifestsDir, err)
		}
		if err := v.read(repo, p); err != nil {
			return nil, err
		}
	}
	unpushed, to, err := repo.Unpushed(ctx, layout.ManifestsDir)
	if err != nil {
		return nil, fmt.Errorf("check whether %s is pushed: %w", layout.ManifestsDir, err)
	}
	var theirs []string
	for _, p := range unpushed {
		if v.unpushed[p] = true; !slices.Contains(paths, p) {
			theirs = append(theirs, p)
		}
	}
	if len(theirs) > 0 {
		return nil, fmt.Errorf("%w: %s; pull from %s, or push their removal", errBehindUpstream, shortList(theirs), to)
	}
	v.upstream = to
	return v, nil
}

func (v *filesInGit) read(repo Repo, p string) error {
	adopter, namespace := argocd.FolderAppOf(p)
	if adopter == "" || !inventory.IsManifest(p) {
		return nil
	}
	data, found, err := repo.HeadFile(p)
	switch {
	case err != nil:
		return err
	case !found: // the file was in HEAD a moment ago, so HEAD has moved
		return fmt.Errorf("read %s: %w", p, gitrepo.ErrChanged)
	}
	stream, err := artifact.Read(bytes.NewReader(data))
	if err != nil {
		return fmt.Errorf("%s: %w", p, err)
	}
	for _, problem := range stream.Problems {
		if v.broken[adopter] == "" {
			v.broken[adopter] = fmt.Sprintf("%s:%d: %s", p, problem.Line, problem.Message)
		}
	}
	for _, o := range stream.Objects {
		if o.Generated {
			continue // the name is generated, so it is unknown here
		}
		v.add(o.ID, file{p, adopter})
		if o.ID.Namespace == "" && namespace != "" { // Argo CD defaults to the destination namespace for namespaced kinds
			within := o.ID
			within.Namespace = namespace
			v.add(within, file{p, adopter})
		}
	}
	return nil
}

func (v *filesInGit) add(ref argocd.ObjectRef, f file) {
	if !slices.Contains(v.byRef[ref], f) {
		v.byRef[ref] = append(v.byRef[ref], f)
	}
}

// refs returns all objects in the inventory, in no particular order.
func (v *filesInGit) refs() []argocd.ObjectRef { return slices.Collect(maps.Keys(v.byRef)) }
