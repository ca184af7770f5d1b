package overrides

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/concurrent"
	"github.com/kubectl-apl/kubectl-apl/internal/overrides/customedit"
	"github.com/kubectl-apl/kubectl-apl/internal/overrides/itempath"
	"github.com/kubectl-apl/kubectl-apl/internal/overrides/keysearch"
	"github.com/kubectl-apl/kubectl-apl/internal/text/phrase"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// ObjectChange says how the objects that a user has named get their wanted fields.
type ObjectChange struct {
	// Changed holds the objects that an edit can give their fields, and Unchanged those that have them already.
	Changed   []ObjectName `json:"changed"`
	Unchanged []ObjectName `json:"unchanged,omitempty"`
	// Missed holds the fields that no edit gives to the other objects.
	Missed []MissedField `json:"missed,omitempty"`
	// Others holds the further objects that the edit changes.
	Others []ObjectName `json:"others,omitempty"`
	// PassedOver holds the DaemonSets that keep their nodes, because only their app was named.
	PassedOver []ObjectName `json:"passedOver,omitempty"`
	// Commands make the same edit by its keys.
	Commands []string `json:"commands,omitempty"`
	// Settings names the platform's own settings for the same purpose.
	Settings []string `json:"settings,omitempty"`
}

// ObjectName is a rendered object, as KIND/NAME. Object is "" for all objects of an app.
type ObjectName struct {
	App    string `json:"app"`
	Object string `json:"object,omitempty"`
}

// MissedField is a wanted field that is not set. Field is "" if the reason holds for the whole object.
type MissedField struct {
	ObjectName
	Field  string `json:"field,omitempty"`
	Reason string `json:"reason"`
	// Next may be a command that helps.
	Next string `json:"next,omitempty"`
}

// ChangeRequest is the input of ChangeObjects. Its EditRequest has no edits.
type ChangeRequest struct {
	EditRequest
	Wanted []Wanted
	// Missed holds what is known to be missed before the search.
	Missed []MissedField
	// KeepGoing changes the other objects if some cannot be changed.
	KeepGoing bool
}

// appChange is the result of the search in one app.
type appChange struct {
	*renderedApp
	wanted []Wanted // After the search, it holds only those that the edits reach.
	edits  []customedit.ItemEdit
	found  ObjectChange
	err    error
}

// ChangeObjects finds the edits that give objects their wanted fields, and checks and previews them as EditApps does. Unless
// the result is refused, a render of the edited files has shown every field of its changed objects.
func ChangeObjects(ctx context.Context, request ChangeRequest) (*Edits, error) {
	var apps []*appChange
	for _, w := range request.Wanted {
		i := slices.IndexFunc(apps, func(a *appChange) bool { return a.renderedApp == w.app })
		if i < 0 {
			i = len(apps)
			apps = append(apps, &appChange{renderedApp: w.app})
		}
		apps[i].wanted = append(apps[i].wanted, w)
	}
	if err := concurrent.Each(ctx, apps, func(_ int, a *appChange) { a.err = a.search(ctx) }); err != nil {
		return nil, err
	}
	if i := slices.IndexFunc(apps, func(a *appChange) bool { return a.err != nil }); i >= 0 {
		return nil, apps[i].err
	}
	for {
		edits, err := request.edit(ctx, apps)
		if err != nil {
			return nil, err
		}
		if !request.KeepGoing || !leaveOutRefused(apps, edits) {
			edits.Objects = request.describe(apps, edits)
			return edits, nil
		}
	}
}

