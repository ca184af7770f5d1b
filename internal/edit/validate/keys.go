package validate

import (
	"cmp"
	"context"
	"regexp"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/check/drift"
	"github.com/kubectl-apl/kubectl-apl/internal/check/overridestate"
	"github.com/kubectl-apl/kubectl-apl/internal/edit/appedit"
	"github.com/kubectl-apl/kubectl-apl/internal/edit/argoapps"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/internal/model/config"
	"github.com/kubectl-apl/kubectl-apl/internal/render/chart"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/treediff"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
	"github.com/kubectl-apl/kubectl-apl/pkg/yamltext"
)

// This file finds the keys of an app's layers that no chart reads.

// suspectKeys returns a finding for each key that the chart neither defines nor names in a template. It renders nothing.
func suspectKeys(a appedit.App) []finding.Finding {
	if !a.HasWholeChart() || !a.Chart.HasTemplates() {
		return nil
	}
	found := appedit.UndefinedKeys(a)
	if a.Defaults.Document != nil {
		found = append(found, drift.UndefinedInWrapper(a.Chart, a.Defaults.Values, a.Stack().HasOwnTemplates())...)
	}
	return group.Where(found, func(f finding.Finding) bool {
		return len(appedit.KeyIn(f)) > 0 && !isNamedInTemplates(a.Chart, appedit.KeyIn(f))
	})
}

// isNamedInTemplates reports whether a template spells out a key, or passes on a map around it. It then reads the key, if only
// under a condition, or to the same effect as without it.
func isNamedInTemplates(c *chart.Chart, key values.Path) bool {
	_, top, _ := c.Defaults() // The render has reported this error.
	for parts := top.Parts; len(key) > 1; {
		i := slices.IndexFunc(parts, func(p chart.Part) bool { return p.Name == key[0].Key })
		if i < 0 {
			break
		}
		parts, key = parts[i].Parts, key[1:]
	}
	if usesOf(c, ".Values."+key.String(), `\b`) != nil {
		return true
	}
	for depth := 1; depth < len(key); depth++ {
		uses := usesOf(c, ".Values."+key[:depth].String(), `[^.\w].*(\n.*){0,2}`)
		if slices.ContainsFunc(uses, passesMap.MatchString) {
			return true
		}
		if uses != nil && usesOf(c, "."+key[depth:].String(), `\b`) != nil { // As in a block of with.
			return true
		}
	}
	return false
}

// passesMap matches a function that takes all keys of a map on the first line of a text, or toYaml in a block of with.
var passesMap = regexp.MustCompile(`\A.*\b(toYaml|toJson|range|merge\w*|omit|tplvalues)\b|\A.*\bwith\b(?s:.*)toYaml \. `)

// usesOf returns each line of a chart's files that has a word, up to the end of a pattern that follows the word.
func usesOf(c *chart.Chart, word, after string) (uses []string) {
	use, err := regexp.Compile(regexp.QuoteMeta(word) + after)
	if err != nil { // The key is not UTF-8.
		return nil
	}
	for _, text := range c.FilesWith(word) {
		for _, at := range use.FindAllStringIndex(text, -1) {
			start := strings.LastIndexByte(text[:at[0]], '\n') + 1
			uses = append(uses, text[start:at[1]])
		}
	}
	return uses
}

// deadKeys returns the suspect keys without which the app renders the same.
func deadKeys(ctx context.Context, a appedit.App, suspect []finding.Finding) []finding.Finding {
	isInDefaults := func(f finding.Finding) bool {
		return !treediff.IsAbsent(values.At(a.Defaults.Values, appedit.KeyIn(f)))
	}
	if a.Defaults.Document != nil && slices.ContainsFunc(suspect, isInDefaults) {
		a = a.WithAllDefaultsAsLayer(ctx)
	}
	return appedit.UnreadKeys(ctx, a, withoutPassedOn(ctx, a, suspect))
}

// printsAllValues matches a line that turns all values into text, as a parent does for the Applications that it renders.
var printsAllValues = regexp.MustCompile(`\bto(Yaml|Json) +(\(omit +)?\$?\.Values[^.\w]|\.Values *\| *to(Yaml|Json)\b`)

