// Package result holds the report of a preview, and decides which of its risks block a change.
package result

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"github.com/kubectl-apl/kubectl-apl/internal/check/syncrisk"
	"github.com/kubectl-apl/kubectl-apl/internal/kube/dryrun"
	"github.com/kubectl-apl/kubectl-apl/internal/model/config"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/source"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// Report describes what merging the work tree would change. Its texts contain no secrets.
type Report struct {
	APIVersion string `json:"apiVersion"`
	Kind       string `json:"kind"`
	Base       string `json:"base"` // the commit
	// Behind is set if the base has commits that the work tree lacks.
	Behind *source.Behind `json:"behind,omitempty"`
	// Helm and KubeVersion are the versions that charts were rendered with and for.
	Helm        string `json:"helm"`
	KubeVersion string `json:"kubeVersion"`
	// ArgoCD is the version of Argo CD that the report holds for.
	ArgoCD string `json:"argoCD,omitempty"`
	// Recorded is the time of the recording that has given facts about the cluster.
	Recorded time.Time `json:"recorded,omitzero"`
	Apps     []App     `json:"apps"`
	// Unchanged counts the apps that were not rendered, because Argo CD gets the same input on both sides.
	Unchanged int `json:"unchanged"`
	// Notes holds what a reader must know to judge the report, and what belongs to no single app.
	Notes []string `json:"notes,omitempty"`

	// lowered holds the severities below error that .apl.yaml gives some rules.
	lowered config.Severities
}

// NewReport returns a report without apps.
func NewReport() *Report {
	return &Report{APIVersion: finding.APIVersion, Kind: "ChangeReport", Apps: []App{}}
}

// Unknown returns the report of a change to one app that could not be previewed.
func Unknown(a App, cause Cause, err error) *Report {
	a.Result = NotCompared
	a.Cause = cause
	a.SetReason(err)
	report := NewReport()
	report.Apps = append(report.Apps, a)
	return report
}

// LosesData reports whether the change has a risk of data loss.
func (r *Report) LosesData() bool { return len(FailOn{string(syncrisk.DataLoss)}.Found(r)) > 0 }

// MayFailSync reports whether an app fails to render or has a refused object, with or without a condition. A changed object
// that is invalid in the base too counts.
func (r *Report) MayFailSync() bool {
	isRefusal := func(f finding.Finding) bool { return f.Rule == dryrun.RuleRefused }
	staysInvalid := slices.ContainsFunc(r.Apps, func(a App) bool { return slices.ContainsFunc(a.Findings, isRefusal) })
	return staysInvalid || len(FailOn{string(Failed), string(syncrisk.Refused)}.Found(r)) > 0
}

// Warnings counts the findings of that severity.
func (r *Report) Warnings() (count int) {
	for _, a := range r.Apps {
		for _, f := range a.Findings {
			if f.Severity == finding.Warning {
				count++
			}
		}
	}
	return count
}

// MayBreak reports whether the change can fail a sync, or break what runs after one.
func (r *Report) MayBreak() bool {
	return r.MayFailSync() || len(breaking().Found(r)) > 0
}

// breaking returns the risks that break what runs after a sync.
func breaking() (kinds FailOn) {
	for _, kind := range syncrisk.RiskKinds() {
		if !kind.IsNotice() && !kind.IsRefusal() && kind != syncrisk.DataLoss {
			kinds = append(kinds, string(kind))
		}
	}
	return kinds
}

// OnlyImmutable reports whether immutable fields change, and nothing else is lost, refused or broken.
func (r *Report) OnlyImmutable() bool {
	others := append(breaking(), string(Failed), string(syncrisk.DataLoss))
	return len(FailOn{string(syncrisk.Immutable)}.Found(r)) > 0 && len(others.Found(r)) == 0
}

// Differs reports whether an app is added, removed or changed, or fails to render.
func (r *Report) Differs() bool {
	return slices.ContainsFunc(r.Apps, func(a App) bool { return a.Result != Same && a.Result != NotCompared })
}

// Incomplete reports whether the change can affect an app that was not compared, or was compared only under an assumption.
func (r *Report) Incomplete() bool {
	return slices.ContainsFunc(r.Apps, App.isIncomplete)
}

func (a App) isIncomplete() bool {
	return (a.Reason != "" || a.Assumptions != nil) && a.MayBeAffected()
}

// Uncertain reports whether the change can do more than the report shows: it is incomplete, or an app has an error.
func (r *Report) Uncertain() bool {
	return r.Incomplete() || slices.ContainsFunc(r.Apps, func(a App) bool { return a.Result == Failed || finding.HasError(a.Findings) })
}

// Result is the outcome for one app.
type Result string

// The results. Same means that the input differs and the objects do not.
const (
	Added       Result = "added"
	Removed     Result = "removed"
	Changed     Result = "changed"
	Same        Result = "same"
	Failed      Result = "failed"
	NotCompared Result = "not-compared"
)

