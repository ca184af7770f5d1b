package secrets

import (
	"regexp"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/mask"
	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// plainName matches the names that can stand in a path as they are.
var plainName = regexp.MustCompile(`^[\w./-]{1,63}$`)

// namedPath returns a path with the names of its list items, as in env[name=LEVEL].value, or "" if none has a name. An
// item keeps its index if its name is a secret, or differs between the two versions of the object.
func (m *Masker) namedPath(id manifest.ID, at values.Path, before, after object, found *mask.Masker) string {
	masked := found.Path(at)
	var text strings.Builder
	written := 0
	for i, name := range itemNames(at, before, after) {
		field := at[:i+1].Key("name")
		isSecret := m.Fields.Conceal(id, field, name) != name || found.Reveals(field, name) || found.Contents.Conceal(name) != name
		if name == "" || isSecret {
			continue
		}
		text.WriteString(continued(masked, written, i) + "[name=" + name + "]")
		written = i + 1
	}
	if written == 0 {
		return ""
	}
	return found.Name(text.String() + continued(masked, written, len(masked)))
}

// continued returns the text that some steps add to those before them.
func continued(at values.Path, from, to int) string {
	if from == 0 {
		return at[:to].String()
	}
	return strings.TrimPrefix(at[:to].String(), at[:from].String())
}

// itemNames returns for each step of a path the name of the list item that it leads to, or "".
func itemNames(at values.Path, before, after object) []string {
	names := make([]string, len(at))
	for i, step := range at {
		if !step.IsIndex {
			continue
		}
		was, _ := values.Lookup(before, at[:i+1])
		is, _ := values.Lookup(after, at[:i+1])
		if name := kubefields.NestedString(is, "name"); name == kubefields.NestedString(was, "name") && plainName.MatchString(name) {
			names[i] = name
		}
	}
	return names
}
