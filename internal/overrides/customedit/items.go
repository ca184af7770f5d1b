package customedit

import (
	"errors"
	"fmt"
	"maps"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/argo"
	"github.com/kubectl-apl/kubectl-apl/internal/overrides/itempath"
	"github.com/kubectl-apl/kubectl-apl/internal/overrides/merge"
	"github.com/kubectl-apl/kubectl-apl/internal/text/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/tree"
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
	Path      merge.Path
	Value     any
	// Typed is the text that Value was read from, unless that was JSON. A list of strings gets the text.
	Typed string
	// following holds the appends that belong to this one: the values of a flag.
	following []ItemEdit
	// app is the name that the advice in an error gives to its command.
	app string
}

// joinOptions joins an edit that appends a command-line flag with the next edits that append the flag's values, such as
// "--port" and "80". The joined option is added as a whole, even if the list has the flag or the value elsewhere.
func joinOptions(root map[string]any, edits []ItemEdit) (joined []ItemEdit) {
	for _, edit := range edits {
		if last := len(joined) - 1; last >= 0 && joined[last].takesValue(root, edit) {
			joined[last].following = append(joined[last].following, edit)
			continue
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
	return areAppends && slices.Equal(listPath, nextListPath) && merge.IsCommandLine([]any{e.Value, next.Value})
}

// Apply returns a copy of a tree of values with the edit.
func (e ItemEdit) Apply(root map[string]any) (map[string]any, error) {
	edited, _, err := e.apply(root)
	return edited, err
}

// apply returns a copy of the values in root with the edit applied, and the path of what has changed. The path is nil if
// root has the wanted result already.
func (e ItemEdit) apply(root map[string]any) (edited map[string]any, changed values.Path, err error) {
	key := itempath.Key(e.Path)
	isOfList := e.Operation == Append || e.Operation == Remove
	isInside := isOfList || len(key) < len(e.Path)
	if text, isText := tree.At(root, key).(string); isText && isInside {
		return e.applyInText(root, key, text)
	}
	at, err := itempath.Resolve(root, e.Path)
	if err != nil {
		return nil, nil, missingError{err}
	}
	old, found := values.Lookup(root, at)
	items, isList := old.([]any)
	if isOfList && !isList && old != nil {
		const format = "%s is %s and not a list; change it with --set, or with %s"
		return nil, nil, fmt.Errorf(format, itempath.String(e.Path), phrase.Type(old), e.command("edit", key))
	}
	value := e.Value
	changed = at
	switch e.Operation {
	case Append:
		value, err = e.appendTo(items)
		changed = at.Index(len(items))
		if len(e.following) > 0 {
			changed = at
		}
	case Remove:
		value, err = e.removeFrom(items)
	case Set:
		// A string stays a string if a template would print the typed number with other digits.
		if text, _ := old.(string); text != "" && argo.PrintsOtherwise(e.Typed) {
			value = e.Typed
		}
	case Replace: // e.Value is written as it is.
	case Delete:
		value = merge.Absent{}
		changed = at[:len(at)-1]
		if !found {
			err = missingError{fmt.Errorf("%s does not exist; see what does: %s", itempath.String(e.Path), e.command("values", key))}
		}
	}
	if err != nil {
		return root, nil, err
	}
	if found && e.Operation != Delete && values.Equal(old, value) {
		return root, nil, nil
	}
	result, err := with(root, at, 0, value)
	edited, _ = result.(map[string]any)
	return edited, changed, err
}

// command returns the command line "kubectl apl NAME APP --path KEY", for the advice in an error. name is "values" or
// "edit".
func (e ItemEdit) command(name string, key values.Path) string {
	return phrase.Join(" ", "kubectl apl", name, e.app, "--path", phrase.ShellQuote(itempath.String(itempath.Of(key))))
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

// appendTo returns items with the edit's value appended, and after it the values in e.following. It returns items unchanged
// if they have that sequence already. It is an error if another item has the new item's identity, such as its name.
func (e ItemEdit) appendTo(items []any) ([]any, error) {
	if e.Typed != "" && hasOnly(items, isMap) {
		return nil, fmt.Errorf("the items of %s are maps; use --append-json", itempath.String(e.Path))
	}
	item := e.itemFor(items)
	appended := append(slices.Clip(items), item)
	added := []any{item}
	for _, value := range e.following {
		added = append(added, value.itemFor(appended))
	}
	// Look for the added sequence at each index of the list.
	for start := range len(items) - len(added) + 1 {
		if values.Equal(items[start:start+len(added)], added) {
			return items, nil
		}
	}
	if len(added) > 1 {
		return slices.Concat(items, added), nil
	}
	// A path step selects an item by its identity (Item) if that is unique in the list, or else by its index.
	stepIfAlone := merge.Steps([]any{item})[0]
	isIdentityTaken := stepIfAlone.Item != nil && merge.Steps(appended)[len(items)].IsIndex // Only an index would tell the two apart.
	if isIdentityTaken {
		name := itempath.String(slices.Concat(e.Path, merge.Path{stepIfAlone}))
		return nil, fmt.Errorf("%s exists already; change it with --set %s", name, phrase.ShellQuote(name+".FIELD=VALUE"))
	}
	return appended, nil
}

// removeFrom returns a list without the items that equal the value, or else without the one item that the value names.
func (e ItemEdit) removeFrom(items []any) ([]any, error) {
	isEqual := func(item any) bool {
		isAsTyped := e.Typed != "" && item == any(e.Typed)
		return isAsTyped || values.Equal(item, e.Value)
	}
	left := slices.DeleteFunc(slices.Clone(items), isEqual)
	switch removed := len(items) - len(left); {
	case removed > 1 && merge.IsCommandLine(items):
		const format = "the value stands %d times in the command line %s; name one by its index, as in --remove %s"
		first := slices.Concat(e.Path, merge.Path{{Index: slices.IndexFunc(items, isEqual), IsIndex: true}})
		return nil, fmt.Errorf(format, removed, itempath.String(e.Path), phrase.ShellQuote(itempath.String(first)))
	case removed > 0:
		return left, nil
	}
	// No item equals the value. Try it as a name, such as web for {name: web, port: 80}.
	left = slices.DeleteFunc(left, e.names)
	switch len(items) - len(left) {
	case 0:
		return nil, missingError{fmt.Errorf("%s has no such item; list the items: %s", itempath.String(e.Path), e.command("values", itempath.Key(e.Path)))}
	case 1:
		return left, nil
	}
	return nil, fmt.Errorf("the value names %d items of %s; name one in full", len(items)-len(left), itempath.String(e.Path))
}

// names reports whether the edit's value identifies the given list item. For example, both {name: web} and the plain text
// web identify the item {name: web, port: 80}. A flag's name identifies that flag in a command line.
func (e ItemEdit) names(item any) bool {
	fields, _ := item.(map[string]any)
	if wanted, _ := e.Value.(map[string]any); len(wanted) > 0 {
		// The item has all wanted fields if merging them in changes nothing.
		return fields != nil && values.Equal(values.Merge(fields, wanted), fields)
	}
	// A kind or a namespace can be part of an identity, but is no name.
	isTypedName := func(f merge.Field) bool { return f.Name != "kind" && f.Name != "namespace" && f.Value == e.Typed }
	isFlagName := e.Typed != "" && merge.FlagName(item) == e.Typed
	identityFields := merge.Steps([]any{item})[0].Item
	return isFlagName || slices.ContainsFunc(identityFields, isTypedName)
}

func isMap(value any) bool {
	_, ok := value.(map[string]any)
	return ok
}

// with returns a copy of parent in which path[depth:] has the given value. It creates missing maps. Pass merge.Absent to
// remove what is there. The steps path[:depth] lead to parent, and appear only in error messages.
func with(parent any, path values.Path, depth int, value any) (_ any, err error) {
	if depth == len(path) {
		return value, nil
	}
	step := path[depth]
	items, _ := parent.([]any)
	fields, _ := parent.(map[string]any)
	switch {
	case step.IsIndex && step.Index >= len(items):
		return nil, errors.New(path[:depth+1].String() + " does not exist; add an item with --append")
	case step.IsIndex:
		items = slices.Clone(items)
		items[step.Index], err = with(items[step.Index], path, depth+1, value)
		return slices.DeleteFunc(items, merge.IsAbsent), err
	case fields == nil && parent != nil:
		return nil, fmt.Errorf("cannot set %s, because %s is %s and not a map", path, path[:depth], phrase.Type(parent))
	}
	copied := map[string]any{}
	maps.Copy(copied, fields)
	copied[step.Key], err = with(fields[step.Key], path, depth+1, value)
	if merge.IsAbsent(copied[step.Key]) {
		delete(copied, step.Key)
	}
	return copied, err
}
