package templatereads

import (
	"slices"
	"text/template/parse"

	"github.com/kubectl-apl/kubectl-apl/internal/render/helmengine"
)

const (
	// maxWork limits the flows that one walk handles. The largest public charts need a tenth of it.
	maxWork = 3_000_000
	// maxDepth limits how deep includes and branches are followed.
	maxDepth = 200
)

// walk is the state of one call of Of.
type walk struct {
	trees    helmengine.Trees
	template *Template
	// included holds the output of each helper for the arguments that it has had. nesting counts its calls that have not ended.
	included map[string][]inclusion
	nesting  map[string]int

	work, depth, items int
}

type inclusion struct{ argument, output flows }

func (w *walk) isOver() bool { return w.work > maxWork }

// frame is one call of a template.
type frame struct {
	*walk
	out output
	// variables holds the variables in scope, the innermost last. The dot is one of them.
	variables []*variable
}

type variable struct {
	name  string
	value flows
}

const dot = "."

// run returns what a tree prints for an argument. The function textOf gives the text of the tree's file.
func (w *walk) run(tree *parse.Tree, textOf func(file string) string, argument flows) flows {
	if tree == nil {
		return nil
	}
	f := &frame{walk: w, variables: []*variable{{"$", argument}, {dot, argument}}}
	f.out = output{source: &source{name: tree.ParseName, text: textOf(tree.ParseName)}, items: &w.items}
	f.list(tree.Root)
	return f.out.flows.distinct()
}

// include returns what a named template prints for an argument.
func (w *walk) include(name string, argument flows) flows {
	for _, earlier := range w.included[name] {
		if slices.Equal(earlier.argument, argument) {
			return earlier.output
		}
	}
	const mostNested = 4 // One helper can build a pod, and call itself for a container.
	if w.nesting[name] == mostNested {
		return nil
	}
	w.nesting[name]++
	output := w.run(w.trees.Lookup(name), w.trees.Text, argument)
	w.nesting[name]--
	w.work += len(w.included[name])
	w.included[name] = append(w.included[name], inclusion{argument, output})
	return output
}

func (f *frame) list(list *parse.ListNode) {
	if list == nil {
		return
	}
	if f.depth == maxDepth {
		f.work += maxWork
		return
	}
	f.depth++
	for _, node := range list.Nodes {
		if !f.isOver() {
			f.node(node)
		}
	}
	f.depth--
}

func (f *frame) node(node parse.Node) {
	switch n := node.(type) {
	case *parse.TextNode:
		if !helmengine.IsSignal(n) {
			f.work += f.out.text(string(n.Text), int(n.Pos))
		}
	case *parse.ActionNode:
		value := f.pipeline(n.Pipe)
		if len(n.Pipe.Decl) == 0 {
			f.work += f.out.action(value)
		}
	case *parse.TemplateNode:
		f.work += f.out.action(f.include(n.Name, f.pipeline(n.Pipe)))
	case *parse.IfNode:
		f.branch(&n.BranchNode)
	case *parse.WithNode:
		f.branch(&n.BranchNode)
	case *parse.RangeNode:
		f.branch(&n.BranchNode)
	}
}

// branch walks both parts of an if, a with or a range. Each part starts at the same place of the output.
func (f *frame) branch(n *parse.BranchNode) {
	outer := len(f.variables)
	value := f.pipeline(n.Pipe)
	declared := len(f.variables)
	start := f.out.cursor
	f.out.conditions = append(f.out.conditions, &condition{tests: value.asTest()})
	switch n.Type() {
	case parse.NodeWith:
		f.declare(dot, value)
	case parse.NodeRange:
		f.declareRange(n.Pipe.Decl, value)
	}
	f.list(n.List)
	if n.ElseList != nil {
		f.variables = f.variables[:declared]
		f.out.cursor = start
		f.list(n.ElseList)
	}
	f.out.conditions = f.out.conditions[:len(f.out.conditions)-1]
	f.variables = f.variables[:outer]
}

// declareRange gives the dot and the variables of a range their values for any round.
func (f *frame) declareRange(declared []*parse.VariableNode, collection flows) {
	element := collection.field(anyStep)
	f.declare(dot, element)
	if len(declared) == 2 {
		f.declare(declared[0].Ident[0], collection.entryNames())
	}
	if len(declared) > 0 {
		f.declare(declared[len(declared)-1].Ident[0], element)
	}
}

func (f *frame) declare(name string, value flows) {
	f.variables = append(f.variables, &variable{name, value})
}

// variable returns the innermost variable of a name. The parser has checked that there is one.
func (f *frame) variable(name string) *variable {
	for _, v := range slices.Backward(f.variables) {
		if v.name == name {
			return v
		}
	}
	return &variable{name: name}
}

// add lets a variable have a further value. It keeps the earlier one, since the assignment may be in a branch that is not taken.
func (f *frame) add(name string, value flows) {
	v := f.variable(name)
	v.value = union(v.value, value)
	f.work += len(v.value)
}

// pipeline returns the value of a pipeline, and declares or assigns its variables.
func (f *frame) pipeline(pipe *parse.PipeNode) (value flows) {
	if pipe == nil {
		return nil
	}
	for i, command := range pipe.Cmds {
		var arguments []flows
		for _, argument := range command.Args[1:] {
			arguments = append(arguments, f.operand(argument))
		}
		if i > 0 {
			arguments = append(arguments, value)
		}
		value = f.command(command, arguments)
		f.work += len(value) + 1
		if f.isOver() {
			return nil
		}
	}
	for _, v := range pipe.Decl {
		if pipe.IsAssign {
			f.add(v.Ident[0], union(value, f.out.innermostTests()))
		} else {
			f.declare(v.Ident[0], value)
		}
	}
	return value
}

// command returns the value of a function, a method or a plain operand.
func (f *frame) command(command *parse.CommandNode, arguments []flows) flows {
	if function, isFunction := command.Args[0].(*parse.IdentifierNode); isFunction {
		f.mutate(function.Ident, command.Args[1:], arguments)
		return f.call(function.Ident, arguments)
	}
	value := f.operand(command.Args[0])
	isGetOfFiles := len(value.only(fileText)) > 0 && len(arguments) == 1
	if !isGetOfFiles {
		return value
	}
	return f.texts(arguments[0]).each(func(name *flow) { name.use = fileText })
}

func (f *frame) operand(node parse.Node) flows {
	switch n := node.(type) {
	case *parse.DotNode:
		return f.variable(dot).value
	case *parse.FieldNode:
		return fieldsOf(f.variable(dot).value, n.Ident)
	case *parse.VariableNode:
		return fieldsOf(f.variable(n.Ident[0]).value, n.Ident[1:])
	case *parse.ChainNode:
		return fieldsOf(f.operand(n.Node), n.Field)
	case *parse.PipeNode:
		return f.pipeline(n)
	case *parse.StringNode:
		return flows{{use: literal, text: n.Text}}
	case *parse.NumberNode:
		return flows{{use: literal, text: n.Text}}
	}
	return nil
}

// fieldsOf follows a chain of names, such as .image.tag. For .Files.Get, it returns a file that has no name yet.
func fieldsOf(value flows, names []string) flows {
	for _, name := range names {
		if name == "Get" && len(value.only(chartFiles)) > 0 {
			return flows{{use: fileText}}
		}
		if name != "AsMap" { // This method of .Values returns the same map.
			value = value.field(name)
		}
	}
	return value
}
