package cause

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/check/overridestate"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/internal/render/helmengine"
	"github.com/kubectl-apl/kubectl-apl/internal/render/random"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

const (
	// maxIdle limits the keys of an app that are tried one by one, and maxExplained the keys whose cause is looked for.
	maxIdle, maxExplained = 50, 5
	// maxCauses limits the switches and globals that are tried for one key. Each takes two renders.
	maxCauses = 6
	// nearby is the distance in bytes within which a template's mention of a switch counts as guarding a key.
	nearby = 600
)

// Idle returns the given custom keys that have no effect on any rendered object. It leaves out a redundant key, which only
// repeats the value that the templates would get anyway. For the first maxExplained idle keys, it also looks for the
// cause.
func (a App) Idle(ctx context.Context, keys []values.Path) (idle []overridestate.IdleKey) {
	if !a.Chart.HasTemplates() {
		return nil
	}
	a.Engine.Parsed = cmp.Or(a.Engine.Parsed, &helmengine.Parsed{})
	keys = a.MayBeUnused(ctx, keys)
	unused := a.Unused(ctx, keys[:min(len(keys), maxIdle)])
	if len(unused) == 0 {
		return nil
	}
	// The fallbacks are what the templates would get without the unused keys.
	fallbacks, _ := a.Chart.Effective(a.Without(unused...).Values) // Unused has rendered these values, so they are valid.
	for _, key := range unused {
		value, _ := values.Lookup(a.Values, key)
		fallback, hasFallback := values.Lookup(fallbacks, key)
		isRedundant := isEmpty(value)
		if hasFallback {
			isRedundant = fmt.Sprint(fallback) == fmt.Sprint(value)
		}
		switch {
		case isRedundant: // A redundant key is not reported as idle.
		case len(idle) < maxExplained:
			idle = append(idle, a.Cause(ctx, key))
		default:
			idle = append(idle, overridestate.IdleKey{Key: key})
		}
	}
	return idle
}

// isEmpty reports whether most templates treat a value as if it were not set.
func isEmpty(value any) bool {
	return slices.Contains([]string{"<nil>", "", "false", "[]", "map[]"}, fmt.Sprint(value))
}

// MayBeUnused returns the keys that may be unused, at the cost of one render. It appends a unique mark to the one-line
// strings in each key's value, and renders the app. A key whose mark appears in the output is used, so it is left out.
func (a App) MayBeUnused(ctx context.Context, keys []values.Path) []values.Path {
	keys = a.removable(keys)
	mark := func(i int) string { return fmt.Sprintf("zq%dqz", i) }
	marked := map[string]any{}
	for i, key := range keys {
		value, _ := values.Lookup(a.Values, key)
		edited := values.CopyConverted(value, func(scalar any) any {
			if text, isText := scalar.(string); isText && !strings.Contains(text, "\n") {
				return text + mark(i)
			}
			return scalar
		})
		if !values.Equal(edited, value) {
			values.Put(marked, key, edited)
		}
	}
	if len(marked) == 0 {
		return keys
	}
	a.Values = values.Merge(a.Values, marked)
	_, output, _ := a.TryPinned(ctx) // After an error no mark is found, so no key is ruled out.
	var left []values.Path
	for i, key := range keys[:min(len(keys), maxMarked)] {
		hasMark := func(t manifest.Text) bool { return strings.Contains(t.Content, mark(i)) }
		if !slices.ContainsFunc(output.Texts, hasMark) {
			left = append(left, key)
		}
	}
	return left
}

// maxMarked limits the keys whose marks are searched for.
const maxMarked = 1000

// Dead narrows down findings about undefined keys to those whose key the chart never reads. A key is not dead if the chart
// would read it with another setting, such as ingress.enabled: true.
func (a App) Dead(ctx context.Context, undefined []finding.Finding) []finding.Finding {
	a.Engine.Parsed = cmp.Or(a.Engine.Parsed, &helmengine.Parsed{})
	unread := a.Unread(ctx, undefined)
	dead := unread[:0]
	for i, f := range unread {
		key, _ := values.ParsePath(f.Path) // A truncated path names no value.
		if len(key) > 0 && i < maxExplained {
			blockingSetting := a.Cause(ctx, key).Cause
			if blockingSetting != nil {
				continue
			}
		}
		dead = append(dead, f)
	}
	return dead
}

