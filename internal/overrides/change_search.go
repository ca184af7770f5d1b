package overrides

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/concurrent"
	"github.com/kubectl-apl/kubectl-apl/internal/overrides/customedit"
	"github.com/kubectl-apl/kubectl-apl/internal/overrides/keysearch"
	"github.com/kubectl-apl/kubectl-apl/internal/overrides/merge"
	"github.com/kubectl-apl/kubectl-apl/internal/overrides/reads"
	"github.com/kubectl-apl/kubectl-apl/internal/text/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/tree"
	"github.com/kubectl-apl/kubectl-apl/pkg/chart"
)

// appChange is the result of the search in one app.
type appChange struct {
	*renderedApp
	// reached holds the objects that get their wanted fields from the edits.
	reached []wantedObject
	edits   []customedit.ItemEdit
	outcome ObjectChange
}

// searchApps finds the edits for some wanted objects, app by app.
func searchApps(ctx context.Context, wanted []wantedObject) ([]*appChange, error) {
	var apps []*appChange
	byApp := map[*renderedApp][]wantedObject{}
	for _, w := range wanted {
		if byApp[w.app] == nil {
			apps = append(apps, &appChange{renderedApp: w.app})
		}
		byApp[w.app] = append(byApp[w.app], w)
	}
	failures := make([]error, len(apps))
	err := concurrent.Each(ctx, apps, func(i int, a *appChange) { failures[i] = a.search(ctx, byApp[a.renderedApp]) })
	if err != nil {
		return nil, err
	}
	return apps, cmp.Or(failures...)
}

// search finds the edits that give the wanted objects of one app their fields, and stores the result in a. An object that
// has its fields already is also passed to the search, so that no edit takes those fields away.
func (a *appChange) search(ctx context.Context, wanted []wantedObject) error {
	defer a.input.Engine.Parsed.Clear()
	allowed, err := a.dropRefused(ctx, wanted)
	if err != nil {
		return err
	}
	var wants []keysearch.Want
	var changing []wantedObject
	for _, w := range allowed {
		wants = append(wants, w.want)
		if len(w.want.Fields()) == 0 {
			a.outcome.Unchanged = append(a.outcome.Unchanged, w.objectName())
		} else {
			changing = append(changing, w)
		}
	}
	if changing == nil {
		return nil
	}
	searcher, err := a.searcher()
	if err != nil {
		return fmt.Errorf("%s: %w", a.Name, err)
	}
	result, err := searcher.Find(ctx, wants)
	if err != nil {
		return err
	}
	a.record(result, changing)
	return nil
}

// dropRefused returns the wanted objects that the search may try to change. It records each other object as missed: the
// object has a refusal, or a wanted field of it is secret or random.
func (a *appChange) dropRefused(ctx context.Context, wanted []wantedObject) (allowed []wantedObject, err error) {
	for _, w := range wanted {
		masked, err := w.maskedField(ctx)
		switch {
		case err != nil:
			return nil, err
		case w.refusal != "":
			a.outcome.Missed = append(a.outcome.Missed, MissedField{ObjectName: w.objectName(), Reason: w.refusal})
		case masked != nil:
			const reason = "its value is a secret, or is random; refer to a Secret instead"
			a.outcome.Missed = append(a.outcome.Missed, MissedField{ObjectName: w.objectName(), Field: a.shownPath(masked), Reason: reason})
		default:
			allowed = append(allowed, w)
		}
	}
	return allowed, nil
}

// record stores the result of a search in a: the edits, the missed fields, the searched objects that get all their fields,
// and the other objects that the edits change.
func (a *appChange) record(result keysearch.Result, searched []wantedObject) {
	a.edits = result.Edits
	for _, miss := range result.Misses {
		a.outcome.Missed = append(a.outcome.Missed, a.describeMiss(miss))
	}
	a.outcome.Missed = slices.Compact(a.outcome.Missed) // A removed list item and the item that takes its index have the same path.
	hasMiss := func(w wantedObject) bool {
		return slices.ContainsFunc(result.Misses, func(miss keysearch.Miss) bool { return miss.Object == w.Object.ID })
	}
	a.reached = slices.DeleteFunc(searched, hasMiss)
	for _, id := range result.Others {
		a.outcome.Others = append(a.outcome.Others, ObjectName{App: a.Name, Object: a.objectName(id)})
	}
}

// giveUp drops the app's edits, and records a miss for each object that they had reached.
func (a *appChange) giveUp(reason string) {
	for _, w := range a.reached {
		a.outcome.Missed = append(a.outcome.Missed, MissedField{ObjectName: w.objectName(), Reason: reason})
	}
	a.reached = nil
	a.edits = nil
	a.outcome.Others = nil
}

// describeMiss explains to the user why the search found no edit for a field.
func (a *appChange) describeMiss(miss keysearch.Miss) MissedField {
	missed := MissedField{ObjectName: ObjectName{App: a.Name, Object: a.objectName(miss.Object)}, Field: a.shownPath(miss.Field)}
	switch {
	case miss.Switch != nil:
		missed.Reason, missed.Next = a.describeSwitch(miss)
	case miss.Key != nil && miss.Err != nil:
		missed.Reason = a.shownPath(miss.Key) + " reaches it, but " + causeOf(miss.Err)
	case miss.Key != nil:
		missed.Reason = a.shownPath(miss.Key) + " reaches it, but the chart does not give it this value"
	case miss.Stopped:
		missed.Reason = fmt.Sprintf("the search stopped after %d renders; change fewer fields at once", keysearch.MaxRenders)
	case miss.Place.IsConstant:
		missed.Reason = "the template prints this field as a constant, at " + miss.Place.String()
	default:
		missed.Reason = "no key was found; " + a.describePlace(miss.Place)
		missed.Next = a.searchCommand(miss.Field)
	}
	return missed
}

// causeOf returns the text of an error. For a failed render, it leaves out the words before the template's own message.
func causeOf(err error) string {
	if _, cause, isOfRender := strings.Cut(err.Error(), chart.ErrRender.Error()+": "); isOfRender {
		return "the render fails at " + cause
	}
	return err.Error()
}

// maxKeysRead limits the keys that are named for a line of a template.
const maxKeysRead = 6

// describePlace names the line of a template that has a field, with the keys that the template reads there.
func (r *renderedApp) describePlace(place reads.Place) string {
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
func (r *renderedApp) searchCommand(field merge.Path) string {
	return r.command("values", "--search "+phrase.ShellQuote(r.Detector.MaskPath(tree.Path(searchWord(field)))[0].Key))
}

// searchWord returns the name of a field that a key is likeliest to have too. The names of a map's entries are the user's own,
// and "value" says nothing, so for annotations.owner it is "annotations", and for env[name=A].value it is "env".
func searchWord(field merge.Path) string {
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
func (a *appChange) describeSwitch(miss keysearch.Miss) (reason, command string) {
	key := a.Detector.MaskPath(miss.Switch)
	reason = fmt.Sprintf("no key reaches it while %s is %t", key, miss.IsOn)
	if miss.Instead == nil { // No other keys can be set instead, so suggest flipping the boolean.
		return reason, a.command("values", customedit.SetFlag(key.Name(), !miss.IsOn))
	}
	reason += "; set " + strings.Join(keyNames(a.Detector, miss.Instead), " or ") + " instead"
	parent := key[:len(key)-1]
	return reason, a.command("values", "--path "+phrase.ShellQuote(parent.String()))
}
