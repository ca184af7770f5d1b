package appedit

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/check/overridestate"
	"github.com/kubectl-apl/kubectl-apl/internal/cluster/live"
	"github.com/kubectl-apl/kubectl-apl/internal/git/filelog"
	"github.com/kubectl-apl/kubectl-apl/internal/git/gitrepo"
	"github.com/kubectl-apl/kubectl-apl/internal/mask"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/itempath"
	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/internal/model/secret"
	"github.com/kubectl-apl/kubectl-apl/internal/move"
	"github.com/kubectl-apl/kubectl-apl/internal/render/valuesinput"
	"github.com/kubectl-apl/kubectl-apl/internal/search/valuesedit"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/inventory"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/origin"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/secretvalues"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/settings"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/valuefile"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
	"github.com/kubectl-apl/kubectl-apl/pkg/treediff"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// This file has what only an app of the platform has: a first layer that the platform computes, and an overrides.yaml that
// says which overrides follow that layer, and which keys are removed from it.

// The layers of an app of the platform.
const (
	managedLayer = iota
	customLayer
)

// platformApp holds what following and removals need beside the layers of an app.
type platformApp struct {
	files inventory.Repo
	// history returns the history of the files, or nil.
	history func() *filelog.Log
	// choices is the text of overrides.yaml, or nil.
	choices []byte
}

// newPlatformApp returns an app with its managed and custom file, and without a chart, a cluster or rules.
func newPlatformApp(parsed inventory.App, files inventory.Repo, log func() *filelog.Log) (App, error) {
	managed := Layer{Document: parsed.Managed, File: layout.ManagedFile(parsed.ID)}
	managed.Text, _ = files.Read(managed.File) // The file has been parsed, or is missing.
	custom := Layer{Document: parsed.Custom, File: layout.CustomFile(parsed.ID)}
	var err error
	custom.Text, err = files.Read(custom.File)
	switch {
	case errors.Is(err, fs.ErrNotExist):
		custom.Text = valuefile.Custom(nil)
	case err != nil:
		return App{}, fmt.Errorf("%s: %w", custom.File, err)
	}
	choices, _ := files.Read(settings.OverridesFile(parsed.ID)) // The file is optional, and state.Load reports other errors.
	return App{
		Name: parsed.ID.String(), ID: parsed.ID, Application: parsed.Application, Layers: []Layer{managed, custom}, Managed: 1, EditFile: custom.File,
		platform: &platformApp{files: files, history: log, choices: choices},
	}, nil
}

// loadState returns an app of the platform with its choices and its history. After an error, it has no choices.
func loadState(a App) (overridestate.App, error) {
	return overridestate.Load(a.platform.files, a.split(), a.platform.history())
}

// withChoices adds the app's managed file and the choices of its overrides.yaml to the request. The choices say which keys
// follow the platform or are removed. The git history is slow to read, so it is added only if the edit can need it.
func withChoices(a App, request valuesedit.Request) (valuesedit.Request, error) {
	if a.platform == nil {
		return request, nil
	}
	var log *filelog.Log
	mayFollow := len(request.Rename)+len(request.Follow)+len(request.Items)+len(request.Mirrors) > 0
	if mayFollow || len(a.platform.choices) > 0 {
		log = a.platform.history()
	}
	loaded, err := overridestate.Load(a.platform.files, a.split(), log)
	if err != nil {
		return request, finding.Errorf("%w; %s", err, overridestate.Unreadable(a.ID, err).Next)
	}
	request.Choices = loaded.Choices
	request.Past = loaded.Past
	request.Managed = a.Layers[managedLayer].Text
	return request, nil
}

// withRemovals returns the app with the managed file and the overrides.yaml that an edit leaves.
func withRemovals(a App, request valuesedit.Request, applied *valuesedit.Edit) (App, error) {
	if a.platform == nil {
		return a, nil
	}
	choices, err := applied.Choices.Update(request.Choices, a.platform.choices)
	if err != nil {
		return App{}, err
	}
	a.platform = &platformApp{files: a.platform.files, history: a.platform.history, choices: choices}
	return a.withLayer(managedLayer, applied.Managed, applied.App.Managed), nil
}

// keyInConflict is a followed key whose edits do not fit its managed value.
type keyInConflict struct {
	overridestate.Merged
	key values.Path
}

