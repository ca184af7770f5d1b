package changeset

import (
	"bytes"
	"io/fs"
	"path"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/preview/source"
	"github.com/kubectl-apl/kubectl-apl/internal/render"
)

// TopCharts returns the folders of the charts that are no subcharts.
func TopCharts(tree *source.Tree) (dirs []string) {
	for _, name := range tree.Paths() {
		if path.Base(name) == render.ChartFile && IsTopChart(tree, path.Dir(name)) {
			dirs = append(dirs, path.Dir(name))
		}
	}
	return dirs
}

// IsTopChart reports whether a folder holds a chart that is no subchart.
func IsTopChart(tree *source.Tree, dir string) bool {
	isSubchart := path.Base(path.Dir(dir)) == "charts" && Has(tree, path.Join(dir, "../..", render.ChartFile))
	return !isSubchart && Has(tree, path.Join(dir, render.ChartFile))
}

// HasKustomization reports whether a folder holds a kustomization.
func HasKustomization(tree *source.Tree, dir string) bool {
	return slices.ContainsFunc(render.KustomizationFiles(), func(base string) bool { return Has(tree, path.Join(dir, base)) })
}

// HasJsonnet reports whether a folder holds a Jsonnet program.
func HasJsonnet(tree *source.Tree, dir string) bool {
	entries, _ := tree.ReadDir(dir) // What cannot be listed has none.
	return slices.ContainsFunc(entries, func(entry fs.DirEntry) bool { return path.Ext(entry.Name()) == ".jsonnet" })
}

// IsInChart reports whether a file is part of a chart.
func IsInChart(tree *source.Tree, name string) bool {
	return isBelow(name, func(dir, rest string) bool {
		return Has(tree, path.Join(dir, render.ChartFile)) && (!hidden.MatchString(rest) || rest == ".helmignore")
	})
}

// IsInKustomization reports whether a kustomization in a folder above a file names it.
func IsInKustomization(tree *source.Tree, name string) bool {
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

// Nearest returns the first folder above a file for which a function holds.
func Nearest(name string, holds func(dir string) bool) (found string, ok bool) {
	ok = isBelow(name, func(dir, _ string) bool {
		found = dir
		return holds(dir)
	})
	return found, ok
}

// TemplatesOf returns the folder of the chart among whose templates a file is, or "".
func TemplatesOf(tree *source.Tree, name string) string {
	dir, _, found := strings.Cut("/"+name, "/templates/")
	dir = path.Join(".", dir)
	if !found || !Has(tree, path.Join(dir, render.ChartFile)) {
		return ""
	}
	return dir
}

// Has reports whether a path exists.
func Has(files fs.FS, name string) bool {
	_, err := fs.Stat(files, name)
	return err == nil
}
