package overridestate

import (
	"bytes"
	"maps"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/rawvalues"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/valuefile"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/treediff"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
	"github.com/kubectl-apl/kubectl-apl/pkg/yamltext"
)

// Form is the way in which a key is kept from the templates.
type Form int

// The forms.
const (
	// Impossible means that Helm passes the key on in both forms, as it does for a copy of a global.
	Impossible Form = iota
	// ByOmission is an entry in overrides.yaml, for which the managed file leaves the key out.
	ByOmission
	// ByNull is a null in the custom file. Only that removes a default of the chart.
	ByNull
)

// FormFor returns the way to hide key from the chart's templates: leave it out, or set it to null.
// The user map holds the merged value files. The effective function adds the chart's defaults to such a map.
func FormFor(key values.Path, user map[string]any, effective func(map[string]any) (map[string]any, error)) Form {
	seen := func(user map[string]any) any {
		coalesced, err := effective(user)
		if err != nil {
			return err
		}
		return values.At(coalesced, key)
	}
	withoutKey := seen(values.Without(user, key))
	switch {
	case treediff.IsAbsent(withoutKey):
		return ByOmission
	case treediff.IsAbsent(seen(values.With(user, key, nil))):
		return ByNull
	case withoutKey == nil: // The chart's own default is null.
		return ByOmission
	}
	return Impossible
}

// Removed returns the keys that the managed file is to leave out, sorted.
func (c Choices) Removed() (keys []values.Path) {
	for _, key := range slices.Sorted(maps.Keys(c.remove)) {
		keys = append(keys, keyOf(key))
	}
	return keys
}

// Removing returns a copy of c that tells the managed file to leave key out. The new removal replaces the removals below
// key, and the key's follow or keep entry.
func (c Choices) Removing(key values.Path) Choices {
	c = c.Restoring(key).Without(key)
	c.remove[key.String()] = true
	return c
}

// Restoring returns the choices without the removals at or below a path.
func (c Choices) Restoring(path values.Path) Choices {
	c = c.clone()
	maps.DeleteFunc(c.remove, func(key string, _ bool) bool { return keyOf(key).HasPrefix(path) })
	return c
}

// ErrManagedEdited means that a managed file does not match its digest, so that a new digest would hide an edit by hand.
var ErrManagedEdited = finding.Errorf("the managed file is missing, or was edited by hand; run %s first", finding.Command("kubectl apl reconcile"))

// ManagedFile rewrites file, a managed values file, so that it leaves out exactly the keys that c removes. It updates the
// digest in the header, and keeps the rest of the header and the line endings. It returns ErrManagedEdited if file does not
// match its digest.
func (c Choices) ManagedFile(file []byte) ([]byte, error) {
	body, _, isIntact := valuefile.ReadManaged(yamltext.LF(file))
	if !isIntact {
		return nil, ErrManagedEdited
	}
	revised, err := c.ManagedBody(body)
	if err != nil || bytes.Equal(revised, body) {
		return file, err
	}
	// The digest is the last line of a header. The lines above it come from the old file, and the rest from a new one.
	oldHeader := linesOf(bytes.TrimSuffix(yamltext.LF(file), body))
	fresh, headerLines := valuefile.Managed(revised, valuefile.Inputs{})
	aboveDigest := oldHeader[:len(oldHeader)-1]
	fromDigest := linesOf(fresh)[headerLines-1:]
	text := bytes.Join(slices.Concat(aboveDigest, fromDigest), nil)
	if bytes.Contains(file, []byte("\r\n")) {
		text = bytes.ReplaceAll(text, []byte("\n"), []byte("\r\n"))
	}
	return text, nil
}

func linesOf(text []byte) [][]byte { return slices.Collect(bytes.Lines(text)) }

