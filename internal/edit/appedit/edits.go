package appedit

import (
	"context"
	"fmt"
	"maps"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/result"
	"github.com/kubectl-apl/kubectl-apl/internal/search/valuesedit"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// Edits describes an edit of one or more apps.
//
// The edit is checked and previewed, but not written.
type Edits struct {
	// APIVersion is always `kubectl-apl/v1`.
	APIVersion string `json:"apiVersion"`
	// Kind is always `Edits`.
	Kind string `json:"kind"`
	// Apps has one entry for each edited app.
	Apps []*EditResult `json:"apps"`
	// LeftAlone lists the apps that were skipped because their chart does not use one of the edited keys.
	LeftAlone []UnreadKey `json:"leftAlone,omitempty"`
	// Effect shows how the objects of all edited apps change. With `--push`, it includes the changes of the unpushed commits on your
	// branch. It is omitted if the edit is rejected, or if nothing changes.
	Effect *result.Report `json:"effect,omitempty"`
	// Objects is present if you asked for a change to objects rather than to keys, as with `set` and `edit KIND/NAME`. It is also
	// present for an `undo` that reverts files.
	Objects *ObjectChange `json:"objects,omitempty"`
	// Pushed is the name of the remote branch that the commit was pushed to, with `--push`.
	Pushed string `json:"pushed,omitempty"`

	// NeedsNewObjects is true if the edit is refused, and only for changes of immutable fields.
	NeedsNewObjects bool `json:"-"`
	// FinishesEarlier is true if an earlier run of the command has committed the edit, and has failed after that.
	FinishesEarlier bool `json:"-"`
	// SharedFiles holds the reverted files that change an app which a Revert has to keep. Such an edit is refused.
	SharedFiles []string `json:"-"`
	// Override writes the edit, once it has a RootApp.
	Override OverrideRequest `json:"-"`

	source Source
	// texts holds the new content of all edited files.
	texts map[string][]byte
	// allowsImmutable is EditRequest.AllowImmutable.
	allowsImmutable bool
	// hasEarlierCommits is true if the Effect includes earlier commits, which the push publishes too.
	hasEarlierCommits bool
	// upstream is the branch that the Effect then starts at.
	upstream string
}

// UnreadKey is an edited key that an app's chart does not use.
type UnreadKey struct {
	// App is the name of the app.
	App string `json:"app"`
	// Path is the key.
	Path string `json:"path"`
	// Next is advice on what to do next, such as another key to try.
	Next finding.Advice `json:"next,omitempty"`
}

// EditApps makes the same edit in each named app, and previews the effect of all edits together. If several apps are named,
// it skips each app whose chart does not read one of the keys. If any remaining app refuses the edit, the edit is refused
// for all. If an earlier run of the same command committed the edit but did not finish (see Unfinished), EditApps returns
// the result of FinishEdit.
func EditApps(ctx context.Context, repo Repo, names []string, request EditRequest) (*Edits, error) {
	if unfinished := Unfinished(ctx, repo.Head, request.Command); unfinished != nil && !needsSecondEdit(repo.Head, request) {
		return FinishEdit(ctx, repo, unfinished, request)
	}
	var each []AppEdit
	for _, name := range names {
		each = append(each, AppEdit{App: name, Request: request.Request})
	}
	return EditEach(ctx, repo, each, request)
}

// FinishEdit checks an edit of some apps that is committed already, so that Override can push it and wait for it.
func FinishEdit(ctx context.Context, repo Repo, apps []string, request EditRequest) (*Edits, error) {
	if err := repo.checkRebasedByHand(ctx, request); err != nil {
		return nil, err
	}
	request.Request = valuesedit.Request{Helm: request.Helm}
	var each []AppEdit
	for _, name := range apps {
		one := AppEdit{App: name, Request: request.Request}
		if a, isFound := repo.appWithoutChart(ctx, name); isFound {
			one.Loaded = &a
		}
		each = append(each, one)
	}
	edits, err := EditEach(ctx, repo, each, request)
	if err != nil {
		return nil, err
	}
	edits.FinishesEarlier = true
	return edits, nil
}

// AppEdit is the edit of one app, for EditEach.
type AppEdit struct {
	// App is any of the app's names.
	App string
	// Loaded is the app, if the caller has loaded it already.
	Loaded  *App
	Request valuesedit.Request
	// Files takes the place of Request for an app without a chart, and for a template. Apps without a chart must come first.
	Files FileEdit
}

// EditEach is like EditApps, but each app has its own edit. The request says how all are previewed and written. An app
// that is named twice gets its first edit. Without apps, the result is empty, and counts as refused.
func EditEach(ctx context.Context, repo Repo, named []AppEdit, request EditRequest) (*Edits, error) {
	var each []plannedEdit
	for _, one := range named {
		if one.Loaded != nil {
			each = append(each, plannedEdit{app: *one.Loaded, request: one.Request, files: one.Files})
			continue
		}
		a, err := repo.appToEdit(ctx, one.App)
		if err != nil {
			return nil, err
		}
		isRepeated := slices.ContainsFunc(each, func(other plannedEdit) bool { return other.app.Name == a.Name })
		if !isRepeated {
			each = append(each, plannedEdit{app: a, request: one.Request})
		}
	}
	return repo.editAll(ctx, each, request)
}

// plannedEdit is an app that has been read, with its edit.
type plannedEdit struct {
	app     App
	request valuesedit.Request
	files   FileEdit
}

// batch holds the apps of one command, and the texts that the earlier ones have edited. Outside a values repo, several apps can
// edit one file.
type batch struct {
	apps  []string
	texts map[string][]byte
}

func newEdits(request EditRequest) *Edits {
	override := OverrideRequest{Write: request.Write, Command: request.Command, whyNotMeant: request.WhyNotMeant}
	return &Edits{APIVersion: finding.APIVersion, Kind: "Edits", Apps: []*EditResult{}, Override: override, allowsImmutable: request.AllowImmutable}
}

// editAll checks the edit of each app, and previews all edits together. Every command that edits values calls it. It zeroes
// the elements of the plans slice, so that their parsed files can be freed.
func (r Repo) editAll(ctx context.Context, plans []plannedEdit, request EditRequest) (*Edits, error) {
	edits := newEdits(request)
	edits.source = r.Source
	hasSeveralApps := len(plans) > 1
	all := batch{texts: map[string][]byte{}}
	for i := range plans {
		all.apps = append(all.apps, plans[i].app.Name)
	}
	for i := range plans {
		planned := plans[i]
		plans[i] = plannedEdit{} // The edit frees the parsed file, unless something else holds it.
		name := planned.app.Name
		ownRequest := request
		ownRequest.Request = planned.request
		edited, err := r.editOne(ctx, planned.app, planned.files, ownRequest, all)
		switch {
		case err != nil && hasSeveralApps:
			return nil, fmt.Errorf("%s: %w", name, err)
		case err != nil:
			return nil, err
		case len(edited.Unknown) > 0 && hasSeveralApps:
			edits.LeftAlone = append(edits.LeftAlone, UnreadKey{App: edited.App, Path: edited.Unknown[0].Path, Next: finding.Prose(edited.Unknown[0].Reason)})
		default:
			edits.Apps = append(edits.Apps, edited)
			maps.Copy(all.texts, edited.acceptedTexts())
		}
	}
	edits.texts = all.texts
	if revert := request.Revert; revert != nil && (len(plans) > 0 || !revert.needsEdits) {
		reverted, err := r.revertedApps(ctx, request)
		if err != nil {
			return nil, err
		}
		edits.Apps = slices.Concat(reverted, edits.Apps)
	}
	joinFiles(edits.Apps)
	if len(edits.Apps) == 0 {
		return edits, nil
	}
	edits.Override.edits = edits.Apps
	if err := edits.Override.checkEarlierCommits(ctx, r.Deps); err != nil {
		return nil, err
	}
	if err := edits.preview(ctx, r, request); err != nil {
		return nil, err
	}
	for _, edited := range edits.loaded() {
		r.warnIfWaiting(edited, request)
	}
	edits.Override.Message = phrase.Join("\n\n", edits.message(request), request.Mark)
	return edits, nil
}

// editOne makes and checks the edit of one app. If the app waits for an upgrade to a new chart version, an edit with a
// rename is checked against the new chart.
func (r Repo) editOne(ctx context.Context, a App, files FileEdit, request EditRequest, all batch) (_ *EditResult, err error) {
	awaited := r.awaitedVersion(a)
	isForUpgrade := awaited != "" && len(request.Rename) > 0
	if isForUpgrade {
		a, err = r.withChartAt(ctx, a, awaited)
		if err != nil {
			return nil, err
		}
	}
	request.Set = keepDigits(a, request.Set)
	edited, err := r.edit(ctx, r, a, request, files, all)
	if err != nil {
		return nil, err
	}
	edited.isForUpgrade = isForUpgrade
	edited.noteBranch(ctx)
	return edited, nil
}

// Names returns the apps of the edit, apart from the ones that are left alone.
func (e *Edits) Names() (names []string) {
	for _, edited := range e.Apps {
		names = append(names, edited.App)
	}
	return names
}

// Single returns the result of the app if exactly one app was named, and nil otherwise. It copies Effect and Pushed into
// that result.
func (e *Edits) Single() *EditResult {
	if len(e.Apps) != 1 || e.LeftAlone != nil {
		return nil
	}
	e.Apps[0].Effect = e.Effect
	e.Apps[0].Pushed = e.Pushed
	return e.Apps[0]
}

// Refused reports whether an app refuses the edit, or all are left alone.
func (e *Edits) Refused() bool {
	return len(e.Apps) == 0 || slices.ContainsFunc(e.Apps, func(a *EditResult) bool { return a.Change.Refused })
}

// MissesFields reports whether a wanted object does not get its fields.
func (e *Edits) MissesFields() bool { return e.Objects != nil && len(e.Objects.Missed) > 0 }

// Changed returns the names of the apps whose files change.
func (e *Edits) Changed() (names []string) {
	for _, a := range e.Apps {
		if a.Changes && !slices.Contains(names, a.App) { // A kustomization and its only chart have one name.
			names = append(names, a.App)
		}
	}
	return names
}

// ChangesValues reports whether the edit changes a value file that Argo CD reads, for any app.
func (e *Edits) ChangesValues() bool {
	return slices.ContainsFunc(e.Apps, func(a *EditResult) bool { return a.files.changeValues() })
}

// message returns the commit message, which has the clauses of all apps. It is "" if no file changes.
func (e *Edits) message(request EditRequest) string {
	if e.Changed() == nil {
		return ""
	}
	var clauses valuesedit.Clauses
	for _, a := range e.Apps {
		for _, c := range a.clauses {
			clauses.Add(c.Verb, c.Keys...)
		}
	}
	return overrideMessage(e.Changed(), clauses, request.From, e.newTag(), request.Reason)
}

// preview computes how the edit changes the rendered objects, and stores that in e.Effect. It refuses the edit if that
// change is not acceptable.
func (e *Edits) preview(ctx context.Context, repo Repo, request EditRequest) error {
	base, err := e.previewBase(ctx, repo, request.Write)
	if err != nil {
		return err
	}
	e.upstream = base
	e.hasEarlierCommits = base != ""
	e.Override.repeatsPush = e.hasEarlierCommits && isUnpushedEdit(ctx, repo.Head, request.Command)
	hasEffect := e.ChangesValues() || e.hasEarlierCommits
	if e.Refused() || !hasEffect {
		return nil
	}
	e.Effect, err = e.effectOf(ctx, repo, request, base)
	if err != nil {
		return err
	}
	if err := e.refuseOthers(ctx, repo, request, e.hasEarlierCommits); err != nil {
		return err
	}
	if e.Refused() {
		e.Effect = nil
		return ctx.Err()
	}
	allowsImmutable := request.AllowImmutable
	if request.IsUndo && !allowsImmutable {
		allowsImmutable, err = e.allowRepairs(ctx, repo, request)
		if err != nil {
			return err
		}
	}
	// OnlyImmutable means that changes of immutable fields are the only problem.
	onlyImmutable := e.Effect.OnlyImmutable()
	e.judge(ctx, e.hasEarlierCommits, allowsImmutable)
	if e.Refused() {
		e.NeedsNewObjects = onlyImmutable && !request.AllowImmutable
		return ctx.Err()
	}
	if forUpgrade := e.firstForUpgrade(); forUpgrade != nil && e.Effect.LosesData() {
		return fmt.Errorf("%s runs %s, where the rename would delete data; add the new key with --set and --yes, and --unset the old one after the upgrade",
			forUpgrade.App, forUpgrade.before.Source.TargetRevision)
	}
	return ctx.Err()
}

// loaded returns the edits of keys and lines, without the apps of a Revert.
func (e *Edits) loaded() []*EditResult {
	return slices.DeleteFunc(slices.Clone(e.Apps), func(edited *EditResult) bool { return edited.isRevert })
}

// firstForUpgrade returns the first edit that was checked against the chart version of a pending upgrade, or nil.
func (e *Edits) firstForUpgrade() *EditResult {
	for _, edited := range e.Apps {
		if edited.isForUpgrade {
			return edited
		}
	}
	return nil
}
