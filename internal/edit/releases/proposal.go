package releases

import (
	"context"
	"maps"
	"regexp"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/edit/history"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/pkg/treediff"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// A search for a commit that a proposal takes back reads the lines of maxRead commits, and renders at most maxRendered of those.
const maxRead, maxRendered = 200, 8

// Proposal is a change of an app's objects that is not committed yet.
type Proposal struct {
	Objects []Proposed
	// Today is the render of the app, and Paths holds the files and folders that it is made from.
	Today []manifest.Text
	Paths []string
}

// Proposed is one object of a Proposal. Today is empty for a new one.
type Proposed struct {
	ID            manifest.ID
	Today, Wanted map[string]any
}

// TakesBack returns the newest commit of which the proposal takes back a change, or nil. It renders only the commits whose lines
// suggest that, and calls open only if there is one. dir is the top of the clone.
func (p Proposal) TakesBack(ctx context.Context, dir, name string, open func(context.Context) (Request, error)) (*history.Commit, error) {
	suspects, err := p.suspects(ctx, dir)
	if err != nil || len(suspects) == 0 {
		return nil, err
	}
	request, err := open(ctx)
	if err != nil {
		return nil, err
	}
	request.Warn = func(string, ...any) {} // The edit has printed what matters.
	app, err := request.Apps.One(name)
	if err != nil {
		return nil, err
	}
	for _, suspect := range suspects {
		step, err := request.Clone.StepOf(ctx, suspect)
		if err != nil {
			return nil, err
		}
		t, err := transitionOf(ctx, request, app, step)
		if err != nil {
			return nil, err
		}
		change, renders := t.change(ctx)
		if renders && slices.ContainsFunc(change.objects(p.Today), p.undoes) {
			return new(describeCommit(step, request.Detector, secretsOf(ctx, request.Detector, t.earlier, t.later))), nil
		}
	}
	return nil, nil
}

// undoes reports whether the proposal takes back a part of an object's change: the change can be made again on the wanted object,
// and not on today's.
func (p Proposal) undoes(o objectChange) bool {
	i := slices.IndexFunc(p.Objects, func(proposed Proposed) bool { return proposed.ID == o.id })
	if i < 0 || o.before == nil {
		return false
	}
	proposed := p.Objects[i]
	if o.after == nil {
		return len(proposed.Today) == 0
	}
	today, wanted := values.AsInFile(proposed.Today), values.AsInFile(proposed.Wanted)
	return slices.ContainsFunc(treediff.Diff(values.AsInFile(o.before), values.AsInFile(o.after)), func(edit treediff.Edit) bool {
		return len(today) > 0 && isOpenIn(edit, wanted) && !isOpenIn(edit, today)
	})
}

// isOpenIn reports whether an edit fits an object, and changes it.
func isOpenIn(edit treediff.Edit, object map[string]any) bool {
	edited, conflicts := treediff.Apply([]treediff.Edit{edit}, object)
	return len(withoutNarrowed(conflicts)) == 0 && !values.Equal(edited, object)
}

// suspects returns the IDs of the recent commits that the proposal may take back, judged by their lines.
func (p Proposal) suspects(ctx context.Context, dir string) (ids []string, _ error) {
	clone, err := history.Open(ctx, dir)
	if err != nil {
		return nil, err
	}
	steps, err := clone.Steps(ctx, "HEAD", p.Paths, maxRead)
	if err != nil {
		return nil, err
	}
	blobs := clone.Blobs()
	defer blobs.Close()
	brought, dropped := p.words()
	var indirect []string
	for _, step := range group.Where(steps, func(step history.Step) bool { return step.Parent != "" }) {
		hunks, areKnown := hunksOf(ctx, blobs, step)
		switch {
		case slices.ContainsFunc(hunks, func(h hunk) bool { return hasOnly(h.removed, h.added, brought) || hasOnly(h.added, h.removed, dropped) }):
			ids = append(ids, step.ID)
		case !areKnown, slices.ContainsFunc(hunks, hunk.mayChangeAnything):
			indirect = append(indirect, step.ID)
		}
	}
	const fewIndirect = 2 // An older render would lack the newest of them too.
	ids = slices.Concat(ids[:min(len(ids), maxRendered-fewIndirect)], indirect[:min(len(indirect), fewIndirect)])
	return ids, nil
}

// words returns the words that the proposal brings into a field, and those that it drops from a field which gets no new ones.
func (p Proposal) words() (brought, dropped map[string]bool) {
	brought, dropped = map[string]bool{}, map[string]bool{}
	for _, o := range p.Objects {
		for _, c := range treediff.Changes(values.AsInFile(o.Today), values.AsInFile(o.Wanted)) {
			before, after := wordsOfValue(c.Before), wordsOfValue(c.After)
			lost := maps.Clone(before)
			maps.DeleteFunc(lost, func(word string, _ bool) bool { return after[word] })
			maps.DeleteFunc(after, func(word string, _ bool) bool { return before[word] })
			maps.Copy(brought, after)
			if text, isText := c.Before.(string); len(after) == 0 || (isText && strings.Contains(text, "\n")) {
				maps.Copy(dropped, lost)
			}
		}
	}
	return brought, dropped
}

// hasOnly reports whether some lines have one of some words, and other lines lack that word.
func hasOnly(lines, others []string, words map[string]bool) bool {
	inOthers := wordsOf(strings.Join(others, ""))
	for word := range wordsOf(strings.Join(lines, "")) {
		if words[word] && !inOthers[word] {
			return true
		}
	}
	return false
}

// indirectChange matches a line whose change can alter any field: a version, a revision, a switch, or an action of a template.
var indirectChange = regexp.MustCompile(`(?i)(version|revision)"?:|\b(true|false)\b|\{\{`)

// mayChangeAnything reports whether a hunk can change fields whose values it does not have.
func (h hunk) mayChangeAnything() bool {
	return slices.ContainsFunc(slices.Concat(h.removed, h.added), indirectChange.MatchString)
}
