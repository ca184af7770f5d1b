package overrides

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"strconv"

	"github.com/kubectl-apl/kubectl-apl/internal/overrides/history"
	"github.com/kubectl-apl/kubectl-apl/internal/overrides/itempath"
	"github.com/kubectl-apl/kubectl-apl/internal/overrides/keysearch"
	"github.com/kubectl-apl/kubectl-apl/internal/overrides/merge"
	"github.com/kubectl-apl/kubectl-apl/internal/overrides/state"
	"github.com/kubectl-apl/kubectl-apl/internal/redact"
	"github.com/kubectl-apl/kubectl-apl/internal/redact/mask"
	"github.com/kubectl-apl/kubectl-apl/internal/text/phrase"
	"github.com/kubectl-apl/kubectl-apl/pkg/origin"
	"github.com/kubectl-apl/kubectl-apl/pkg/secret"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// FieldOrigin says which keys set a field of a rendered object. Secrets are masked.
type FieldOrigin struct {
	APIVersion string `json:"apiVersion"`
	Kind       string `json:"kind"`
	ObjectName
	Field string `json:"field"`
	// Value is nil if the object lacks the field. Hint may then suggest another one.
	Value any    `json:"value"`
	Hint  string `json:"-"`
	// Template is the chart's file that renders the object.
	Template string     `json:"template"`
	Keys     []FieldKey `json:"keys"`
	// Incomplete is true if the search has stopped at a limit.
	Incomplete bool `json:"incomplete,omitempty"`
}

// FieldKey is a key that reaches a field.
type FieldKey struct {
	// Fields holds the field, or the scalars inside it that the key reaches.
	Fields []string `json:"fields"`
	Key    string   `json:"key"`
	// Set is false for an empty key, which would replace what the template writes.
	Set   bool `json:"set"`
	Value any  `json:"value"`
	// Origin is nil if no file has the key.
	Origin      *origin.Origin  `json:"origin,omitempty"`
	LastChange  *history.Commit `json:"lastChange,omitempty"`
	Uncommitted bool            `json:"uncommitted,omitempty"`
	// Command changes the key, once its placeholder in capitals is replaced.
	Command string `json:"command"`
}

// Why finds the keys that set a field of the object. The history can be nil.
func (t Target) Why(ctx context.Context, field merge.Path, past *history.History) (*FieldOrigin, error) {
	r := t.app
	if t.IsSecret() {
		return nil, fmt.Errorf("%s: the fields of a Secret are not shown; kubectl apl values %s lists the keys", t.Name(), t.App())
	}
	conceal := r.shown
	if isSetting(merge.At(t.Object.Tree, field)) { // No other app can make it a secret, so none has to be rendered.
		conceal = r.masked
	}
	masked, err := conceal(ctx, t.Object)
	if err != nil {
		return nil, err
	}
	if _, err := itempath.Resolve(masked, field); err != nil {
		return nil, fmt.Errorf("%s: %w", t.Name(), err)
	}
	searcher, err := r.searcher()
	if err != nil {
		return nil, err
	}
	sources, isComplete, err := searcher.Trace(ctx, t.Object, byIdentity(t.Object.Tree, field))
	if err != nil {
		return nil, err
	}
	all, err := r.Report(ctx)
	if err != nil {
		return nil, err
	}
	result := &FieldOrigin{
		APIVersion: "kubectl-apl/v1", Kind: "FieldOrigin", ObjectName: t.objectName(), Field: r.shownPath(field), Template: t.template,
		Keys: []FieldKey{}, Incomplete: !isComplete, Hint: missingStep(masked, field),
	}
	if value := merge.At(masked, field); !merge.IsAbsent(value) {
		result.Value = value
	}
	for _, source := range sources {
		i := slices.IndexFunc(result.Keys, func(k FieldKey) bool { return k.Key == r.shownPath(source.Key) })
		if i < 0 {
			i = len(result.Keys)
			result.Keys = append(result.Keys, r.describeKey(source, searcher.Effective, *all, past))
		}
		if _, err := itempath.Resolve(searcher.Effective, source.Key); err != nil && source.IsSet { // The item stands in a string.
			result.Keys[i].Value = merge.At(masked, source.Field)
		}
		if at, err := itempath.Resolve(t.Object.Tree, source.Field); err == nil && source.IsSet { // A mask can hide an item's identity.
			result.Keys[i].Value = asInField(result.Keys[i].Value, state.Lookup(t.Object.Tree, at), state.Lookup(masked, at))
		}
		result.Keys[i].Fields = append(result.Keys[i].Fields, r.shownPath(source.Field))
	}
	return result, nil
}

