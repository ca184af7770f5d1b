package appedit

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/check/overridestate"
	"github.com/kubectl-apl/kubectl-apl/internal/edit/argoapps"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/limit"
	"github.com/kubectl-apl/kubectl-apl/internal/mask"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/model/secret"
	"github.com/kubectl-apl/kubectl-apl/internal/move"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/result"
	"github.com/kubectl-apl/kubectl-apl/internal/search/linesearch"
	"github.com/kubectl-apl/kubectl-apl/internal/search/valuesedit"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/origin"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// EditRequest is an edit, with how it is previewed and written.
type EditRequest struct {
	valuesedit.Request
	// Write says how the edit is going to be written. Its DryRun is set if it is not.
	Write move.Write
	// Reason is the user's part of the commit message.
	Reason string
	// From is the app whose values the edit copies, or "". The commit message names it.
	From string
	// Asked evaluates the command again, if its commit is to follow another one than it was made for. It is nil if the edit's effect
	// says all that the command means.
	Asked Asked
	// Mark is a last line for the commit message, or "".
	Mark string
	// Command is the same for two runs that ask for the same edit, however they write it. See Unfinished.
	Command string
	// Manifests adds the diff of each changed object to the effect.
	Manifests bool
	// AllowImmutable accepts an edit for which objects have to be created again.
	AllowImmutable bool
	// IsUndo is true if the edit takes a commit back. The cluster may never have got that commit's change of an immutable field.
	IsUndo bool
	// Revert holds the files of an undo that are written together with the edits. It can be nil.
	Revert *Revert
	// WhyNotMeant says why the edit must not be pushed on top of a commit that the user has not seen, or returns "". It can be nil.
	WhyNotMeant func(ctx context.Context, parent string) (string, error)
}

// EditResult describes the edit of one app.
//
// The edit is checked, but not written. Effect and Pushed are copies from Edits, if no other app was named.
type EditResult struct {
	*origin.Report
	// Effect shows how the app's objects change. With `--push`, it includes the changes of the unpushed commits on your branch. It
	// is omitted if the edit is rejected, or if nothing changes.
	Effect *result.Report `json:"effect,omitempty"`
	// Choices is present if the edit changes the app's `overrides.yaml`.
	Choices *ChoicesChange `json:"overrides,omitempty"`
	// NewSecrets lists the keys whose new values look randomly generated and are rendered into a Secret. If the list has an entry,
	// the edit is rejected.
	//
	// These values pass the scan for secrets.
	NewSecrets []string `json:"newSecrets,omitempty"`
	// Pushed is the name of the remote branch that the commit was pushed to, with `--push`.
	Pushed string `json:"pushed,omitempty"`
	// OtherFiles lists the edited files other than `change.file`. It is present only outside the platform's values repo.
	OtherFiles []EditedFile `json:"otherFiles,omitempty"`
	// NoPlace is present if the edit is rejected because the plugin cannot write it to any file. This happens only outside the
	// platform's values repo.
	NoPlace *NoPlace `json:"noPlace,omitempty"`
	// Notes lists the notes that the text report prints about the edit. It is present only outside the platform's values repo.
	Notes []string `json:"notes,omitempty"`
	// Overridden lists the locations of the lower-precedence values that the edit overrides. It is present only outside the
	// platform's values repo.
	Overridden []linesearch.Source `json:"overridden,omitempty"`
	// Reverted lists the files that `undo` reverts. Only the first app in the output of `undo` has this list.
	Reverted []RevertedFile `json:"reverted,omitempty"`

	// Changes is true if the edit is accepted and changes a file. Sets is false if it only removes keys.
	Changes bool `json:"-"`
	Sets    bool `json:"-"`

	// After is the app after the edit. Without a chart, it can lack the user's values, and so can before.
	After App `json:"-"`
	// Previewed holds the objects of the app in the preview, or nil.
	Previewed []manifest.Text `json:"-"`
	// Chosen is the content of overrides.yaml after the edit.
	Chosen overridestate.Choices `json:"-"`
	Hidden Hider                 `json:"-"`

	before App
	files  appFiles
	// listed holds the files whose changed lines the report has, by their paths.
	listed map[string]file
	// owned holds the names that the preview gives the app and those that it owns. It is nil in a values repo.
	owned []string
	// lowerFile is the File of argoapps.Overrides.
	lowerFile string
	// writtenKeys holds the keys that the edit writes to the user's values.
	writtenKeys []values.Path
	// removedKeys holds the keys that it takes out of the app's values.
	removedKeys []values.Path
	// readBySet holds those written keys that have an effect even if the chart does not read them.
	readBySet []values.Path
	clauses   []valuesedit.Clause
	// isValid is true if the edit has passed the checks of its values. Only then are its objects judged.
	isValid bool
	// checkFindingCount counts the findings of the checks, which come first in Change. The later findings only describe the edit.
	checkFindingCount int
	// isForUpgrade is true if the edit was checked against the chart that the app waits for.
	isForUpgrade bool
	// isRevert is true for an app of a Revert. Such an app is not loaded, and has no Argo if the work tree lacks it.
	isRevert bool
}