// search finds the edits of one app.
func (a *appChange) search(ctx context.Context) error {
	defer a.input.Engine.Parsed.Clear()
	var wants []keysearch.Want
	var searched []Wanted
	for _, w := range a.wanted {
		masked, err := w.maskedField(ctx)
		switch name := w.objectName(); {
		case err != nil:
			return err
		case w.refusal != "":
			a.found.Missed = append(a.found.Missed, MissedField{ObjectName: name, Reason: w.refusal})
		case masked != nil:
			const reason = "its value is a secret, or is random; refer to a Secret instead"
			a.found.Missed = append(a.found.Missed, MissedField{ObjectName: name, Field: a.shownPath(masked), Reason: reason})
		case len(w.want.Fields()) == 0:
			a.found.Unchanged = append(a.found.Unchanged, name)
			wants = append(wants, w.want)
		default:
			searched = append(searched, w)
			wants = append(wants, w.want)
		}
	}
	a.wanted = nil
	if searched == nil {
		return nil
	}
	searcher, err := a.searcher()
	if err != nil {
		return fmt.Errorf("%s: %w", a.App.ID, err)
	}
	result, err := searcher.Find(ctx, wants)
	a.edits = result.Edits
	for _, miss := range result.Misses {
		a.found.Missed = append(a.found.Missed, a.describeMiss(miss))
	}
	a.found.Missed = slices.Compact(a.found.Missed) // An item can go, and another one take its index.
	a.wanted = slices.DeleteFunc(searched, func(w Wanted) bool {
		return slices.ContainsFunc(result.Misses, func(miss keysearch.Miss) bool { return miss.Object == w.Object.ID })
	})
	for _, id := range result.Others {
		a.found.Others = append(a.found.Others, ObjectName{App: a.App.ID.String(), Object: a.objectName(id)})
	}
	return err
}

func (t Target) objectName() ObjectName { return ObjectName{App: t.App().String(), Object: t.Name()} }

func (a *appChange) describeMiss(miss keysearch.Miss) MissedField {
	missed := MissedField{ObjectName: ObjectName{App: a.App.ID.String(), Object: a.objectName(miss.Object)}, Field: a.shownPath(miss.Field)}
	switch {
	case miss.Switch != nil:
		name := a.detector.MaskPath(miss.Switch)
		missed.Reason = fmt.Sprintf("no key reaches it while %s is %t", name, miss.IsOn)
		missed.Next = a.valuesCommand(customedit.SetFlag(name.Name(), !miss.IsOn))
		if miss.Instead != nil {
			missed.Reason += "; set " + strings.Join(a.keyNames(miss.Instead), " or ") + " instead"
			missed.Next = a.valuesCommand("--path " + phrase.ShellQuote(name[:len(name)-1].String()))
		}
	case miss.Key != nil && miss.Err != nil:
		missed.Reason = fmt.Sprintf("%s reaches it, but %v", a.shownPath(miss.Key), miss.Err)
	case miss.Key != nil:
		missed.Reason = a.shownPath(miss.Key) + " reaches it, but the chart does not give it this value"
	case miss.Stopped:
		missed.Reason = fmt.Sprintf("the search stopped after %d renders; change fewer fields at once", keysearch.MaxRenders)
	default:
		missed.Reason = "the chart has no key for it"
	}
	return missed
}

func (s *AppValues) valuesCommand(flags string) string {
	return "kubectl apl values " + s.App.ID.String() + " " + flags + s.deps.ValuesFlags
}

// edit checks and previews the edits of all apps. It checks none if a field is missed, unless the request keeps going.
func (r ChangeRequest) edit(ctx context.Context, apps []*appChange) (*Edits, error) {
	isMissed := len(r.Missed) > 0 || slices.ContainsFunc(apps, func(a *appChange) bool { return len(a.found.Missed) > 0 })
	edited := slices.DeleteFunc(slices.Clone(apps), func(a *appChange) bool { return len(a.wanted) == 0 })
	switch {
	case isMissed && (!r.KeepGoing || len(edited) == 0):
		return newEdits(r.EditRequest), nil
	case len(edited) == 0: // An edit without a change still pushes an earlier commit, and waits for it.
		edited = apps
	}
	var each []appEdit
	for _, a := range edited {
		request := r.EditRequest
		request.Add(a.edits...)
		each = append(each, appEdit{of: new(*a.AppValues), request: request})
	}
	edits, err := editEach(ctx, each, r.EditRequest)
	if err != nil || edits.Refused() {
		return edits, err
	}
	for i, a := range edited {
		if err := a.prove(ctx, edits, each[i].of); err != nil {
			return nil, err
		}
	}
	return edits, nil
}

