package overridestate

import (
	"regexp"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/mask"
	"github.com/kubectl-apl/kubectl-apl/internal/model/itempath"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/model/secret"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/secretvalues"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/treediff"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// maxNamed limits the changes and conflicts that a message names.
const maxNamed = 3

// maxTraced limits the values for which an app is rendered. The further ones are masked.
const maxTraced = 40

// suggestion matches the key that a finding about an unknown key suggests.
var suggestion = regexp.MustCompile(`did you mean "([^"]+)"`)

// likelyName returns key with its last part replaced by the name that the hint suggests. It returns "" if there is no suggestion.
func likelyName(key values.Path, hint finding.Advice) string {
	match := suggestion.FindStringSubmatch(hint.String())
	if match == nil {
		return ""
	}
	return key[:len(key)-1].Key(match[1]).String()
}

// ShownKey returns key with a mask in place of each part that looks secret. Findings show a key in this form if their App
// has no Trace.
func ShownKey(detector *secret.Detector, key values.Path) values.Path {
	return hideInKeys(detector.MaskPath(key), secretvalues.HideSuspects)
}

// shownKey returns the key of an override with its secrets masked.
func (j *judge) shownKey(leaf values.Leaf) values.Path {
	suspectsMasked := ShownKey(j.detector, leaf.Path) // Also masks the parts that merely look generated.
	secretsMasked := j.detector.MaskPath(leaf.Path)
	if j.Trace == nil || slices.Equal(suspectsMasked, secretsMasked) {
		return suspectsMasked
	}
	// j.Trace tells which parts end up in a Secret, so the other suspects can be shown.
	return hideInKeys(secretsMasked, j.secretKeys().HideTokens)
}

// hideInKeys returns a copy of path with the given hide function applied to each map key.
func hideInKeys(path values.Path, hide func(string) string) values.Path {
	path = slices.Clone(path)
	for i := range path {
		path[i].Key = hide(path[i].Key)
	}
	return path
}

// secretsIn returns the secrets in the value of key, which no message may quote. Tracing a value renders the app, so after
// maxTraced calls secretsIn stops tracing, and treats all that looks generated as secret.
func (j *judge) secretsIn(key values.Path, value any) mask.Contents {
	trace := j.Trace
	j.traced++
	if trace != nil && j.traced > maxTraced {
		trace = secretvalues.Untested
	}
	return trace.In(j.Managed.Values, j.Custom.Values, key, value)
}

// DescribeConflict says where in key's value the conflict c is, and what the platform has done there. maskPath hides the
// secrets in keys. The name of a list item, such as X in env[name=X], is masked too if it looks generated, because the item
// may no longer be in any file that maskPath knows.
func DescribeConflict(key values.Path, c treediff.Conflict, maskPath func(values.Path) values.Path) string {
	place := itempath.String(itempath.Mask(pathBelow(key, c.Path), maskPath))
	return "at " + secretvalues.HideSuspects(place) + ", the platform " + string(c.Cause)
}

// masked returns the given versions of key's value with their secrets masked, in the same order. It also returns a masker
// for paths into these versions. A version can be treediff.Absent, and is then returned unchanged.
func (j *judge) masked(key values.Path, versions ...any) (hidden []any, masker *mask.Masker) {
	var trees []map[string]any
	for _, value := range slices.DeleteFunc(slices.Clone(versions), treediff.IsAbsent) {
		trees = append(trees, values.Nested(key, value))
	}
	masker = j.masker().For(trees...)
	for _, value := range versions {
		if !treediff.IsAbsent(value) {
			shownKey := masker.Path(key)
			// Mask in three passes: the secrets of the app, those of these versions, and the values that end up in a Secret.
			maskedForApp := j.masker().Tree(shownKey, value)
			scanned := masker.Tree(shownKey, maskedForApp)
			value = j.secretsIn(key, value).Conceal(scanned)
		}
		hidden = append(hidden, value)
	}
	return hidden, masker
}

// describeChanges says what leads from one value of a key to another, as in `adds "grpc"; changes env[name=A].value`.
func (j *judge) describeChanges(leaf values.Leaf, before, after any) string {
	hidden, masker := j.masked(leaf.Path, before, after)
	shown := j.shownKey(leaf)
	var texts []string
	maskedBefore, maskedAfter := hidden[0], hidden[1]
	for _, c := range treediff.Changes(maskedBefore, maskedAfter) {
		texts = append(texts, describeChange(shown, c, masker))
	}
	if len(texts) == 0 {
		return "changes a value that may be a secret"
	}
	return joinFirst(texts)
}

// joinFirst joins the first maxNamed texts with semicolons, and adds "and more" if it leaves texts out.
func joinFirst(texts []string) string {
	if len(texts) > maxNamed {
		texts = append(texts[:maxNamed:maxNamed], "and more")
	}
	return phrase.Printable(strings.Join(texts, "; "))
}

// describeChange words one change, as in `adds "grpc"`. The values of the change must be masked already.
func describeChange(key values.Path, c treediff.Change, masker *mask.Masker) string {
	place := itempath.String(itempath.Mask(pathBelow(key, c.Path), masker.Path))
	// name words an added or removed value. A map is named by its path, a top-level entry by its value, and the rest by both.
	name := func(value any) string {
		if _, isMap := value.(map[string]any); isMap && len(c.Path) > 0 {
			return place
		}
		if len(c.Path) <= 1 {
			return "the value " + phrase.Value(value)
		}
		return phrase.Value(value) + " at " + place
	}
	old, wasText := c.Before.(string)
	now, isText := c.After.(string)
	switch {
	case treediff.IsAbsent(c.Before):
		return "adds " + name(c.After)
	case treediff.IsAbsent(c.After):
		return "removes " + name(c.Before)
	case wasText && isText && IsMergeable(old):
		return "changes " + place + firstChangedLine(old, now)
	}
	_, shown := mask.Shorten(c.Before, c.After)
	return "changes " + place + " to " + shown
}

// firstChangedLine returns a clause that quotes the first new line of a text, or "" if the text has no new line.
func firstChangedLine(before, after string) string {
	old := map[string]bool{}
	for line := range strings.Lines(before) {
		old[line] = true
	}
	for line := range strings.Lines(after) {
		if !old[line] {
			return ", starting with the line " + phrase.Value(strings.TrimSpace(line))
		}
	}
	return ""
}
