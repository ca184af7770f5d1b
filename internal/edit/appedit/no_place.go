package appedit

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/edit/argoapps"
	"github.com/kubectl-apl/kubectl-apl/internal/mask"
	"github.com/kubectl-apl/kubectl-apl/internal/model/itempath"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/pkg/treediff"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// RuleNotOwn explains why a file that is not its app's own takes no edit.
const RuleNotOwn = "file-not-own"

// NoPlace describes an edit that the plugin cannot write to any file of the app.
//
// Secrets are masked.
type NoPlace struct {
	// Reason says why the plugin cannot write the edit, as in "config/all.yaml sets replicas, and editing that file would also change other apps".
	Reason string `json:"reason"`
	// Values is the YAML that you have to add manually.
	Values string `json:"values,omitempty"`
	// Remove lists the keys that you have to remove manually.
	Remove []string `json:"remove,omitempty"`
	// Places lists the locations that could contain the values, lowest precedence first.
	Places []argoapps.Place `json:"places"`

	// nameable holds those of them that --file can name, the likeliest first.
	nameable []argoapps.Place
}

// unplacedEdit holds the changes that no layer can take, with the cause.
type unplacedEdit struct {
	cause   argoapps.NoPlaceError
	changes []argoapps.Change
	unset   []values.Path
}

// assigned returns the values that some changes set.
func assigned(changes []argoapps.Change) map[string]any {
	added := map[string]any{}
	for _, c := range changes {
		if !treediff.IsAbsent(c.Value) {
			values.Put(added, c.Key, c.Value)
		}
	}
	return added
}

// describe says what a person has to write, and where. It returns nil for a nil edit.
func (u *unplacedEdit) describe(after App, hidden Hider) *NoPlace {
	if u == nil {
		return nil
	}
	described := &NoPlace{Reason: u.cause.Error(), Places: u.cause.Places, Remove: keyNames(after.Detector, u.unset), nameable: u.cause.Nameable()}
	if decides := u.cause.Decides; decides != nil {
		why := cmp.Or(decides.Obstacle, "no file with higher precedence can be edited")
		if decides.IsShared() {
			why = "editing that file would also change other apps"
		} else if decides.IsLower() {
			why = "editing that file might also change other apps"
		}
		described.Reason = fmt.Sprintf("%s sets %s, and %s", decides, phrase.Named("the key", hidden.Path(itempath.Of(u.cause.Key))), why)
	}
	for _, c := range u.changes {
		if treediff.IsAbsent(c.Value) {
			described.Remove = append(described.Remove, hidden.Path(itempath.Of(c.Key)))
		}
	}
	if added := assigned(u.changes); len(added) > 0 {
		masker := mask.New(after.Detector, after.Supplied())
		masker.AddTexts(hidden.texts)
		masked, _ := masker.Tree(nil, added).(map[string]any)
		text, _ := values.Marshal(masked) // These values were parsed from YAML.
		described.Values = string(text)
	}
	return described
}

// PlacesToName returns the places with which --file lets a refused command make its whole edit, the likeliest first. Each file
// has one place.
func (e *Edits) PlacesToName() (places []argoapps.Place) {
	var choices [][]argoapps.Place
	for _, edited := range e.Apps {
		switch {
		case edited.NoPlace != nil:
			choices = append(choices, edited.NoPlace.nameable)
		case edited.Changes: // With --file, it could not write its own files.
			return nil
		}
	}
	if e.Objects != nil {
		for _, missed := range e.Objects.Missed {
			choices = append(choices, missed.Nameable)
		}
	}
	if len(choices) == 0 {
		return nil
	}
	for _, place := range choices[0] {
		hasFile := func(other argoapps.Place) bool { return other.File == place.File }
		lacksFile := func(others []argoapps.Place) bool { return !slices.ContainsFunc(others, hasFile) }
		if lacksFile(places) && !slices.ContainsFunc(choices, lacksFile) {
			places = append(places, place)
		}
	}
	return places
}
