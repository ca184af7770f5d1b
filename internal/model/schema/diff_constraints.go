package schema

import (
	"cmp"
	"maps"
	"math/big"
	"slices"
	"strconv"

	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// column identifies one kind of constraint on a key. Compare treats a schema as a table with one row for each key.
type column struct {
	keyword string
	key     values.Step // the constrained child key, if hasKey is true
	hasKey  bool
}

// constraint is one keyword of a subschema.
type constraint struct {
	column
	on    types  // the types that the keyword applies to
	text  string // the description for Change.Old and Change.New
	value any    // a bound or a factor; anything else is only compared for equality
	// opaque is true if the value field holds subschemas. The effect of a change is then unknown.
	opaque bool
}

// bound is a lower bound. An upper bound is stored negated.
type bound struct {
	at        *big.Rat
	exclusive bool
}

// factor is the value of multipleOf.
type factor struct{ *big.Rat }

// implies reports whether every value that satisfies the first constraint also satisfies the second. Both constraints
// must be in the same column.
func (e *equality) implies(have, want constraint) bool {
	switch h := have.value.(type) {
	case bound:
		w, _ := want.value.(bound)
		order := h.at.Cmp(w.at)
		return order > 0 || order == 0 && (h.exclusive || !w.exclusive)
	case factor:
		w, _ := want.value.(factor)
		return w.Sign() != 0 && new(big.Rat).Quo(h.Rat, w.Rat).IsInt()
	}
	return e.equal(have.value, want.value)
}

// constraints lists all keywords of a subschema except type, enum, const and those that describe child values.
func constraints(s *subschema) []constraint {
	out := slices.Concat(bounds(s), requirements(s), opaques(s))
	add := func(keyword string, on types, text string, value any) {
		out = append(out, constraint{keyword: keyword, on: on, text: text, value: value})
	}
	if s.MultipleOf != nil {
		add("multipleOf", typeNumber, number(s.MultipleOf), factor{s.MultipleOf})
	}
	if s.Pattern != nil {
		add("pattern", typeString, quoteJSON(s.Pattern.String()), s.Pattern)
	}
	if format := assertedFormat(s); format != "" {
		add("format", typeString, quoteJSON(format), format)
	}
	if s.UniqueItems {
		add("uniqueItems", typeArray, "no two items may be equal", nil)
	}
	return out
}

func bounds(s *subschema) (out []constraint) {
	add := func(keyword string, on types, sign string, at *big.Rat) {
		if at == nil {
			return
		}
		b := bound{at: at, exclusive: sign == "> " || sign == "< "}
		if keyword[:3] == "max" {
			b.at = new(big.Rat).Neg(at)
		}
		out = append(out, constraint{keyword: keyword, on: on, text: sign + number(at), value: b})
	}
	count := func(of string, on types, least, most int) {
		if least > 0 {
			add("min"+of, on, "", big.NewRat(int64(least), 1))
		}
		if most >= 0 {
			add("max"+of, on, "", big.NewRat(int64(most), 1))
		}
	}
	add("minimum", typeNumber, ">= ", s.Minimum)
	add("minimum", typeNumber, "> ", s.ExclusiveMinimum)
	add("maximum", typeNumber, "<= ", s.Maximum)
	add("maximum", typeNumber, "< ", s.ExclusiveMaximum)
	count("Length", typeString, s.MinLength, s.MaxLength)
	count("Items", typeArray, s.MinItems, s.MaxItems)
	count("Properties", typeObject, s.MinProperties, s.MaxProperties)
	return out
}

// requirements lists the constraints on child keys: required keys, dependencies and propertyNames.
func requirements(s *subschema) (out []constraint) {
	add := func(keyword, key, text string, value any) {
		_, opaque := value.(*subschema)
		out = append(out, constraint{column{keyword, values.Step{Key: key}, true}, typeObject, text, value, opaque})
	}
	for _, key := range s.Required {
		add("required", key, "required", nil)
	}
	keys := slices.AppendSeq(values.Keys(s.DependentRequired, nil), maps.Keys(s.DependentSchemas))
	for _, key := range sortedSet(slices.AppendSeq(keys, maps.Keys(s.Dependencies))) {
		others, _ := s.Dependencies[key].([]string)
		for _, other := range slices.Concat(others, s.DependentRequired[key]) {
			add("dependentRequired", key, quoteJSON(other), other)
		}
		for _, sub := range append(asList(s.Dependencies[key]), asList(s.DependentSchemas[key])...) {
			add("dependentSchemas", key, "", sub)
		}
	}
	if !newNode(s.PropertyNames).allowsAll() {
		out = append(out, constraint{column{"propertyNames", someKey(nil)[0], true}, typeObject, "", s.PropertyNames, true})
	}
	return out
}

func opaques(s *subschema) (out []constraint) {
	add := func(present bool, keyword string, on types, value any) {
		if present {
			out = append(out, constraint{keyword: keyword, on: on, value: value, opaque: true})
		}
	}
	_, plain := branchTypes(s.AnyOf)
	add(!plain, "anyOf", allTypes, s.AnyOf)
	_, plain = branchTypes(s.OneOf)
	add(!plain, "oneOf", allTypes, s.OneOf)
	add(s.Not != nil, "not", allTypes, s.Not)
	add(cmp.Or(s.Then, s.Else) != nil, "if", allTypes, []*subschema{s.If, s.Then, s.Else})
	add(s.Contains != nil, "contains", typeArray,
		map[string]any{"schema": s.Contains, "min": s.MinContains, "max": s.MaxContains})
	// These two keywords depend on all their siblings, so the whole subschema is compared.
	add(!newNode(s.UnevaluatedProperties).allowsAll(), "unevaluatedProperties", typeObject, s)
	add(!newNode(s.UnevaluatedItems).allowsAll(), "unevaluatedItems", typeArray, s)
	return out
}

func number(r *big.Rat) string {
	if r.IsInt() && r.Num().BitLen() <= 64 {
		return r.Num().String()
	}
	f, _ := r.Float64() // for display only
	return strconv.FormatFloat(f, 'g', -1, 64)
}
