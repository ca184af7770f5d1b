package overridestate

import (
	"maps"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/kube/workload"
	"github.com/kubectl-apl/kubectl-apl/internal/model/itempath"
	"github.com/kubectl-apl/kubectl-apl/pkg/treediff"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// Choices is the content of an app's overrides.yaml. The zero value follows and keeps nothing. Its methods do not modify
// it, so copies are independent.
type Choices struct {
	// follow has the edits by key, and keep the digests of the managed values. Keys are the texts of paths.
	follow map[string][]treediff.Edit
	keep   map[string]string
	remove map[string]bool
	// mirror has only keys that follow has too.
	mirror map[string]workload.Mirrors
	// doc is the file that was parsed, or nil.
	doc *values.Document
}

func keyOf(text string) values.Path {
	key, _ := values.ParsePath(text) // It was made from a path.
	return key
}

func pathBelow(key values.Path, path treediff.Path) treediff.Path {
	return append(itempath.Of(key), path...)
}

// Followed returns the keys that follow the platform, sorted.
func (c Choices) Followed() (keys []values.Path) {
	for _, key := range slices.Sorted(maps.Keys(c.follow)) {
		keys = append(keys, keyOf(key))
	}
	return keys
}

// Follows reports whether a key follows the platform. A list that was set as a whole does not, since it may be shorter on purpose.
func (c Choices) Follows(key values.Path) bool {
	_, found := c.follow[key.String()]
	return found
}

// Decides reports whether a key follows the platform or is kept, even if it was kept for another managed value than today's.
func (c Choices) Decides(key values.Path) bool {
	_, isKept := c.keep[key.String()]
	return isKept || c.Follows(key)
}

// Answers reports whether the user has already decided about key: either the key follows the platform, or it is kept whole
// for the value that it has in managed.
func (c Choices) Answers(key values.Path, managed map[string]any) bool {
	return c.Follows(key) || c.keep[key.String()] == digestOf(values.At(managed, key))
}

// Following returns a copy of c in which key follows the platform. It records the difference from managed to override as the
// user's edits, so override must already have all changes of the platform. An edit that was recorded earlier stays, even if
// it changes nothing today. A single line has no edits, so it stops following unless it is the platform's image at its mirror.
func (c Choices) Following(key values.Path, managed, override any) Choices {
	managed = c.atMirrors(key, managed)
	if !IsMergeable(override) && !same(managed, override) {
		return c.Without(key)
	}
	return c.withEdits(key, treediff.Amend(c.follow[key.String()], baseFor(managed, override), override))
}

// withEdits returns a copy of c in which key follows the platform with its mirrors, and exactly the given edits.
func (c Choices) withEdits(key values.Path, edits []treediff.Edit) Choices {
	c = c.clone()
	delete(c.keep, key.String())
	c.follow[key.String()] = edits
	return c
}

// Keeping returns a copy of c that records that the override of key is meant to replace the value managed as a whole.
func (c Choices) Keeping(key values.Path, managed any) Choices {
	c = c.Without(key)
	c.keep[key.String()] = digestOf(managed)
	return c
}

// digestOf returns the digest that the section keep records for a managed value. An absent value has a digest of zeros.
func digestOf(managed any) string {
	if treediff.IsAbsent(managed) {
		return "sha256:" + strings.Repeat("0", len(treediff.Digest(nil)))
	}
	return "sha256:" + treediff.Digest(managed)
}

func (c Choices) clone() Choices {
	out := Choices{follow: map[string][]treediff.Edit{}, keep: map[string]string{}, remove: map[string]bool{}, mirror: map[string]workload.Mirrors{}}
	maps.Copy(out.mirror, c.mirror)
	maps.Copy(out.follow, c.follow)
	maps.Copy(out.keep, c.keep)
	maps.Copy(out.remove, c.remove)
	return out
}

// Without returns a copy of c in which key neither follows the platform nor is kept.
func (c Choices) Without(key values.Path) Choices {
	out := c.clone()
	delete(out.follow, key.String())
	delete(out.keep, key.String())
	delete(out.mirror, key.String())
	return out
}

// For returns the choices that still apply to the given custom values.
func (c Choices) For(custom map[string]any) Choices {
	// Setting a scalar ends the removal of a key. A map or a list does not: the user may want it in place of the platform's.
	for _, key := range c.Removed() {
		value := values.At(custom, key)
		_, isMap := value.(map[string]any)
		isScalar := !isMap && !IsMergeable(value)
		if isScalar && !treediff.IsAbsent(value) {
			c = c.Restoring(key)
		}
	}
	for key := range c.follow {
		if !c.CanFollow(keyOf(key), values.At(custom, keyOf(key))) {
			c = c.Without(keyOf(key))
		}
	}
	// Only a key with an override can be kept.
	for key := range c.keep {
		if treediff.IsAbsent(values.At(custom, keyOf(key))) {
			c = c.Without(keyOf(key))
		}
	}
	return c
}
