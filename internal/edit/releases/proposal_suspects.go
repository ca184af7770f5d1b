package releases

import (
	"context"
	"maps"
	"path"
	"regexp"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/edit/history"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/pkg/treediff"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// This file chooses the commits that are rendered to see whether a proposal takes them back. It reads only their lines.

const (
	maxRead = 200
	// maxDirect limits the commits whose lines have a value of the proposal.
	maxDirect = 5
	// maxIndirect limits those whose effect only a render shows. An outdated file lacks the newest of them too, so a few are enough.
	maxIndirect = 3
	// maxMoves limits the commits that are searched for the earlier paths of the files that they add.
	maxMoves = 3
)

// suspects returns the IDs of the recent commits that the proposal may take back.
func (p Proposal) suspects(ctx context.Context, dir string) ([]string, error) {
	clone, err := history.Open(ctx, dir)
	if err != nil {
		return nil, err
	}
	addsObject := slices.ContainsFunc(p.Objects, func(o Proposed) bool { return len(o.Today) == 0 })
	paths := slices.Clone(p.Paths)
	if addsObject { // The object may come from a file that the app no longer has.
		for _, file := range group.Where(p.Paths, func(name string) bool { return path.Ext(name) != "" }) {
			paths = append(paths, path.Dir(file))
		}
	}
	steps, err := stepsAcrossMoves(ctx, clone, outermost(paths))
	if err != nil {
		return nil, err
	}
	blobs := clone.Blobs()
	defer blobs.Close()
	t := p.newTrail()
	var direct, indirect []string
	for _, step := range group.Where(steps, func(step history.Step) bool { return step.Parent != "" }) {
		hunks, areKnown := hunksOf(ctx, blobs, step)
		switch {
		case slices.ContainsFunc(hunks, t.isTakenBack), addsObject && slices.ContainsFunc(step.Files, isRemoved):
			direct = append(direct, step.ID)
		case len(indirect) == maxIndirect:
		case !areKnown, slices.ContainsFunc(hunks, t.isIndirect):
			indirect = append(indirect, step.ID)
		}
		t.pass(hunks)
	}
	return append(direct[:min(len(direct), maxDirect)], indirect...), nil
}

func isAdded(file history.ChangedFile) bool   { return file.Before == "" }
func isRemoved(file history.ChangedFile) bool { return file.After == "" }

// stepsAcrossMoves returns the recent commits that change some paths, and those from before a file has moved there.
func stepsAcrossMoves(ctx context.Context, clone *history.Repo, paths []string) ([]history.Step, error) {
	steps, err := clone.Steps(ctx, "HEAD", paths, maxRead)
	if err != nil {
		return nil, err
	}
	for i, lookedAt := 0, 0; i < len(steps) && lookedAt < maxMoves; i++ {
		if steps[i].Parent == "" || !slices.ContainsFunc(steps[i].Files, isAdded) {
			continue
		}
		lookedAt++
		whole, err := clone.Steps(ctx, steps[i].ID, nil, 1)
		if err != nil {
			return nil, err
		}
		earlier := earlierPaths(group.Where(steps[i].Files, isAdded), group.Where(whole[0].Files, isRemoved))
		if len(earlier) == 0 {
			continue
		}
		paths = outermost(slices.Concat(paths, earlier))
		older, err := clone.Steps(ctx, steps[i].Parent, paths, maxRead-i-1)
		if err != nil {
			return nil, err
		}
		steps = append(steps[:i+1], older...)
	}
	return steps, nil
}

// earlierPaths returns the paths of those removed files that have the text or the name of an added one.
func earlierPaths(added, removed []history.ChangedFile) (paths []string) {
	isText, isName := map[string]bool{}, map[string]bool{}
	for _, file := range added {
		isText[file.After] = true
		isName[path.Base(file.Path)] = true
	}
	for _, file := range removed {
		if isText[file.Before] || isName[path.Base(file.Path)] {
			paths = append(paths, file.Path)
		}
	}
	return paths
}

// trail follows the words of a proposal through the history, from the newest commit on.
type trail struct {
	// brought holds the words that the proposal puts into a field, and dropped those that it takes out without a replacement.
	brought, dropped map[string]bool
	// lost holds all words that it takes out, and the words that the commits so far have replaced by those.
	lost map[string]bool
	// moved holds the words of the fields in which it changes only the order.
	moved map[string]bool
	// gone holds all words that those commits have removed.
	gone  map[string]bool
	today []manifest.Text
}

func (p Proposal) newTrail() trail {
	t := trail{brought: map[string]bool{}, dropped: map[string]bool{}, lost: map[string]bool{}, gone: map[string]bool{}, today: p.Today}
	t.moved = map[string]bool{}
	for _, o := range p.Objects {
		for _, c := range treediff.Changes(values.AsInFile(o.Today), values.AsInFile(o.Wanted)) {
			before, after := wordsOfValue(c.Before), wordsOfValue(c.After)
			lost, brought := without(before, after), without(after, before)
			maps.Copy(t.brought, brought)
			maps.Copy(t.lost, lost)
			if len(lost)+len(brought) == 0 {
				maps.Copy(t.moved, after)
			}
			if text, isText := c.Before.(string); len(brought) == 0 || (isText && strings.Contains(text, "\n")) {
				maps.Copy(t.dropped, lost)
			}
		}
	}
	return t
}

// isTakenBack reports whether a hunk removes what the proposal brings, or adds what it drops. So does a new override of a value that
// the proposal replaces, since the earlier value then stood in another file. So does any change of a line that it reorders.
func (t trail) isTakenBack(h hunk) bool {
	if overlap(t.moved, wordsOf(strings.Join(h.removed, ""))) {
		return true
	}
	removed, added := h.words()
	isInsertion := len(removed) == 0 || len(h.added) > len(h.removed)
	return overlap(removed, t.brought) || overlap(added, t.dropped) || (isInsertion && overlap(added, t.lost))
}

// indirectChange matches a line whose change can alter any field: a version, a revision, a switch, or an action of a template.
var indirectChange = regexp.MustCompile(`(?i)(version|revision)"?:|\b(true|false)\b|\{\{`)

// isIndirect reports whether a hunk can change fields whose values it does not have. That also holds if it adds a word that no object
// shows and that no later commit has removed, as the name of a preset.
func (t trail) isIndirect(h hunk) bool {
	if slices.ContainsFunc(slices.Concat(h.removed, h.added), indirectChange.MatchString) {
		return true
	}
	h.added = group.Where(h.added, func(line string) bool { return !strings.HasPrefix(strings.TrimSpace(line), "#") })
	_, added := h.words()
	for word := range without(added, t.gone) {
		if !slices.ContainsFunc(t.today, func(text manifest.Text) bool { return strings.Contains(text.Content, word) }) {
			return true
		}
	}
	return false
}

// pass notes what the hunks of a commit have replaced.
func (t trail) pass(hunks []hunk) {
	for _, h := range hunks {
		removed, added := h.words()
		maps.Copy(t.gone, removed)
		if overlap(added, t.lost) {
			maps.Copy(t.lost, removed)
		}
	}
}

// words returns the words that only the removed lines of a hunk have, and those that only its added lines have.
func (h hunk) words() (removed, added map[string]bool) {
	before, after := wordsOf(strings.Join(h.removed, "")), wordsOf(strings.Join(h.added, ""))
	return without(before, after), without(after, before)
}

func without(words, others map[string]bool) map[string]bool {
	rest := maps.Clone(words)
	maps.DeleteFunc(rest, func(word string, _ bool) bool { return others[word] })
	return rest
}

func overlap(words, others map[string]bool) bool {
	return len(without(words, others)) < len(words)
}
