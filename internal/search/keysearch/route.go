package keysearch

import (
	"maps"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/check/overridestate"
	"github.com/kubectl-apl/kubectl-apl/internal/model/itempath"
	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/internal/search/valuesedit"
	"github.com/kubectl-apl/kubectl-apl/pkg/treediff"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// shape is the form in which a key holds a part of an object.
type shape int

const (
	// asInObject is the part's own form. A list may stand in a string.
	asInObject shape = iota
	// asEntries is a map with an entry for each named item of a list, such as a variable.
	asEntries
	// asObjectEntries is the same, but each entry has all fields of its item apart from the name, as in A: {value: x}.
	asObjectEntries
	// asYAML is a string that holds the part as YAML.
	asYAML
	// asLines is a string whose lines are among those of the field.
	asLines
	// asTextsOfList is a list, and asTextsOfMap a map, of which the template makes one argument or one line for each entry.
	asTextsOfList
	asTextsOfMap
)

// route is a way from the values to a field.
type route struct {
	// valuesPath is the path in the values that stands for the first steps of the field's path. depth counts those steps.
	valuesPath treediff.Path
	depth      int
	shape      shape
	// isRead is true if the template reads the key at the field. guards then counts the other keys that can switch that off.
	isRead bool
	guards int
}

// distance rates how far the route's key is from the field. A lower result is nearer.
func (r route) distance() []int { return []int{-r.depth, r.guards} }

// presentShape guesses the shape of a key from its current value.
// For the wanted field env[name=A].value and the key extraEnv, field is "env" and rest is [name=A].value.
func presentShape(present any, field string, rest treediff.Path) []shape {
	_, isText := present.(string)
	entries, isMap := present.(map[string]any)
	isList := len(rest) > 0 && treediff.IsItem(rest[:1])
	switch {
	case len(rest) == 0 && isText && overridestate.IsMergeable(present):
		return []shape{asLines}
	case isMap && isList && field == "env":
		return shapesOfEntries(entries, rest[0])
	case isText && len(rest) > 0:
		return []shape{asYAML}
	}
	return []shape{asInObject}
}

// shapesOfEntries returns the shape that a map of variables has for an item, or else for the others.
func shapesOfEntries(entries map[string]any, item treediff.Step) []shape {
	hasValueField := func(entry any) bool { return kubefields.NestedMap(entry)["value"] != nil }
	examples := slices.Collect(maps.Values(entries))
	if len(item.Item) == 1 && entries[item.Item[0].Value] != nil {
		examples = []any{entries[item.Item[0].Value]}
	}
	switch {
	case len(examples) == 0, slices.ContainsFunc(examples, treediff.IsScalar):
		return []shape{asEntries}
	case slices.ContainsFunc(examples, hasValueField):
		return []shape{asObjectEntries}
	}
	return []shape{asEntries, asObjectEntries} // An entry with valueFrom is the same in both.
}

// otherShapes returns all shapes in which an empty key is worth trying. An empty default says little about the shape: many
// charts have {} as the default of a list.
func otherShapes(present any, field string, rest treediff.Path) []shape {
	switch {
	case !isEmpty(present), len(rest) == 0:
		return nil
	case field == "env" && kubefields.NestedMap(present) != nil: // A template that ranges over a map can take a list by accident.
		return []shape{asObjectEntries, asInObject, asYAML}
	case field == "env":
		return []shape{asInObject, asEntries, asYAML, asObjectEntries}
	}
	return []shape{asInObject, asYAML}
}

// valuesEdit turns a change of the rendered object into an edit of the route's key in the Helm values. It reports false if
// that key cannot make the change.
func (s *search) valuesEdit(helmValues map[string]any, g *goal, r route, c treediff.Change) (valuesedit.ItemEdit, bool) {
	if r.shape.isOfTexts() { // The change is one of the key already.
		return editInPlace(helmValues, r.valuesPath, c)
	}
	present := treediff.At(helmValues, r.valuesPath)
	belowKey := treediff.Change{Path: s.pathBelowKey(g, r, c), Before: c.Before, After: c.After}
	items, _ := treediff.At(present, belowKey.Path).([]any)
	switch {
	case c.IsOfWholeList() && len(items) > 0: // The items keep their template actions, and those of the template stay out.
		belowKey.After = valuesedit.AsWritten(c.After, c.Before, items)
	case c.IsOfWholeList() && g.isMasked(c):
		return valuesedit.ItemEdit{}, false
	}
	switch r.shape {
	case asLines:
		return editLines(r.valuesPath, present, c)
	case asYAML:
		return editYAML(r.valuesPath, present, belowKey)
	case asEntries, asObjectEntries:
		return editEntries(helmValues, r, belowKey)
	default:
		edit, ok := editInPlace(helmValues, r.valuesPath, belowKey)
		return g.withItemInPlace(helmValues, edit, c), ok
	}
}

// withItemInPlace turns the append of a new item into an edit of its list, if the item is wanted before another one of that list.
func (g *goal) withItemInPlace(helmValues map[string]any, edit valuesedit.ItemEdit, c treediff.Change) valuesedit.ItemEdit {
	isWanted := values.Equal(treediff.At(g.objectAfter, c.Path), c.After) // A marker is not.
	if edit.Operation != valuesedit.Append || !isWanted {
		return edit
	}
	items, isLast := valuesedit.WithItem(itemsAt(helmValues, edit.Path), c, g.objectAfter)
	if isLast {
		return edit
	}
	return valuesedit.ItemEdit{Operation: valuesedit.Replace, Path: edit.Path, Value: items}
}

// editEntries returns the edit for a key that holds the named items of a list as a map, such as environment variables. It
// reports false if the change is not about such an item, or does not fit the map.
func editEntries(helmValues map[string]any, r route, c treediff.Change) (valuesedit.ItemEdit, bool) {
	entryChange, isVariable := entryOf(r, c)
	if !isVariable {
		return valuesedit.ItemEdit{}, false
	}
	return editInPlace(helmValues, r.valuesPath, entryChange)
}

// pathBelowKey returns the part of c.Path below the route's key, with its list indexes translated from the object to the
// values. For example, args[2] of a container can be extraArgs[0] in the values. An index stays as it is if the list in
// the values lacks the item.
func (s *search) pathBelowKey(g *goal, r route, c treediff.Change) treediff.Path {
	rest := slices.Clone(c.Path[r.depth:])
	for i, step := range rest {
		if !step.IsIndex {
			continue
		}
		item := treediff.At(g.objectBefore, c.Path[:r.depth+i+1])
		items, _ := treediff.At(s.effective, slices.Concat(r.valuesPath, rest[:i])).([]any)
		isSameItem := func(other any) bool { return !treediff.IsAbsent(item) && values.Equal(other, item) }
		if own := slices.IndexFunc(items, isSameItem); own >= 0 {
			rest[i].Index = own
		}
	}
	return rest
}

// editInPlace returns the edit for a key whose value has the same structure as the rendered field. The path of the change is
// relative to that key. It reports false if the change does not fit, such as a scalar in place of a map.
func editInPlace(root map[string]any, key treediff.Path, c treediff.Change) (edit valuesedit.ItemEdit, ok bool) {
	path := slices.Concat(key, c.Path)
	present := treediff.At(root, path)
	whole := treediff.At(root, key)
	items, isList := whole.([]any)
	isEmptyListOrText := whole == "" || (isList && len(items) == 0)
	isPathOfKeys := len(c.Path) > 0 && len(itempath.Key(c.Path)) == len(c.Path)
	removesItem := treediff.IsItem(c.Path) && treediff.IsAbsent(c.After)
	switch {
	case treediff.IsItem(c.Path) && treediff.IsAbsent(c.Before):
		return appendItem(root, parentOf(path), c.After)
	case removesItem && path[len(path)-1].IsIndex:
		return valuesedit.ItemEdit{Operation: valuesedit.Remove, Path: parentOf(path), Value: c.Before}, true
	case treediff.IsAbsent(c.After):
		return valuesedit.ItemEdit{Operation: valuesedit.Delete, Path: path}, true
	case treediff.IsScalar(c.After) && isMapOrList(present):
		return edit, false
	case isEmptyListOrText && isPathOfKeys: // The key becomes a map.
		return valuesedit.ItemEdit{Operation: valuesedit.Set, Path: key, Value: values.Nested(itempath.Key(c.Path), c.After)}, true
	case overridestate.IsMergeable(present) && overridestate.IsMergeable(c.After): // Both are lists or texts of several lines.
		return valuesedit.ItemEdit{Operation: valuesedit.Replace, Path: path, Value: c.After}, true
	}
	return valuesedit.ItemEdit{Operation: valuesedit.Set, Path: path, Value: typedLike(present, c.After)}, true
}

func isMapOrList(value any) bool {
	switch value.(type) {
	case map[string]any, []any:
		return true
	}
	return false
}

// appendItem returns the edit that adds an item to a list. An empty map counts as an empty list.
func appendItem(root map[string]any, list treediff.Path, item any) (valuesedit.ItemEdit, bool) {
	if entries, isMap := treediff.At(root, list).(map[string]any); isMap {
		return valuesedit.ItemEdit{Operation: valuesedit.Set, Path: list, Value: []any{item}}, len(entries) == 0
	}
	return valuesedit.ItemEdit{Operation: valuesedit.Append, Path: list, Value: item}, true
}

// entryOf converts the change of a variable in a list, such as env[name=A].value, to the change of an entry in a map, such as
// env.A. It reports false if the change is not about a variable.
func entryOf(r route, c treediff.Change) (treediff.Change, bool) {
	selectsByOneField := len(c.Path) > 0 && len(c.Path[0].Item) == 1
	if !selectsByOneField {
		return c, false
	}
	selector, rest := c.Path[0].Item[0], c.Path[1:]
	name := treediff.Path{{Key: selector.Value}}
	field := "value"
	endsInValueFrom := fitting("valueFrom")
	mapName := r.valuesPath[len(r.valuesPath)-1].Key
	if endsInValueFrom(mapName) { // In a map such as envValueFrom, each entry is a variable's valueFrom.
		field = "valueFrom"
	}
	isBare := r.shape == asEntries
	if isBare && len(rest) > 0 && rest[0].Key == field {
		rest = rest[1:]
	}
	c.Path = slices.Concat(name, rest)
	// A whole new variable loses its name: {name: A, value: x} becomes x. With further fields, it stays a map.
	if variable, isNew := c.After.(map[string]any); isNew && len(rest) == 0 {
		fields := maps.Clone(variable)
		delete(fields, "name")
		c.After = fields
		if value, hasField := fields[field]; isBare && hasField && len(fields) == 1 {
			c.After = value
		}
	}
	return c, true
}

// editYAML makes a change inside a string that holds YAML.
func editYAML(at treediff.Path, present any, c treediff.Change) (edit valuesedit.ItemEdit, ok bool) {
	text, _ := present.(string)
	isBlank := strings.TrimSpace(text) == ""
	if !isBlank && !overridestate.IsMergeable(text) {
		return edit, false
	}
	var revised []byte
	var err error
	keys := itempath.Key(c.Path)
	leadsIntoList := len(keys) < len(c.Path)
	switch {
	case len(keys) == 0: // The path starts with a list item, so the text is a list.
		return editListInText(at, text, c)
	case leadsIntoList, treediff.IsAbsent(c.After):
		return edit, false
	case isBlank:
		revised, err = values.Marshal(values.Nested(keys, c.After))
	default:
		revised, err = reviseMap(text, values.Nested(keys, c.After))
	}
	return newText(at, text, string(revised)), err == nil
}

func reviseMap(text string, entries map[string]any) ([]byte, error) {
	doc, err := values.Parse("", []byte(text))
	if err != nil {
		return nil, err
	}
	return values.Revise("", []byte(text), values.Merge(doc.Values, entries))
}

// editListInText returns the edit that changes an item in a string that holds a YAML list. If the string is empty or does
// not parse, for example because of template actions, a new item is appended as lines of text.
func editListInText(key treediff.Path, text string, c treediff.Change) (valuesedit.ItemEdit, bool) {
	valuesWithText := values.Nested(itempath.Key(key), text)
	edit, ok := editInPlace(valuesWithText, key, c)
	_, err := edit.Apply(valuesWithText) // This trial fails if the text does not parse as a list.
	needsTextEdit := err != nil || text == ""
	isInsideItem := len(c.Path) > 1
	appendsItem := edit.Operation == valuesedit.Append && !isInsideItem
	if appendsItem && needsTextEdit {
		return appendItemAsLines(key, text, c.After)
	}
	return edit, ok
}

// appendItemAsLines returns the edit that writes a YAML list item at the end of a string, starting on a new line.
func appendItemAsLines(key treediff.Path, text string, item any) (valuesedit.ItemEdit, bool) {
	lines, err := values.Marshal([]any{item})
	revised := text
	if text != "" && !strings.HasSuffix(text, "\n") {
		revised += "\n"
	}
	revised += string(lines)
	return newText(key, text, revised), err == nil
}

// newText returns the edit that changes the string at a path from before to after. If before has several lines, the edit
// is a Replace, so that the override keeps getting the platform's later changes. Otherwise it is a Set.
func newText(at treediff.Path, before, after string) valuesedit.ItemEdit {
	if overridestate.IsMergeable(before) {
		return valuesedit.ItemEdit{Operation: valuesedit.Replace, Path: at, Value: after}
	}
	return valuesedit.ItemEdit{Operation: valuesedit.Set, Path: at, Value: after}
}

// editLines repeats a change of a rendered text in the string that it was rendered from. The string's other lines stay, with
// their template actions. It reports false if the two texts share no line, or if the changes conflict.
func editLines(at treediff.Path, present any, c treediff.Change) (edit valuesedit.ItemEdit, ok bool) {
	text, _ := present.(string)
	before, _ := c.Before.(string)
	after, isText := c.After.(string)
	if treediff.IsAbsent(c.After) {
		return valuesedit.ItemEdit{Operation: valuesedit.Delete, Path: at}, true
	}
	indent, shares := indentOf(text, before)
	if !isText || !shares {
		return edit, false
	}
	finalNewlines := text[len(strings.TrimRight(text, "\n")):]
	// dedented undoes the template's formatting, so that a rendered text is comparable with the string in the values.
	dedented := func(field string) string {
		field = strings.ReplaceAll("\n"+field, "\n"+indent, "\n")[1:]
		return strings.TrimRight(field, "\n") + finalNewlines
	}
	merged, conflicts := treediff.Apply(treediff.Diff(dedented(before), dedented(after)), text)
	revised, _ := merged.(string)
	return newText(at, text, revised), len(conflicts) == 0
}

// indentOf finds a line of text that the rendered field has too, and returns the indentation that the template has added
// to that line. It reports false if text and field share no line.
func indentOf(text, field string) (indent string, shares bool) {
	const shortestLine = 4 // A shorter one, such as a brace, is in many texts.
	inField := map[string]string{}
	// Go backward, so that the first of several equal lines wins.
	for _, line := range slices.Backward(treediff.SplitLines(field)) {
		inField[strings.TrimSpace(line)] = line
	}
	for _, line := range treediff.SplitLines(text) {
		content := strings.TrimSpace(line)
		renderedLine := inField[content]
		added, isShared := strings.CutSuffix(renderedLine, line)
		if isShared && len(content) >= shortestLine {
			return added, true
		}
	}
	return "", false
}
