package objects

import (
	"context"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/edit/appedit"
	"github.com/kubectl-apl/kubectl-apl/internal/edit/argoapps"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/urlmask"
	"github.com/kubectl-apl/kubectl-apl/internal/mask"
	"github.com/kubectl-apl/kubectl-apl/internal/model/itempath"
	"github.com/kubectl-apl/kubectl-apl/internal/model/secret"
	"github.com/kubectl-apl/kubectl-apl/internal/search/keysearch"
	"github.com/kubectl-apl/kubectl-apl/internal/search/linesearch"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/origin"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/treediff"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// keyDescriber describes the keys that reach the fields of an object.
type keyDescriber struct {
	Target
	maskedObject map[string]any
	// effectiveValues holds the values that the templates see, and valuesReport lists them with their files.
	effectiveValues map[string]any
	valuesReport    *origin.Report
	hidden          appedit.Hider
	past            func(*origin.Report) appedit.ValuePast
}

// describeAll returns each key once, with all the fields that it reaches.
func (d keyDescriber) describeAll(ctx context.Context, sources []keysearch.Source) []FieldKey {
	keys := []FieldKey{}
	for _, source := range sources {
		name := d.hidden.Path(source.Key)
		i := slices.IndexFunc(keys, func(k FieldKey) bool { return k.Key == name })
		if i < 0 {
			i = len(keys)
			keys = append(keys, d.describe(ctx, source))
		}
		if source.IsSet {
			keys[i].Value = d.shownValue(source, keys[i].Value)
		}
		if keys[i].Value == urlmask.Mask { // The values that a secret hides can be secrets too.
			for j := range keys[i].Hides {
				keys[i].Hides[j].Value = urlmask.Mask
			}
		}
		keys[i].Fields = append(keys[i].Fields, d.hidden.Path(source.Field))
	}
	return keys
}

// describe returns the source's key with the command that changes it. If a values file has the key, the result also has
// the value, the file and, if the history is known, the last commit.
func (d keyDescriber) describe(ctx context.Context, source keysearch.Source) FieldKey {
	key := FieldKey{Key: d.hidden.Path(source.Key), Set: source.IsSet, Command: d.commandFor(source)}
	var generator *argoapps.Place
	if stack := d.app.Stack(); stack != nil {
		generator = stack.GeneratorOf(ctx, d.plainPath(source.Key))
		file, hasPlace := stack.FileToName(ctx, argoapps.Change{Key: itempath.Key(source.Key), Value: source.Takes}, generator)
		key.NeedsFile = file != ""
		if key.NeedsFile {
			key.Command = key.Command.With("--file", file)
		} else if !hasPlace {
			key.Command = ""
		}
	}
	listed := *d.valuesReport // Copy the report of all values, and narrow the copy to this key.
	listed.Removable, listed.Unknown, listed.Removed = nil, nil, nil
	listed.Below(d.effectivePath(source.Key))
	if len(listed.Values) == 0 {
		return key
	}
	if generator != nil {
		listed.Values = slices.Clone(listed.Values)
		listed.Values[0].Origin = originOf(linesearch.Place{File: generator.File, Line: generator.Line})
	}
	key.Value = listed.Values[0].Value
	key.Origin = &listed.Values[0].Origin
	key.ValuePast = d.past(&listed)
	return key
}

// effectivePath returns the path at which the effective values hold a key. Some charts keep their defaults in a private
// top-level map, so the key "replicas" can be found at "_defaults.replicas".
func (d keyDescriber) effectivePath(key treediff.Path) values.Path {
	path := d.plainPath(key)
	candidates := []values.Path{path}
	for _, privateMap := range keysearch.PrivateKeys(d.effectiveValues) {
		candidates = append(candidates, slices.Concat(values.PathOf(privateMap), path))
	}
	for _, candidate := range candidates {
		if _, isSet := values.Lookup(d.effectiveValues, candidate); isSet {
			return candidate
		}
	}
	return path
}

// plainPath returns a key with an index in place of each selector: env[name=A] becomes env[2]. If the item cannot be
// found, as in a list that is written inside a string, it returns the path of the list.
func (d keyDescriber) plainPath(key treediff.Path) values.Path {
	path, err := itempath.Resolve(d.effectiveValues, key)
	if err != nil {
		return itempath.Key(key)
	}
	return path
}

// shownValue returns what to show as the value of a values key that sets a field of the object. It returns a mask if the
// value would reveal a secret that the field hides.
func (d keyDescriber) shownValue(source keysearch.Source, keyValue any) any {
	shown := keyValue
	if d.pointsIntoString(source.Key) {
		shown = treediff.At(d.maskedObject, source.Field) // Show only the field, not the whole string.
	}
	if d.isMaskedInField(shown, source.Field) {
		return urlmask.Mask
	}
	return shown
}

// pointsIntoString reports whether a key selects an item of a list that is written inside a string. The parsed values
// have no such item.
func (d keyDescriber) pointsIntoString(key treediff.Path) bool {
	_, err := itempath.Resolve(d.effectiveValues, key)
	return err != nil
}

// isMaskedInField reports whether a field of the object has a mask, and does not show the given value.
func (d keyDescriber) isMaskedInField(value any, field treediff.Path) bool {
	path, err := itempath.Resolve(d.Object.Tree, field) // The masked object may hide the name of an item.
	if err != nil {
		return false
	}
	plainField := values.At(d.Object.Tree, path)
	shownField := values.At(d.maskedObject, path)
	hasMask := !values.Equal(plainField, shownField)
	spellings := secret.Texts(mask.Spellings(value))
	lacksValue := len(spellings) > 0 && !spellings.In(shownField)
	return hasMask && lacksValue
}

// commandFor returns the command that changes a key, with a placeholder in capitals for what the user fills in.
func (d keyDescriber) commandFor(source keysearch.Source) finding.Advice {
	shown := itempath.Mask(source.Key, d.app.Detector.MaskPath)
	name := itempath.String(shown)
	if plain, err := itempath.Resolve(nil, shown); err == nil { // The path has no selector such as [name=A].
		name = plain.Name()
	}
	var flag string
	switch source.Takes.(type) { // Takes is an example of a value that the key accepts.
	case nil: // The key takes a string of several lines, which is best changed in an editor.
		return d.app.command("edit", "--path "+finding.ShellQuote(d.hidden.Path(source.Key)))
	case map[string]any:
		flag = "--set-string " + finding.ShellQuote(name+".NAME=VALUE")
	case []any:
		flag = "--append-json " + finding.ShellQuote(itempath.String(shown)+"=ITEM")
	case string:
		flag = "--set-string " + finding.ShellQuote(name+"=VALUE")
	default:
		flag = "--set " + finding.ShellQuote(name+"=VALUE")
	}
	return d.app.command("values", flag).Map(d.hidden.Name)
}
