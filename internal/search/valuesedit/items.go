package valuesedit

import (
	"errors"
	"fmt"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/itempath"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/treediff"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// Operation is what an ItemEdit does. Its text is the verb of the commit message.
type Operation string

// The operations.
const (
	// Append adds Value to the list at Path.
	Append Operation = "append to"
	// Remove removes the items that Value names from the list at Path.
	Remove Operation = "remove from"
	// Delete removes the item at Path, or the field of an item.
	Delete Operation = "remove"
	// Set gives Value to the item at Path, or to the field of an item.
	Set Operation = "set"
	// Replace is like Set for a Value that was edited from the effective one. Path can also name a whole list or text.
	Replace Operation = "edit"
)

// ItemEdit is an edit inside a list, which then follows the platform.
type ItemEdit struct {
	Operation Operation
	Path      treediff.Path
	Value     any
	// Typed is the text that Value was read from, unless that was JSON. A list of strings gets the text.
	Typed string
	// flagValues holds the appends of the flag's values, if this edit appends a command-line flag.
	flagValues []ItemEdit
	// appName is the name that the advice in an error gives to its command.
	appName string
}

// joinFlagsWithValues joins the append of a command-line flag with the appends of its values, such as "--port" and "80".
// They are then added together, even if the list has the flag or the value elsewhere.
func joinFlagsWithValues(root map[string]any, edits []ItemEdit) (joined []ItemEdit) {
	for _, edit := range edits {
		if len(joined) > 0 {
			previous := &joined[len(joined)-1]
			if previous.takesValue(root, edit) {
				previous.flagValues = append(previous.flagValues, edit)
				continue
			}
		}
		joined = append(joined, edit)
	}
	return joined
}

// takesValue reports whether the edit appends a flag, and the next edit appends the value of that flag to the same list.
func (e ItemEdit) takesValue(root map[string]any, next ItemEdit) bool {
	listPath, _ := valueAt(root, e.Path)
	nextListPath, _ := valueAt(root, next.Path)
	areAppends := e.Operation == Append && next.Operation == Append
	return areAppends && slices.Equal(listPath, nextListPath) && treediff.IsCommandLine([]any{e.Value, next.Value})
}

// Apply returns a copy of a tree of values with the edit.
func (e ItemEdit) Apply(root map[string]any) (map[string]any, error) {
	edited, _, err := e.apply(root)
	return edited, err
}

// apply returns a copy of root with the edit applied, and the path of what has changed. The path is nil if root has the
// wanted result already.
func (e ItemEdit) apply(root map[string]any) (edited map[string]any, changed values.Path, err error) {
	key := itempath.Key(e.Path)
	editsItems := e.needsList() || len(e.Path) > len(key)
	if text, isText := values.At(root, key).(string); isText && editsItems {
		return e.applyInText(root, key, text)
	}
	path, err := itempath.Resolve(root, e.Path)
	if err != nil {
		return nil, nil, missingError{err}
	}
	if e.Operation == Delete {
		return e.deleteAt(root, path)
	}
	return e.changeAt(root, path)
}

// needsList reports whether the edit's path must name a list.
func (e ItemEdit) needsList() bool { return e.Operation == Append || e.Operation == Remove }

// deleteAt returns a copy of root without the item or field at path, and the path of the list or map that held it.
func (e ItemEdit) deleteAt(root map[string]any, path values.Path) (edited map[string]any, parent values.Path, err error) {
	if _, found := values.Lookup(root, path); !found {
		listCommand := e.command("values", itempath.Key(e.Path))
		return root, nil, missingError{finding.Errorf("%s does not exist; list the existing keys: %s", itempath.String(e.Path), listCommand)}
	}
	edited, err = withValue(root, path, treediff.Absent{})
	return edited, path[:len(path)-1], err
}

// changeAt returns a copy of root with the edit applied to the value at path, and the path of what has changed, if anything.
func (e ItemEdit) changeAt(root map[string]any, path values.Path) (edited map[string]any, changed values.Path, err error) {
	old, found := values.Lookup(root, path)
	oldItems, isList := old.([]any)
	canHoldItems := isList || old == nil
	if e.needsList() && !canHoldItems {
		const format = "%s is %s and not a list; change it with --set, or with %s"
		return nil, nil, finding.Errorf(format, itempath.String(e.Path), phrase.Type(old), e.command("edit", itempath.Key(e.Path)))
	}
	value, err := e.newValue(old)
	if err != nil {
		return root, nil, err
	}
	if found && values.Equal(old, value) {
		return root, nil, nil
	}
	edited, err = withValue(root, path, value)
	appendsOneItem := e.Operation == Append && len(e.flagValues) == 0
	if appendsOneItem {
		return edited, path.Index(len(oldItems)), err
	}
	return edited, path, err
}

// newValue returns what the edit makes of the old value at its path.
func (e ItemEdit) newValue(old any) (any, error) {
	items, _ := old.([]any)
	switch e.Operation {
	case Append:
		return e.appendTo(items)
	case Remove:
		return e.removeFrom(items)
	case Set:
		// A string stays a string if a template would print the typed number with other digits.
		if text, _ := old.(string); text != "" && argocd.PrintsOtherwise(e.Typed) {
			return e.Typed, nil
		}
	case Replace, Delete: // Neither depends on the old value.
	}
	return e.Value, nil
}

// command returns the command line "kubectl apl NAME APP --path KEY", for the advice in an error. name is "values" or
// "edit".
func (e ItemEdit) command(name string, key values.Path) finding.Advice {
	return finding.Command(phrase.Join(" ", "kubectl apl", name, e.appName), "--path", itempath.String(itempath.Of(key)))
}

// isRepeatedRemoval reports whether the edit removes something that was removed before: the managed values have it, but the
// current values in root do not.
func (e ItemEdit) isRepeatedRemoval(managed, root map[string]any) bool {
	if e.Operation != Remove && e.Operation != Delete {
		return false
	}
	_, _, errManaged := e.apply(managed)
	_, _, errCurrent := e.apply(root)
	isInManaged := errManaged == nil
	return isInManaged && errors.As(errCurrent, &missingError{})
}

// missingError means that the tree lacks what an edit names.
type missingError struct{ error }

func (e missingError) Unwrap() error { return e.error }

// itemFor returns the item to append to items. For a list of strings that is the text as the user typed it, so that 80 stays
// "80". Otherwise it is the parsed value.
func (e ItemEdit) itemFor(items []any) any {
	isString := func(item any) bool { return phrase.Type(item) == phrase.Type("") }
	if e.Typed != "" && hasOnly(items, isString) {
		return e.Typed
	}
	return e.Value
}

// hasOnly reports whether a list has items, and all of them pass a test.
func hasOnly(items []any, passes func(any) bool) bool {
	fails := func(item any) bool { return !passes(item) }
	return len(items) > 0 && !slices.ContainsFunc(items, fails)
}

// appendTo returns the list with the edit's value appended, followed by the flag's values if it is a flag. A list that has
// that sequence already stays unchanged.
func (e ItemEdit) appendTo(items []any) ([]any, error) {
	if e.Typed != "" && hasOnly(items, isMap) {
		return nil, fmt.Errorf("the items of %s are maps; use --append-json", itempath.String(e.Path))
	}
	item := e.itemFor(items)
	withItem := append(slices.Clip(items), item)
	added := []any{item}
	for _, flagValue := range e.flagValues {
		added = append(added, flagValue.itemFor(withItem))
	}
	if containsSequence(items, added) {
		return items, nil
	}
	if len(e.flagValues) > 0 {
		return slices.Concat(items, added), nil
	}
	if err := e.requireUniqueLastItem(withItem); err != nil {
		return nil, err
	}
	return withItem, nil
}

// containsSequence reports whether a list has the items of a sequence in a row.
func containsSequence(list, sequence []any) bool {
	for start := 0; start+len(sequence) <= len(list); start++ {
		if values.Equal(list[start:start+len(sequence)], sequence) {
			return true
		}
	}
	return false
}

// requireUniqueLastItem returns an error if the last item of a list shares its identity, such as its name, with another.
func (e ItemEdit) requireUniqueLastItem(items []any) error {
	last := len(items) - 1
	identity := treediff.Steps(items[last:])[0] // The path step that would select the item if it were alone.
	if identity.Item == nil {                   // The item has no identity.
		return nil
	}
	// treediff.Steps falls back to the index for an item whose identity is not unique.
	if treediff.Steps(items)[last].IsIndex {
		name := itempath.String(slices.Concat(e.Path, treediff.Path{identity}))
		return fmt.Errorf("%s exists already; change it with --set %s", name, finding.ShellQuote(name+".FIELD=VALUE"))
	}
	return nil
}

// removeFrom returns a list without the items that equal the edit's value. If none does, it takes the value as a name.
func (e ItemEdit) removeFrom(items []any) ([]any, error) {
	remaining := slices.DeleteFunc(slices.Clone(items), e.equals)
	removed := len(items) - len(remaining)
	if removed == 0 {
		return e.removeByName(items)
	}
	if removed > 1 && treediff.IsCommandLine(items) {
		const format = "the value appears %d times in the command line %s; name one by its index, as in --remove %s"
		firstIndex := slices.IndexFunc(items, e.equals)
		firstPath := slices.Concat(e.Path, treediff.Path{{Index: firstIndex, IsIndex: true}})
		return nil, fmt.Errorf(format, removed, itempath.String(e.Path), finding.ShellQuote(itempath.String(firstPath)))
	}
	return remaining, nil
}

// equals reports whether a list item equals the edit's value, either as typed or as parsed.
func (e ItemEdit) equals(item any) bool {
	isAsTyped := e.Typed != "" && item == any(e.Typed)
	return isAsTyped || values.Equal(item, e.Value)
}

// removeByName returns a list without the one item that the edit's value names, such as web for {name: web, port: 80}.
func (e ItemEdit) removeByName(items []any) ([]any, error) {
	remaining := slices.DeleteFunc(slices.Clone(items), e.identifies)
	removed := len(items) - len(remaining)
	if removed == 0 {
		listCommand := e.command("values", itempath.Key(e.Path))
		return nil, missingError{finding.Errorf("%s has no such item; list the items: %s", itempath.String(e.Path), listCommand)}
	}
	if removed > 1 {
		return nil, fmt.Errorf("the value matches %d items of %s; specify one in full", removed, itempath.String(e.Path))
	}
	return remaining, nil
}

// identifies reports whether the edit's value names a list item. Both {name: web} and the plain text web identify the item
// {name: web, port: 80}. A flag's name identifies that flag in a command line.
func (e ItemEdit) identifies(item any) bool {
	if wanted, _ := e.Value.(map[string]any); len(wanted) > 0 {
		return hasFields(item, wanted)
	}
	isFlagName := e.Typed != "" && treediff.FlagName(item) == e.Typed
	return isFlagName || hasName(item, e.Typed)
}

// hasFields reports whether an item is a map with all the wanted fields, so that merging them in changes nothing.
func hasFields(item any, wanted map[string]any) bool {
	fields, _ := item.(map[string]any)
	return fields != nil && values.Equal(values.Merge(fields, wanted), fields)
}

// hasName reports whether one of the fields that identify a list item has the given name as its value.
func hasName(item any, name string) bool {
	identityFields := treediff.Steps([]any{item})[0].Item
	for _, field := range identityFields {
		if field.Name == "kind" || field.Name == "namespace" { // These are part of an identity, but are no names.
			continue
		}
		if field.Value == name {
			return true
		}
	}
	return false
}

func isMap(value any) bool {
	_, ok := value.(map[string]any)
	return ok
}
