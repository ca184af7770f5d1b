package treediff

import "slices"

// MergeOptions merges two versions of a value that has a command line, and takes each flag and its value as one item. Where both
// sides change one flag, ours wins. It reports false if only a person can merge the two.
func MergeOptions(base, ours, theirs any) (merged any, ok bool) {
	merged, conflicts := Apply(Diff(withOptions(base), withOptions(ours)), withOptions(theirs))
	return withArguments(merged), AreDecidable(conflicts)
}

// optionMark is the key by which withArguments knows an option. No YAML file can hold it as it is.
const optionMark = "\x00option"

// withOptions makes a map of each flag and its value in all lists of a value, so that no merge separates the two:
// [--level, info] becomes [{name: --level, value: info}].
func withOptions(value any) any {
	return mapLists(value, func(items []any) []any {
		options := []any{}
		var open map[string]any // It is the option of the item before, if that is a flag without a value.
		for _, item := range items {
			switch {
			case isBareFlag(item):
				open = map[string]any{optionMark: true, "name": item}
				options = append(options, open)
				continue
			case open != nil && FlagName(item) == "":
				open["value"] = item
			default:
				options = append(options, item)
			}
			open = nil
		}
		return options
	})
}

// withArguments is the inverse of withOptions.
func withArguments(value any) any {
	return mapLists(value, func(items []any) []any {
		arguments := []any{}
		for _, item := range items {
			option, _ := item.(map[string]any)
			if option[optionMark] == nil {
				arguments = append(arguments, item)
				continue
			}
			arguments = append(arguments, option["name"], FieldOf(option, "value"))
		}
		return slices.DeleteFunc(arguments, IsAbsent)
	})
}

// mapLists returns a copy of a value in which a function has converted each list, the innermost first.
func mapLists(value any, convert func([]any) []any) any {
	switch value := value.(type) {
	case map[string]any:
		fields := map[string]any{}
		for key, field := range value {
			fields[key] = mapLists(field, convert)
		}
		return fields
	case []any:
		items := make([]any, len(value))
		for i, item := range value {
			items[i] = mapLists(item, convert)
		}
		return convert(items)
	}
	return value
}