// followAt returns an app's user-supplied values with the platform's latest changes merged in. Only a followed key gets them,
// which is an override that tracks the platform's value. The key must be at, above or below the given path.
func followAt(ctx context.Context, a App, path treediff.Path) (supplied map[string]any, conflicts []keyInConflict, err error) {
	supplied = a.Supplied()
	if a.platform == nil {
		return supplied, nil, nil
	}
	loaded, _ := loadState(a) // The edit reports a file that cannot be read.
	pathKey := itempath.Key(path)
	leadsIntoList := len(pathKey) < len(path)
	for _, key := range loaded.Choices.For(loaded.Custom.Values).Followed() {
		isAtOrBelow := key.HasPrefix(pathKey) && !leadsIntoList
		if !isAtOrBelow && !pathKey.HasPrefix(key) {
			continue
		}
		merged, err := loaded.Merge(ctx, key, values.At(loaded.Managed.Values, key))
		switch {
		case err != nil:
			return nil, nil, fmt.Errorf("the override of %s cannot follow the platform: %w; run git fetch --unshallow", key, err)
		case len(merged.Conflicts) == 0:
			supplied = values.With(supplied, key, merged.Value)
		case isAtOrBelow: // A key with a conflict keeps its value.
			conflicts = append(conflicts, keyInConflict{key: key, Merged: merged.Shown(values.At(supplied, key))})
		}
	}
	return supplied, conflicts, nil
}

// choicesFile returns overrides.yaml before and after an edit, and reports whether the app can have one.
func choicesFile(before, after App) (file, bool) {
	if before.platform == nil {
		return file{}, false
	}
	return file{path: settings.OverridesFile(before.ID), before: before.platform.choices, after: after.platform.choices, hasChoices: true}, true
}

// ChoicesChange describes an app's `overrides.yaml` after an edit.
type ChoicesChange struct {
	// File is the path of `overrides.yaml`.
	File string `json:"file"`
	// Followed lists all keys that follow the platform after the edit.
	Followed []string `json:"followed"`
	// Removed lists all keys that are removed from the managed values after the edit.
	Removed []string `json:"removed,omitempty"`
	// NewVersion is present if the edit raises the format version of `overrides.yaml`. An older controller or plugin cannot read the
	// new version.
	NewVersion int `json:"newVersion,omitempty"`
}

// describeChoices returns nil unless an edit changes overrides.yaml.
func describeChoices(before, after App, choices overridestate.Choices) *ChoicesChange {
	edited, _ := choicesFile(before, after)
	if !edited.differs() {
		return nil
	}
	change := &ChoicesChange{File: edited.path, Followed: keyNames(after.Detector, choices.Followed()), Removed: keyNames(after.Detector, choices.Removed())}
	old, _ := overridestate.Parse(before.ID, edited.before) // The edit has parsed it already.
	if choices.Version() > old.Version() {
		change.NewVersion = choices.Version()
	}
	return change
}

// removedLeaves returns a leaf for each value that overrides.yaml removes from the managed file. These values are in no
// render, so no render can show whether they are secret. Each value that looks generated is therefore masked.
func removedLeaves(a App, hidden secret.Texts) (leaves []origin.Leaf) {
	if a.platform == nil {
		return nil
	}
	managed := a.Layers[managedLayer].Document
	if managed == nil || len(valuefile.Omitted(managed.Text())) == 0 {
		return nil
	}
	// These are the managed values as the platform computed them, with the removed keys.
	computed := valuefile.Computed(managed)
	masker := mask.New(a.Detector, computed)
	masker.AddTexts(slices.Concat(hidden, secretvalues.Texts(secretvalues.Suspects(computed))))
	lines := valuefile.OmittedLines(managed.Text())
	removedBy := origin.Origin{Layer: origin.Custom, File: settings.OverridesFile(a.ID)}
	for i, leaf := range valuefile.Omitted(managed.Text()) {
		shown := masker.Path(leaf.Path)
		computedAt := origin.Origin{Layer: origin.Managed, File: managed.Name, Line: lines[i]}
		overridden := origin.Overridden{Origin: computedAt, Value: masker.Tree(shown, leaf.Value)}
		leaves = append(leaves, origin.Leaf{At: leaf.Path, Shown: shown, Path: shown.String(), Origin: removedBy, Overrides: []origin.Overridden{overridden}})
	}
	return leaves
}

