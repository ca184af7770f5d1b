package argo

import (
	"encoding/json"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// PrintsOtherwise reports whether a value of --set is, or lists, a whole number that templates would print otherwise from a file:
// Helm makes an int64 of --set's number, and a float64 of a file's, which Go prints as 1e+06 from a million on.
func PrintsOtherwise(value string) bool {
	set, err := new(values.Document).Set([]values.Assignment{{Name: "v", Value: value}})
	if err != nil {
		return false // folding it says why
	}
	items, isList := set.Values["v"].([]any)
	if !isList {
		items = []any{set.Values["v"]}
	}
	return slices.ContainsFunc(items, func(item any) bool {
		number, _ := item.(json.Number)
		n, err := number.Int64()
		return err == nil && (n <= -1_000_000 || n >= 1_000_000)
	})
}
