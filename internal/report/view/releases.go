package view

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/edit/objecthistory"
	"github.com/kubectl-apl/kubectl-apl/internal/edit/valuehistory"
	"github.com/kubectl-apl/kubectl-apl/internal/kube/workload"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/report"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// LatestRelease shows the entry that a history has got last. The first entry comes with the first lines of the output.
func (v View) LatestRelease(h *objecthistory.History) *report.Report {
	entry := h.Entries[len(h.Entries)-1]
	r := &report.Report{Continues: len(h.Entries) > 1}
	if !r.Continues {
		changed := "the objects"
		if h.Path != "" {
			changed = phrase.Quote(h.Path)
		}
		r.Verdict = "The commits that changed " + changed + " in " + theApp(h.App) + ", newest first."
		r.Summary = behindUpstream(h.Behind)
	}
	g := report.Group{Title: commitTitle(entry.Commit), Items: v.effectLines("", entry.Effect)}
	if entry.Cause != valuehistory.Unknown {
		g.Line("%s", subjectLine(entry.Commit))
	}
	r.Add(g)
	return r
}

// effectLines returns a line for each change of an effect, after a prefix. Without -o wide, it folds a long list.
func (v View) effectLines(prefix string, e objecthistory.Effect) (lines []string) {
	if e.Problem != "" {
		lines = append(lines, "Not compared: "+e.Problem)
	}
	if e.IsRemoved {
		lines = append(lines, "The app is removed.")
	}
	if e.IsMoved {
		lines = append(lines, "The app moves to another cluster or namespace.")
	}
	isShown := map[string]bool{}
	for _, image := range e.Images {
		isShown[image.Object] = true
	}
	for _, field := range e.Fields {
		isShown[field.Object] = true
	}
	for _, same := range inManyObjects(v, e.Images, imageChange) {
		lines = append(lines, withCount(same[0].Object, len(same))+" "+same[0].Container+": "+imageChange(same[0]))
	}
	others := group.Where(e.Objects, func(o objecthistory.Object) bool { return !isShown[o.Object] })
	for _, same := range group.By(others, func(o objecthistory.Object) manifest.Change { return o.Change }) {
		names := report.Distinct(same, func(o objecthistory.Object) string { return o.Object })
		lines = append(lines, string(same[0].Change)+": "+v.list(names))
	}
	for _, same := range inManyObjects(v, e.Fields, fieldWithoutObject) {
		lines = append(lines, v.changedFieldLines(withCount(same[0].Object, len(same)), same[0])...)
	}
	if more := len(lines) - maxEffectLines; more > 1 && !v.Wide {
		lines = append(lines[:maxEffectLines], finding.Count(more, "more change")+" (-o wide lists them)")
	}
	for i := range lines {
		lines[i] = prefix + lines[i]
	}
	return lines
}

// maxEffectLines limits the lines about one app in one commit, without -o wide.
const maxEffectLines = 10

// inManyObjects groups the changes that three objects or more have, such as a version in their labels. With -o wide, and for any
// other change, a group has one change.
func inManyObjects[T any](v View, changes []T, key func(T) string) (groups [][]T) {
	const many = 3
	for _, same := range group.By(changes, key) {
		if len(same) >= many && !v.Wide {
			groups = append(groups, same)
			continue
		}
		groups = slices.AppendSeq(groups, slices.Chunk(same, 1))
	}
	return groups
}

func fieldWithoutObject(f objecthistory.Field) string {
	f.Object, f.Path = "", generalPath(f.Path)
	return phrase.JSON(f)
}

// withCount names the first of some objects, and counts the others, as in "deployment/web +6".
func withCount(object string, count int) string {
	if count == 1 {
		return object
	}
	return fmt.Sprintf("%s +%d", object, count-1)
}

// changedFieldLines shows a field with its old and its new value, or each changed line of a text.
func (v View) changedFieldLines(object string, f objecthistory.Field) (lines []string) {
	name := object + " " + v.comparedPath(f.Path) + ": "
	for _, line := range f.Lines {
		lines = append(lines, name+v.pick(phrase.Cut(line, maxReason), line))
	}
	if f.Lines != nil {
		return lines
	}
	var change valuehistory.Change
	if f.Before != nil {
		change.Before = &valuehistory.Value{Value: f.Before}
	}
	if f.After != nil {
		change.After = &valuehistory.Value{Value: f.After}
	}
	return []string{name + v.oldAndNew(change)}
}

// imageChange describes the change of an image, as in "shop:1.2 -> 1.3". It repeats the name only if that changes.
func imageChange(image objecthistory.Image) string {
	before, _ := workload.ParseImage(image.Before)
	after, _ := workload.ParseImage(image.After)
	switch {
	case image.Before == "":
		return image.After + " (new)"
	case image.After == "":
		return image.Before + " (removed)"
	case before.Name == after.Name && after.Tag != "":
		return image.Before + " -> " + strings.TrimPrefix(image.After, after.Name+":")
	}
	return image.Before + " -> " + image.After
}

// EndOfReleases returns what follows the entries of a history that was read with a limit. since is the value of --since, or "".
func (v View) EndOfReleases(h *objecthistory.History, limit int, since string) *report.Report {
	within := inTheLast(since)
	r := &report.Report{Continues: len(h.Entries) > 0}
	r.Add(precedingChange(h.Preceding))
	switch {
	case r.Continues:
	case h.More:
		r.Verdict = h.App + ": none of the latest commits changed its objects."
	default:
		r.Verdict = h.App + ": no commit changed " + cmp.Or(h.Path, "its objects") + within + "."
	}
	if !r.Continues {
		r.Summary = behindUpstream(h.Behind)
	}
	r.Next = stepToPull(h.Behind)
	switch {
	case h.GoBack != "":
		r.Next = append(r.Next, "roll back to the previous images: "+h.GoBack)
	case h.Undo != "":
		r.Next = append(r.Next, WayBack("revert the last change: ", h.Undo, h.UndoNote)...)
	default:
		r.Outcome = h.UndoNote
	}
	if h.More {
		r.Next = append(r.Next, stepToOlder(limit, h.App))
	}
	return r
}

// WayBack returns the steps for a command that takes a commit back, and for its note. Either can be "".
func WayBack(purpose string, command finding.Advice, note string) (steps []finding.Advice) {
	if command != "" {
		steps = append(steps, finding.Prose(purpose)+command)
	}
	if note != "" {
		steps = append(steps, finding.Prose(note))
	}
	return steps
}

func stepToOlder(limit int, apps ...string) finding.Advice {
	const factor = 5
	return "list older commits: " + finding.Command("kubectl apl history", apps...).With("--limit", strconv.Itoa(factor*limit))
}
