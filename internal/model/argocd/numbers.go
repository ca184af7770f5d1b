package argocd

import (
	"encoding/json"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// PrintsOtherwise reports whether a --set value contains an integer that templates would print differently if it came
// from a file. Helm parses it as int64 from --set but as float64 from a file, and Go prints a million as 1e+06.
func PrintsOtherwise(value string) bool {
	set, err := new(values.Document).Set([]values.Assignment{{Name: "v", Value: value}})
	if err != nil {
		return false // the caller reports the error when it applies the value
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
