package blame

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/deepcopy"
	"github.com/kubectl-apl/kubectl-apl/internal/helm/engine"
	"github.com/kubectl-apl/kubectl-apl/internal/helm/guard"
	"github.com/kubectl-apl/kubectl-apl/internal/helm/random"
	"github.com/kubectl-apl/kubectl-apl/internal/overrides/state"
	"github.com/kubectl-apl/kubectl-apl/internal/tree"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/manifest"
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

// Idle picks out the custom keys that reach no object, although they change what the templates see.
func (a App) Idle(ctx context.Context, keys []values.Path) (idle []state.IdleKey) {
	if !a.Chart.HasTemplates() {
		return nil
	}
	a.Engine.Parsed = cmp.Or(a.Engine.Parsed, &engine.Parsed{})
	keys = a.unmarked(ctx, a.removable(keys))
	unused := a.Unused(ctx, keys[:min(len(keys), maxIdle)])
	if len(unused) == 0 {
		return nil
	}
	without, _ := a.Chart.Effective(a.Without(unused...).Values) // Unused has rendered these values.
	for _, key := range unused {
		value, _ := values.Lookup(a.Values, key)
		below, hasBelow := values.Lookup(without, key)
		isRedundant := isEmpty(value)
		if hasBelow {
			isRedundant = fmt.Sprint(below) == fmt.Sprint(value)
		}
		switch {
		case isRedundant: // That is a state of its own.
		case len(idle) < maxExplained:
			idle = append(idle, a.Cause(ctx, key))
		default:
			idle = append(idle, state.IdleKey{Key: key})
		}
	}
	return idle
}

// isEmpty reports whether most templates treat a value as if it were not set.
func isEmpty(value any) bool {
	return slices.Contains([]string{"<nil>", "", "false", "[]", "map[]"}, fmt.Sprint(value))
}

// unmarked appends a mark to the texts of each key, and renders once. It returns the keys whose mark reaches no object.
func (a App) unmarked(ctx context.Context, keys []values.Path) []values.Path {
	mark := func(i int) string { return fmt.Sprintf("zq%dqz", i) }
	marked := map[string]any{}
	for i, key := range keys {
		value, _ := values.Lookup(a.Values, key)
		edited := deepcopy.Converted(value, func(scalar any) any {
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
	_, output, _ := a.TryPinned(ctx) // After an error, all keys are left.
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

// Dead is like Unread, without the keys that only wait for a switch.
func (a App) Dead(ctx context.Context, undefined []finding.Finding) []finding.Finding {
	a.Engine.Parsed = cmp.Or(a.Engine.Parsed, &engine.Parsed{})
	tried := 0
	return slices.DeleteFunc(a.Unread(ctx, undefined), func(f finding.Finding) bool {
		key, _ := values.ParsePath(f.Path) // A path that was cut names no value.
		tried++
		mayTry := len(key) > 0 && tried <= maxExplained
		return mayTry && a.Cause(ctx, key).Cause != nil
	})
}

// Cause looks for the switch or the global that keeps a key from the objects. It changes the likeliest ones in turn, until the
// key makes a difference.
func (a App) Cause(ctx context.Context, key values.Path) state.IdleKey {
	for _, suspect := range a.suspects(key) {
		var other any = !suspect.IsOn
		if suspect.IsGlobal {
			other = ""
		}
		changed := a
		changed.Values = tree.With(a.Values, suspect.Cause, other)
		if changed.reads(ctx, key) {
			return suspect
		}
	}
	return state.IdleKey{Key: key}
}

// reads reports whether the app renders, and would give other objects without a key.
func (a App) reads(ctx context.Context, key values.Path) bool {
	input, with, err := a.TryPinned(ctx)
	if err != nil {
		return false
	}
	a.Input = input
	without, err := a.Without(key).Pinned(ctx)
	if err != nil {
		return ctx.Err() == nil
	}
	isEqual, err := random.Equal(ctx, with, without)
	return err == nil && !isEqual
}

// suspects returns what may keep a key from the objects, likeliest first: the switches of the maps around it that are off, and
// then the switches and globals that a template names near it.
func (a App) suspects(key values.Path) []state.IdleKey {
	effective, err := a.Chart.Effective(a.Values)
	if err != nil {
		return nil
	}
	excerpts := a.textsAround(key)
	var own, near []state.IdleKey
	for _, leaf := range values.Leaves(effective, nil) {
		isOn, isSwitch := leaf.Value.(bool)
		text, _ := leaf.Value.(string)
		isGlobal := text != "" && leaf.Path[0].Key == "global"
		canBeCause := isSwitch || isGlobal
		if !canBeCause || leaf.Path.HasPrefix(key) {
			continue
		}
		suspect := state.IdleKey{Key: key, Cause: leaf.Path, IsOn: isOn, IsGlobal: isGlobal}
		isOff := isSwitch && !isOn
		switch {
		case isOff && enablesMapAround(leaf.Path, key):
			own = append(own, suspect)
		case isNear(suspect, excerpts):
			near = append(near, suspect)
		}
	}
	slices.SortStableFunc(near, func(x, y state.IdleKey) int { return sharedSteps(y.Cause, key) - sharedSteps(x.Cause, key) })
	all := slices.Concat(own, near)
	return all[:min(len(all), maxCauses)]
}

// enablesMapAround reports whether a switch turns on a map that holds the key, as ingress.enabled does for ingress.host.
func enablesMapAround(switchKey, key values.Path) bool {
	parent := switchKey[:len(switchKey)-1]
	return key.HasPrefix(parent) && slices.Contains([]string{"enabled", "enable", "create"}, lastName(switchKey))
}

// isNear reports whether the templates name the suspected cause in the excerpts around its key. A global also counts if
// its name has the key's name in it, as global.imageRegistry has for image.registry.
func isNear(suspect state.IdleKey, excerpts string) bool {
	scope, name := guard.Split(suspect.Cause)
	isMentioned := strings.Contains(excerpts, name)
	if !suspect.IsGlobal {
		return isMentioned && suspect.Key.HasPrefix(scope)
	}
	return isMentioned || strings.Contains(strings.ToLower(lastName(suspect.Cause)), strings.ToLower(lastName(suspect.Key)))
}

func lastName(key values.Path) string { return key[len(key)-1].Key }

func sharedSteps(a, b values.Path) (count int) {
	for count < min(len(a), len(b)) && a[count] == b[count] {
		count++
	}
	return count
}

// textsAround returns the parts of the chart's templates that mention a key: by its last two names, or else by its last one.
func (a App) textsAround(key values.Path) string {
	window := guard.Window{Before: nearby, After: nearby, Total: 100 * nearby}
	for count := min(len(key), 2); count > 0; count-- {
		word := "." + key[len(key)-count:].String()
		if excerpts := window.Excerpts(a.Chart.FilesWith(word), word); excerpts != "" {
			return excerpts
		}
	}
	return ""
}
