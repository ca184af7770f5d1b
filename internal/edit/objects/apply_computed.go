package objects

import (
	"context"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/edit/appdiff"
	"github.com/kubectl-apl/kubectl-apl/internal/edit/appedit"
	"github.com/kubectl-apl/kubectl-apl/internal/kube/workload"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/internal/model/itempath"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/render/kustomize"
	"github.com/kubectl-apl/kubectl-apl/internal/render/random"
	"github.com/kubectl-apl/kubectl-apl/internal/search/valuesedit"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/treediff"
)

// This file keeps what a render computes out of the objects that a user has saved: hashes, checksums, times and random values.

// hashedName matches a name that can end in the hash of a generator.
var hashedName = regexp.MustCompile(`[a-z0-9][a-z0-9.-]*-` + kustomize.NameHash + `\b`)

// withPresentHashes returns a text in which each name of a generated object has the hash that the app renders today.
func (r *renderedApp) withPresentHashes(ctx context.Context, text string) string {
	return hashedName.ReplaceAllStringFunc(text, func(name string) string { return r.presentName(ctx, name) })
}

// presentName returns today's name of a generated object. It returns any other name as it is.
func (r *renderedApp) presentName(ctx context.Context, name string) string {
	stem, _, _ := strings.CutLast(name, "-")
	for _, generated := range r.generatedNames(ctx) {
		if workload.WithoutHash(generated.ID) == stem {
			return generated.Name
		}
	}
	return name
}

// withComputedChecksums returns a wanted object with today's value of each checksum that a chart computes. A saved one is that of
// other data, and an override would keep the pods from restarting.
func (t Target) withComputedChecksums(wanted map[string]any) map[string]any {
	for _, c := range t.changedChecksums(wanted) {
		if restored, err := (valuesedit.ItemEdit{Operation: valuesedit.Set, Path: c.Path, Value: c.Before}).Apply(wanted); err == nil {
			wanted = restored
		}
	}
	return wanted
}

// changedChecksums returns the changes of the checksums that a chart computes, from the rendered object to another version.
func (t Target) changedChecksums(other map[string]any) []treediff.Change {
	charts := []appedit.App{t.app.App}
	if t.app.Chart == nil {
		charts = t.app.KustomizedCharts()
	}
	return group.Where(treediff.Changes(t.Object.Tree, other), func(c treediff.Change) bool {
		isTyped := func(chart appedit.App) bool {
			return strings.Contains(phrase.JSON(chart.Supplied()), fmt.Sprint(c.Before))
		}
		return len(charts) > 0 && appdiff.IsChecksum(c.Path, c.Before, c.After) && !slices.ContainsFunc(charts, isTyped)
	})
}

// savedHashes returns the arguments of a strings.Replacer that turns today's generated names and checksums into the saved ones.
func (a appliedObject) savedHashes(ctx context.Context) (pairs []string) {
	for _, name := range hashedName.FindAllString(a.saved.text, -1) {
		pairs = append(pairs, a.target.app.presentName(ctx, name), name)
	}
	for _, c := range a.target.changedChecksums(a.saved.Tree) {
		pairs = append(pairs, fmt.Sprint(c.Before), fmt.Sprint(c.After))
	}
	return pairs
}

var digits = regexp.MustCompile(`\d+`)

// withPresentTimes returns a wanted object with today's value of each field that a chart takes from the clock. Such a field is random,
// and two renders differ only in its numbers.
func (t Target) withPresentTimes(ctx context.Context, wanted map[string]any) map[string]any {
	if t.app.Chart == nil {
		return wanted
	}
	shapeOf := func(value any) string { return digits.ReplaceAllString(fmt.Sprint(value), "0") }
	noise, _ := random.Fields(ctx, t.app.output.Render, t.app.output.Output) // The preview reports a render that fails.
	for _, d := range noise {
		if d.Object != t.Object.ID {
			continue
		}
		field := itempath.ByIdentity(t.Object.Tree, itempath.Of(d.Path))
		today, saved := treediff.At(t.Object.Tree, field), treediff.At(wanted, field)
		if !treediff.IsScalar(today) || shapeOf(today) != shapeOf(saved) {
			continue
		}
		if restored, err := (valuesedit.ItemEdit{Operation: valuesedit.Set, Path: field, Value: today}).Apply(wanted); err == nil {
			wanted = restored
		}
	}
	return wanted
}

// copiedRandomValue returns a refusal if a wanted field has the stand-in of a random value of the app, or else "".
func (w wantedObject) copiedRandomValue(ctx context.Context) finding.Advice {
	fields := w.want.Fields()
	if w.app.Chart == nil || len(fields) == 0 {
		return ""
	}
	noise, _ := random.Fields(ctx, w.app.output.Render, w.app.output.Output) // The preview reports a render that fails.
	for _, field := range fields {
		for _, leaf := range itempath.Leaves(map[string]any{"": field.After}, nil) {
			text, isText := leaf.Value.(string)
			if isText && slices.ContainsFunc(noise, func(d manifest.Difference) bool { return d.Before == any(text) }) {
				return finding.Prose(w.app.shownPath(field.Path) + " gets a random value from the chart, and your file has only a placeholder for it; remove that field from your file")
			}
		}
	}
	return ""
}
