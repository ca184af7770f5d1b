package treediff

import (
	"maps"
	"slices"
	"strings"
)

// Addition is a field, an item or some lines that one version of a value has gained.
type Addition struct {
	// in reports whether a version of the map, list or text at path has the addition.
	in   func(container any) bool
	path Path
}

// IsIn reports whether a version of the whole value has the addition.
func (a Addition) IsIn(value any) bool { return a.in(At(value, a.path)) }

// IsBehind reports whether a value still has a part of an old version that a new one has changed or removed.
func IsBehind(value, old, now any) bool {
	c := &catchUp{takes: func(Addition) bool { return false }}
	c.value(value, old, now, nil)
	return c.isBehind
}

// CatchUp makes the changes from an old version to a new one, wherever a value still has what the old version had. There is
// no conflict: what the value has of its own stays. Whether it lacks an addition on purpose is up to the function takes.
func CatchUp(value, old, now any, takes func(Addition) bool) any {
	return (&catchUp{takes: takes}).value(value, old, now, nil)
}

type catchUp struct {
	takes    func(Addition) bool
	isBehind bool
}

func (c *catchUp) value(value, old, now any, at Path) any {
	if equal(old, now) {
		return value
	}
	if fields, oldFields, nowFields, areMaps := all[map[string]any](value, old, now); areMaps {
		return c.fields(fields, oldFields, nowFields, at)
	}
	if items, oldItems, nowItems, areLists := all[[]any](value, old, now); areLists {
		return c.items(items, oldItems, nowItems, at)
	}
	if content, oldText, nowText, areStrings := all[string](value, old, now); areStrings && strings.Contains(oldText, "\n") {
		return c.lines(content, oldText, nowText, at)
	}
	if !equal(value, old) {
		return value
	}
	c.isBehind = true
	return now
}

// all is like both, for three values.
func all[T any](a, b, c any) (first, second, third T, ok bool) {
	first, second, haveType := both[T](a, b)
	third, thirdHasType := c.(T)
	return first, second, third, haveType && thirdHasType
}

func (c *catchUp) fields(fields, old, now map[string]any, at Path) map[string]any {
	result := map[string]any{}
	maps.Copy(result, fields)
	for _, key := range keys(old, now) {
		has := func(container any) bool { return !IsAbsent(At(container, Path{{Key: key}})) }
		switch {
		case has(fields):
			result[key] = c.value(fields[key], FieldOf(old, key), FieldOf(now, key), at.with(Step{Key: key}))
		case !has(old) && c.takes(Addition{in: has, path: at}):
			result[key] = now[key]
		}
	}
	maps.DeleteFunc(result, func(_ string, value any) bool { return IsAbsent(value) })
	return result
}

func (c *catchUp) items(items, old, now []any, at Path) []any {
	nowToOld, toOld, toNow := pairWithScripts(old, now), pairWithScripts(old, items), Pair(now, items)
	oldToNow, steps := nowToOld.inverse(len(old)), Steps(now)
	result := slices.Clone(items)
	for i, inOld := range toOld {
		switch {
		case inOld == None:
		case oldToNow[inOld] != None:
			toNow[i] = oldToNow[inOld]
			result[i] = c.value(items[i], old[inOld], now[toNow[i]], at.with(steps[toNow[i]]))
		case equal(items[i], old[inOld]):
			c.isBehind = true
			result[i] = Absent{}
		}
	}
	// A new item comes after the nearest item that is before it in the new version.
	after := map[int][]any{}
	previous := None
	for i, own := range toNow.inverse(len(now)) {
		has := func(container any) bool {
			others, _ := container.([]any)
			return hasVersionOf(others, now[i])
		}
		switch {
		case own != None:
			previous = own
		case nowToOld[i] == None && c.takes(Addition{in: has, path: at}):
			after[previous] = append(after[previous], now[i])
		}
	}
	arranged := append([]any{}, after[None]...)
	for i, item := range result {
		arranged = append(append(arranged, item), after[i]...)
	}
	return slices.DeleteFunc(arranged, IsAbsent)
}

func (c *catchUp) lines(content, old, now string, at Path) string {
	var lines []string
	oldText, nowText := newText(old), newText(now)
	for _, chunk := range Chunks(SplitLines(old), SplitLines(content), SplitLines(now)) {
		has := func(container any) bool {
			t := newLines(linesOf(container))
			// As in a list, a changed version of an item counts.
			hasItem := func(line string) bool {
				return namesItem(line) && len(nowText.places[line]) == 1 && len(t.places[line]) > 0
			}
			return len(t.find(chunk.Theirs)) > 0 || slices.ContainsFunc(chunk.Theirs, hasItem)
		}
		isInsertion := len(chunk.Theirs) > 0 && (len(chunk.Base) == 0 || replacesRemovedItem(chunk, oldText))
		switch {
		case isInsertion && !has(content) && c.takes(Addition{in: has, path: at}):
			lines = slices.Concat(lines, chunk.Theirs, chunk.Ours)
		case !isInsertion && chunk.IsTheirs():
			c.isBehind = true
			lines = append(lines, chunk.Theirs...)
		default:
			lines = append(lines, chunk.Ours...)
		}
	}
	return joinLike(lines, content)
}

// replacesRemovedItem reports whether their side, which must have lines, has only new items in place of one that our side
// has removed. As in a list, those are an addition, and no change of the removed item.
func replacesRemovedItem(chunk Chunk, old text) bool {
	isOldItem := func(line string) bool { return namesItem(line) && len(old.places[line]) > 0 }
	oursRemovesItem := len(chunk.Ours) == 0 && namesItem(chunk.Base[0])
	theirsHasNewItems := namesItem(chunk.Theirs[0]) && !slices.ContainsFunc(chunk.Theirs, isOldItem)
	return oursRemovesItem && theirsHasNewItems
}

// namesItem reports whether a line begins an item of a YAML list with its identity, as in "- name: LEVEL".
func namesItem(line string) bool {
	field, isItem := strings.CutPrefix(strings.TrimSpace(line), "- ")
	key, _, _ := strings.Cut(field, ": ")
	return isItem && slices.Contains(identityKeys(), key)
}