// newlyReverted returns a finding for each override and removal that an edit adds, and that apl-operator would revert.
func newlyReverted(before, after App) []finding.Finding {
	old, now := before.split(), after.split()
	if after.platform == nil || now.Custom == nil { // The parser reports a file that it cannot read.
		return nil
	}
	edited := overridestate.App{ID: after.ID, Managed: now.Managed, Custom: now.Custom}
	return edited.NewlyReverted(overridestate.App{Managed: old.Managed, Custom: old.Custom}, after.Config, after.Detector)
}

// withOverridesAt returns an app with its own managed values, and with the overrides and removals of a commit.
func withOverridesAt(ctx context.Context, a App, repo *gitrepo.Repo, commit string) (App, error) {
	parser := valuesinput.For(a.Config.Helm)
	read := func(file string) ([]byte, error) {
		text, _, err := repo.FileAt(ctx, commit, file)
		return text, err
	}
	text, err := read(a.EditFile)
	if err != nil {
		return App{}, err
	}
	overrides, err := parser.Parse(a.EditFile, text)
	if err != nil {
		return App{}, err
	}
	a = a.withLayer(customLayer, text, overrides)
	if a.platform == nil {
		return a, nil
	}
	choices, err := overridestate.Read(a.ID, read)
	if err != nil {
		return App{}, err
	}
	body, err := choices.ManagedBody(a.Layers[managedLayer].Text)
	if err != nil {
		return App{}, err
	}
	managed, err := parser.Parse(a.Layers[managedLayer].File, body)
	return a.withLayer(managedLayer, body, managed), err
}

// awaitedVersion returns the platform version that the app's chart is still to be upgraded to, or "" if no upgrade is pending.
func (r Repo) awaitedVersion(a App) string {
	wanted := r.wantedPlatformVersion()
	isChartFromGit := a.Chart != nil && a.Source.Path != ""
	if wanted == "" || !isChartFromGit || a.platform == nil {
		return ""
	}
	isUpgraded := argocd.SameRevision(wanted, a.Source.TargetRevision)
	if isUpgraded || r.hasOwnChartVersion(a) {
		return ""
	}
	return wanted
}

// wantedPlatformVersion returns the platform version that the settings file asks for, or "".
func (r Repo) wantedPlatformVersion() string {
	text, _ := r.Tree.Read(layout.SettingsFile) // The file is optional.
	settings, _ := values.DecodeObject(layout.SettingsFile, text)
	return kubefields.NestedString(settings, "spec", "version")
}

// hasOwnChartVersion reports whether the app's chart is versioned apart from the platform. That is so if the chart's
// revision differs from the platform version in the header of the app's managed file.
func (r Repo) hasOwnChartVersion(a App) bool {
	text, _ := r.Tree.Read(layout.ManagedFile(a.ID)) // A missing file has no header.
	_, header, _ := valuefile.ReadManaged(text)
	return header.Version != "" && !argocd.SameRevision(header.Version, a.Source.TargetRevision)
}

// withChartAt returns the app with its chart at the version that it waits for.
func (r Repo) withChartAt(ctx context.Context, a App, version string) (App, error) {
	source := live.ChartSource(a.Source)
	source.Revision = version
	loaded, err := r.Charts.Chart(ctx, source)
	if err != nil {
		return App{}, finding.Errorf("%s has a pending upgrade to the chart at %s: %w: %s", a.Name, version, err, move.NextForChart(err))
	}
	r.Deps.Warn("%s has a pending upgrade to %s, so the edit is checked against that chart; the effect shown is for %s, which runs until reconcile or apl-controller upgrades the app",
		a.Name, version, a.Source.TargetRevision)
	a.Chart = loaded
	return a, nil
}

// warnIfWaiting prints advice if an --unset was refused while the app waits for an upgrade of its chart, because the new
// chart may accept the edit.
func (r Repo) warnIfWaiting(edit *EditResult, request EditRequest) {
	isRefusedUnset := edit.Change.Refused && len(request.Unset) > 0
	if !isRefusedUnset || edit.isForUpgrade { // An edit for the upgrade was checked against the new chart already.
		return
	}
	if awaited := r.awaitedVersion(edit.before); awaited != "" {
		r.Deps.Warn("%s has a pending upgrade to %s, but was checked at %s; --rename OLD=NEW checks the new chart", edit.App, awaited, edit.before.Source.TargetRevision)
	}
}
