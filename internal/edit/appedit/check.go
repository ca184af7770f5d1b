package appedit

import (
	"cmp"
	"context"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/check"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/origin"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// Check returns what is wrong with the values of an app, at their files and lines: their syntax, their secrets, and what the
// chart's schemas refuse. It renders nothing. Without a chart, it checks only the texts.
func Check(ctx context.Context, a App) []finding.Finding {
	_, found := checkValues(ctx, a, func(Layer) bool { return true })
	return found
}

// checkValues checks the text of some of the user's layers, and then all values against the chart's schemas, without a render.
// The returned app has the values that unparsed has freed, unless Helm cannot parse them.
func checkValues(ctx context.Context, a App, isChecked func(Layer) bool) (App, []finding.Finding) {
	var found []finding.Finding
	for _, layer := range a.LayersWithDefaults()[a.Managed:] {
		if layer.IsOpaque || !isChecked(layer) {
			continue
		}
		parsed, inText := checkText(a, layer)
		found = append(found, inText...)
		if a.holdsPositions() {
			a = a.withValues(parsed)
		}
	}
	if a.Chart == nil || a.Custom() == nil {
		return a, found
	}
	violations := checkSchema(ctx, a)
	blamesDefaults := func(f finding.Finding) bool { return f.Rule == check.RuleSchema && f.File == a.Defaults.File }
	if slices.ContainsFunc(violations, blamesDefaults) { // The advice for a chart's default would be to override it.
		if reworded := checkSchema(ctx, a.WithAllDefaultsAsLayer(ctx)); len(reworded) == len(violations) {
			violations = reworded
		}
	}
	return a, append(found, violations...)
}

// checkText checks the syntax and the secrets of one layer. The document is nil if Helm cannot parse the text.
func checkText(a App, layer Layer) (*values.Document, []finding.Finding) {
	hasOwnLines := layer.Text != nil || layer.Position == nil
	text := layer.Text
	if !hasOwnLines {
		text, _ = values.Marshal(layer.Values) // These values were parsed from YAML.
	}
	parsed, found := a.Checks.WithParser(a.Argo.Parser()).Text(a.ID, layer.File, text)
	for i := range found {
		f := &found[i]
		f.App = a.Name
		if !hasOwnLines && f.File == layer.File {
			f.Line, f.Column = layer.Position(KeyIn(*f))
		}
	}
	return parsed, found
}

// checkSchema validates the values of an app against the schemas of its chart.
func checkSchema(ctx context.Context, a App) []finding.Finding {
	pair := a.split()
	return a.Locate(a.Checks.Chart(ctx, a.Application, a.Source, a.Chart, a.ID, pair.Managed, cmp.Or(pair.Custom, &values.Document{})))
}

// UndefinedKeys returns a finding for each key of the user's values that neither the chart nor a lower layer defines.
func UndefinedKeys(a App) []finding.Finding {
	if a.Chart == nil || a.Custom() == nil {
		return nil
	}
	return a.Checks.Unknown(a.Chart, a.ID, a.split().Managed, a.Custom())
}

// UnreadKeys narrows the result of UndefinedKeys to the keys that no template reads. It renders the app to find out.
func UnreadKeys(ctx context.Context, a App, undefined []finding.Finding) []finding.Finding {
	if len(undefined) == 0 {
		return nil
	}
	return a.Release().Dead(ctx, undefined)
}

// KeysOf converts findings about unknown keys to the keys of a report.
func KeysOf(unknown []finding.Finding) (keys []origin.Key) {
	for _, f := range unknown {
		at, err := values.ParsePath(f.Path)
		if err != nil {
			at = nil // The finding's path was too long and is truncated.
		}
		keys = append(keys, origin.Key{At: at, File: f.File, Line: f.Line, Reason: f.Next.String()})
	}
	return keys
}

// IsBelowAny reports whether a key is one of the keys of a report, or lies below one.
func IsBelowAny(key values.Path, reported []origin.Key) bool {
	return slices.ContainsFunc(reported, func(other origin.Key) bool { return key.HasPrefix(other.At) })
}
