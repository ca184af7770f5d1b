package relations

import (
	"cmp"
	"path"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/preview/graph"
)

// groups tells which apps belong to one installation of Argo CD. A repo can hold several, such as one for each
// environment, and each of them calls its own cluster the local one.
type groups struct {
	// of holds the group of each app: the folder of its root, or that root itself if it is assumed. Two files of one folder
	// are groups of their own if their roots lead to an Application of the same name.
	of map[*graph.Pair]string
	// apart holds the groups that have an Application of the same name, and so cannot be one installation.
	apart map[[2]string]bool
}

func newGroups(pairs []*graph.Pair) groups {
	g := groups{of: map[*graph.Pair]string{}, apart: map[[2]string]bool{}}
	byID := map[string][]string{}
	standsAlone := filesOfRivalRoots(pairs)
	for _, p := range pairs {
		root := p.Root().Node()
		group := path.Dir(root.File)
		if standsAlone[root.File] {
			group = root.File
		}
		if root.Guessed {
			group = "assumed " + root.Name
		}
		g.of[p] = group
		if id := p.Node().ID(); !p.Node().Guessed && p.After != nil && !slices.Contains(byID[id], group) {
			for _, other := range byID[id] {
				g.apart[[2]string{group, other}] = true
				g.apart[[2]string{other, group}] = true
			}
			byID[id] = append(byID[id], group)
		}
	}
	return g
}

// filesOfRivalRoots returns the files of the roots that have an Application of the same name as the root in another file of
// their folder.
func filesOfRivalRoots(pairs []*graph.Pair) map[string]bool {
	rivals := map[string]bool{}
	first := map[[2]string]string{}
	for _, p := range pairs {
		if p.After == nil || p.After.Guessed {
			continue
		}
		file := p.Root().Node().File
		key := [2]string{path.Dir(file), p.After.ID()}
		first[key] = cmp.Or(first[key], file)
		if first[key] != file {
			rivals[file] = true
			rivals[first[key]] = true
		}
	}
	return rivals
}

// shareArgoCD reports whether two apps are taken to have the same Argo CD.
func (g groups) shareArgoCD(a, b *graph.Pair) bool { return g.of[a] == g.of[b] }

// mayShareArgoCD reports whether nothing speaks against that.
func (g groups) mayShareArgoCD(a, b *graph.Pair) bool { return !g.apart[[2]string{g.of[a], g.of[b]}] }
