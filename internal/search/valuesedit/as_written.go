package valuesedit

import (
	"maps"

	"github.com/kubectl-apl/kubectl-apl/pkg/treediff"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// This file keeps what Kustomize or a template has produced out of the source files. A patch that got the rendered image in place
// of its placeholder would no longer follow the entry of images.

// AsWritten returns what a source file has to have, so that a rendered value turns into the wanted one. written is what the file has
// for that value now. Each part that the change leaves alone stays as it is written, or stays out if the file lacks it.
func AsWritten(wanted, rendered, written any) any {
	if values.Equal(values.AsInFile(wanted), values.AsInFile(rendered)) {
		return written
	}
	switch after := wanted.(type) {
	case map[string]any:
		before, wasMap := rendered.(map[string]any)
		inFile, isMap := written.(map[string]any)
		if wasMap && isMap {
			return fieldsAsWritten(after, before, inFile)
		}
	case []any:
		before, wasList := rendered.([]any)
		inFile, isList := written.([]any)
		if wasList && isList {
			return itemsAsWritten(after, before, inFile)
		}
	}
	return wanted
}

func fieldsAsWritten(wanted, rendered, written map[string]any) map[string]any {
	fields := maps.Clone(written)
	for _, key := range values.Keys(wanted, rendered) {
		value := AsWritten(treediff.FieldOf(wanted, key), treediff.FieldOf(rendered, key), treediff.FieldOf(written, key))
		if treediff.IsAbsent(value) {
			delete(fields, key)
		} else {
			fields[key] = value
		}
	}
	return fields
}

func itemsAsWritten(wanted, rendered, written []any) []any {
	items := []any{}
	inRendered, inWritten := counterpartsOf(wanted, rendered), counterpartsOf(rendered, written)
	for i, item := range wanted {
		var before, inFile any = treediff.Absent{}, treediff.Absent{}
		if j := inRendered[i]; j != treediff.None {
			before = rendered[j]
			if k := inWritten[j]; k != treediff.None {
				inFile = written[k]
			}
		}
		if value := AsWritten(item, before, inFile); !treediff.IsAbsent(value) {
			items = append(items, value)
		}
	}
	return items
}

// counterpartsOf returns the index that each item of a list has in another version of that list. An item without a partner
// keeps its index, if both lists have the same length.
func counterpartsOf(items, others []any) treediff.Pairs {
	pairs := treediff.Pair(others, items)
	for i, partner := range pairs {
		if partner == treediff.None && len(items) == len(others) {
			pairs[i] = i
		}
	}
	return pairs
}
