package handoff

import (
	"bytes"
	"encoding/json"
	"fmt"
	"slices"
	"unicode/utf8"

	"github.com/kubectl-apl/kubectl-apl/internal/cluster"
	"github.com/kubectl-apl/kubectl-apl/internal/model/secret"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// maxCommand limits the size of a patch in a printed command. A terminal in canonical mode truncates longer lines.
const maxCommand = 4000

// invert builds the Inverse from its patch. It omits the command if the patch contains secrets or is too long.
func (p *Plan) invert(patch []cluster.Operation) (i Inverse, err error) {
	if i.patch, err = encode(patch); err != nil {
		return Inverse{}, err
	}
	for _, o := range patch {
		for _, hit := range secret.New().Scan(map[string]any{p.change.keys[len(p.change.keys)-1]: o.Value}) {
			i.Secret = i.Secret || hit.Severity != finding.Info // an Info hit is a placeholder, not a secret
		}
	}
	if !i.Secret && len(i.patch) < maxCommand {
		i.Command = p.Object.patchCommand().With("-p", string(i.patch))
	}
	return i, nil
}

// patchCommand returns the kubectl patch command for the object, without the patch argument.
func (o Object) patchCommand() finding.Advice {
	return finding.Command("kubectl patch", o.resource, o.Name, "-n", o.Namespace, "--type", "json")
}

// Hidden returns the inverse patch if it cannot be shown as a command, and nil otherwise. The caller must save the
// patch to a file before it calls Carry.
func (p *Plan) Hidden() []byte {
	if p.Action != Patch || p.Inverse.Command != "" {
		return nil
	}
	return append(slices.Clone(p.Inverse.patch), '\n')
}

// Kept records the file in which the caller saved the inverse patch, and sets Inverse.Command to use that file.
func (p *Plan) Kept(file string) {
	p.Inverse.File = file
	p.Inverse.Command = p.Object.patchCommand().With("--patch-file", file)
}

// encode returns the patch as JSON that is safe inside single quotes in a shell. kubectl patch parses a JSON list as
// YAML, which allows neither raw control characters nor surrogate pairs. encode therefore escapes "'", "#" and U+007F
// to U+FFFF as \uXX, and leaves higher code points as they are.
func encode(patch []cluster.Operation) ([]byte, error) {
	var b bytes.Buffer
	e := json.NewEncoder(&b)
	e.SetEscapeHTML(false)
	if err := e.Encode(patch); err != nil {
		return nil, fmt.Errorf("write the inverse patch: %w", err)
	}
	var out []byte
	for _, r := range string(bytes.TrimSpace(b.Bytes())) {
		if r == '\'' || r == '#' || r >= 0x7f && r <= 0xffff {
			out = fmt.Appendf(out, `\u%04x`, r)
		} else {
			out = utf8.AppendRune(out, r)
		}
	}
	return out, nil
}