// ManagedBody rewrites body so that it leaves out exactly the keys that c removes. It records the removed values at the top,
// and restores the keys that are no longer removed. body is a managed file without its header, or the values that the
// platform computes.
func (c Choices) ManagedBody(body []byte) ([]byte, error) {
	before := valuefile.OmittedKeys(string(body))
	if len(c.remove)+len(before) == 0 {
		return body, nil
	}
	doc, err := values.Parse("the managed values", body)
	if err != nil {
		return nil, err
	}
	computed := valuefile.Computed(doc)
	remaining, leaves := c.splitRemoved(computed)
	isAtKey := func(leaf values.Leaf, key values.Path) bool { return slices.Equal(leaf.Path, key) }
	if slices.EqualFunc(leaves, before, isAtKey) { // The body omits these keys already.
		return body, nil
	}
	text, err := removeInPlace(doc.Name, []byte(valuefile.StripOmitted(string(body))), computed, remaining, leaves)
	if err != nil { // The text cannot be edited in place, for example because the key is behind a YAML alias.
		text, err = values.Marshal(remaining)
	}
	return append([]byte(valuefile.OmittedComments(leaves)), text...), err
}

// splitRemoved splits the platform's values into those that remain and those that c removes.
func (c Choices) splitRemoved(allValues map[string]any) (remaining map[string]any, removed []values.Leaf) {
	remaining = allValues
	for _, key := range c.Removed() {
		if value, isSet := values.Lookup(remaining, key); isSet {
			removed = append(removed, values.Leaf{Path: key, Value: value})
			remaining = values.Without(remaining, key)
		}
	}
	return remaining, removed
}

// Computed returns the platform's full values for a managed file. It puts back the keys that were removed from the file.
func Computed(file []byte) ([]byte, error) {
	if len(valuefile.Omitted(string(file))) == 0 {
		return file, nil
	}
	body, _, _ := valuefile.ReadManaged(file)
	noRemovals := Choices{}
	return noRemovals.ManagedBody(body)
}

// removeInPlace rewrites a YAML text to hold all of the platform's values except the removed keys, and keeps its layout.
// remainingValues is the result in parsed form.
func removeInPlace(fileName string, text []byte, allValues, remainingValues map[string]any, removed []values.Leaf) ([]byte, error) {
	// The text may lack keys that were removed earlier, so complete it first.
	complete, err := values.Revise(fileName, text, allValues)
	if err != nil {
		return nil, err
	}
	pruned, err := deleteKeys(fileName, complete, removed)
	if err != nil {
		return nil, err
	}
	if len(remainingValues) == 0 {
		return values.Marshal(remainingValues)
	}
	// Deleting the last key of a map deletes the map too, so put such empty maps back.
	return values.Revise(fileName, pruned, remainingValues)
}

// deleteKeys deletes the key of each leaf from a YAML text. It also deletes the maps that become empty.
func deleteKeys(fileName string, text []byte, leaves []values.Leaf) ([]byte, error) {
	for _, leaf := range leaves {
		doc, err := values.Parse(fileName, text)
		if err != nil {
			return nil, err
		}
		text, err = rawvalues.Remove(doc, text, leaf.Path)
		if err != nil {
			return nil, err
		}
	}
	return text, nil
}

// removal returns the state of a key that overrides.yaml removes.
func (j *judge) removal(key values.Path) Override {
	if reverted, isReverted := j.reverted(values.Leaf{Path: key}); isReverted && j.omits(key) {
		return reverted
	}
	shown := j.shownKey(values.Leaf{Path: key})
	o := Override{State: Conflict, Severity: finding.Warning, Next: j.command("--remove", shown) + ", or --unset"}
	switch {
	case !treediff.IsAbsent(values.At(j.Managed.Values, key)):
		o.Why = "the key is not removed, because the managed file still has it: reconcile has not run"
	case j.Chart != nil && !isUnset(values.At(j.Chart.Without(), key)): // Without gives the values without the overrides.
		o.Why = "the key is not removed, because the chart now has a default for it"
	case treediff.IsAbsent(values.At(valuefile.Computed(j.Managed), key)):
		return Override{State: Redundant, Why: "the platform does not currently set the removed key", Next: j.command("--unset", shown)}
	default:
		return j.unlessChartIsMissing(Override{State: OK})
	}
	return o
}
