package apicheck

import (
	"encoding/json"
	"math"
	"regexp"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// copyObject returns a deep copy of a manifest, with numbers as an API server decodes them from kubectl's JSON.
func copyObject(object map[string]any) map[string]any {
	if object == nil {
		return nil
	}
	return values.CopyConverted(object, asDecoded)
}

func asDecoded(value any) any {
	switch v := value.(type) {
	case string:
		return shortenExponent(v)
	case int:
		return int64(v)
	case float64:
		return wholeOrFloat(v)
	case json.Number:
		if whole, err := v.Int64(); err == nil {
			return whole
		}
		// The error is for a number out of range, which then fails to decode.
		float, _ := v.Float64()
		return wholeOrFloat(float)
	}
	return value
}

func wholeOrFloat(number float64) any {
	if number == math.Trunc(number) && math.Abs(number) < math.MaxInt64 {
		return int64(number)
	}
	return number
}

var longExponent = regexp.MustCompile(`^\s*[+-]?[\d.]*[eE][+-]?(\d{4,})\s*$`)

// shortenExponent turns 1e999999999 into 1e000000999. As a quantity, the first would take hours to compare. The length
// stays, because the same text can be a name or a short commit ID.
func shortenExponent(text string) string {
	const kept = 3
	match := longExponent.FindStringSubmatchIndex(text)
	if match == nil {
		return text
	}
	start, end := match[2], match[3]-kept
	return text[:start] + strings.Repeat("0", end-start) + text[end:]
}
