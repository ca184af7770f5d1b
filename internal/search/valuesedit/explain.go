package valuesedit

import (
	"fmt"

	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// explain returns a better error if an assignment leads into a value that is not a map or a list. Helm refuses that
// without a cause. Any other error is returned as it is.
func (e *editor) explain(err error, assignments []values.Assignment) error {
	a := e.App
	a.Custom, _ = e.parser.Parse(e.file, e.Text) // If this fails, err says so.
	if a.Custom == nil {
		return err
	}
	user := a.User()
	for _, assignment := range assignments {
		path, _ := values.ParsePath(assignment.Name) // An invalid path is empty.
		for depth := 1; depth < len(path); depth++ {
			above := path[:depth]
			needed := phrase.Type(map[string]any{})
			if path[depth].IsIndex {
				needed = phrase.Type([]any{})
			}
			value, found := values.Lookup(user, above)
			if !found || phrase.Type(value) == needed {
				continue
			}
			doc := a.Managed
			place := &values.Error{Name: layout.ManagedFile(a.ID)}
			next := "replace it whole with values --set-json"
			if _, isCustom := values.Lookup(a.Custom.Values, above); isCustom {
				doc = a.Custom
				place.Name = e.file
				next += ", or add --unset " + finding.ShellQuote(above.String())
			}
			place.Line, place.Column = doc.Position(above)
			place.Message = fmt.Sprintf("cannot set %s, because %s is %s and not %s; %s", path, above, phrase.Type(value), needed, next)
			return place
		}
	}
	return err
}

// openEmptyKeys returns an assignment of {} for each null that the failed assignments lead through, as in "limits:" with only
// comments below it. A null that hides a managed value or a default stays, because that value would come back.
func (e *editor) openEmptyKeys(failure error, assignments []values.Assignment) (opening []values.Assignment) {
	if failure == nil || e.request.Chart == nil {
		return nil
	}
	a := e.App
	a.Custom = nil
	lower, errLower := e.request.Chart.Effective(a.User())
	custom, err := e.parser.Parse(e.file, e.Text)
	if errLower != nil || err != nil {
		return nil
	}
	for _, assignment := range assignments {
		path, _ := values.ParsePath(assignment.Name) // An invalid path is empty.
		for depth := 1; depth < len(path) && !path[depth].IsIndex; depth++ {
			if above := path[:depth]; values.At(custom.Values, above) == nil && values.IsEmpty(values.At(lower, above)) {
				opening = append(opening, values.Assignment{Name: above.Name(), Value: "{}", JSON: true})
			}
		}
	}
	return opening
}
