package objects

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/edit/appedit"
	"github.com/kubectl-apl/kubectl-apl/internal/edit/argoapps"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/internal/mask"
	"github.com/kubectl-apl/kubectl-apl/internal/model/itempath"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/model/secret"
	"github.com/kubectl-apl/kubectl-apl/internal/search/linesearch"
	"github.com/kubectl-apl/kubectl-apl/internal/search/valuesedit"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/treediff"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// This file has the search of an app without a chart, whose fields come from lines and not from keys.

// sharedFiles holds what the apps without a chart of one command have in common: its scope, and the files that they have edited so far.
type sharedFiles struct {
	scope argoapps.Scope
	texts linesearch.Texts
}

// scopeOf returns the scope of the command that changes some objects.
func scopeOf(wanted []wantedObject) (scope argoapps.Scope) {
	for _, w := range wanted {
		scope.File = w.app.repo.File
		scope.Apps = append(scope.Apps, w.app.Name)
	}
	scope.Apps = group.Once(scope.Apps)
	return scope
}

// searchLines finds the edits of the app's files for some objects, and stores the result in a.
func (a *appChange) searchLines(ctx context.Context, wanted []wantedObject, shared *sharedFiles) error {
	lines, err := a.Argo.LinesToEdit(ctx, shared.texts, shared.scope)
	if err != nil {
		return fmt.Errorf("%s: %w", a.Name, err)
	}
	named := a.repo.File
	hasOptions := named == lines.Application.File || slices.Contains(a.Argo.GeneratorFiles(), named)
	if named != "" && lines.Files[named] == nil && !hasOptions {
		return fmt.Errorf("--file %s is not a file of %s; name one of %s", named, a.Name, phrase.List(a.Argo.Files(), maxKeysRead))
	}
	for _, w := range wanted {
		secrets, err := w.maskedTexts(ctx)
		if err != nil {
			return err
		}
		a.files.Secrets = append(a.files.Secrets, secrets...)
	}
	result, err := lines.Find(ctx, wantsOf(wanted), wanted[0].mirrors != nil)
	if err != nil {
		return fmt.Errorf("%s: %w", a.Name, err)
	}
	maps.Copy(shared.texts, result.Edited)
	a.files.Texts = result.Edited
	a.files.Overrides = a.Argo.OverridesOf(result, shared.scope)
	for _, list := range result.Copied {
		const format = "The patch of %s has a copy of %s, so later changes in the base have no effect on it."
		a.files.Notes = append(a.files.Notes, fmt.Sprintf(format, a.objectName(list.Object), a.shownPath(list.Field[len(list.Field)-1:])))
	}
	for _, w := range wanted {
		var missed []treediff.Path
		for _, miss := range group.Where(result.Misses, func(miss linesearch.Miss) bool { return miss.Object == w.Object.ID }) {
			field := w.missed(miss.Field, mask.HideInSentence(a.files.Secrets, a.whyNoLine(ctx, w, miss)))
			if miss.Blocked != nil {
				field.Nameable = group.Where([]argoapps.Place{a.blockedPlace(miss)}, argoapps.Place.CanBeNamed)
			}
			a.outcome.Missed = append(a.outcome.Missed, field)
			missed = append(missed, miss.Field)
		}
		if rest, isWanted := w.without(missed); isWanted {
			a.reached = append(a.reached, rest)
			a.describeFields(rest)
		}
	}
	for _, id := range result.Others {
		a.outcome.Others = append(a.outcome.Others, appedit.ObjectName{App: a.Name, Object: a.objectName(id)})
	}
	return nil
}

// describeFields names the changed fields for the report, and for the commit message, as in "set image in deployment/web".
func (a *appChange) describeFields(w wantedObject) {
	for _, c := range w.want.Fields() {
		field := c.Path
		for i, step := range c.Path[:len(c.Path)-1] {
			isContainer := step.Item != nil && strings.HasSuffix(c.Path[i-1].Key, "ontainers")
			if step.Key == "spec" || isContainer {
				field = c.Path[i+1:]
			}
		}
		if isPlain(c.Path, c.Before) && isPlain(c.Path, c.After) {
			a.files.Shown = append(a.files.Shown, fmt.Sprint(c.Before), fmt.Sprint(c.After))
		}
		verb := valuesedit.Set
		if treediff.IsAbsent(c.After) {
			verb = valuesedit.Delete
		}
		a.files.Clauses.Add(string(verb), mask.HideInName(a.files.Secrets, a.shownPath(field)+" in "+w.Name()))
	}
}

