package vm

import (
	"reflect"
	"slices"
	"unsafe"

	"github.com/google/go-jsonnet/ast"
)

// go-jsonnet compares arrays and objects in Go, where it counts no calls and reaches no hook. So the guard first makes the
// same comparison, in the same order and within the bounds. These unexported functions give it the parts of a value.

//go:linkname arrayItem github.com/google/go-jsonnet.(*valueArray).index
func arrayItem(array unsafe.Pointer, interpreter *byte, index int) (value, error)

//go:linkname objectField github.com/google/go-jsonnet.(*valueObject).index
func objectField(object unsafe.Pointer, interpreter *byte, name string) (value, error)

//go:linkname objectFields github.com/google/go-jsonnet.objectFields
func objectFields(object unsafe.Pointer, withoutHidden int) []string

//go:linkname rawEquals github.com/google/go-jsonnet.rawEquals
func rawEquals(interpreter *byte, left, right value) (bool, error)

// comparison is an operator that compares, while its operands are evaluated.
type comparison struct {
	node    *ast.Binary
	nesting int
	left    value
	// isChecked is true once both operands are known.
	isChecked bool
}

func isComparison(op ast.BinaryOp) bool { return isEquality(op) || isOrder(op) }

func isEquality(op ast.BinaryOp) bool {
	return op == ast.BopManifestEqual || op == ast.BopManifestUnequal
}

func isOrder(op ast.BinaryOp) bool {
	return op == ast.BopLess || op == ast.BopLessEq || op == ast.BopGreater || op == ast.BopGreaterEq
}

// noteOperand takes the result of an expression, and tries the innermost comparison if that has both its operands now.
func (g *guard) noteOperand(interpreter *byte, result value) error {
	c := &g.comparisons[len(g.comparisons)-1]
	if c.isChecked || c.nesting != g.nesting {
		return nil
	}
	if c.left == nil {
		c.left = result
		return nil
	}
	c.isChecked = true
	if kind := kindOf(result); kind != kindArray && kind != kindObject {
		return nil
	}
	_, err := trial{guard: g, interpreter: interpreter, isOrder: isOrder(c.node.Op)}.goesOn(c.left, result)
	return err
}

// trial is a comparison that the guard makes.
type trial struct {
	*guard
	interpreter *byte
	isOrder     bool
	depth       int
}

// goesOn reports whether go-jsonnet would go on to the next pair, because this one is equal.
func (t trial) goesOn(left, right value) (bool, error) {
	t.depth++
	t.nesting++
	defer func() { t.nesting-- }()
	if t.depth > maxCompared {
		t.stop(errComparison)
	}
	if err := t.err(); err != nil {
		return false, err
	}
	switch kind := kindOf(left); {
	case kind == kindArray && kindOf(right) == kind:
		return t.arrays(left, right)
	case kind == kindObject && kindOf(right) == kind:
		if t.isOrder {
			return false, nil
		}
		return t.objects(address(left), address(right))
	}
	isEqual, _ := rawEquals(t.interpreter, left, right) // go-jsonnet meets the same error next.
	return isEqual, nil
}

func (t trial) arrays(left, right value) (bool, error) {
	leftLength := lastField(left).Len()
	rightLength := lastField(right).Len()
	if leftLength != rightLength && !t.isOrder {
		return false, nil
	}
	for i := range min(leftLength, rightLength) {
		item := func(array unsafe.Pointer) (value, error) { return arrayItem(array, t.interpreter, i) }
		isEqual, err := t.parts(address(left), address(right), item)
		if !isEqual {
			return false, err
		}
	}
	return leftLength == rightLength, nil
}

func (t trial) objects(left, right unsafe.Pointer) (bool, error) {
	names := visibleFields(left)
	if !slices.Equal(names, visibleFields(right)) {
		return false, nil
	}
	for _, name := range names {
		field := func(object unsafe.Pointer) (value, error) { return objectField(object, t.interpreter, name) }
		isEqual, err := t.parts(left, right, field)
		if !isEqual {
			return false, err
		}
	}
	return true, nil
}

// parts evaluates the same item or field of two values, and compares the results.
func (t trial) parts(left, right unsafe.Pointer, part func(unsafe.Pointer) (value, error)) (bool, error) {
	leftPart, err := part(left)
	if err != nil {
		return false, err
	}
	rightPart, err := part(right)
	if err != nil {
		return false, err
	}
	return t.goesOn(leftPart, rightPart)
}

func visibleFields(object unsafe.Pointer) []string {
	names := objectFields(object, 1)
	slices.Sort(names)
	return names
}

func address(v value) unsafe.Pointer { return reflect.ValueOf(v).UnsafePointer() }
