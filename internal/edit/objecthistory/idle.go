package objecthistory

import (
	"context"
	"regexp"
	"slices"
	"strings"

	"github.com/aymanbagabas/go-udiff"

	"github.com/kubectl-apl/kubectl-apl/internal/edit/gitlog"
	"github.com/kubectl-apl/kubectl-apl/internal/git/gitcmd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
)

// This file passes the commits to a parent chart or an ApplicationSet that concern only its other apps. It loads the owner once for a
// run of such commits, and bisects the run if the app's Application differs at its end. A change that the run takes back again would
// not show at its end, so a run ends where a line returns.

// maxComparedFile limits the files whose lines are compared, in bytes. A commit of a larger file is in no run.
const maxComparedFile = 4 << 20

// countIdle returns how many of the next commits leave the inputs of the app alone. It returns 0 if it has not looked.
func (w *walker) countIdle(ctx context.Context) (int, error) {
	if w.isNextKnown || !w.later.exists() {
		w.isNextKnown = false
		return 0, nil
	}
	length, err := w.lengthOfRun(ctx)
	if err != nil || length < 2 {
		return 0, err
	}
	isIdle, err := w.areIdle(ctx, length)
	if err != nil || isIdle {
		return length, err
	}
	idle, changing := 0, length
	for changing-idle > 1 {
		middle := (idle + changing) / 2
		isIdle, err := w.areIdle(ctx, middle)
		switch {
		case err != nil:
			return 0, err
		case isIdle:
			idle = middle
		default:
			changing = middle
		}
	}
	w.isNextKnown = idle > 0
	return idle, nil
}

// areIdle reports whether the app has the same inputs before a number of the next commits as after them.
func (w *walker) areIdle(ctx context.Context, count int) (bool, error) {
	oldest := w.queue[count-1]
	isOfOwner := func(paths []string) bool {
		return slices.ContainsFunc(w.queue[:count], func(step gitlog.Commit) bool { return touches(step, paths) })
	}
	earlier, err := w.later.at(ctx, oldest.Parent(), isOfOwner)
	w.tried[oldest.Parent()] = earlier
	return transition{earlier: earlier, later: w.later}.hasSameInputs(ctx), err
}

// lengthOfRun counts the next commits that can be tested together. It stops before a commit that probably changes the app, since
// that saves the bisection.
func (w *walker) lengthOfRun(ctx context.Context) (int, error) {
	own := slices.Concat(w.later.clusterPaths, w.later.pair.After.SourcePaths())
	var inApplication map[string]bool
	newer := changedLines{}
	for length := range maxBatch {
		hasNext, err := w.has(ctx, length)
		if !hasNext || w.queue[length].Parent() == "" || touches(w.queue[length], own) {
			return length, err
		}
		if inApplication == nil {
			inApplication = wordsOfValue(w.later.pair.After.Tree)
		}
		hunks, areKnown := hunksOf(ctx, w.blobs, w.queue[length])
		isLikely := slices.ContainsFunc(hunks, func(h hunk) bool { return h.bringsOnly(inApplication) })
		if !areKnown || isLikely || slices.ContainsFunc(hunks, newer.takeBack) {
			return length, nil
		}
		newer.add(hunks)
	}
	return maxBatch, nil
}

// hunk replaces adjacent lines of a file.
type hunk struct {
	file           string
	removed, added []string
}

// hunksOf returns what a commit does to its files. It reports false if one cannot be read, or is added or removed as a whole.
func hunksOf(ctx context.Context, blobs *gitcmd.Blobs, step gitlog.Commit) (hunks []hunk, areKnown bool) {
	areKnown = true
	for _, file := range step.Files {
		if file.Before == "" || file.After == "" {
			areKnown = false
			continue
		}
		before, errBefore := blobs.Read(ctx, file.Before, maxComparedFile)
		after, errAfter := blobs.Read(ctx, file.After, maxComparedFile)
		if errBefore != nil || errAfter != nil {
			areKnown = false
			continue
		}
		hunks = append(hunks, hunksBetween(file.Path, string(before), string(after))...)
	}
	return hunks, areKnown
}

func hunksBetween(file, before, after string) (hunks []hunk) {
	end := -1
	for _, edit := range udiff.Lines(before, after) {
		if edit.Start != end {
			hunks = append(hunks, hunk{file: file})
		}
		last := &hunks[len(hunks)-1]
		last.removed = slices.AppendSeq(last.removed, strings.Lines(before[edit.Start:edit.End]))
		last.added = slices.AppendSeq(last.added, strings.Lines(edit.New))
		end = edit.End
	}
	return hunks
}

// bringsOnly reports whether a hunk replaces some words by others that are all in a set, as a release replaces a tag.
func (h hunk) bringsOnly(known map[string]bool) bool {
	old, brought := wordsOf(strings.Join(h.removed, "")), 0
	for word := range wordsOf(strings.Join(h.added, "")) {
		switch {
		case old[word]:
		case !known[word]:
			return false
		default:
			brought++
		}
	}
	return brought > 0 && len(h.removed) > 0
}

// word matches a key, a name or a tag.
var word = regexp.MustCompile(`[\w.-]+`)

func wordsOf(text string) map[string]bool {
	words := map[string]bool{}
	for _, found := range word.FindAllString(text, -1) {
		words[found] = true
	}
	return words
}

// wordsOfValue returns the words in the keys and the scalars of a value, which can be absent.
func wordsOfValue(value any) map[string]bool {
	return wordsOf(strings.ReplaceAll(phrase.JSON(value), `\n`, " "))
}

// changedLines holds the lines that some commits add or remove.
type changedLines map[changedLine]bool

type changedLine struct {
	file, text string
	isAdded    bool
}

func (c changedLines) add(hunks []hunk) {
	for _, h := range hunks {
		for _, text := range h.removed {
			c[changedLine{file: h.file, text: text}] = true
		}
		for _, text := range h.added {
			c[changedLine{file: h.file, text: text, isAdded: true}] = true
		}
	}
}

// takeBack reports whether the commits can have taken back a hunk of an older one: they add a line that it has removed, or they
// remove a line that it has inserted. A line that is replaced again and again, as a tag is, does not count.
func (c changedLines) takeBack(older hunk) bool {
	returns := func(text string) bool { return c[changedLine{file: older.file, text: text, isAdded: true}] }
	leaves := func(text string) bool { return c[changedLine{file: older.file, text: text}] }
	inserts := len(older.added) > len(older.removed)
	return slices.ContainsFunc(older.removed, returns) || (inserts && slices.ContainsFunc(older.added, leaves))
}
