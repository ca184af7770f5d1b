package appedit

import (
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/move"
)

// This file says what an edit outside a values repo does to the files that are not its app's own.

// LowerFile returns the file that --file can name, so that the edit changes the values in place which it now overrides. It returns
// "" if no one file can do that for all apps, or if the map knows another reader.
func (e *Edits) LowerFile() (file string) {
	if e.Refused() {
		return ""
	}
	for _, edited := range e.Apps {
		if !edited.Changes {
			continue
		}
		hasOtherFile := file != "" && file != edited.lowerFile
		if edited.lowerFile == "" || hasOtherFile {
			return ""
		}
		file = edited.lowerFile
	}
	return file
}

// HasSecretIn reports whether a text, such as an argument of the command, has a secret of an edited app.
func (e *Edits) HasSecretIn(text string) bool {
	return slices.ContainsFunc(e.Apps, func(edited *EditResult) bool {
		detector := edited.After.Detector
		hidden := edited.Hidden.with(detector.Texts(edited.After.Supplied()))
		return hidden.Text(text) != text || move.HasSecret(detector, text)
	})
}
