package helmfileinput

import (
	"fmt"
	"io/fs"
	"regexp"

	"go.yaml.in/yaml/v3"

	"github.com/kubectl-apl/kubectl-apl/internal/render/valuesinput"
)

var (
	// number matches what the operator's parser, js-yaml, reads as a number.
	number = regexp.MustCompile(`^([-+]?(0b[01]+|0o[0-7]+|0x[0-9a-fA-F]+|\d+(\.\d*)?([eE][-+]?\d+)?)|\.\d+([eE][-+]?\d+)?)$`)
	// zeros matches the leading zeros of a decimal number, which YAML 1.1 would read as octal.
	zeros = regexp.MustCompile(`^([-+]?)0+(\d)`)
	// errorLine extracts the line number from a parser error. The rest of the message could quote a value.
	errorLine = regexp.MustCompile(`line (\d+):`)
)

// Read parses a file as YAML 1.2, where yes, 1_000 and dates are strings and 0755 is decimal.
func Read(files fs.FS, name string) (tree map[string]any, err error) {
	data, err := fs.ReadFile(files, name)
	if err != nil {
		return nil, err
	}
	if _, encrypted := valuesinput.Encrypted(name, data); encrypted {
		return nil, fmt.Errorf("%s is encrypted; decrypt it to %[1]s.dec, or leave out --helmfile to use the values in the cluster", name)
	}
	var root yaml.Node
	if err = yaml.Unmarshal(data, &root); err == nil {
		retag(&root)
		err = root.Decode(&tree)
	}
	if err != nil {
		if line := errorLine.FindStringSubmatch(err.Error()); line != nil {
			name += ":" + line[1]
		}
		return nil, fmt.Errorf("%s: not a valid YAML map; correct the file", name)
	}
	return tree, nil
}

// retag undoes the YAML 1.1 types that the parser still applies, and turns all keys into strings.
func retag(n *yaml.Node) {
	switch tag := n.ShortTag(); {
	case n.Kind != yaml.ScalarNode:
	case tag == "!!timestamp", (tag == "!!int" || tag == "!!float") && !number.MatchString(n.Value):
		n.Tag = "!!str"
	case tag == "!!int", tag == "!!float":
		n.Tag, n.Value = "", zeros.ReplaceAllString(n.Value, "$1$2")
	}
	for i, child := range n.Content {
		if n.Kind == yaml.MappingNode && i%2 == 0 && child.Kind == yaml.ScalarNode && child.Tag != "!!merge" {
			child.Tag = "!!str"
		}
		retag(child)
	}
}
