package preview

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/check/overridestate"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/concurrent"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/internal/model/itempath"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/changeset"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/graph"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/rendered"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/result"
	"github.com/kubectl-apl/kubectl-apl/internal/render"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/yamltext"
)

const ruleOverridden = "change-overridden"

// maxTracedApps limits the apps in which the lines of one file are traced.
const maxTracedApps = 5

// reader is an app that the change may affect. Its description is nil if the app was not selected.
type reader struct {
	pair      *graph.Pair
	described *description
	paths     changeset.Paths
}

// reportOverridden warns of the edits that reach no app, because another place wins. Call it once all apps are described.
func reportOverridden(ctx context.Context, pairs []*graph.Pair, descriptions []*description) {
	compared := group.Where(descriptions, (*description).hasBothSides)
	for _, c := range compared {
		c.overridden = append(c.overridden, rendered.OverriddenOptions(c.Pair)...)
	}
	isSuspect := func(c *description) bool { return c.Result == result.Same || len(c.overridden) > 0 }
	if !slices.ContainsFunc(compared, isSuspect) {
		return
	}
	readers := readersOf(pairs, descriptions)
	traceIdleFiles(ctx, compared, readers)
	for _, c := range compared {
		for _, same := range group.By(c.overridden, editKey) {
			mayReachOtherChart := c.Result != result.Same && len(same) < chartsReading(c.Pair.After, same[0].Edited.File)
			if !mayReachOtherChart {
				c.noteOverridden(same[0], readers)
			}
		}
	}
}

// chartsReading counts the charts of an app that have a value file.
func chartsReading(n *graph.Node, file string) (count int) {
	for _, in := range n.Inputs {
		for _, entry := range in.Charts {
			if slices.ContainsFunc(entry.Slots, func(slot render.Slot) bool { return slot.Name == file }) {
				count++
			}
		}
	}
	return count
}

// hasBothSides reports whether the app exists before and after the change, and its objects are known.
func (c *description) hasBothSides() bool {
	return c.Pair.Before != nil && c.Pair.After != nil && c.HasObjects()
}

func readersOf(pairs []*graph.Pair, descriptions []*description) (readers []reader) {
	described := map[*graph.Pair]*description{}
	for _, c := range descriptions {
		described[c.Pair] = c
	}
	for _, p := range pairs {
		isAffected := described[p] != nil || !p.SameInput()
		if isAffected && p.After != nil && !p.IsSet() {
			readers = append(readers, reader{pair: p, described: described[p], paths: p.ReadPaths()})
		}
	}
	return readers
}

// mayChange reports whether the app changes, or was not compared.
func (r reader) mayChange() bool { return r.described == nil || r.described.Result != result.Same }

// shares reports whether the app gets the edited place of another app too. The Applications that one template makes share the
// values in it, and their owner only passes those on.
func (r reader) shares(edit rendered.Overridden, other *graph.Node) bool {
	isInApplication := edit.Edited.Field != "" && edit.Edited.File == other.File
	if isInApplication {
		return r.pair.After.File == other.File && r.pair.After.Line == other.Line
	}
	return r.pair.Uses(edit.Edited.File)
}

// overrides reports whether the same edit does not reach this app either.
func (r reader) overrides(edit rendered.Overridden) bool {
	isSame := func(own rendered.Overridden) bool { return editKey(own) == editKey(edit) }
	return r.described != nil && slices.ContainsFunc(r.described.overridden, isSame)
}

// editKey is equal for the same edit in all apps.
func editKey(edit rendered.Overridden) string {
	return fmt.Sprintln(edit.Edited, itempath.String(edit.Key))
}

