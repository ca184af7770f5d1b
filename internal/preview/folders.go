package preview

import (
	"bytes"
	"io/fs"
	"path"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/argo/render"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/source"
)

// topCharts returns the folders of the charts that are no subcharts.
func topCharts(tree *source.Tree) (dirs []string) {
	for _, name := range tree.Paths() {
		if path.Base(name) == render.ChartFile && isTopChart(tree, path.Dir(name)) {
			dirs = append(dirs, path.Dir(name))
		}
	}
	return dirs
}

// isTopChart reports whether a folder holds a chart that is no subchart.
func isTopChart(tree *source.Tree, dir string) bool {
	isSubchart := path.Base(path.Dir(dir)) == "charts" && has(tree, path.Join(dir, "../..", render.ChartFile))
	return !isSubchart && has(tree, path.Join(dir, render.ChartFile))
}

// hasKustomization reports whether a folder holds a kustomization.
func hasKustomization(tree *source.Tree, dir string) bool {
	return slices.ContainsFunc(render.KustomizationFiles(), func(base string) bool { return has(tree, path.Join(dir, base)) })
}

// hasJsonnet reports whether a folder holds a Jsonnet program.
func hasJsonnet(tree *source.Tree, dir string) bool {
	entries, _ := tree.ReadDir(dir) // What cannot be listed has none.
	return slices.ContainsFunc(entries, func(entry fs.DirEntry) bool { return path.Ext(entry.Name()) == ".jsonnet" })
}

// isInChart reports whether a file is part of a chart.
func isInChart(tree *source.Tree, name string) bool {
	return isBelow(name, func(dir, rest string) bool {
		return has(tree, path.Join(dir, render.ChartFile)) && (!hidden.MatchString(rest) || rest == ".helmignore")
	})
}

// isInKustomization reports whether a kustomization in a folder above a file names it.
func isInKustomization(tree *source.Tree, name string) bool {
	return isBelow(name, func(dir, rest string) bool {
		return slices.ContainsFunc(render.KustomizationFiles(), func(base string) bool {
			text, _ := tree.ReadFile(path.Join(dir, base)) // Most folders have none.
			return bytes.Contains(text, []byte(rest))
		})
	})
}

// isBelow reports whether a function holds for a folder above a file, and the file's path from there.
func isBelow(name string, holds func(dir, rest string) bool) bool {
	for dir := path.Dir(name); ; dir = path.Dir(dir) {
		if holds(dir, strings.TrimPrefix(name, dir+"/")) {
			return true
		}
		if dir == path.Dir(dir) {
			return false
		}
	}
}

// nearest returns the first folder above a file for which a function holds.
func nearest(name string, holds func(dir string) bool) (found string, ok bool) {
	ok = isBelow(name, func(dir, _ string) bool {
		found = dir
		return holds(dir)
	})
	return found, ok
}

// templatesOf returns the folder of the chart among whose templates a file is, or "".
func templatesOf(tree *source.Tree, name string) string {
	dir, _, found := strings.Cut("/"+name, "/templates/")
	dir = path.Join(".", dir)
	if !found || !has(tree, path.Join(dir, render.ChartFile)) {
		return ""
	}
	return dir
}

// has reports whether a path exists.
func has(files fs.FS, name string) bool {
	_, err := fs.Stat(files, name)
	return err == nil
}
