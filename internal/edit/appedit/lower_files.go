package appedit

import (
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/move"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// This file says what an edit outside a values repo does to the files that are not its app's own.

// RuleNotOwn is the rule for an edit that writes a file which is not its app's own.
const RuleNotOwn = "file-not-own"

// warnOfLowerFiles warns of each file that the edit changes although it is not the app's own.
func (e *EditResult) warnOfLowerFiles() {
	if e.before.Argo == nil || !e.Changes {
		return
	}
	for _, f := range e.files.owned {
		if f.differs() && !e.before.Argo.Owns(f.path) {
			e.add([]finding.Finding{{
				Rule: RuleNotOwn, Severity: finding.Warning, App: e.App, File: f.path,
				Message: "this file takes the edit, but it is not the app's own, so apps outside git may read it too",
				Next:    "pass those apps with -f; if there are none, name the file with --file",
			}})
		}
	}
}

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
