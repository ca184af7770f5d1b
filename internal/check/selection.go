package check

import (
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
)

// selection is the set of paths to check. The zero value selects everything.
type selection struct {
	some  bool
	paths []string // sorted
}

// newSelection selects files and folders by path. Selecting .apl.yaml selects everything, because it can affect any
// finding.
func newSelection(paths []string) selection {
	if paths == nil || slices.ContainsFunc(paths, func(p string) bool { return p == "." || p == "" || p == layout.ConfigFile }) {
		return selection{}
	}
	paths = slices.Clone(paths)
	slices.Sort(paths)
	return selection{some: true, paths: paths}
}

// touches reports whether any of the files, or a parent folder, is selected. The files need not exist.
func (s selection) touches(files ...string) bool {
	return !s.some || slices.ContainsFunc(files, s.has)
}

func (s selection) has(file string) bool {
	for {
		if _, ok := slices.BinarySearch(s.paths, file); ok {
			return true
		}
		folder, _, found := strings.CutLast(file, "/")
		if !found {
			return false
		}
		file = folder
	}
}