// Cause looks for the setting that keeps key from having an effect: a boolean switch such as ingress.enabled, or a global
// value. It flips each likely switch, or empties each likely global, until key makes a difference to the rendered objects.
// If no setting does that, the result has no Cause.
func (a App) Cause(ctx context.Context, key values.Path) overridestate.IdleKey {
	for _, suspect := range a.suspects(key) {
		var trialValue any = !suspect.IsOn
		if suspect.IsGlobal {
			trialValue = ""
		}
		changed := a
		changed.Values = values.With(a.Values, suspect.Cause, trialValue)
		if changed.reads(ctx, key) {
			return suspect
		}
	}
	return overridestate.IdleKey{Key: key}
}

// reads reports whether the chart uses key: the app renders, and without key it renders other objects or fails.
func (a App) reads(ctx context.Context, key values.Path) bool {
	input, with, err := a.TryPinned(ctx)
	if err != nil {
		return false
	}
	// Render again for the same Kubernetes version and APIs that TryPinned has settled on.
	a.Input = input
	without, err := a.Without(key).Pinned(ctx)
	if err != nil {
		return ctx.Err() == nil // The chart needs the key, unless the render was only canceled.
	}
	isEqual, err := random.Equal(ctx, with, without)
	return err == nil && !isEqual
}

// suspects returns the settings that may keep the given key from having an effect, likeliest first. A suspect is a
// boolean switch or a global value. For example, ingress.enabled is a suspect for ingress.host.
func (a App) suspects(key values.Path) []overridestate.IdleKey {
	effective, err := a.Chart.Effective(a.Values)
	if err != nil {
		return nil
	}
	excerpts := a.textsAround(key)
	var enclosing, near []overridestate.IdleKey
	for _, leaf := range values.Leaves(effective, nil) {
		isOn, isSwitch := leaf.Value.(bool)
		text, _ := leaf.Value.(string)
		isGlobal := text != "" && leaf.Path[0].Key == "global"
		canBeCause := isSwitch || isGlobal
		if !canBeCause || leaf.Path.HasPrefix(key) {
			continue
		}
		suspect := overridestate.IdleKey{Key: key, Cause: leaf.Path, IsOn: isOn, IsGlobal: isGlobal}
		isOff := isSwitch && !isOn
		switch {
		case isOff && enablesMapAround(leaf.Path, key):
			enclosing = append(enclosing, suspect)
		case isNear(suspect, excerpts):
			near = append(near, suspect)
		}
	}
	// A suspect is likelier the more of its path it shares with the key.
	slices.SortStableFunc(near, func(x, y overridestate.IdleKey) int { return sharedSteps(y.Cause, key) - sharedSteps(x.Cause, key) })
	all := slices.Concat(enclosing, near)
	return all[:min(len(all), maxCauses)]
}

// enablesMapAround reports whether a switch turns on a map that holds the key, as ingress.enabled does for ingress.host.
func enablesMapAround(switchKey, key values.Path) bool {
	parent := switchKey[:len(switchKey)-1]
	return key.HasPrefix(parent) && slices.Contains([]string{"enabled", "enable", "create"}, lastName(switchKey))
}

// isNear reports whether a setting (suspect.Cause) seems related to the key that has no effect (suspect.Key). excerpts is the
// template text around that key.
func isNear(suspect overridestate.IdleKey, excerpts string) bool {
	// The name is what to look for in the templates. The scope is the map of values that the setting belongs to.
	scope, name := splitSwitch(suspect.Cause)
	isMentioned := strings.Contains(excerpts, name)
	if !suspect.IsGlobal { // A switch guards only the keys in its scope.
		return isMentioned && suspect.Key.HasPrefix(scope)
	}
	if isMentioned {
		return true
	}
	// A similar name is enough for a global, as with global.imageRegistry and image.registry.
	globalName := strings.ToLower(lastName(suspect.Cause))
	keyName := strings.ToLower(lastName(suspect.Key))
	return strings.Contains(globalName, keyName)
}

func lastName(key values.Path) string { return key[len(key)-1].Key }

func sharedSteps(a, b values.Path) (count int) {
	for count < min(len(a), len(b)) && a[count] == b[count] {
		count++
	}
	return count
}

// textsAround returns the text around each mention of key in the chart's templates. For server.image.tag, it searches for
// ".image.tag" and, if that finds nothing, for ".tag".
func (a App) textsAround(key values.Path) string {
	around := window{Before: nearby, After: nearby, Total: 100 * nearby}
	for count := min(len(key), 2); count > 0; count-- {
		word := "." + key[len(key)-count:].String()
		if excerpts := around.excerpts(a.Chart.FilesWith(word), word); excerpts != "" {
			return excerpts
		}
	}
	return ""
}
