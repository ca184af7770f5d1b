package graph

import (
	"errors"
	"io/fs"
	"path"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/preview/changeset"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/source"
	"github.com/kubectl-apl/kubectl-apl/internal/render"
	"github.com/kubectl-apl/kubectl-apl/pkg/yamltext"
)

// listing is a source that builds a kustomization, with the root above its app.
type listing struct {
	root  *Node
	reads *source.Reader
}

// Listings knows what the kustomizations of known apps list, on one side.
type Listings struct {
	tree *source.Tree
	// byFile holds the sources that read each kustomization.
	byFile map[string][]listing
	// namedBy holds the roots whose kustomizations list each manifest, whether they can be built here or not.
	namedBy map[string][]*Node
}

func newListings(s *Side) Listings {
	return Listings{tree: s.Tree, byFile: map[string][]listing{}, namedBy: map[string][]*Node{}}
}

// add adds the kustomizations that the node of a root's tree builds. One that is invalid may list more than was read.
func (l Listings) add(root, n *Node) {
	for _, in := range n.Inputs {
		for _, part := range in.Parts {
			l.namedBy[part.Name] = append(l.namedBy[part.Name], root)
		}
		isRead := in.Err == nil || errors.Is(in.Err, source.ErrUnavailable)
		if !isRead || len(in.Parts) == 0 {
			continue
		}
		for _, name := range in.Reads.Paths {
			if render.IsKustomization(path.Base(name)) {
				l.byFile[name] = append(l.byFile[name], listing{root, in.Reads})
			}
		}
	}
}

// lists reports whether the kustomization of another root's app lists the file of a root.
func (l Listings) lists(root *Node) bool {
	return slices.ContainsFunc(l.namedBy[root.File], func(other *Node) bool { return other != root })
}

// Omission is a file or folder that a kustomization does not list, although it lists others like it.
type Omission struct{ Kustomization, Path string }

// PassesOver returns what the nearest known kustomization above a file leaves out: the file, or a folder that has it.
// It reports false if there is none, or if nothing suggests that it should list the file. The apps below the root apartFrom
// do not count, since an Application cannot create itself. That argument may be nil.
func (l Listings) PassesOver(name string, apartFrom *Node) (Omission, bool) {
	var kustomization string
	var listings []listing
	dir, found := changeset.Nearest(name, func(dir string) bool {
		for _, base := range render.KustomizationFiles() {
			kustomization = path.Join(dir, base)
			listings = slices.DeleteFunc(slices.Clone(l.byFile[kustomization]), func(other listing) bool { return other.root == apartFrom })
			if len(listings) > 0 {
				return true
			}
		}
		return false
	})
	if !found {
		return Omission{}, false
	}
	used := usedPaths(listings)
	left := name
	for !used[path.Dir(left)] && path.Dir(left) != dir {
		left = path.Dir(left)
	}
	isOmitted := !used[name] && (left == name || l.listsMostSiblings(left, used))
	return Omission{Kustomization: kustomization, Path: left}, isOmitted
}

// usedPaths returns the files that some sources read, and all folders above those.
func usedPaths(listings []listing) map[string]bool {
	used := map[string]bool{}
	for _, l := range listings {
		for _, name := range l.reads.Paths {
			for ; !used[name]; name = path.Dir(name) {
				used[name] = true
			}
		}
	}
	return used
}

// listsMostSiblings reports whether most of the other folders beside one are used.
func (l Listings) listsMostSiblings(dir string, used map[string]bool) bool {
	entries, _ := l.tree.ReadDir(path.Dir(dir)) // What cannot be listed has no siblings.
	siblings := slices.DeleteFunc(slices.Clone(entries), func(entry fs.DirEntry) bool {
		return !entry.IsDir() || entry.Name() == path.Base(dir) || strings.HasPrefix(entry.Name(), ".")
	})
	listed := 0
	for _, sibling := range siblings {
		if used[path.Join(path.Dir(dir), sibling.Name())] {
			listed++
		}
	}
	return 2*listed > len(siblings)
}

// Omits is like PassesOver for a manifest or a kustomization of the work tree that no app reads.
func (g *Graph) Omits(name string, l Ledger) (Omission, bool) {
	text, err := g.Work.Tree.ReadFile(name)
	isKustomization := render.IsKustomization(path.Base(name))
	if err != nil || (!isKustomization && !changeset.IsManifest(yamltext.AsUTF8(text))) {
		return Omission{}, false
	}
	return l.Listings.PassesOver(name, nil)
}
