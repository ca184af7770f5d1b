package appdiff

import (
	"regexp"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/lib/urlmask"
	"github.com/kubectl-apl/kubectl-apl/internal/model/itempath"
	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/pkg/treediff"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// Difference is a field in which two objects differ.
type Difference struct {
	// Topic classifies the field.
	Topic Topic `json:"topic"`
	// Object is the object in the first app, as `kind/name`.
	Object string `json:"object"`
	// Path is the path of the field, such as `spec.containers[name=web].image`.
	Path string `json:"path"`
	// App is the value in the first app. It is omitted if the first app does not have the field.
	App any `json:"app,omitempty"`
	// Other is the value in the other app. It is omitted if the other app does not have the field.
	Other any `json:"other,omitempty"`
	// Lines replaces `app` and `other` for a long text. Lines that only the first app has start with `-`, and lines that only the
	// other app has start with `+`.
	Lines []string `json:"lines,omitempty"`
}

// Topic says what a difference is about.
type Topic string

// The topics, in the order of a report.
const (
	Image     Topic = "image"
	Replicas  Topic = "replicas"
	Resources Topic = "resources"
	Variable  Topic = "variable"
	Other     Topic = "other"
)

func (t Topic) rank() int {
	return slices.Index([]Topic{Image, Replicas, Resources, Variable, Other}, t)
}

// topicOf returns the topic of a field, given the keys of its path.
func topicOf(keys []string) Topic {
	last := keys[len(keys)-1]
	switch {
	case keys[0] != "spec":
		return Other
	case slices.Contains(keys, "env"), slices.Contains(keys, "envFrom"):
		return Variable
	case imageKey.MatchString(last), last == "containers", last == "initContainers":
		return Image
	case strings.HasSuffix(strings.ToLower(last), "replicas"), strings.HasSuffix(last, "ReplicaCount"):
		return Replicas
	case slices.Contains(keys, "resources"):
		return Resources
	}
	return Other
}

// field is a value of one object. Its plain value is nil if the object lacks it.
type field struct {
	plain, shown any
	at           values.Path
}

// child returns the field below a key. Its shown value is a mask if the key is a secret.
func (f field) child(key string) field {
	plain, isPresent := kubefields.NestedMap(f.plain)[key]
	shown, isShown := kubefields.NestedMap(f.shown)[key]
	if isPresent && !isShown {
		shown = urlmask.Mask
	}
	return field{plain: plain, shown: shown, at: f.at.Key(key)}
}

// hidesKey reports whether the field has a key that must not be shown.
func (f field) hidesKey(key string) bool {
	_, isPresent := kubefields.NestedMap(f.plain)[key]
	_, isShown := kubefields.NestedMap(f.shown)[key]
	return isPresent && !isShown
}

// isMasked reports whether a part of the field is a secret.
func (f field) isMasked() bool { return !values.Equal(f.plain, f.shown) }

// isOrLacks reports whether a field is absent, or is shown as a map or a list. An empty one that the other object lacks does not
// count, since a field such as emptyDir means something by being there.
func isOrLacks[T map[string]any | []any](f, other field) bool {
	shown, isT := f.shown.(T)
	return f.plain == nil || (isT && (len(shown) > 0 || other.plain != nil))
}

// comparer collects the differences of one pair of objects.
type comparer struct {
	pair
	names       renames
	differences []Difference
}

// differencesOf returns the fields in which a pair of objects differs.
func differencesOf(p pair, names renames) []Difference {
	c := &comparer{pair: p, names: names}
	c.compare(nil, field{plain: p.app.plain, shown: p.app.shown}, field{plain: p.other.plain, shown: p.other.shown})
	if !p.app.isNamespace() && !names.isNamespace(p.app.id.Namespace, p.other.id.Namespace) {
		c.add(treediff.Path{{Key: "metadata"}, {Key: "namespace"}}, p.app.namespace(), p.other.namespace())
	}
	return c.differences
}

func (c *comparer) compare(path treediff.Path, app, other field) {
	switch {
	case values.Equal(app.plain, other.plain), isLeftOut(path, app, other):
	case c.app.isRandom(app) && c.other.isRandom(other):
	case isOrLacks[map[string]any](app, other) && isOrLacks[map[string]any](other, app):
		c.compareMaps(path, app, other)
	case isOrLacks[[]any](app, other) && isOrLacks[[]any](other, app):
		c.compareLists(path, app, other)
	case c.areSameScalars(path, app.plain, other.plain):
	case hasLines(app) && hasLines(other):
		c.compareLines(path, app, other)
	default:
		c.add(path, app, other)
	}
}

func (c *comparer) compareMaps(path treediff.Path, app, other field) {
	for _, key := range values.Keys(kubefields.NestedMap(app.plain), kubefields.NestedMap(other.plain)) {
		step := treediff.Step{Key: key}
		if app.hidesKey(key) || other.hidesKey(key) {
			step.Key = urlmask.Mask
		}
		c.compare(append(slices.Clip(path), step), app.child(key), other.child(key))
	}
}

var (
	// checksumKey matches an annotation with which a chart restarts pods after a change of their configuration.
	checksumKey = regexp.MustCompile(`(?i)checksum|hash`)
	checksum    = regexp.MustCompile(`^[0-9a-f]{32,}$`)
)

// isLeftOut reports whether a field says which object this is, or has a checksum in both apps.
func isLeftOut(path treediff.Path, app, other field) bool {
	if keys := keysOf(path); len(keys) == 2 && keys[0] == "metadata" {
		return keys[1] == "name" || keys[1] == "namespace"
	}
	return IsChecksum(path, app.plain, other.plain)
}

// IsChecksum reports whether a field is an annotation that has a checksum in both of two objects.
func IsChecksum(path treediff.Path, value, other any) bool {
	keys := keysOf(path)
	text, _ := value.(string)
	otherText, _ := other.(string)
	isNamedSo := slices.Contains(keys, "annotations") && checksumKey.MatchString(keys[len(keys)-1])
	return isNamedSo && checksum.MatchString(text) && checksum.MatchString(otherText)
}

// areSameScalars reports whether two values differ only in the names of the apps, or are one quantity in two spellings.
func (c *comparer) areSameScalars(path treediff.Path, value, other any) bool {
	keys := keysOf(path)
	if slices.Contains(keys, "limits") || slices.Contains(keys, "requests") {
		quantity, isQuantity := kubefields.ParseQuantity(value)
		otherQuantity, isOtherQuantity := kubefields.ParseQuantity(other)
		if isQuantity && isOtherQuantity {
			return quantity.Cmp(otherQuantity) == 0
		}
	}
	text, isText := value.(string)
	otherText, isOtherText := other.(string)
	return isText && isOtherText && c.names.areSame(keyOfValue(path), text, otherText)
}

// keysOf returns the keys of a path, without its items.
func keysOf(path treediff.Path) (keys []string) {
	for _, step := range path {
		if step.Item == nil && !step.IsIndex {
			keys = append(keys, step.Key)
		}
	}
	return keys
}

// keyOfValue returns the key that says what a value is. For the value of a variable, that is the variable's name.
func keyOfValue(path treediff.Path) string {
	keys := keysOf(path)
	key := keys[len(keys)-1]
	switch {
	case key == "value" && len(path) > 1 && len(path[len(path)-2].Item) > 0:
		return strings.ToUpper(path[len(path)-2].Item[0].Value)
	case len(keys) > 1 && keys[0] == "data" && nameKey.MatchString(key): // Such an entry of a ConfigMap need not mean an object.
		return ""
	}
	return key
}

// add records a difference. If one value is a secret as a whole, the other is likely one too, and is masked as well.
func (c *comparer) add(path treediff.Path, app, other field) {
	d := c.newDifference(path)
	d.App, d.Other = app.shown, other.shown
	isSecret := (app.isMasked() && treediff.IsScalar(app.shown)) || (other.isMasked() && treediff.IsScalar(other.shown))
	if isSecret && app.plain != nil && other.plain != nil {
		d.App, d.Other = urlmask.Mask, urlmask.Mask
	}
	c.differences = append(c.differences, d)
}

func (c *comparer) newDifference(path treediff.Path) Difference {
	return Difference{Topic: topicOf(keysOf(path)), Object: c.app.title(), Path: itempath.String(path)}
}
