package helmengine

import (
	"slices"
	"strings"
	"text/template"
	"text/template/parse"
)

// A running template calls back only through its functions and its writer, and the writer is much faster. So loops and
// templates get text nodes that are signals. The writer knows them by their address, which no text of a chart can have.
//
//nolint:gochecknoglobals // constant
var (
	roundSignal = make([]byte, 1)
	leaveSignal = make([]byte, 1)
	enterSignal = make([]byte, maxNesting+1) // it is cut to the nesting of the template
)

// The names of the functions that instrument adds calls of.
const (
	measure       = "aplMeasure"
	unorderedKeys = "aplUnorderedKeys"
)

// output collects what a template prints, and takes its signals.
type output struct {
	*budget
	text strings.Builder
}

func (o *output) Write(p []byte) (int, error) {
	switch {
	case isSignal(p, roundSignal):
		return len(p), o.step(1)
	case isSignal(p, enterSignal):
		return len(p), o.enter(len(p))
	case isSignal(p, leaveSignal):
		o.leave()
		return len(p), nil
	}
	if err := o.fits(o.text.Len() + len(p)); err != nil {
		return 0, err
	}
	if err := o.spend(len(p)); err != nil {
		return 0, err
	}
	return o.text.Write(p)
}

func isSignal(p, signal []byte) bool { return len(p) > 0 && &p[0] == &signal[0] }

func signalNode(signal []byte) parse.Node {
	return &parse.TextNode{NodeType: parse.NodeText, Text: signal}
}

// instrument adds signals and checks to the templates of the set that have none yet.
func (r *render) instrument(set *template.Template) error {
	for _, t := range set.Templates() {
		if t.Tree == nil || instrumented(t.Root) {
			continue
		}
		var w walker
		w.walk(t.Root, 1)
		enter := enterSignal[:min(w.nesting, len(enterSignal))]
		t.Root.Nodes = slices.Concat([]parse.Node{signalNode(enter)}, t.Root.Nodes, []parse.Node{signalNode(leaveSignal)})
		if err := r.spend(w.nodes * nodeSize); err != nil {
			return r.failure(t.ParseName, err)
		}
	}
	return nil
}

func instrumented(root *parse.ListNode) bool {
	if len(root.Nodes) == 0 {
		return false
	}
	first, isText := root.Nodes[0].(*parse.TextNode)
	return isText && isSignal(first.Text, enterSignal)
}

// walker instruments and measures one template.
type walker struct{ nodes, nesting int }

func (w *walker) walk(node parse.Node, depth int) {
	w.nodes++
	w.nesting = max(w.nesting, depth)
	switch n := node.(type) {
	case *parse.ListNode:
		for _, child := range n.Nodes {
			w.walk(child, depth+1)
		}
	case *parse.ActionNode:
		w.walk(n.Pipe, depth+1)
		if len(n.Pipe.Decl) == 0 && !returnsText(n.Pipe.Cmds[len(n.Pipe.Cmds)-1]) {
			n.Pipe.Cmds = append(n.Pipe.Cmds, checkCommand(n.Pos))
		}
	case *parse.IfNode:
		w.branch(&n.BranchNode, depth)
	case *parse.WithNode:
		w.branch(&n.BranchNode, depth)
	case *parse.RangeNode:
		w.branch(&n.BranchNode, depth)
		n.List.Nodes = slices.Insert(n.List.Nodes, 0, signalNode(roundSignal))
	case *parse.TemplateNode:
		if n.Pipe != nil {
			w.walk(n.Pipe, depth+1)
		}
	case *parse.ChainNode:
		w.walk(n.Node, depth+1)
	case *parse.PipeNode:
		w.pipeline(n, depth)
	}
}

func (w *walker) pipeline(n *parse.PipeNode, depth int) {
	var commands []*parse.CommandNode
	for i, command := range n.Cmds {
		for j, arg := range command.Args {
			w.walk(arg, depth+1)
			command.Args[j] = checkEncoder(arg)
		}
		name := functionOf(command)
		if name == "keys" && losesOrder(n.Cmds[i+1:]) {
			command.Args[0] = parse.NewIdentifier(unorderedKeys).SetPos(command.Pos)
		}
		if (name == "eq" || name == "ne") && checkOperands(command, i > 0) && i > 0 {
			commands = append(commands, checkCommand(command.Pos))
		}
		commands = append(commands, recordQuestions(command, i > 0)...)
		commands = append(commands, command)
		if _, method := splitField(command.Args[0]); method == "Get" || method == "Lines" {
			commands = append(commands, checkCommand(command.Pos)) // these copy a file
		}
	}
	n.Cmds = commands
}

func (w *walker) branch(n *parse.BranchNode, depth int) {
	w.walk(n.Pipe, depth+1)
	w.walk(n.List, depth+1)
	if n.ElseList != nil {
		w.walk(n.ElseList, depth+1)
	}
}

// functionOf returns the name of the function that a command calls, if any.
func functionOf(command *parse.CommandNode) string {
	if identifier, ok := command.Args[0].(*parse.IdentifierNode); ok {
		return identifier.Ident
	}
	return ""
}

// returnsText reports whether a command is known to return a string, which is safe to print. It knows the most common.
func returnsText(command *parse.CommandNode) bool {
	switch functionOf(command) {
	case "include", "tpl", "quote", "indent", "nindent", "printf", "toYaml", "trimSuffix", "b64enc":
		return true
	}
	return false
}

// losesOrder reports whether the rest of a pipeline sorts or counts its input.
func losesOrder(rest []*parse.CommandNode) bool {
	for _, command := range rest {
		if name := functionOf(command); name != "uniq" {
			return name == "sortAlpha" || name == "len"
		}
	}
	return false
}
