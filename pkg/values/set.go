package values

import (
	"encoding/json"
	"fmt"
	"strconv"
	"strings"

	"helm.sh/helm/v3/pkg/strvals"
)

// Assignment is one --set, --set-string or --set-json of Helm. Name uses the path syntax of Helm's strvals package.
type Assignment struct {
	Name   string
	Value  string
	String bool // true for --set-string
	JSON   bool // true for --set-json, with one JSON value
}

// Set returns a document with the assignments applied in order by Helm's strvals; d is not modified. Other keys keep
// their text. It returns an *Error, which quotes no value, if strvals rejects an assignment or the result is nested too
// deep.
func (d *Document) Set(assignments []Assignment) (*Document, error) {
	if len(assignments) == 0 {
		return d, nil
	}
	tree := deepCopy(d.Values)
	for _, a := range assignments {
		if err := a.apply(tree); err != nil {
			name, _, _ := strings.Cut(a.Name, "=") // keep a possible secret after "=" out of the error
			return nil, &Error{Name: d.Name, Message: fmt.Sprintf("cannot apply parameter %q to these values", name)}
		}
	}
	if err := checkDepth(d.Name, "", tree, maxValuesDepth); err != nil {
		return nil, err
	}
	out := *d
	out.Values = deepCopy(tree)
	return &out, nil
}

func (a Assignment) apply(tree map[string]any) error {
	switch {
	case a.JSON: // Helm's ParseJSON would round long numbers, so it only finds the place.
		return strvals.ParseIntoFile(a.Name+"=json", tree, func([]rune) (value any, err error) {
			err = NewJSONDecoder(strings.NewReader(a.Value)).Decode(&value)
			return value, err
		})
	case a.String:
		return strvals.ParseIntoString(a.Name+"="+a.Value, tree)
	}
	return strvals.ParseInto(a.Name+"="+a.Value, tree)
}

// deepCopy also turns the int64 numbers of package strvals into those of a document.
func deepCopy[T any](tree T) T {
	return CopyConverted(tree, func(v any) any {
		if whole, isWhole := v.(int64); isWhole {
			return json.Number(strconv.FormatInt(whole, 10))
		}
		return v
	})
}

// Name formats the path for Assignment.Name: a.b\.c[0]. The root and empty keys cannot be expressed.
func (p Path) Name() string {
	var b strings.Builder
	for i, s := range p {
		if s.IsIndex {
			fmt.Fprintf(&b, "[%d]", s.Index)
			continue
		}
		if i > 0 {
			b.WriteByte('.')
		}
		for _, r := range s.Key {
			if strings.ContainsRune(`\.,=[`, r) {
				b.WriteByte('\\')
			}
			b.WriteRune(r)
		}
	}
	return b.String()
}
