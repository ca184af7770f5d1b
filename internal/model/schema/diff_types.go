package schema

import (
	"cmp"
	"encoding/json"
	"math/big"
	"slices"
	"strings"
)

// types is a set of JSON types. Numbers are split into integers and fractions.
type types uint8

const (
	typeNull types = 1 << iota
	typeBoolean
	typeString
	typeInteger
	typeFraction
	typeArray
	typeObject

	typeNumber = typeInteger | typeFraction
	allTypes   = typeNull | typeBoolean | typeString | typeNumber | typeArray | typeObject
)

type typeName struct {
	bits types
	name string
}

func typeNames() []typeName {
	return []typeName{
		{typeObject, "object"}, {typeArray, "array"}, {typeString, "string"}, {typeNumber, "number"},
		{typeInteger, "integer"}, {typeFraction, "number with a fraction"}, {typeBoolean, "boolean"}, {typeNull, "null"},
	}
}

// String returns a list such as "string or null", or "" for allTypes.
func (t types) String() string {
	if t == allTypes {
		return ""
	}
	var words []string
	for _, one := range typeNames() {
		if t&one.bits == one.bits {
			words, t = append(words, one.name), t&^one.bits
		}
	}
	return cmp.Or(strings.Join(words, " or "), "nothing")
}

// namedTypes returns the types that the "type" keyword allows.
func namedTypes(s *subschema) (out types) {
	for _, one := range typeNames() {
		if slices.Contains(s.Types, one.name) {
			out |= one.bits
		}
	}
	return cmp.Or(out, allTypes)
}

// branchTypes returns the types that an anyOf or oneOf allows. The plain result is true if the branches constrain only
// the type, and no two of them allow the same type.
func branchTypes(branches []*subschema) (out types, plain bool) {
	plain = true
	for _, s := range branches {
		n, allowed := newNode(s), allTypes
		for _, member := range n.must {
			allowed &= namedTypes(member)
			plain = plain && usesOnly(member, "Types")
		}
		plain = plain && !n.never && allowed != 0 && out&allowed == 0
		out |= allowed
	}
	return cmp.Or(out, allTypes), plain
}

// valueTypes returns the types of an enum's values, or allTypes for an empty enum.
func valueTypes(enum []any) (out types) {
	for _, v := range enum {
		switch v := v.(type) {
		case nil:
			out |= typeNull
		case bool:
			out |= typeBoolean
		case string:
			out |= typeString
		case []any:
			out |= typeArray
		case map[string]any:
			out |= typeObject
		case json.Number:
			if r, ok := new(big.Rat).SetString(v.String()); ok && r.IsInt() {
				out |= typeInteger
			} else {
				out |= typeFraction
			}
		}
	}
	return cmp.Or(out, allTypes)
}

func (n node) types() types {
	out := allTypes
	for _, s := range n.must {
		anyOf, _ := branchTypes(s.AnyOf)
		oneOf, _ := branchTypes(s.OneOf)
		out &= namedTypes(s) & anyOf & oneOf & valueTypes(s.Enum) & valueTypes(s.Constant)
	}
	return out
}
