package schema

import (
	"cmp"
	"context"
	"errors"
	"math/big"
	"slices"
	"strings"

	"github.com/santhosh-tekuri/jsonschema/v5"

	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

const (
	maxEnum      = 1_000 // the largest enum whose values are validated one by one
	maxEnumSteps = 2_000 // validation steps per enum value
)

// row holds the constraints of one schema on one key.
type row struct {
	owner   *Schema
	must    []*subschema
	types   types
	enum    []any // holds every allowed value; nil without enum or const
	columns map[column][]constraint
}

func newRow(owner *Schema, n node, path values.Path) row {
	r := row{owner: owner, must: n.must, types: n.types(), columns: map[column][]constraint{}}
	if len(path) == 0 {
		r.types &= typeObject // the top level of Helm values is always a map
	}
	r.enum = collect(n.must, func(s *subschema) []any { return slices.Concat(s.Constant, s.Enum) })
	list := collect(n.must, constraints)
	if r.types&typeNumber == typeInteger {
		list = append(list, constraint{keyword: "multipleOf", value: factor{big.NewRat(1, 1)}})
	}
	for _, c := range list {
		r.columns[c.column] = append(r.columns[c.column], c)
	}
	return r
}

// text describes the row's constraints in a column, for Change.Old and Change.New.
func (r row) text(c column) string {
	var words []string
	for _, one := range r.columns[c] {
		if one.text != "" {
			words = append(words, one.text)
		}
	}
	absent := map[string]string{"required": "not required", "uniqueItems": "items may be equal"}
	return cmp.Or(shorten(strings.Join(sortedSet(words), " and ")), absent[c.keyword])
}

// stricter returns a change for each column in which the second row can reject a value that the first row allows.
func (e *equality) stricter(from, to row, path values.Path) (out []Change) {
	if from.types&^to.types != 0 {
		out = append(out, Change{path: path, Keyword: "type", Old: from.types.String(), New: to.types.String()})
	}
	shared := from.types & to.types
	if shared&^(typeNull|typeBoolean) == 0 {
		from.enum = []any{nil, true, false}
	}
	if from.enum != nil || to.enum != nil {
		lost, unknown := lostValues(from, to, shared)
		if from.enum == nil || lost != nil || unknown {
			out = append(out, Change{path: path, Keyword: "enum", Old: quoteAll(lost), New: quoteAll(to.enum), Unknown: unknown})
		}
		return out
	}
	for col, wanted := range to.columns {
		for _, want := range wanted {
			implies := func(have constraint) bool { return e.implies(have, want) }
			if want.on&shared == 0 || slices.ContainsFunc(from.columns[col], implies) {
				continue
			}
			c := Change{path: path, Keyword: col.keyword, Old: from.text(col), New: to.text(col), Unknown: want.opaque}
			if col.hasKey {
				c.path = append(slices.Clip(path), col.key)
			}
			out = append(out, c)
			break
		}
	}
	return out
}

// lostValues returns the enum values of the given types that the first row accepts and the second row rejects.
func lostValues(from, to row, of types) (lost []any, unknown bool) {
	if len(from.enum) > maxEnum {
		return nil, true
	}
	for _, v := range from.enum {
		var invalid *jsonschema.ValidationError
		if valueTypes([]any{v})&of == 0 || errors.As(from.validate(v), &invalid) {
			continue
		}
		if err := to.validate(v); errors.As(err, &invalid) {
			lost = append(lost, v)
		} else if err != nil {
			return nil, true
		}
	}
	return lost, false
}

func (r row) validate(v any) error {
	for _, s := range r.must {
		if err := r.owner.run(context.Background(), s, v, maxEnumSteps); err != nil {
			return err
		}
	}
	return nil
}
