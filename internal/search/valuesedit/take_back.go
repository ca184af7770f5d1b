package valuesedit

import (
	"github.com/kubectl-apl/kubectl-apl/internal/check/overridestate"
	"github.com/kubectl-apl/kubectl-apl/pkg/treediff"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// takeBack applies the undo of one key: it restores the key's override to r.Value, and the key's entry in overrides.yaml. It
// keeps e.App.Custom in step with the text.
func (e *editor) takeBack(r overridestate.Restored) (err error) {
	choices := r.In(e.Choices) // A copy of the choices, with the key's restored entry.
	switch old := values.At(e.App.Custom.Values, r.Key); {
	case isSame(old, r.Value):
		e.Clauses.Add("restore the entry in overrides.yaml for", e.name(r.Key))
	case treediff.IsAbsent(r.Value):
		e.Clauses.Add("unset", e.name(r.Key))
		err = e.unset(r.Key)
	default:
		e.Clauses.Add(string(Set), e.name(r.Key))
		e.Set = append(e.Set, r.Key)
		e.Text, err = overridestate.Rewrite(e.file, e.Text, values.Leaf{Path: r.Key, Value: r.Value})
	}
	if err != nil {
		return err
	}
	e.Choices = choices
	e.Shown = append(e.Shown, r.Key)
	e.App.Custom, err = e.parser.Parse(e.file, e.Text)
	return err
}
