package overrides

import (
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/overrides/history"
	"github.com/kubectl-apl/kubectl-apl/internal/overrides/itempath"
	"github.com/kubectl-apl/kubectl-apl/internal/overrides/keysearch"
	"github.com/kubectl-apl/kubectl-apl/internal/overrides/merge"
	"github.com/kubectl-apl/kubectl-apl/internal/redact"
	"github.com/kubectl-apl/kubectl-apl/internal/redact/mask"
	"github.com/kubectl-apl/kubectl-apl/internal/text/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/tree"
	"github.com/kubectl-apl/kubectl-apl/pkg/origin"
	"github.com/kubectl-apl/kubectl-apl/pkg/secret"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// keyDescriber describes the keys that reach the fields of an object.
type keyDescriber struct {
	Target
	// masked is the object with its masks.
	masked map[string]any
	// effective holds the values that the templates see, and all reports them with their files.
	effective map[string]any
	all       *origin.Report
	hidden    hider
	// past can be nil.
	past *history.History
}

// describeAll returns each key once, with all the fields that it reaches.
func (d keyDescriber) describeAll(sources []keysearch.Source) []FieldKey {
	keys := []FieldKey{}
	for _, source := range sources {
		name := d.hidden.path(source.Key)
		i := slices.IndexFunc(keys, func(k FieldKey) bool { return k.Key == name })
		if i < 0 {
			i = len(keys)
			keys = append(keys, d.describe(source))
		}
		if source.IsSet {
			keys[i].Value = d.valueInField(source, keys[i].Value)
		}
		keys[i].Fields = append(keys[i].Fields, d.hidden.path(source.Field))
	}
	return keys
}

// describe returns the source's key with the command that changes it. If a values file has the key, the result also has
// the value, the file and, if the history is known, the last commit.
func (d keyDescriber) describe(source keysearch.Source) FieldKey {
	key := FieldKey{Key: d.hidden.path(source.Key), Set: source.IsSet, Command: d.commandFor(source)}
	listed := *d.all // Copy the report of all values, and narrow the copy to this key.
	listed.Removable, listed.Unknown, listed.Removed = nil, nil, nil
	listed.Below(d.placeOf(source.Key))
	if len(listed.Values) == 0 {
		return key
	}
	key.Value = listed.Values[0].Value
	key.Origin = &listed.Values[0].Origin
	if d.past == nil {
		return key
	}
	blamed := d.past.Blame(&listed, d.app.split(), "").Values[0]
	key.Uncommitted = blamed.Uncommitted
	if blamed.LastChange != nil {
		key.LastChange = &blamed.LastChange.Commit
	}
	return key
}

// placeOf returns the path at which the effective values hold key. Some charts keep their defaults below a private
// top-level key, such as "_defaults", and merge them into the top level when they render. So if key is not set at the top
// level, placeOf puts the private key in front of it.
func (d keyDescriber) placeOf(key merge.Path) values.Path {
	at, err := itempath.Resolve(d.effective, key)
	if err != nil { // The key selects an item of a list that is written inside a string.
		at = itempath.Key(key)
	}
	for _, private := range keysearch.PrivateKeys(d.effective) {
		if _, isSet := values.Lookup(d.effective, at); !isSet {
			at = slices.Concat(values.Path{}.Key(private), at)
		}
	}
	return at
}

// valueInField returns the value to show for a key that sets a field of the object. That is usually the given value.
// If the value is masked in the field, it is masked here too, so that the key does not reveal it.
func (d keyDescriber) valueInField(source keysearch.Source, value any) any {
	if _, err := itempath.Resolve(d.effective, source.Key); err != nil {
		// The key selects one item of a list that is written inside a string. Show that item's field, not the whole string.
		value = merge.At(d.masked, source.Field)
	}
	at, err := itempath.Resolve(d.Object.Tree, source.Field) // The masked object may hide the name of an item.
	if err != nil {
		return value
	}
	shownField := tree.At(d.masked, at)
	fieldHasMask := !values.Equal(tree.At(d.Object.Tree, at), shownField)
	spellings := secret.Texts(mask.Spellings(value))
	valueIsMaskedInField := len(spellings) > 0 && !spellings.In(shownField)
	if fieldHasMask && valueIsMaskedInField {
		return redact.Mask
	}
	return value
}

// commandFor returns the command that changes a key, with a placeholder in capitals for what the user fills in.
func (d keyDescriber) commandFor(source keysearch.Source) string {
	shown := itempath.Mask(source.Key, d.app.Detector.MaskPath)
	name := itempath.String(shown)
	if plain, err := itempath.Resolve(nil, shown); err == nil { // The path has no selector such as [name=A].
		name = plain.Name()
	}
	var flag string
	switch source.Takes.(type) { // Takes is an example of a value that the key accepts.
	case nil: // The key takes a string of several lines, which is best changed in an editor.
		return d.app.command("edit", "--path "+phrase.ShellQuote(d.hidden.path(source.Key)))
	case map[string]any:
		flag = "--set-string " + phrase.ShellQuote(name+".NAME=VALUE")
	case []any:
		flag = "--append-json " + phrase.ShellQuote(itempath.String(shown)+"=ITEM")
	case string:
		flag = "--set-string " + phrase.ShellQuote(name+"=VALUE")
	default:
		flag = "--set " + phrase.ShellQuote(name+"=VALUE")
	}
	return d.hidden.text(d.app.command("values", flag))
}
