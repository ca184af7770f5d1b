package apps

import (
	"encoding/json"
	"fmt"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/model/itempath"
	"github.com/kubectl-apl/kubectl-apl/internal/search/valuesedit"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// parseItems adds the removals and the edits inside lists to a request, but for those of the --set flags.
func (o *valuesOptions) parseItems(request *valuesedit.Request) error {
	for _, flag := range []struct {
		name      string
		texts     []string
		operation valuesedit.Operation
	}{
		{"remove", o.remove, valuesedit.Remove}, {"remove-json", o.removeJSON, valuesedit.Remove},
		{"append", o.append, valuesedit.Append}, {"append-json", o.appendJSON, valuesedit.Append},
	} {
		for _, text := range flag.texts {
			edit, err := parseItem(flag.name, flag.operation, text)
			if err != nil {
				return err
			}
			request.Add(edit)
		}
	}
	return nil
}

// byIdentity reports whether PATH=VALUE names an item by its identity.
func byIdentity(text string) bool {
	name, _, _ := itempath.Cut(text)
	path, _ := itempath.Parse(name) // An invalid path is left to Helm's parser.
	return itempath.HasSelector(path)
}

// parseItem parses the PATH=VALUE of a flag. A value is one item or field, so a comma in it needs no escape.
func parseItem(flag string, operation valuesedit.Operation, text string) (edit valuesedit.ItemEdit, err error) {
	name, value, hasValue := itempath.Cut(text)
	edit.Operation = operation
	edit.Path, err = itempath.Parse(name)
	if err != nil {
		return edit, fmt.Errorf("--%s: %w", flag, err)
	}
	key := itempath.Key(edit.Path)
	switch {
	case flag == "remove" && !hasValue && len(key) > 0:
		edit.Operation = valuesedit.Delete
	case !hasValue || len(key) == 0:
		return edit, fmt.Errorf("--%s takes PATH=VALUE, with a PATH such as hosts or env[name=LEVEL].value", flag)
	case strings.HasSuffix(flag, "-json"):
		wrapped, err := values.DecodeObject("", []byte(`{"value":`+value+`}`))
		if err != nil || !json.Valid([]byte(value)) { // The decoder's error could quote a part of the value.
			return edit, fmt.Errorf("--%s %s: the value is not JSON; put strings in double quotes, and the argument in single ones", flag, name)
		}
		edit.Value = wrapped["value"]
	case flag == "set-string":
		edit.Value = strings.ReplaceAll(value, `\,`, ",")
	default:
		edit.Typed = strings.ReplaceAll(value, `\,`, ",")
		edit.Value = typedValue(edit.Typed, operation == valuesedit.Set)
	}
	return edit, nil
}

// typedValue reads a value as Helm's --set does. A list in braces counts only if one is allowed.
func typedValue(text string, allowsList bool) any {
	isList := strings.HasPrefix(text, "{") && strings.HasSuffix(text, "}")
	if isList && !allowsList || !isList && strings.ContainsAny(text, `,\{`) {
		return text
	}
	doc, err := (&values.Document{}).Set([]values.Assignment{{Name: "value", Value: text}})
	if err != nil {
		return text
	}
	return doc.Values["value"]
}

// parseChoices adds --rename, --follow and --keep to a request.
func (o *valuesOptions) parseChoices(request *valuesedit.Request) (err error) {
	for _, text := range o.rename {
		from, to, _ := itempath.Cut(text)
		keys, err := parseKeys("rename", []string{from, to})
		if err != nil || keys[0].Compare(keys[1]) == 0 {
			return fmt.Errorf("--rename %s: expected OLD=NEW with the paths of two keys, such as persistence.enabled=storage.enabled", text)
		}
		request.Rename = append(request.Rename, valuesedit.Rename{From: keys[0], To: keys[1]})
	}
	request.Follow, err = parseKeys("follow", o.follow)
	if err != nil {
		return err
	}
	request.Keep, err = parseKeys("keep", o.keep)
	return err
}

// parseKeys parses paths that do not lead into a list.
func parseKeys(flag string, texts []string) (keys []values.Path, err error) {
	for _, text := range texts {
		path, err := itempath.Parse(text)
		key := itempath.Key(path)
		if err != nil || len(key) == 0 || len(key) < len(path) {
			return nil, fmt.Errorf(`--%s %s: expected the path of a key, such as a.b or labels["a.b/c"]; %s`, flag, text, insideList(flag))
		}
		keys = append(keys, key)
	}
	return keys, nil
}

func insideList(flag string) string {
	if flag == "unset" {
		return "this flag removes the whole list, and --remove removes one item"
	}
	return "this flag applies to the whole list"
}