// EditedFile is a file with the lines that an edit adds and removes.
type EditedFile struct {
	// File is the path of the file.
	File string `json:"file"`
	// Lines lists the added and removed lines.
	Lines []origin.Line `json:"lines"`
}

// placedEdit is an edit that has been written to the texts of an app's layers, and is not checked yet.
type placedEdit struct {
	after   App
	applied *valuesedit.Edit
	files   appFiles
	notes   []string
	// overrides is empty in a values repo.
	overrides argoapps.Overrides
	// readBySet is argoapps.Edit.ReadBySet.
	readBySet []values.Path
	// secrets and shown are those of a FileEdit.
	secrets secret.Texts
	shown   []string
	// unplaced is nil unless no layer can take the edit. The app after it then has the new values in a layer without a file.
	unplaced *unplacedEdit
}

// placer chooses the layers that take an edit, and edits their texts in memory.
type placer func(context.Context, App, valuesedit.Request) (placedEdit, error)

// placeInLast is the placer of an app whose last layer takes every edit.
func placeInLast(ctx context.Context, before App, request valuesedit.Request) (placedEdit, error) {
	after, applied, err := apply(ctx, before, request)
	if err != nil {
		return placedEdit{}, err
	}
	return placedEdit{after: after, applied: applied, files: filesOf(before, after)}, nil
}

// edit places an edit in the layers of an app, and checks the app that those layers give.
func edit(ctx context.Context, before App, request EditRequest, place placer) (*EditResult, error) {
	if err := checkSingleDocument(before.last(), request); err != nil {
		return nil, err
	}
	hidden := hiderBeforeEdit(ctx, before, request.Request)
	knownTexts := generatedTexts(before)
	before = before.unparsed()
	placed, err := place(ctx, before, request.Request)
	if err != nil {
		return nil, err
	}
	after, applied, unplaced := placed.after, placed.applied, placed.unplaced
	editedKeys := slices.Concat(applied.Paths, applied.Shown, request.Paths())
	hidden, leaks := hiderAfterEdit(ctx, hidden, after.forTrials(), editedKeys, knownTexts)
	hidden = hidden.with(placed.secrets)
	hidden.shown = placed.shown
	if err := checkReason(request.Reason, before.Detector, hidden.texts); err != nil {
		return nil, err
	}
	edited := &EditResult{
		Choices: describeChoices(before, after, applied.Choices), Sets: request.Sets() || len(applied.Set) > 0, Notes: placed.notes,
		NoPlace: unplaced.describe(after, hidden), before: before, After: after, files: placed.files, Hidden: hidden,
		writtenKeys: applied.Set, removedKeys: applied.Removed, readBySet: placed.readBySet, clauses: applied.Clauses, Chosen: applied.Choices,
	}
	overrides := placed.overrides // A later use of placed would keep the parsed file in memory while check parses it again.
	if err := edited.check(ctx, request.Request, applied); err != nil {
		return nil, err
	}
	edited.refuseLeaks(leaks)
	if !edited.Change.Refused && edited.changesAnyFile() {
		edited.Changes = true
		edited.Overridden = overrides.Sources
		edited.lowerFile = overrides.File
	}
	return edited, nil
}

// WhyAssumed says what git does not show of the edited app, or returns "" if its Application is known.
func (e *EditResult) WhyAssumed() string {
	switch a := e.before.Argo; {
	case a == nil || !a.IsAssumed():
		return ""
	case a.Pair.Root().Variant != "":
		return "git does not show which apps of the ApplicationSet " + a.Pair.Root().StandsFor.Name() + " this affects"
	case a.Pair.Root().StandsFor != nil:
		return "this affects all apps of the ApplicationSet " + a.Pair.Root().StandsFor.Name() + " that cannot be listed from git"
	default:
		return "no known Application deploys " + phrase.Quote(a.Pair.Root().Name())
	}
}

// changesAnyFile reports whether a file of the app differs after the edit.
func (e *EditResult) changesAnyFile() bool { return slices.ContainsFunc(e.files.all(), file.differs) }

// checkSingleDocument returns an error if, with Helm 4, the request writes to a file that has several YAML documents.
func checkSingleDocument(layer Layer, request EditRequest) error {
	hasMoreDocuments := layer.Document != nil && layer.MoreDocuments
	if hasMoreDocuments && request.Writes() && request.Helm.Is4() {
		return fmt.Errorf("%s has more than one YAML document; merge them, or edit the file by hand", layer.File)
	}
	return nil
}

// checkReason returns an error if the user's part of the commit message holds a secret.
func checkReason(reason string, detector *secret.Detector, knownSecrets secret.Texts) error {
	if move.HasSecret(detector, reason) || mask.HideInSentence(knownSecrets, reason) != reason {
		return errors.New("-m seems to contain a secret, which would stay in git; leave that out of the message")
	}
	return nil
}