// traceIdleFiles finds what wins over the edited lines of kustomizations and their manifests. That takes renders, so it is done only
// for a file of which no app changes.
func traceIdleFiles(ctx context.Context, compared []*description, readers []reader) {
	idle := map[*description][]string{}
	for _, file := range compared[0].apps.Changes.Paths {
		ofFile := group.Where(readers, func(r reader) bool { return r.paths[file] })
		if slices.ContainsFunc(ofFile, reader.mayChange) {
			continue
		}
		ofFile = group.Where(ofFile, func(r reader) bool { return r.described.hasBothSides() })
		for _, r := range ofFile[:min(len(ofFile), maxTracedApps)] {
			idle[r.described] = append(idle[r.described], file)
		}
	}
	_ = concurrent.Each(ctx, compared, func(_ int, c *description) { c.traceFiles(ctx, idle[c]) }) // An interruption only loses warnings.
}

// traceFiles records the overridden lines of some changed files.
func (c *description) traceFiles(ctx context.Context, files []string) {
	for _, in := range c.After.Inputs {
		if len(files) == 0 || in.Tool != render.ToolKustomize {
			continue
		}
		lines, err := linesOf(ctx, c.After.Node, in)
		if err != nil { // The comparison has left this source out.
			continue
		}
		for _, file := range files {
			for _, o := range lines.Overridden(ctx, file, yamltext.AsUTF8(c.apps.Base.Tree.Peek(file))) {
				c.overridden = append(c.overridden, rendered.Overridden{
					Key: o.Field, Object: o.Object.Kind + " " + c.mask.ID(o.Object).Name,
					Edited: rendered.Location{File: o.Edited.File, Line: o.Edited.Line},
					Winner: rendered.Location{File: o.Winner.File, Line: o.Winner.Line},
				})
			}
		}
	}
}

// noteOverridden adds the finding for an edit, unless the edit may reach another app. The finding is a note if the file is shared,
// and one of its apps changes in another way.
func (c *description) noteOverridden(edit rendered.Overridden, readers []reader) {
	f := c.overriddenFinding(edit)
	isStaleDefault := func(other finding.Finding) bool {
		return edit.IsDefault && other.Rule == overridestate.RuleStale && other.Path == c.maskedKey(edit)
	}
	others := group.Where(readers, func(r reader) bool { return r.pair != c.Pair && r.shares(edit, c.Pair.After) })
	mayArrive := slices.ContainsFunc(others, func(r reader) bool { return r.mayChange() && !r.overrides(edit) })
	isMeantAsDefault := edit.IsDefault && edit.Winner.Field == ""
	isShared := len(others) > 0 || isMeantAsDefault
	changesAnApp := c.Result != result.Same || slices.ContainsFunc(others, reader.mayChange)
	if isShared && changesAnApp {
		f.Severity = finding.Info
	}
	// The check of overrides can have a finding about the same default, but knows no other app.
	stale := slices.IndexFunc(c.Findings, isStaleDefault)
	switch {
	case stale >= 0 && mayArrive:
		c.Findings[stale].Severity = finding.Info
	case stale >= 0 && f.Severity == finding.Warning:
		c.Findings[stale] = f
	case stale >= 0, mayArrive:
	default:
		c.Findings = append(c.Findings, f)
	}
}

func (c *description) maskedKey(edit rendered.Overridden) string {
	return c.mask.Hide(itempath.String(itempath.Mask(edit.Key, c.detector.MaskPath)))
}

// overriddenFinding returns a warning whose message begins with the key. It has no Path, which reports would print before that.
func (c *description) overriddenFinding(edit rendered.Overridden) finding.Finding {
	f := finding.Finding{Rule: ruleOverridden, Severity: finding.Warning, App: c.Name, File: edit.Edited.File, Line: edit.Edited.Line}
	subject := c.maskedKey(edit)
	if edit.Object != "" {
		subject = strings.TrimPrefix(subject, "spec.template.spec.") + " of " + edit.Object
	}
	winner := edit.Winner.File
	if edit.Winner.Line > 0 {
		winner = fmt.Sprintf("%s:%d", winner, edit.Winner.Line)
	}
	f.Message = subject + " has no effect: " + phrase.Join(" in ", edit.Winner.Field, winner) + " overrides it"
	f.Next = finding.Prose("change it in " + edit.Winner.File + ", or remove it there")
	return f
}