// withoutPassedOn drops the suspect keys whose values reach the app's objects, if its chart may print all values. One render
// shows that for all keys, while trying them would take two renders for each.
func withoutPassedOn(ctx context.Context, a appedit.App, suspect []finding.Finding) []finding.Finding {
	if len(suspect) == 0 || !slices.ContainsFunc(usesOf(a.Chart, ".Values", `[^.\w].*`), printsAllValues.MatchString) {
		return suspect
	}
	var keys []values.Path
	for _, f := range suspect {
		keys = append(keys, appedit.KeyIn(f))
	}
	left := a.Release().MayBeUnused(ctx, keys)
	return group.Where(suspect, func(f finding.Finding) bool { return slices.ContainsFunc(left, appedit.KeyIn(f).HasPrefix) })
}

// anchor matches the definition of a YAML anchor.
var anchor = regexp.MustCompile(`[-:] +&\S`)

// keysWithoutEffect returns a warning for each key of an app's layers that none of the layer's apps reads.
func (v *validator) keysWithoutEffect(ctx context.Context, a *checkedApp) (found []finding.Finding) {
	for _, suspect := range a.undefined() {
		key := appedit.KeyIn(suspect)
		for _, layer := range a.Stack().Layers {
			value, isSet := values.Lookup(layer.Values, key)
			if !isSet || !layer.Place.IsPlainText() || drift.MayGoUnread(key, value) {
				continue
			}
			shown := overridestate.ShownKey(a.Detector, key).String()
			f := finding.Finding{
				Rule: overridestate.RuleDead, Severity: finding.Warning, App: a.Name, File: layer.File, Path: shown,
				Message: "the chart does not read this key", Next: suspect.Next,
			}
			f.Line, f.Column = layer.Position(key)
			line, below := yamltext.At(string(layer.Text()), f.Line)
			isGenerated := f.Line == 0 // A parent often passes the same values to all its apps.
			if !isGenerated && !anchor.MatchString(line+below) && v.isDeadInAll(ctx, a, layer, key) {
				found = append(found, f)
			}
		}
	}
	return append(found, v.idleKeys(ctx, a)...)
}

// isDeadInAll reports whether each app that gets a key from a layer is known not to read it.
func (v *validator) isDeadInAll(ctx context.Context, a *checkedApp, layer argoapps.Layer, key values.Path) bool {
	charts, areAll := a.Stack().Readers(layer)
	if !areAll {
		return false
	}
	covers := func(f finding.Finding) bool { return key.HasPrefix(appedit.KeyIn(f)) }
	hasKey := func(l appedit.Layer) bool {
		return l.File == layer.File && !treediff.IsAbsent(values.At(l.Values, key))
	}
	var readers []*checkedApp
	for _, from := range charts {
		other := v.load(ctx, from)
		switch {
		case other.Layers != nil && !slices.ContainsFunc(other.LayersWithDefaults(), hasKey):
		case slices.ContainsFunc(other.undefined(), covers):
			readers = append(readers, other)
		default:
			return false
		}
	}
	mayRead := func(other *checkedApp) bool { return !slices.ContainsFunc(other.dead(), covers) }
	return !slices.ContainsFunc(readers, mayRead)
}

// idleKeys returns a note for each key of the app's own that the chart would read with another setting. That takes many renders,
// so it is done only if .apl.yaml gives the rule a severity.
func (v *validator) idleKeys(ctx context.Context, a *checkedApp) (found []finding.Finding) {
	if cmp.Or(v.severities[overridestate.RuleIdle], config.Off) == config.Off {
		return nil
	}
	dead := appedit.KeysOf(a.dead())
	isOwn := func(key values.Path) bool {
		decides, _ := a.LayerOf(key)
		isShared := func(l argoapps.Layer) bool { return l.File == decides.File && len(l.Place.Apps) > 1 }
		return !appedit.IsBelowAny(key, dead) && !slices.ContainsFunc(a.Stack().Layers, isShared)
	}
	for _, idle := range a.Release().Idle(ctx, group.Where(leafKeys(a.App), isOwn)) {
		why, next := idle.Explain(a.Detector)
		found = append(found, appedit.FindingAt(a.App, idle.Key, overridestate.RuleIdle, finding.Info, why, finding.Prose(next)))
	}
	return found
}
