package view

import (
	"fmt"
	"path"
	"slices"
	"strconv"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/result"
	"github.com/kubectl-apl/kubectl-apl/internal/report"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// unexplainedFiles returns the changed files of an app, apart from those that its changed values already name.
func unexplainedFiles(a result.App) []result.ChangedFile {
	return slices.DeleteFunc(slices.Clone(a.Files), func(file result.ChangedFile) bool {
		return slices.ContainsFunc(a.Values, func(f result.Field) bool { return f.File == file.File })
	})
}

// sharedFiles returns the changed files that all of the apps read.
func sharedFiles(apps []result.App) []result.ChangedFile {
	readers := map[string]int{}
	for _, a := range apps {
		for _, file := range unexplainedFiles(a) {
			readers[file.File]++
		}
	}
	return slices.DeleteFunc(unexplainedFiles(apps[0]), func(file result.ChangedFile) bool { return readers[file.File] < len(apps) })
}

// fileLines returns a line for each distinct file, edited ones first: it is their lines that a reviewer looks for.
func (v View) fileLines(files []result.ChangedFile) []string {
	var lines []string
	for _, change := range []manifest.Change{manifest.Changed, manifest.Added, manifest.Removed} {
		alike := slices.DeleteFunc(slices.Clone(files), func(file result.ChangedFile) bool { return file.Change != change })
		lines = append(lines, report.Distinct(alike, v.fileLine)...)
	}
	if more := len(lines) - v.few(); more > 1 && !v.Wide {
		lines = append(lines[:v.few()], fmt.Sprintf("… and %s (-o wide)", finding.Count(more, "more file")))
	}
	folder := commonFolder(files)
	if len(lines) < 2 || len(folder) < longFolder {
		return lines
	}
	for i, line := range lines {
		lines[i] = strings.TrimPrefix(line, folder)
	}
	return slices.Insert(lines, 0, "In "+folder)
}

// longFolder is the length from which the folder of several files is named once, so that their lines fit a terminal.
const longFolder = 30

// commonFolder returns the deepest folder that has all the files, with its final slash.
func commonFolder(files []result.ChangedFile) (folder string) {
	for i, file := range files {
		if i == 0 {
			folder, _ = path.Split(file.File)
		}
		for !strings.HasPrefix(file.File, folder) {
			folder, _ = path.Split(strings.TrimSuffix(folder, "/"))
		}
	}
	return folder
}

func (v View) fileLine(file result.ChangedFile) string {
	if file.Change != manifest.Changed {
		return file.File + "  file " + string(file.Change)
	}
	var what []string
	if file.Lines != nil || file.RemovedLines == nil {
		what = append(what, "edited")
	}
	if removed := file.RemovedLines; removed != nil {
		noun := "lines"
		if len(removed) == 1 && removed[0].From == removed[0].To {
			noun = "line"
		}
		what = append(what, noun+" "+v.ranges(removed)+" removed")
	}
	return phrase.Join(":", file.File, v.ranges(file.Lines)) + "  " + strings.Join(what, ", ")
}

// ranges formats line numbers as one word, such as "3-5,12".
func (v View) ranges(ranges []result.LineRange) string {
	var parts []string
	for i, r := range ranges {
		if i == report.Few && !v.Wide {
			parts = append(parts, "…")
			break
		}
		part := strconv.Itoa(r.From)
		if r.To > r.From {
			part += "-" + strconv.Itoa(r.To)
		}
		parts = append(parts, part)
	}
	return strings.Join(parts, ",")
}
