package config

import (
	"bytes"
	"cmp"
	"errors"
	"io"

	"go.yaml.in/yaml/v3"

	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
	"github.com/kubectl-apl/kubectl-apl/pkg/yamltext"
)

// documents parses text and reads its first non-empty YAML document. A second one is reported as a problem.
func (r *reader) documents(text []byte) {
	if yamltext.CheckUTF8(text) != nil { // The parser would accept UTF-16.
		r.problems = append(r.problems, syntaxProblem(text))
		return
	}
	decoder := yaml.NewDecoder(bytes.NewReader(text))
	for read := false; ; {
		var document yaml.Node
		switch err := decoder.Decode(&document); {
		case errors.Is(err, io.EOF):
			return
		case err != nil:
			r.problems = append(r.problems, syntaxProblem(text))
			return
		case len(document.Content) != 1 || isNull(document.Content[0]):
		case read:
			r.problem(&document, "more than one YAML document", "remove the --- line or what follows it")
			return
		default:
			if read = true; r.expand(document.Content[0]) {
				r.file(document.Content[0])
			}
		}
	}
}

// syntaxProblem describes why a text does not parse. It gives the position and message that a values file would get.
func syntaxProblem(text []byte) Problem {
	_, err := values.Parse("", text)
	if err == nil { // the error is in a later document
		_, err = values.ParseAll("", text)
	}
	at, ok := errors.AsType[*values.Error](err)
	if !ok {
		return Problem{Message: "invalid YAML", Next: "write the file as one YAML map"}
	}
	return Problem{at.Line, at.Column, at.Cause(), finding.Prose(cmp.Or(at.Hint, "fix the YAML near this line"))}
}

// expand replaces each alias below root with a copy of its anchor's node, at the alias's position. It reports a problem
// and returns false if the aliases exceed the limits for a values file, or form a cycle.
func (r *reader) expand(root *yaml.Node) bool {
	found := aliases(nil, root)
	if len(found) == 0 {
		return true
	}
	text, err := yaml.Marshal(root)
	if err == nil {
		_, err = values.Parse("", text)
	}
	if err != nil {
		r.problem(found[0], syntaxProblem(text).Message, "write the values out without aliases")
		return false
	}
	for _, alias := range found {
		target := *alias.Alias
		target.Line, target.Column = alias.Line, alias.Column
		*alias = target
	}
	return true
}

func aliases(out []*yaml.Node, n *yaml.Node) []*yaml.Node {
	if n.Kind == yaml.AliasNode {
		return append(out, n)
	}
	for _, child := range n.Content {
		out = aliases(out, child)
	}
	return out
}
