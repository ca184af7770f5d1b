package changeset

import (
	"bytes"
	"strings"

	"github.com/aymanbagabas/go-udiff"

	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/result"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/source"
	"github.com/kubectl-apl/kubectl-apl/pkg/yamltext"
)

// Describe describes what the change does to a file.
func Describe(base, work *source.Tree, name string) result.ChangedFile {
	file := result.ChangedFile{File: name, Change: manifest.Changed}
	was, errBefore := base.Lstat(name)
	is, errAfter := work.Lstat(name)
	switch {
	case errBefore != nil:
		file.Change = manifest.Added
	case errAfter != nil:
		file.Change = manifest.Removed
	case was.Mode().IsRegular() && is.Mode().IsRegular():
		before, wasText := readText(base, name)
		after, isText := readText(work, name)
		if wasText && isText {
			file.Lines, file.RemovedLines = editedLines(before, after)
		}
	}
	return file
}

// readText reports false for a file that is binary or too large. It drops carriage returns, which git can add to each
// line of a work tree.
func readText(tree *source.Tree, name string) (string, bool) {
	data, err := tree.ReadFile(name)
	if err != nil {
		return "", false
	}
	data = yamltext.AsUTF8(data)
	return strings.ReplaceAll(string(data), "\r\n", "\n"), bytes.IndexByte(data, 0) < 0
}

// editedLines returns the new and changed lines of the second text, and the lines of the first that nothing replaces.
func editedLines(before, after string) (edited, removed []result.LineRange) {
	offset := 0
	oldLine, newLine := 1, 1
	for _, edit := range udiff.Lines(before, after) {
		equal := countLines(before[offset:edit.Start])
		oldLine += equal
		newLine += equal
		deleted, inserted := countLines(before[edit.Start:edit.End]), countLines(edit.New)
		if inserted > 0 {
			edited = append(edited, result.LineRange{From: newLine, To: newLine + inserted - 1})
		} else {
			removed = append(removed, result.LineRange{From: oldLine, To: oldLine + deleted - 1})
		}
		oldLine += deleted
		newLine += inserted
		offset = edit.End
	}
	return edited, removed
}

func countLines(text string) int {
	if text == "" {
		return 0
	}
	return strings.Count(strings.TrimSuffix(text, "\n"), "\n") + 1
}
