package appedit

import (
	"context"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/check"
	"github.com/kubectl-apl/kubectl-apl/internal/check/baseline"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/internal/mask"
	"github.com/kubectl-apl/kubectl-apl/internal/model/secret"
	"github.com/kubectl-apl/kubectl-apl/internal/search/valuesedit"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// validate checks the edited values, and stores the new warnings and errors in e.Change.Findings. A new error refuses
// the edit.
func (e *EditResult) validate(ctx context.Context, applied *valuesedit.Edit) {
	e.After = e.After.unparsed()
	isEdited := func(layer Layer) bool { return slices.Contains(pathsOf(e.files.owned), layer.File) }
	before, oldFindings := checkValues(ctx, e.before, isEdited)
	e.before = before.withoutPositions() // frees the line numbers, which take much memory
	after, found := checkValues(ctx, e.After, isEdited)
	e.After = after
	found = slices.DeleteFunc(found, func(f finding.Finding) bool {
		wasThere := slices.ContainsFunc(oldFindings, func(old finding.Finding) bool { return baseline.SaysSame(old, f) })
		// A values repo accepts a secret by its path, so there it must not move.
		if mayStay := wasThere || after.Argo != nil; mayStay && isKnownSecret(f, e.before, after) {
			return true
		}
		return wasThere && !e.countsAgain(f, applied.Paths)
	})
	isParsed := after.Custom() != nil
	if isParsed {
		found = slices.Concat(found, newlyReverted(e.before, after), checkIntent(ctx, e.before, after.forTrials(), applied))
	}
	e.Change.Refused = finding.HasError(found)
	e.Change.Findings = withoutNotes(found)
	e.checkFindingCount = len(e.Change.Findings) // add inserts the findings about objects here.
	e.isValid = isParsed && !e.Change.Refused
	if e.isValid {
		e.Change.Findings = append(e.Change.Findings, lateAfterReinstall(ctx, after, applied.Set)...)
	}
}

func withoutNotes(found []finding.Finding) []finding.Finding {
	return slices.DeleteFunc(found, func(f finding.Finding) bool { return f.Severity == finding.Info })
}

// isKnownSecret reports whether a finding is about a value whose secrets its file had before the edit, perhaps in another item.
func isKnownSecret(f finding.Finding, before, after App) bool {
	if f.Rule != check.RuleSecret || f.Secret.Rule == secret.RuleUnscanned {
		return false
	}
	old, now := before.valuesInFile(f.File), after.valuesInFile(f.File)
	value, _ := values.Lookup(now, KeyIn(f))
	known, added := mask.AddedTexts(after.Detector, old, now)
	return known.In(value) && !added.In(value)
}

// valuesInFile returns the merged values of the app's layers in one file.
func (a App) valuesInFile(file string) map[string]any {
	layers := group.Where(a.LayersWithDefaults(), func(layer Layer) bool { return layer.File == file })
	return values.Overlay(file, DocumentsOf(layers)...).Values
}

// countsAgain reports whether a finding that the file already had before the edit must be reported again.
func (e *EditResult) countsAgain(f finding.Finding, edited []values.Path) bool {
	switch {
	case f.Rule == check.RuleSchemaUnusable: // The new values could not be checked either.
		return true
	case f.Rule != check.RuleSecret: // A value that the edit sets is new, also if the old one was wrong in the same way.
		return e.setsScalar(KeyIn(f))
	case f.Secret.Rule == secret.RuleUnscanned: // The new values could not be scanned either.
		return true
	}
	// A secret at an edited key is a new secret.
	return slices.ContainsFunc(keyNames(e.After.Detector, edited), func(key string) bool { return isAtOrBelow(f.Path, key) })
}

// setsScalar reports whether the edit gives a key another value that is no map and no list. The edit of one part of a map does not
// bring a problem that the whole map had before.
func (e *EditResult) setsScalar(key values.Path) bool {
	switch values.At(e.After.Supplied(), key).(type) {
	case nil, map[string]any, []any:
		return false
	}
	return values.Differs(e.before.Supplied(), e.After.Supplied(), key)
}

// isAtOrBelow reports whether the path of a finding is a key, or leads into it: a.b, a[0] and a#1 are all below a.
func isAtOrBelow(path, key string) bool {
	rest, hasPrefix := strings.CutPrefix(path, key)
	if !hasPrefix {
		return false
	}
	return rest == "" || strings.ContainsAny(rest[:1], ".[#")
}
