package urlmask

import (
	"encoding/json"
	"slices"
	"strings"
)

// Index finds known secrets in values by binary search. It is sorted and no secret is a prefix of another, so at most
// one secret matches at each offset of a text.
type Index []string

// NewIndex indexes secrets. It does not modify the list.
func NewIndex(secrets []string) (index Index) {
	for _, secret := range slices.Sorted(slices.Values(secrets)) {
		if len(index) == 0 || !strings.HasPrefix(secret, index[len(index)-1]) {
			index = append(index, secret)
		}
	}
	return index
}

// In reports whether any scalar or key of v contains a secret.
func (x Index) In(v any) bool {
	if len(x) == 0 {
		return false
	}
	switch v := v.(type) {
	case string:
		for at := range len(v) + 1 {
			if i, found := slices.BinarySearch(x, v[at:]); found || i > 0 && strings.HasPrefix(v[at:], x[i-1]) {
				return true
			}
		}
		return false
	case []any:
		return slices.ContainsFunc(v, x.In)
	case map[string]any:
		for key, item := range v {
			if x.In(key) || x.In(item) {
				return true
			}
		}
		return false
	}
	text, _ := json.Marshal(v) // empty if v cannot be encoded
	return x.In(string(text))
}