// Cause classifies the reason why something was not compared.
type Cause string

// The causes.
const (
	CauseUnavailable Cause = "unavailable" // --fetch or --repo-map would give the chart or repo
	CausePlugin      Cause = "plugin"
	CauseGenerator   Cause = "generator"
	CauseOperator    Cause = "operator" // the entry is a file that apl-operator reads
	CauseUnowned     Cause = "unowned"  // the entry is a file that no known app reads
	CauseLimit       Cause = "limit"
	CauseOther       Cause = "other"
)

// App is one Application. It can also be an ApplicationSet, or a file whose effect is unknown. An Application that is
// deleted and created again has two entries.
type App struct {
	// Name is the name of the Application or, for an app of the platform, namespace/release.
	Name string `json:"name"`
	// LongName is set if other apps have the same Name. It adds what tells them apart, as in shop@prod.
	LongName    string `json:"longName,omitempty"`
	Application string `json:"application,omitempty"`
	Set         string `json:"set,omitempty"` // the ApplicationSet that generates it
	File        string `json:"file"`
	Line        int    `json:"line,omitempty"`
	Result      Result `json:"result"`
	// Reason explains why objects were not compared.
	Reason string `json:"reason,omitempty"`
	Cause  Cause  `json:"cause,omitempty"`
	Reach  Reach  `json:"untouched,omitzero"`
	// Next is the end of Reason that says what to do, or "".
	Next finding.Advice `json:"-"`
	// SharedReason stands for Reason in a list of apps that all lack a download, or is "".
	SharedReason string `json:"-"`
	// Assumptions holds what the result rests on, although git does not show it.
	Assumptions []Assumption `json:"assumptions,omitempty"`
	// Kept explains why a removed Application stays in the cluster.
	Kept string `json:"kept,omitempty"`
	// Risks holds the risks for objects that are unknown, and the refusal of the Application or set itself. Those of a
	// known object are in Objects.
	Risks []syncrisk.Risk `json:"risks,omitempty"`
	// AcceptedLoss is the reason with which the change accepts that the app loses data, in .apl.yaml. AcceptedObjects holds
	// the objects that it names there.
	AcceptedLoss    string   `json:"acceptedLoss,omitempty"`
	AcceptedObjects []string `json:"acceptedObjects,omitempty"`
	// Accepted holds the other rules that the change accepts there.
	Accepted []Acceptance `json:"accepted,omitempty"`
	// Stops holds the rules of the app's findings among Report.Stopping. Only Report.Accept sets it.
	Stops []string `json:"stops,omitempty"`
	// Settings lists the changed fields of the Application itself, apart from its values.
	Settings []Field  `json:"settings,omitempty"`
	Values   []Field  `json:"values,omitempty"`
	Objects  []Object `json:"objects,omitempty"`
	// RetryStep is the command that makes Argo CD sync again, if an object stays missing after its steps.
	RetryStep finding.Advice `json:"retryStep,omitempty"`
	// Files lists the changed files that an added, removed or changed app reads.
	Files []ChangedFile `json:"files,omitempty"`
	// Hooks lists the unchanged hooks that run again, because other changes start a sync.
	Hooks    []manifest.ID     `json:"hooks,omitempty"`
	Random   int               `json:"random,omitempty"` // fields that differ in each render, and were left out
	Findings []finding.Finding `json:"findings,omitempty"`
	// Unchecked counts the added and changed objects of which it is unknown whether the API server takes them.
	Unchecked int `json:"unchecked,omitempty"`
	// Overrides is set for a moved app that has overrides, and gets another version of its chart.
	Overrides *Overrides `json:"overrides,omitempty"`

	// Judged counts the added and changed objects by the reason why they were not checked.
	Judged syncrisk.Counts `json:"-"`
	// Unproven holds the changed files that only this entry could show, and for which it is no proof. Either the app fails on both
	// sides and no rendered app reads these files, or the app is only assumed and no known app reads them.
	Unproven []string `json:"-"`
	// Rendering says whether the app fails without the change too.
	Rendering Rendering `json:"-"`
	// IsUncounted is true for an untouched entry that is no known app, such as a set that cannot be generated.
	IsUncounted bool `json:"-"`
	// IsAssumed is true for what stands for the unknown apps of its Set, and for a folder that no known Application applies.
	IsAssumed bool `json:"-"`
	// IsIgnored is true if preview.ignore covers the Application, and no other app deploys it. Nothing then fails for want of its objects.
	IsIgnored bool `json:"-"`
	// OfOwners holds those Assumptions that are about an owner of the app.
	OfOwners []Assumption `json:"-"`
	// Guess is the folder or the value file of an app that is only assumed, as preview.ignore takes it. It is "" for a known app.
	Guess string `json:"-"`
	// IsUnavailable is true if the change touches the app, and the work tree names a chart or a repo for it that cannot be had.
	IsUnavailable bool `json:"-"`
}

