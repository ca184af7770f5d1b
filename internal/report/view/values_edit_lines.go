package view

import (
	"fmt"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/edit/appedit"
	"github.com/kubectl-apl/kubectl-apl/internal/model/hunks"
	"github.com/kubectl-apl/kubectl-apl/internal/model/itempath"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/report"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/origin"
	"github.com/kubectl-apl/kubectl-apl/pkg/treediff"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// editedFiles lists the lines that an edit changes in each file. By default it shortens them: nested keys become one
// path, such as "a.b.c: 1", and a list or text that was copied from a lower layer shows only its differences. With
// Wide, it shows the lines as they are in the file, and where each value comes from.
func (v View) editedFiles(a *appedit.EditResult) (groups []report.Group) {
	if a.Reverted != nil {
		return []report.Group{v.revertedFiles(a.Reverted)}
	}
	files := slices.Concat([]appedit.EditedFile{{File: a.Change.File, Lines: a.Change.Lines}}, a.OtherFiles)
	if v.Wide {
		for _, f := range files {
			groups = append(groups, report.Group{Title: f.File, Diff: numbered(f.Lines)})
		}
		return append(groups, v.valueTables(a.Report, 0)...)
	}
	d := &fileDiff{view: v, leaves: slices.Concat(a.Values, a.Removed), isShown: map[string]bool{}}
	for _, f := range files {
		d.file, d.lines = f.File, nil
		d.outerLines = a.OuterLinesOf(f.File)
		for _, h := range hunksOf(f.Lines) {
			d.addHunk(h)
		}
		groups = append(groups, report.Group{Title: f.File, Diff: v.first(d.lines, maxDiffLines)})
	}
	last := &groups[len(groups)-1]
	last.Diff = append(last.Diff, v.first(d.otherValues(), maxValueLines)...)
	return groups
}

// revertedFiles lists the files that an undo gives their earlier lines.
func (v View) revertedFiles(files []appedit.RevertedFile) report.Group {
	var lines []string
	for _, f := range files {
		switch f.Change {
		case manifest.Added:
			lines = append(lines, "+ "+f.File)
		case manifest.Removed:
			lines = append(lines, "- "+f.File)
		default:
			lines = append(lines, "  "+f.File)
		}
	}
	return report.Group{Title: "REVERTED FILES", Diff: v.first(lines, maxDiffLines)}
}

// numbered returns changed lines as the file has them, each with its number.
func numbered(lines []origin.Line) (out []string) {
	for _, line := range lines {
		out = append(out, fmt.Sprintf("%s %3d | %s", signOf(line), line.Number, line.Text))
	}
	return out
}

func signOf(line origin.Line) string {
	if line.Gone {
		return "-"
	}
	return "+"
}

// fileDiff shortens the changed lines of a custom file. It reads only lines and values whose secrets are masked.
type fileDiff struct {
	view    View
	file    string
	leaves  []origin.Leaf   // the values at the edited keys, after the edit
	isShown map[string]bool // has the path of each leaf that the lines show
	lines   []string

	outerLines appedit.OuterLines
}

// addHunk adds the lines of a hunk to the diff. If the hunk changes only values and no keys, it adds each old line
// directly before its new line, both with the full path of the key.
func (d *fileDiff) addHunk(h hunk) {
	if !slices.EqualFunc(h.removed, h.added, d.isSameLeaf) {
		d.addLines(h.removed, keyPath{})
		d.addLines(h.added, keyPath{})
		return
	}
	for i, line := range h.added {
		leaf := d.leafAt(line)
		d.addKey(h.removed[i:i+1], leaf.Path, "")
		d.addValue(h.added[i:i+1], *leaf)
	}
}

// isSameLeaf reports whether two lines are the old and the new setting of one value, such as "cpu: 1" and "cpu: 2".
func (d *fileDiff) isSameLeaf(removed, added origin.Line) bool {
	oldKey, _, _ := cutKey(removed.Text)
	newKey, _, _ := cutKey(added.Text)
	isSameKey := oldKey == newKey && indentOf(removed.Text) == indentOf(added.Text)
	return isSameKey && d.leafAt(added) != nil
}

// keyPath is the path of a key, as far as the changed lines show it.
type keyPath struct {
	keys values.Path
	// isWhole is true if the keys start at the top of the file.
	isWhole bool
}

// addLines adds neighbouring changed lines to the diff, block by block. parent is the path of the map that contains
// them.
func (d *fileDiff) addLines(lines []origin.Line, parent keyPath) {
	for len(lines) > 0 {
		block := firstBlock(lines)
		lines = lines[len(block):]
		d.addBlock(block, parent)
	}
}

// addBlock adds one key or list item with all that is nested in it.
func (d *fileDiff) addBlock(block []origin.Line, parent keyPath) {
	head := block[0]
	key, _, isKey := cutKey(head.Text)
	if isMap(block) && parent.keys == nil {
		parent = d.pathAbove(head)
	}
	path := keyPath{keys: parent.keys.Key(key), isWhole: parent.isWhole || indentOf(head.Text) == 0}
	leaf := d.leafAt(head)
	items := d.itemsIn(block)
	switch {
	case isMap(block) && (path.isWhole || d.setsLeaf(block)):
		d.addLines(block[1:], path)
	case leaf != nil: // The block sets one edited value.
		d.addValue(block, *leaf)
	case items != nil:
		d.addItems(block, items)
	case isKey && path.isWhole:
		d.addKey(block, path.keys.String(), d.noteOnRemoval(head, path.keys))
	default:
		d.add(numbered(block)...)
	}
}

// pathAbove returns the path of the map that has a line. It is not whole inside a list, or below a masked line.
func (d *fileDiff) pathAbove(line origin.Line) keyPath {
	var path keyPath
	for _, outer := range d.outerLines(line) {
		key, value, isKey := cutKey(outer)
		isText := strings.HasPrefix(value, "|") || strings.HasPrefix(value, ">")
		if !isKey || isText {
			return keyPath{}
		}
		path = keyPath{keys: path.keys.Key(key), isWhole: true}
	}
	return path
}

// setsLeaf reports whether a block adds one of the edited values, each of which knows its whole path.
func (d *fileDiff) setsLeaf(block []origin.Line) bool {
	return slices.ContainsFunc(d.leaves, func(leaf origin.Leaf) bool { return d.isInLines(leaf, block[0], block[len(block)-1]) })
}

// leafAt returns the edited value that an added line sets, or nil.
func (d *fileDiff) leafAt(line origin.Line) *origin.Leaf {
	key, _, isKey := cutKey(line.Text)
	if !isKey || line.Gone {
		return nil
	}
	for i, leaf := range d.leaves {
		isSetOnLine := d.isInLines(leaf, line, line)
		if !isSetOnLine {
			continue
		}
		lastStep := leaf.Shown[len(leaf.Shown)-1] // Shown is the value's path, with secret keys masked.
		if lastStep.Key == key {
			return &d.leaves[i]
		}
	}
	return nil
}

// isInLines reports whether the custom file sets leaf on a line from first to last, inclusive. It reports false if
// first is a removed line.
func (d *fileDiff) isInLines(leaf origin.Leaf, first, last origin.Line) bool {
	isInRange := first.Number <= leaf.Origin.Line && leaf.Origin.Line <= last.Number
	return isInRange && d.isOfFile(leaf) && !first.Gone
}

// isOfFile reports whether a line of the edited file sets a leaf under the leaf's own path. That is not so for a
// subchart's copy of a global value, which has an Origin.Path, nor for a key that overrides.yaml removes, which has no
// line.
func (d *fileDiff) isOfFile(leaf origin.Leaf) bool {
	return d.isEdited(leaf.Origin) && leaf.Origin.Path == "" && leaf.Origin.Line > 0
}

// isEdited reports whether a value comes from the custom layer, or from the edited file of another repository.
func (d *fileDiff) isEdited(source origin.Origin) bool {
	return source.Layer == origin.Custom || (d.file != "" && source.File == d.file)
}

// addValue adds the lines that set a value to the diff. An override is often a copy of a long list or text with a small
// edit. Then only the differences are added, if that is shorter.
func (d *fileDiff) addValue(block []origin.Line, leaf origin.Leaf) {
	d.isShown[leaf.Path] = true
	differences := differencesOfCopy(leaf)
	if len(differences) == 0 || len(differences) >= len(block)-1 {
		d.addKey(block, leaf.Path, d.noteOnOverridden(leaf))
		return
	}
	d.add(withNote("  "+leaf.Path+":", "a copy of "+setterOf(leaf.Overrides[0].Origin)+"'s value, with these changes"))
	d.add(differences...)
}

// itemsIn returns the edited list items, and the edited fields of items, that a block adds.
func (d *fileDiff) itemsIn(block []origin.Line) (items []origin.Leaf) {
	for _, leaf := range d.leaves {
		path := leaf.At
		isInList := slices.ContainsFunc(path, func(step values.Step) bool { return step.IsIndex })
		if isInList && d.isInLines(leaf, block[0], block[len(block)-1]) {
			items = append(items, leaf)
		}
	}
	return items
}

// addItems adds one line for each edited list item to the diff. It leaves out the block's own lines, which can be a copy
// of the whole list.
func (d *fileDiff) addItems(block []origin.Line, items []origin.Leaf) {
	note := ""
	if _, _, isList := cutKey(block[0].Text); isList && countItems(block) > len(items) {
		note = "in a copy of the list"
	}
	for _, leaf := range items {
		d.add(withNote("+ "+leaf.Path+": "+longValue(leaf.Value), note))
		d.isShown[leaf.Path] = true
	}
}

// addKey adds a block to the diff under the given path: "c: 1" becomes "a.b.c: 1". The note, if any, follows the first line.
func (d *fileDiff) addKey(block []origin.Line, path, note string) {
	head := block[0]
	_, value, _ := cutKey(head.Text)
	d.add(withNote(phrase.Join(" ", signOf(head), path+":", value), note))
	indent := strings.Repeat(" ", indentOf(head.Text))
	for _, line := range block[1:] {
		d.add(signOf(line) + " " + strings.TrimPrefix(line.Text, indent))
	}
}

func (d *fileDiff) add(lines ...string) { d.lines = append(d.lines, lines...) }

// noteOnOverridden names the value that a leaf overrides, or returns "".
func (d *fileDiff) noteOnOverridden(leaf origin.Leaf) string {
	// A chart's values.yaml that is also a value file overrides only itself.
	if len(leaf.Overrides) == 0 || (leaf.Overrides[0].File == leaf.Origin.File && leaf.Overrides[0].Line == leaf.Origin.Line) {
		return ""
	}
	return d.whoSets(leaf.Overrides[0].Origin, leaf.Overrides[0].Value)
}

// noteOnRemoval names the value that applies once a line is removed, or returns "".
func (d *fileDiff) noteOnRemoval(line origin.Line, path values.Path) string {
	for _, leaf := range d.leaves {
		isInherited := !d.isEdited(leaf.Origin)
		if line.Gone && isInherited && leaf.Path == path.String() {
			d.isShown[leaf.Path] = true
			return d.whoSets(leaf.Origin, leaf.Value)
		}
	}
	return ""
}

func (d *fileDiff) whoSets(source origin.Origin, value any) string {
	return setterOf(source) + " sets " + d.view.value(value)
}

// otherValues returns a line for each value at an edited key that the diff does not show yet, such as a default that
// applies again.
func (d *fileDiff) otherValues() (lines []string) {
	for _, leaf := range d.leaves {
		isRemoved := leaf.Value == nil && d.isEdited(leaf.Origin)
		// Origin.Path is set if the file has the value under another path. Helm copies a global into each subchart.
		isCopyOfGlobal := d.isEdited(leaf.Origin) && leaf.Origin.Path != ""
		if d.isShown[leaf.Path] || isRemoved || isCopyOfGlobal {
			continue
		}
		lines = append(lines, withNote("  "+leaf.Path+": "+d.view.value(leaf.Value), d.view.Origin(leaf.Origin)))
	}
	return lines
}

// differencesOfCopy returns a diff between an override and the value that it replaces. Both must be lists, or both strings.
// Otherwise it returns nil.
func differencesOfCopy(leaf origin.Leaf) (lines []string) {
	if len(leaf.Overrides) == 0 {
		return nil
	}
	original := leaf.Overrides[0].Value
	if phrase.Type(original) != phrase.Type(leaf.Value) {
		return nil
	}
	if _, isText := original.(string); isText {
		noContext := func(string) bool { return false }
		diff := hunks.Of(original, leaf.Value, noContext)
		for _, line := range hunks.Changed(diff) {
			lines = append(lines, line[:1]+"   "+line[1:])
		}
		return lines
	}
	for _, c := range treediff.Changes(original, leaf.Value) {
		if !treediff.IsAbsent(c.Before) {
			lines = append(lines, "-   "+itempath.String(c.Path)+": "+longValue(c.Before))
		}
		if !treediff.IsAbsent(c.After) {
			lines = append(lines, "+   "+itempath.String(c.Path)+": "+longValue(c.After))
		}
	}
	return lines
}

// setterOf names who sets a value: the platform, the chart, or a file of another repository.
func setterOf(source origin.Origin) string {
	switch {
	case source.Layer == origin.Managed:
		return "the platform"
	case isOfStack(source):
		return source.File
	}
	return "the chart"
}

func longValue(value any) string { return phrase.Cut(phrase.JSON(value), maxLineLength) }

func withNote(line, note string) string {
	if note == "" {
		return line
	}
	return line + "   (" + note + ")"
}
