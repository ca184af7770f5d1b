package objects

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/output"
	"github.com/kubectl-apl/kubectl-apl/internal/render/helmengine"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// This file finds out whether saved objects come from today's render of their app. It compares the comments that kubectl apl render
// prints before each object, and reads no history.

// ruleOverwrites is the rule for saved objects that may overwrite a change in git.
const ruleOverwrites = "apply-overwrites"

// freshness says how a saved object relates to today's render of the app.
type freshness int

const (
	fresh freshness = iota
	ofOtherApp
	changedInGit
	removedInGit
	withoutDigest
)

// printedToday is what kubectl apl render prints today, as far as it concerns one saved object.
type printedToday struct {
	// appNames holds the names by which a comment can mean the app.
	appNames []string
	// digests holds those of the object. For an object that the app lacks, it holds those of all objects.
	digests []string
	// hasObject is false if the app lacks the object.
	hasObject bool
}

// freshnessOf compares the comments of a saved object with today's render. The object must differ from the rendered one.
func freshnessOf(saved savedDocument, today printedToday) freshness {
	switch {
	case saved.app != "" && !slices.Contains(today.appNames, saved.app):
		return ofOtherApp
	case saved.digest == "" && today.hasObject && !saved.isPiped:
		return withoutDigest
	case saved.digest == "", slices.Contains(today.digests, saved.digest):
		return fresh
	case today.hasObject:
		return changedInGit
	}
	return removedInGit
}

// today returns what kubectl apl render prints for the object. If the app cannot be printed, no digest matches.
func (a appliedObject) today(ctx context.Context) printedToday {
	app := a.target.app
	today := printedToday{appNames: []string{app.Name}, hasObject: !a.isNew()}
	if a.saved.app == "" && a.saved.digest == "" {
		return today
	}
	printed := app.lastExport
	if a.isNew() {
		printed = app.exportWhole(ctx)
	}
	var documents []output.Document
	for _, exported := range printed {
		today.appNames = append(today.appNames, exported.Name)
		documents = append(documents, exported.Documents...)
	}
	if !a.isNew() {
		documents = a.versionsIn(ctx, documents)
	}
	for _, d := range output.OneObjectEach(documents) {
		today.digests = append(today.digests, d.Digest())
	}
	return today
}

// versionsIn returns the texts that count as today's version of the object. Those are the object with and without its masks, each
// also with the hashes and checksums of the saved object, which apply never writes.
func (a appliedObject) versionsIn(ctx context.Context, documents []output.Document) (versions []output.Document) {
	id := a.target.Object.ID
	withSavedHashes := strings.NewReplacer(a.savedHashes(ctx)...)
	for _, d := range documents {
		if d.Plain.Tree == nil { // CRDs are not parsed, and have no masks.
			versions = append(versions, group.Where(output.OneObjectEach([]output.Document{d}), func(d output.Document) bool { return a.mayBeIn(d.Text) })...)
			continue
		}
		if d.Plain.ID != id {
			continue
		}
		plain, _ := helmengine.ToYAML(d.Plain.Tree) // The export has printed the same tree.
		for _, text := range group.Once([]string{d.Text, plain + "\n"}) {
			d.Text = text
			versions = append(versions, d)
			d.Text = withSavedHashes.Replace(text)
			versions = append(versions, d)
		}
	}
	return versions
}

// warningsAbout returns one warning for each reason why some wanted objects of an app are not fresh.
func warningsAbout(wanted []wantedObject, app string) (warnings []finding.Finding) {
	const few = 3
	render := finding.Command("kubectl apl render", app)
	outdated := group.Where(wanted, func(w wantedObject) bool { return w.freshness != fresh })
	for _, same := range group.By(outdated, func(w wantedObject) freshness { return w.freshness }) {
		var names []string
		for _, w := range same {
			names = append(names, w.Name())
		}
		objects := phrase.List(names, few)
		warning := finding.Finding{Rule: ruleOverwrites, Severity: finding.Warning, Next: "render the app into a new file, and make your change there: " + render}
		switch same[0].freshness {
		case ofOtherApp:
			warning.Message = fmt.Sprintf("the file has %s as rendered for %s, not for %s", objects, finding.OneLine(same[0].savedApp), app)
		case changedInGit:
			warning.Message = fmt.Sprintf("git has newer changes to %s than this file, so applying the file can revert them", objects)
		case removedInGit:
			warning.Message = fmt.Sprintf("the app no longer has the version of %s that was rendered, so applying the file can restore something that was removed from git", objects)
		default:
			warning.Message = fmt.Sprintf("cannot tell whether %s has changed in git since you rendered this file, because its digest comment is missing", objects)
			warning.Next = "render the app again, and keep its comments when you edit it: " + render
		}
		warnings = append(warnings, warning)
	}
	return warnings
}
