package appedit

import (
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/check"
	"github.com/kubectl-apl/kubectl-apl/internal/check/syncrisk"
	"github.com/kubectl-apl/kubectl-apl/internal/model/config"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// Brought returns the findings and the risks that an accepted edit brings, for package decision. With a push, they include those of
// the earlier commits that it publishes.
func (e *Edits) Brought() (found []finding.Finding) {
	if e.Refused() {
		return nil
	}
	for _, edited := range e.Apps {
		if edited.Changes {
			found = append(found, edited.Change.Findings...)
			found = append(found, edited.unreadKeys()...)
		}
	}
	if effect, _ := e.OwnEffect(); effect != nil {
		found = append(found, effect.Brought()...)
	}
	if e.allowsImmutable {
		found = slices.DeleteFunc(found, func(f finding.Finding) bool { return f.Rule == string(syncrisk.Immutable) })
	}
	return config.SeveritiesBelowError(e.Apps[0].After.Config).Apply(found)
}

// unreadKeys returns a warning for each key that the edit gives a value, although the chart does not read it. An edit that only
// removes a part of such a key has none.
func (e *EditResult) unreadKeys() (found []finding.Finding) {
	for _, unread := range e.Unknown {
		isWritten := slices.ContainsFunc(e.writtenKeys, func(key values.Path) bool { return key.HasPrefix(unread.At) || unread.At.HasPrefix(key) })
		if isWritten && e.changes(unread.At) {
			found = append(found, finding.Finding{
				Rule: check.RuleUnknownKey, Severity: finding.Warning, App: e.App, Path: unread.Path, Message: "the chart does not use " + phrase.Named("the key", unread.Path),
			})
		}
	}
	return found
}

// changes reports whether the edit gives a key of the user's values another value. An unknown key counts as changed.
func (e *EditResult) changes(key values.Path) bool {
	before, after := e.before.Custom(), e.After.Custom()
	if key == nil || before == nil || after == nil {
		return true
	}
	return values.Differs(before.Values, after.Values, key)
}

// Warn adds a warning to the first app whose files change, if there is one.
func (e *Edits) Warn(warning finding.Finding) {
	if i := slices.IndexFunc(e.Apps, func(a *EditResult) bool { return a.Changes }); i >= 0 {
		e.Apps[i].Change.Findings = append(e.Apps[i].Change.Findings, warning)
	}
}