// prove renders the app as its files are going to be. The search has tried the same edits, but a killed run can have left others.
func (a *appChange) prove(ctx context.Context, edits *Edits, edited *AppValues) error {
	if len(a.wanted) == 0 {
		return nil
	}
	if edited.valid == nil || len(edits.LeftAlone) > 0 {
		return fmt.Errorf("%s: the edit could not be checked, and nothing was written; run kubectl apl validate", a.App.ID)
	}
	documents, err := a.renderWith(ctx, edited.valid.app.User())
	if err != nil {
		return fmt.Errorf("%s: %w", a.App.ID, err)
	}
	for _, w := range a.wanted {
		if field := w.want.Lacks(documents); field != nil {
			return fmt.Errorf("%s would not get %s, and nothing was written; commit or discard the changes of its files", w.Name(), a.shownPath(field))
		}
	}
	return nil
}

// leaveOutRefused turns the refusal of an app into a miss for each of its objects. It reports whether there was one.
func leaveOutRefused(apps []*appChange, edits *Edits) (found bool) {
	for _, result := range edits.Apps {
		a := apps[slices.IndexFunc(apps, func(a *appChange) bool { return a.App.ID == result.files.App })]
		i := slices.IndexFunc(result.Change.Findings, func(f finding.Finding) bool { return f.Severity == finding.Error })
		if i < 0 || len(a.wanted) == 0 {
			continue
		}
		for _, w := range a.wanted {
			a.found.Missed = append(a.found.Missed, MissedField{ObjectName: w.objectName(), Reason: "the app's edit is refused: " + result.Change.Findings[i].Message})
		}
		a.wanted = nil
		a.edits = nil
		a.found.Others = nil
		found = true
	}
	return found
}

func (r ChangeRequest) describe(apps []*appChange, edits *Edits) *ObjectChange {
	all := &ObjectChange{Changed: []ObjectName{}, Missed: r.Missed}
	for _, a := range apps {
		for _, w := range a.wanted {
			all.Changed = append(all.Changed, w.objectName())
		}
		all.Unchanged = append(all.Unchanged, a.found.Unchanged...)
		all.Missed = append(all.Missed, a.found.Missed...)
		all.Others = append(all.Others, a.found.Others...)
		i := slices.IndexFunc(edits.Apps, func(result *EditResult) bool { return result.files.App == a.App.ID })
		if i >= 0 && !edits.Refused() { // A refused edit can have a secret.
			all.Commands = append(all.Commands, edits.Apps[i].commands(a.edits)...)
		}
	}
	return all
}

// commands returns the commands that make some edits by their keys.
func (a *EditResult) commands(edits []customedit.ItemEdit) (commands []string) {
	s := a.of
	var flags, following []string
	for _, edit := range edits {
		key := itempath.Key(edit.Path)
		if edit.Flag() == "" {
			commands = append(commands, "kubectl apl edit "+a.App+" --path "+phrase.ShellQuote(s.shownPath(edit.Path))+s.deps.ValuesFlags)
			continue
		}
		flags = append(flags, edit.Flag())
		isByIndex := edit.Operation == customedit.Set && len(key) < len(edit.Path) && !itempath.HasSelector(edit.Path)
		if isByIndex && a.choices.Follows(key) {
			following = append(following, "--follow "+phrase.ShellQuote(s.shownPath(itempath.Of(key))))
		}
	}
	if flags == nil {
		return commands
	}
	return slices.Insert(commands, 0, s.hidden.Hide(s.valuesCommand(strings.Join(append(flags, slices.Compact(following)...), " "))))
}
