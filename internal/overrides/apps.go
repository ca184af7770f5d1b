package overrides

import (
	"context"
	"fmt"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/overrides/customedit"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/result"
	"github.com/kubectl-apl/kubectl-apl/internal/text/phrase"
)

// Edits is one edit of one or more apps, which is checked and previewed, but not written.
type Edits struct {
	APIVersion string `json:"apiVersion"`
	Kind       string `json:"kind"`
	// Apps lacks those that are left alone.
	Apps      []*EditResult `json:"apps"`
	LeftAlone []UnreadKey   `json:"leftAlone,omitempty"`
	// Effect is nil if the edit is refused, or if it changes nothing and no earlier commit is pushed with it.
	Effect *result.Report `json:"effect,omitempty"`
	// Objects is nil unless the edit was found from wanted objects.
	Objects *ObjectChange `json:"objects,omitempty"`
	// Pushed is the branch that has the commit, with --push.
	Pushed string `json:"pushed,omitempty"`

	// NeedsNewObjects is true if the edit is refused, and only for changes of immutable fields.
	NeedsNewObjects bool `json:"-"`
	// Override writes the edit, once it has a RootApp.
	Override OverrideRequest `json:"-"`
}

// UnreadKey is an edited key that an app's chart does not read.
type UnreadKey struct {
	App  string `json:"app"`
	Path string `json:"path"`
	// Next may suggest another key.
	Next string `json:"next,omitempty"`
}

// EditApps makes the same edit in each app, and previews the effect of all together. Of several apps, it leaves alone each
// whose chart does not read one of the keys. If one of the others refuses the edit, it is refused for all.
func EditApps(ctx context.Context, apps []*AppValues, request EditRequest) (*Edits, error) {
	var each []appEdit
	for _, s := range apps {
		each = append(each, appEdit{of: s, request: request})
	}
	return editEach(ctx, each, request)
}

// AppEdit is the edit of one app, for EditEach.
type AppEdit struct {
	Of      *AppValues
	Request customedit.Request
}

// EditEach is like EditApps, but each app has its own edit in place of that of the request.
func EditEach(ctx context.Context, apps []AppEdit, request EditRequest) (*Edits, error) {
	var each []appEdit
	for _, a := range apps {
		own := request
		own.Request = a.Request
		each = append(each, appEdit{of: a.Of, request: own})
	}
	return editEach(ctx, each, request)
}

// appEdit is the edit of one app.
type appEdit struct {
	of      *AppValues
	request EditRequest
}

func newEdits(request EditRequest) *Edits {
	override := OverrideRequest{Write: request.Write, Command: request.Command}
	return &Edits{APIVersion: "kubectl-apl/v1", Kind: "Edits", Apps: []*EditResult{}, Override: override}
}

// editEach is like EditApps, but each app has its own edit. The request says how all are previewed and written.
func editEach(ctx context.Context, apps []appEdit, request EditRequest) (*Edits, error) {
	e := newEdits(request)
	for _, a := range apps {
		s := a.of
		edited, err := s.edit(ctx, a.request)
		switch {
		case err != nil && len(apps) > 1:
			return nil, fmt.Errorf("%s: %w", s.App.ID, err)
		case err != nil:
			return nil, err
		case len(edited.Unknown) > 0 && len(apps) > 1:
			e.LeftAlone = append(e.LeftAlone, UnreadKey{App: edited.App, Path: edited.Unknown[0].Path, Next: edited.Unknown[0].Reason})
		default:
			e.Apps = append(e.Apps, edited)
			e.Override.Apps = append(e.Override.Apps, edited.files)
		}
	}
	if len(e.Apps) == 0 {
		return e, nil
	}
	e.Override.edits = e.Apps
	if err := e.Override.checkEarlierCommits(ctx, apps[0].of.deps); err != nil {
		return nil, err
	}
	if err := e.preview(ctx, request); err != nil {
		return nil, err
	}
	for _, a := range e.Apps {
		a.warnIfWaiting(request)
	}
	e.Override.Message = phrase.Join("\n\n", e.message(request.Reason), request.Mark)
	return e, nil
}

// Single returns the edit of the only app that was named, with the effect. It returns nil for several apps.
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
		if a.Changes {
			names = append(names, a.App)
		}
	}
	return names
}

// ChangesValues reports whether Argo CD gets other value files for an app.
func (e *Edits) ChangesValues() bool {
	return slices.ContainsFunc(e.Apps, func(a *EditResult) bool { return a.files.changeValues() })
}

// NewSecrets returns those of all apps, each key once.
func (e *Edits) NewSecrets() (keys []string) {
	for _, a := range e.Apps {
		keys = append(keys, a.NewSecrets...)
	}
	slices.Sort(keys)
	return slices.Compact(keys)
}

// message returns the commit message, which has the clauses of all apps. It is "" if no file changes.
func (e *Edits) message(reason string) string {
	if e.Changed() == nil {
		return ""
	}
	var clauses customedit.Clauses
	for _, a := range e.Apps {
		for _, c := range a.clauses {
			clauses.Add(c.Verb, c.Keys...)
		}
	}
	return overrideMessage(e.Changed(), clauses, reason)
}

// preview sets the effect, unless there can be none, and judges the edit by it.
func (e *Edits) preview(ctx context.Context, request EditRequest) error {
	base, err := e.previewBase(ctx, request.Write)
	hasNoEffect := !e.ChangesValues() && base == ""
	if err != nil || e.Refused() || hasNoEffect {
		return err
	}
	e.Effect, err = e.effect(ctx, request, base)
	if err != nil {
		return err
	}
	onlyImmutable := e.Effect.OnlyImmutable()
	e.judge(ctx, base != "", request.AllowImmutable)
	e.NeedsNewObjects = onlyImmutable && e.Refused() && !request.AllowImmutable
	if e.Refused() {
		return ctx.Err()
	}
	if i := slices.IndexFunc(e.Apps, func(a *EditResult) bool { return a.isForUpgrade }); i >= 0 && e.Effect.LosesData() {
		return fmt.Errorf("%s runs %s, where the rename would delete data; add the new key with --set, and --unset the old one after the upgrade",
			e.Apps[i].App, e.Apps[i].of.source.TargetRevision)
	}
	return ctx.Err()
}