// apply applies a request to the app's last layer in memory. It returns the edited app, and the record of what the request did. It does
// not validate the new values.
func apply(ctx context.Context, before App, request valuesedit.Request) (App, *valuesedit.Edit, error) {
	layer := before.last()
	request.Chart = before.Chart
	request.File = layer.File
	request, err := withChoices(before, request)
	if err != nil {
		return App{}, nil, err
	}
	applied, err := limit.Cancellable(ctx, func() (*valuesedit.Edit, error) { return request.Apply(ctx, before.split(), layer.Text) })
	if err != nil {
		return App{}, nil, err
	}
	after := before.withLayer(len(before.Layers)-1, applied.Text, applied.App.Custom)
	applied.App.Custom = nil // Only the returned App holds the parsed file, so that withoutPositions can free it.
	after, err = withRemovals(after, request, applied)
	return after, applied, err
}

// check validates an applied edit, and fills e.Report with the resulting values, the changed lines and the findings.
func (e *EditResult) check(ctx context.Context, request valuesedit.Request, applied *valuesedit.Edit) error {
	keys := applied.Set
	if len(keys) == 0 { // The values are set already, so the report tells where they come from.
		keys = request.Paths()
	}
	shown := applied.Shown
	if len(shown) == 0 {
		shown = keys
	}
	var notes []finding.Finding
	if len(keys) > 0 {
		after := e.After.forTrials()
		notes = after.Locate(after.Checks.Notes(after.Source, after.Chart, after.ID, after.Custom(), keys))
	}
	notes = append(notes, leftInConsole(e.After, slices.Concat(request.Unset, applied.Unset))...)
	shownKeys := slices.Concat(shown, request.Unset, applied.Unset)
	report, err := limit.Cancellable(ctx, func() (*origin.Report, error) { return e.reportValues(ctx, shownKeys) })
	if err != nil {
		return err
	}
	e.Report = report
	e.listLines()
	switch {
	case e.NoPlace != nil: // No file has the new values.
		e.Change.Refused = true
		e.Values = []origin.Leaf{}
		e.Removed = nil
	case e.After.Chart != nil:
		e.validate(ctx, applied)
	case e.After.hasOnlyFiles(): // It has no values to check.
		e.isValid = true
	}
	if !e.Change.Refused {
		e.Change.Findings = slices.Concat(e.Change.Findings, applied.Findings, notes)
	}
	e.Hidden.findings(e.Change.Findings)
	return nil
}

// listLines gives the report the changed lines of each file.
func (e *EditResult) listLines() {
	e.Change = &origin.Change{File: e.files.editable().path, Lines: changedLines(e.files.editable(), e.Hidden)}
	e.listed = map[string]file{e.Change.File: e.files.editable()}
	for _, f := range e.files.furtherLayers() {
		e.listed[f.path] = f
		e.OtherFiles = append(e.OtherFiles, EditedFile{File: f.path, Lines: changedLines(f, e.Hidden)})
	}
}

// reportValues returns a report of the values at the edited keys. The report lists a key as unknown only if the chart
// neither defines nor reads it. Finding out what the chart reads takes a render, which is not needed if the chart defines
// all the keys.
func (e *EditResult) reportValues(ctx context.Context, keys []values.Path) (*origin.Report, error) {
	undefined := UndefinedKeys(prunedTo(e.After.forTrials(), keys))
	report, err := traceAt(e.After, e.Hidden, keys, undefined)
	if err != nil {
		return nil, err
	}
	e.After = e.After.withoutPositions() // Free memory first, because a render copies the values twice.
	unread := KeysOf(e.withoutEmptied(ctx, UnreadKeys(ctx, e.After.forTrials(), undefined), keys))
	isRead := func(key origin.Key) bool {
		hasSamePath := func(other origin.Key) bool { return slices.Equal(key.At, other.At) }
		isReadBySet := slices.ContainsFunc(e.readBySet, func(read values.Path) bool { return read.HasPrefix(key.At) })
		return isReadBySet || !slices.ContainsFunc(unread, hasSamePath)
	}
	report.Unknown = slices.DeleteFunc(report.Unknown, isRead)
	return report, nil
}

// withoutEmptied leaves out the unread keys that the chart read before the edit. An empty value, such as a cleared digest, renders
// as if the key were absent.
func (e *EditResult) withoutEmptied(ctx context.Context, unread []finding.Finding, keys []values.Path) []finding.Finding {
	if len(unread) == 0 || e.before.Custom() == nil {
		return unread
	}
	before := e.before.forTrials()
	undefined := UndefinedKeys(prunedTo(before, keys))
	unreadBefore := UnreadKeys(ctx, before, undefined)
	return group.Where(unread, func(key finding.Finding) bool {
		isSame := func(other finding.Finding) bool { return other.Path == key.Path }
		wasRead := slices.ContainsFunc(undefined, isSame) && !slices.ContainsFunc(unreadBefore, isSame)
		return !wasRead
	})
}
