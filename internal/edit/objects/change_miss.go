package objects

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/edit/appedit"
	"github.com/kubectl-apl/kubectl-apl/internal/model/itempath"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/render/chart"
	"github.com/kubectl-apl/kubectl-apl/internal/search/keysearch"
	"github.com/kubectl-apl/kubectl-apl/internal/search/templatereads"
	"github.com/kubectl-apl/kubectl-apl/internal/search/valuesedit"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/treediff"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// describeMiss explains to the user why the search found no edit for a field.
func (a *appChange) describeMiss(w wantedObject, miss keysearch.Miss) appedit.MissedField {
	missed := w.missed(miss.Field, "")
	const isConstant = "the template hard-codes this field, at "
	switch {
	case a.templateOf(miss.Object, miss.Field) != "":
		missed.Reason = isConstant + miss.Place.String()
		missed.Next = a.templateCommand(w, miss.Field)
	case miss.Switch != nil:
		missed.Reason, missed.Next = a.describeSwitch(miss)
	case errors.Is(miss.Err, keysearch.ErrTemplate):
		missed.Reason = a.shownPath(miss.Key) + " controls this field, but " + miss.Err.Error() + "; change the keys that the template reads, or the template itself"
		missed.Next = a.command("edit", "--path "+finding.ShellQuote(a.shownPath(itempath.Of(itempath.Key(miss.Key)))))
	case miss.Key != nil && errors.Is(miss.Err, chart.ErrRender):
		missed.Reason = "with the new value of " + a.shownPath(miss.Key) + ", " + miss.Err.Error()
	case miss.Key != nil && miss.Err != nil:
		missed.Reason = a.shownPath(miss.Key) + " controls this field, but " + miss.Err.Error()
	case miss.Key != nil:
		missed.Reason = "the chart builds this field from " + a.shownPath(miss.Key) + ", but setting only that key does not produce the requested value"
	case miss.Stopped:
		missed.Reason = fmt.Sprintf("the search stopped after %d renders; change fewer fields at once", keysearch.MaxRenders)
	case miss.Place.IsConstant:
		missed.Reason = isConstant + miss.Place.String()
	default:
		missed.Reason = "no chart value was found that sets this field; " + a.describePlace(miss.Place)
		missed.Next = a.searchCommand(miss.Field)
	}
	return missed
}

// maxKeysRead limits the keys that are named for a line of a template.
const maxKeysRead = 6

// describePlace names the line of a template that has a field, with the keys that the template reads there.
func (r *renderedApp) describePlace(place templatereads.Place) string {
	if r.Argo != nil {
		place.File = cmp.Or(r.Argo.TemplateFile(place.File), place.File)
	}
	if len(place.Keys) == 0 {
		return "see the template " + place.String()
	}
	var keys []string
	for _, key := range place.Keys {
		keys = append(keys, r.shownPath(key))
	}
	return "the template " + place.String() + " reads " + phrase.List(keys, maxKeysRead) + " there"
}

// searchCommand returns the command that searches the chart's keys for the name of a field.
func (r *renderedApp) searchCommand(field treediff.Path) finding.Advice {
	return r.command("values", "--search "+finding.ShellQuote(r.Detector.MaskPath(values.PathOf(searchWord(field)))[0].Key))
}

// searchWord returns the name of a field that a key is likeliest to have too. The names of a map's entries are the user's own,
// and "value" says nothing, so for annotations.owner it is "annotations", and for env[name=A].value it is "env".
func searchWord(field treediff.Path) string {
	word := field[0].Key
	for _, step := range field {
		if slices.Contains([]string{"annotations", "labels", "nodeSelector", "env", "resources"}, step.Key) {
			return step.Key
		}
		word = cmp.Or(step.Key, word)
	}
	return word
}

// describeSwitch explains that a field cannot be set because of a boolean value of the chart, such as ingress.enabled.
// miss.Switch is the key of that boolean. It also returns the command to try next.
func (a *appChange) describeSwitch(miss keysearch.Miss) (reason string, command finding.Advice) {
	key := a.Detector.MaskPath(miss.Switch)
	reason = fmt.Sprintf("no key controls this field while %s is %t", key, miss.IsOn)
	if miss.Instead == nil { // No other keys can be set instead, so suggest flipping the boolean.
		return reason, a.command("values", valuesedit.SetFlag(key.Name(), !miss.IsOn))
	}
	var others []string
	for _, other := range miss.Instead {
		others = append(others, a.Detector.MaskPath(other).String())
	}
	reason += "; set " + strings.Join(others, " or ") + " instead"
	parent := key[:len(key)-1]
	return reason, a.command("values", "--path "+finding.ShellQuote(parent.String()))
}