func (a *appChange) whyNoLine(ctx context.Context, w wantedObject, miss linesearch.Miss) string {
	switch {
	case miss.Blocked != nil && miss.OverlayErr != nil:
		cause, _ := finding.Split(miss.OverlayErr)
		return fmt.Sprintf("in the overlay, %s. %s", cause, a.whyNotWritten(miss))
	case miss.Blocked != nil:
		return a.whyNotWritten(miss)
	case miss.OverlayErr != nil:
		return miss.OverlayErr.Error()
	case errors.Is(miss.Err, linesearch.ErrStopped):
		return fmt.Sprintf("the search stopped after %d renders; edit %s by hand", linesearch.MaxRenders, a.Argo.Source())
	case miss.Err != nil:
		return miss.Err.Error()
	}
	wanted := treediff.At(w.want.After, miss.Field)
	if !treediff.IsAbsent(wanted) && !values.Equal(wanted, a.generatedNames(ctx).Written(wanted)) {
		return "the value has the hash of a generated name, which Kustomize would not update in this field; refer to the object, as with valueFrom or a volume"
	}
	return fmt.Sprintf("no line of %s gives it this value; %s, so edit that by hand", a.Argo.Source(), a.Argo.WhyNoLine())
}

// blockedPlace returns the Blocked place of a miss with its readers.
func (a *appChange) blockedPlace(miss linesearch.Miss) argoapps.Place {
	if inGenerator, isGenerated := errors.AsType[argoapps.NoPlaceError](miss.Err); isGenerated {
		return *inGenerator.Decides
	}
	return a.Argo.PlaceOf(miss.Blocked.File)
}

// whyNotWritten says why the edit does not go to the Blocked place of a miss. Its line is 0 if the file would get a new entry.
func (a *appChange) whyNotWritten(miss linesearch.Miss) string {
	file, line := miss.Blocked.File, miss.Blocked.Line
	sets := fmt.Sprintf("%s:%d sets this", file, line)
	if line == 0 {
		sets = file + " would set this"
	}
	place := a.blockedPlace(miss)
	readers := phrase.List(place.Apps, maxKeysRead)
	if len(place.Apps) == 2 {
		readers = "both " + place.Apps[0] + " and " + place.Apps[1]
	}
	switch {
	case place.Obstacle != "" && place.IsOfOwner():
		return sets + ", but " + place.Obstacle + "; edit the file by hand"
	case place.Obstacle != "":
		return sets + ", but " + place.Obstacle
	case a.repo.File != "":
		return sets + ", but --file names another file"
	case place.UnknownAppsOf != "":
		return sets + " also for apps of the ApplicationSet " + place.UnknownAppsOf + " that cannot be listed from git"
	case place.IsLower():
		return sets + ", but the file is not specific to this app, so apps outside git may read it [" + appedit.RuleNotOwn + "]"
	}
	return phrase.Join("; ", sets+" for "+readers, place.IgnoreAdvice())
}

// maskedTexts returns the values of the object that kubectl apl render does not show.
func (t Target) maskedTexts(ctx context.Context) (texts secret.Texts, err error) {
	masked, err := t.app.masked(ctx, t.Object)
	if err != nil {
		return nil, err
	}
	for _, leaf := range itempath.Leaves(t.Object.Tree, nil) {
		shown, _ := values.Lookup(masked, leaf.At)
		if values.Equal(shown, leaf.Value) {
			continue
		}
		for line := range strings.Lines(fmt.Sprint(leaf.Value)) {
			line = strings.TrimSpace(line)
			if !strings.Contains(fmt.Sprint(shown), line) {
				texts = append(texts, line)
			}
		}
	}
	return texts, nil
}

// addedSecret returns a refusal if the wanted object has a secret that the rendered one lacks, or else "".
func (w wantedObject) addedSecret() string {
	detector := w.app.Detector
	known, added := mask.AddedTexts(detector, w.want.Before, w.want.After)
	for _, hit := range detector.Scan(w.want.After) {
		field := itempath.ByIdentity(w.want.After, itempath.Of(hit.Path))
		value := treediff.At(w.want.After, field)
		isOld := phrase.JSON(value) == phrase.JSON(treediff.At(w.want.Before, field)) || known.In(value)
		if hit.Finding().Severity == finding.Error && (!isOld || added.In(value)) {
			return w.app.shownPath(field) + " seems to be a secret, which would be committed in plaintext; refer to a Secret instead"
		}
	}
	return ""
}
