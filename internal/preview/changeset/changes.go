// Package changeset holds the files that differ between two sides, and recognizes those that an app could deploy.
package changeset

import (
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"sync"

	"github.com/kubectl-apl/kubectl-apl/internal/git/gitcmd"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/source"
)

// Changes is the files that differ between the sides.
type Changes struct {
	Paths []string // sorted
	// Deployable returns those of them that an app could deploy.
	Deployable func() map[string]bool
	// Clusters reports whether one of them seems to hold the Secret of a cluster.
	Clusters func() bool
}

// ClusterSecret matches the label with which a Secret registers a cluster.
var ClusterSecret = regexp.MustCompile(`argocd\.argoproj\.io/secret-type["']?\s*:\s*["']?cluster`)

// CheckBase returns an error if the clone lacks the old content of a changed manifest. The report would lack its losses.
func (c *Changes) CheckBase(base *source.Tree) error {
	for _, name := range c.Paths {
		if !IsData(name) {
			continue
		}
		if _, err := base.ReadFile(name); errors.Is(err, gitcmd.ErrNoBlob) {
			return fmt.Errorf("the base version of %s is missing, which happens in a partial clone; git diff --stat BASE fetches it", name)
		}
	}
	return nil
}

// New lists the changed files. It reads none until it is asked about them.
func New(repo *source.Repo) *Changes {
	c := &Changes{Paths: repo.Changed()}
	c.Deployable = sync.OnceValue(func() map[string]bool {
		found := map[string]bool{}
		for _, name := range c.Paths {
			if isDeployable(repo.Base.Tree, name) || isDeployable(repo.Work.Tree, name) {
				found[name] = true
			}
		}
		return found
	})
	c.Clusters = sync.OnceValue(func() bool {
		for name := range c.Deployable() {
			before, _ := repo.Base.Tree.ReadFile(name) // One side can lack the file.
			after, _ := repo.Work.Tree.ReadFile(name)
			if ClusterSecret.Match(before) || ClusterSecret.Match(after) {
				return true
			}
		}
		return false
	})
	return c
}

// AnyDeployable reports whether an app could deploy one of the files.
func (c *Changes) AnyDeployable() bool { return len(c.Deployable()) > 0 }

// Touch reports whether a file changed at or below a path, documentation aside. At the root, it must be deployable.
func (c *Changes) Touch(name string) bool {
	if name == "." {
		return c.AnyDeployable()
	}
	if _, found := slices.BinarySearch(c.Paths, name); found {
		return true
	}
	from, _ := slices.BinarySearch(c.Paths, name+"/")
	for _, changed := range c.Paths[from:] {
		if !strings.HasPrefix(changed, name+"/") {
			break
		}
		if !IsDocumentation(changed) {
			return true
		}
	}
	return false
}