// isSetting reports whether a field has only values such as 3, true and 512Mi, or does not exist.
func isSetting(value any) bool {
	switch v := value.(type) {
	case map[string]any:
		return isSetting(slices.Collect(maps.Values(v)))
	case []any:
		return !slices.ContainsFunc(v, func(item any) bool { return !isSetting(item) })
	}
	const shortestPIN = 4
	isOther := func(text string) bool {
		_, err := strconv.Atoi(text)
		return !mask.Ordinary(text) || (err == nil && len(text) >= shortestPIN)
	}
	return !slices.ContainsFunc(mask.Spellings(value), isOther)
}

// asInField masks the value of a key if a mask has taken it out of the field that it reaches.
func asInField(value, plainField, shownField any) any {
	texts := secret.Texts(mask.Spellings(value))
	isMasked := !values.Equal(plainField, shownField)
	if isMasked && len(texts) > 0 && !texts.In(shownField) {
		return redact.Mask
	}
	return value
}

// byIdentity returns a path that names its items by their identity where they have one, since a marker can add items.
func byIdentity(tree map[string]any, path merge.Path) merge.Path {
	path = slices.Clone(path)
	for i, step := range path {
		if items, _ := merge.At(tree, path[:i]).([]any); step.IsIndex && step.Index < len(items) {
			path[i] = merge.Steps(items)[step.Index]
		}
	}
	return path
}

// missingStep suggests a key for the first step of a path that a tree lacks. It returns the end of a sentence, or "".
func missingStep(tree map[string]any, path merge.Path) string {
	for i, step := range path {
		if fields, isMap := merge.At(tree, path[:i]).(map[string]any); isMap && merge.IsAbsent(merge.FieldOf(fields, step.Key)) {
			return phrase.Suggest(step.Key, values.Keys(fields, nil))
		}
	}
	return ""
}

// describeKey adds the file and the commit to a key, from a copy of the report of all values.
func (r *renderedApp) describeKey(source keysearch.Source, effective map[string]any, listed origin.Report, past *history.History) FieldKey {
	key := FieldKey{Key: r.shownPath(source.Key), Set: source.IsSet, Command: r.commandFor(source)}
	at, err := itempath.Resolve(effective, source.Key)
	if err != nil { // The item stands in a string.
		at = itempath.Key(source.Key)
	}
	for _, private := range keysearch.PrivateKeys(effective) {
		if _, isSet := values.Lookup(effective, at); !isSet {
			at = slices.Concat(values.Path{}.Key(private), at)
		}
	}
	listed.Removable, listed.Unknown, listed.Removed = nil, nil, nil
	listed.Below(at)
	if len(listed.Values) == 0 {
		return key
	}
	key.Value = listed.Values[0].Value
	key.Origin = &listed.Values[0].Origin
	if past == nil {
		return key
	}
	blamed := past.Blame(&listed, r.App, "").Values[0]
	key.Uncommitted = blamed.Uncommitted
	if blamed.LastChange != nil {
		key.LastChange = &blamed.LastChange.Commit
	}
	return key
}

func (r *renderedApp) commandFor(source keysearch.Source) string {
	shown := itempath.Mask(source.Key, r.detector.MaskPath)
	name := itempath.String(shown)
	if plain, err := itempath.Resolve(nil, shown); err == nil {
		name = plain.Name()
	}
	flag := "--set " + phrase.ShellQuote(name+"=VALUE")
	switch source.Takes.(type) {
	case nil:
		return "kubectl apl edit " + r.App.ID.String() + " --path " + phrase.ShellQuote(r.shownPath(source.Key)) + r.deps.ValuesFlags
	case map[string]any:
		flag = "--set-string " + phrase.ShellQuote(name+".NAME=VALUE")
	case []any:
		flag = "--append-json " + phrase.ShellQuote(itempath.String(shown)+"=ITEM")
	case string:
		flag = "--set-string " + phrase.ShellQuote(name+"=VALUE")
	}
	return r.hidden.Hide(r.valuesCommand(flag))
}
