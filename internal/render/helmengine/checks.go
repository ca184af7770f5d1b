package helmengine

import (
	"reflect"
	"slices"
	"text/template/parse"
)

// Go prints values and calls methods without a function that could be guarded. So those values are first passed through
// the function measure.

// measure returns its argument, or an error if that is too large.
func (r *render) measure(value reflect.Value) (reflect.Value, error) {
	if !value.IsValid() {
		return value, nil
	}
	return value, r.spend(addSize(0, 0, value.Interface()))
}

func callOf(function string, at parse.Pos, args ...parse.Node) *parse.CommandNode {
	name := parse.NewIdentifier(function).SetPos(at)
	return &parse.CommandNode{NodeType: parse.NodeCommand, Pos: at, Args: append([]parse.Node{name}, args...)}
}

// through returns an operand that first passes through a function.
func through(function string, operand parse.Node) parse.Node {
	at := operand.Position()
	return &parse.PipeNode{NodeType: parse.NodePipe, Pos: at, Cmds: []*parse.CommandNode{callOf(function, at, operand)}}
}

func checkCommand(at parse.Pos) *parse.CommandNode { return callOf(measure, at) }

func checked(operand parse.Node) parse.Node { return through(measure, operand) }

// checkOperands guards a comparison of two values that can be maps, because Go prints those in its error. It reports
// whether the comparison is one.
func checkOperands(command *parse.CommandNode, piped bool) bool {
	operands := command.Args[1:]
	mayBeMap := func(node parse.Node) bool {
		kind := node.Type()
		return kind != parse.NodeString && kind != parse.NodeNumber && kind != parse.NodeBool && kind != parse.NodeNil
	}
	if len(operands) == 0 || !mayBeMap(operands[0]) || !piped && !slices.ContainsFunc(operands[1:], mayBeMap) {
		return false
	}
	for i, operand := range operands {
		if mayBeMap(operand) {
			operands[i] = checked(operand)
		}
	}
	return true
}

// checkEncoder guards the methods that encode Helm's values or files.
func checkEncoder(operand parse.Node) parse.Node {
	switch receiver, method := splitField(operand); method {
	case "YAML", "AsConfig", "AsSecrets":
		return fields(checked(receiver), []string{method})
	}
	return operand
}

// splitField returns .a.b and "c" for .a.b.c. The name is empty if the operand ends in no field.
func splitField(operand parse.Node) (receiver parse.Node, name string) {
	at := operand.Position()
	switch n := operand.(type) {
	case *parse.FieldNode:
		last := len(n.Ident) - 1
		if last == 0 {
			return &parse.DotNode{NodeType: parse.NodeDot, Pos: at}, n.Ident[0]
		}
		return &parse.FieldNode{NodeType: parse.NodeField, Pos: at, Ident: n.Ident[:last]}, n.Ident[last]
	case *parse.VariableNode:
		if last := len(n.Ident) - 1; last > 0 {
			return &parse.VariableNode{NodeType: parse.NodeVariable, Pos: at, Ident: n.Ident[:last]}, n.Ident[last]
		}
	case *parse.ChainNode:
		last := len(n.Field) - 1
		return fields(n.Node, n.Field[:last]), n.Field[last]
	}
	return nil, ""
}

func fields(of parse.Node, names []string) parse.Node {
	if len(names) == 0 {
		return of
	}
	return &parse.ChainNode{NodeType: parse.NodeChain, Pos: of.Position(), Node: of, Field: names}
}