// SetReason records an error as the reason why the app's objects were not compared.
func (a *App) SetReason(err error) {
	a.Reason = err.Error()
	_, a.Next = finding.Split(err)
	a.SharedReason = ""
}

// MaskReason applies a function that masks secrets to the reason.
func (a *App) MaskReason(hide func(string) string) {
	a.Reason = hide(a.Reason)
	a.Next = a.Next.Map(hide)
}

// Why returns the reason without its next step.
func (a App) Why() string { return strings.TrimSuffix(a.Reason, "; "+a.Next.String()) }

// UniqueName returns the name that tells the app apart from the others of its report.
func (a App) UniqueName() string { return cmp.Or(a.LongName, a.Name) }

// Overrides counts the values of a custom file by what an upgrade does to them.
type Overrides struct {
	Total int `json:"total"`
	// Affected counts those with an error or a warning.
	Affected int `json:"affected"`
	// Unchecked counts the others, if the new chart could not be tried with them.
	Unchecked int `json:"unchecked"`
}

// IsFile reports whether the entry is a file or folder that belongs to no known app.
func (a App) IsFile() bool {
	return a.Result == NotCompared && a.Application == "" && (a.Cause == CauseUnowned || a.Cause == CauseOperator)
}

// Steps returns the steps of the app's objects, in the order in which they are typed.
func (a App) Steps() (commands []finding.Advice) {
	for _, o := range a.Objects {
		commands = append(commands, o.Steps...)
	}
	return commands
}

// Object is a rendered object that is added, removed or changed.
type Object struct {
	manifest.ID
	Change manifest.Change `json:"change"`
	Hook   bool            `json:"hook,omitempty"`
	// RunsOnDeletion is true for a hook that the deletion of its Application runs. Its change is "added".
	RunsOnDeletion bool `json:"runsOnDeletion,omitempty"`
	// Recreated is true if the sync deletes a changed object, and creates it again.
	Recreated bool `json:"recreated,omitempty"`
	// Kept explains why a removed object stays in the cluster.
	Kept string `json:"kept,omitempty"`
	// Fields omits the labels that hold the chart's version. It is empty if only those changed.
	Fields []Field         `json:"fields,omitempty"`
	Risks  []syncrisk.Risk `json:"risks,omitempty"`
	// Steps holds the commands that get a change of an immutable field into the cluster, once git has it. Those of an
	// app's objects are one sequence. Without steps, Cost says what replacing the object costs.
	Steps []finding.Advice `json:"steps,omitempty"`
	Cost  string           `json:"cost,omitempty"`
	// Hidden is true if preview.hide has the object.
	Hidden bool `json:"hidden,omitempty"`

	// Manifest holds an added object as lines of YAML, if the request asks for that. It is meant for people only.
	Manifest []string `json:"-"`

	// MayRestart is true for a workload that the API server refuses, and that can restart once it is corrected.
	MayRestart bool `json:"-"`
}

// Field is a changed field of an object, or a changed value.
type Field struct {
	Path string `json:"path"`
	// NamedPath is Path with the names of list items in place of their indexes, if any has one.
	NamedPath string `json:"namedPath,omitempty"`
	// Object names the object that Path leads into, if the values are those of an -artifacts release.
	Object string `json:"object,omitempty"`
	// Before and After are JSON, shortened or masked. They are empty where the field is absent.
	Before string `json:"before,omitempty"`
	After  string `json:"after,omitempty"`
	// Lines holds the removed (-) and added (+) lines of a long text, list or map.
	Lines []string `json:"lines,omitempty"`
	// Diff holds the same change for people: with unchanged lines around it and their place, or a long line in full.
	Diff []string `json:"-"`
	// File and Line are the place of a value: in the work tree or, if it was removed, in the base.
	File string `json:"file,omitempty"`
	Line int    `json:"line,omitempty"`
	// Ignored is true if ignoreDifferences covers the field of an object, so that it starts no sync. NotSynced is true if
	// RespectIgnoreDifferences also keeps a sync from applying it.
	Ignored   bool `json:"ignored,omitempty"`
	NotSynced bool `json:"notSynced,omitempty"`
	// IsHandedOver is true if the live value is meant to stay, as for the replicas that go to an autoscaler.
	IsHandedOver bool `json:"-"`
	// Hidden is true if preview.hide has the field.
	Hidden bool `json:"hidden,omitempty"`
}

// ChangedFile is a file that the change adds, removes or edits. Only an edited text file has lines.
type ChangedFile struct {
	File   string          `json:"file"`
	Change manifest.Change `json:"change"`
	// Lines holds the new and edited lines of the work tree, and RemovedLines those of the base that nothing replaces.
	Lines        []LineRange `json:"lines,omitempty"`
	RemovedLines []LineRange `json:"removedLines,omitempty"`
}

// LineRange holds the numbers of a first and a last line, counted from 1.
type LineRange struct {
	From int `json:"from"`
	To   int `json:"to"`
}
