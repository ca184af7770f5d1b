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

// Report describes what would change in the cluster if you merged the working tree. It compares the working tree with a git
// revision, called the base.
//
// Its texts contain no secrets.
type Report struct {
	// APIVersion is always `kubectl-apl/v1`.
	APIVersion string `json:"apiVersion"`
	// Kind is always `ChangeReport`.
	Kind string `json:"kind"`
	// Base is the commit that the working tree was compared with. By default, this is the common ancestor of the working tree and
	// the revision in `--base`. With `--merge-base=false`, it is the revision in `--base`.
	Base string `json:"base"`
	// Behind is present if the base has commits that the working tree does not have.
	Behind *source.Behind `json:"behind,omitempty"`
	// Helm is the version of Helm that the charts were rendered with.
	Helm string `json:"helm"`
	// KubeVersion is the version of Kubernetes that the charts were rendered for.
	KubeVersion string `json:"kubeVersion"`
	// ArgoCD is the version of Argo CD for which the results are valid.
	ArgoCD string `json:"argoCD,omitempty"`
	// Recorded is the time at which `kubectl apl record` recorded the cluster. It is present only if the comparison used a
	// recording.
	Recorded time.Time `json:"recorded,omitzero"`
	// Apps lists the apps that the change can affect.
	Apps []App `json:"apps"`
	// Unchanged is the number of apps that were not rendered, because their input is the same in the base and in the working tree.
	Unchanged int `json:"unchanged"`
	// Notes lists the remarks that do not belong to a single app.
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

// App describes the effect of a change on one Application or ApplicationSet. An Application that is deleted and created again
// has two entries. If the plugin cannot tell what a changed file affects, the file has an entry of its own.
type App struct {
	// Name is the name of the Application. For an app of the platform, it is `namespace/releaseName`.
	Name string `json:"name"`
	// LongName is a unique name for the app, such as `shop@prod`. It is present if several apps have the same `name`, or if an
	// assumed app renders the Application.
	LongName string `json:"longName,omitempty"`
	// Application is the name of the app's Argo CD Application.
	Application string `json:"application,omitempty"`
	// Set is the name of the ApplicationSet that generates the Application.
	Set string `json:"set,omitempty"`
	// File is the file that defines the Application. For a platform app that is not yet moved to git, it is `env`, the folder from
	// which apl-operator computes the app's values.
	File string `json:"file"`
	// Line is the line in `file` at which the Application is defined.
	Line int `json:"line,omitempty"`
	// Result is the outcome of the comparison.
	Result Result `json:"result"`
	// Reason says why the app's objects were not compared.
	Reason string `json:"reason,omitempty"`
	// Cause is a code that says why the app's objects were not compared. `unavailable` means that the app needs `--fetch` or
	// `--repo-map`. `operator` marks a file that apl-operator reads, and `unowned` marks a file that no known app reads.
	Cause Cause `json:"cause,omitempty"`
	// Reach is true if the change cannot affect the app's objects. It is present only if the plugin could not compare the objects,
	// or had to make an assumption to compare them.
	Reach Reach `json:"untouched,omitzero"`
	// Next is the end of Reason that says what to do, or "".
	Next finding.Advice `json:"-"`
	// SharedReason stands for Reason in a list of apps that all lack a download, or is "".
	SharedReason string `json:"-"`
	// Assumptions lists what the plugin had to assume because the information is not in git.
	Assumptions []Assumption `json:"assumptions,omitempty"`
	// Kept says why the Application stays in the cluster, although the change removes it from git.
	Kept string `json:"kept,omitempty"`
	// Risks lists the risks that do not belong to an entry of `objects`, such as a rejection of the Application itself.
	Risks []syncrisk.Risk `json:"risks,omitempty"`
	// AcceptedLoss is the reason that `.apl.yaml` gives for accepting a loss of data in the app.
	AcceptedLoss string `json:"acceptedLoss,omitempty"`
	// AcceptedObjects lists the objects for which `.apl.yaml` accepts a loss of data.
	AcceptedObjects []string `json:"acceptedObjects,omitempty"`
	// Accepted lists the other rules whose warnings `.apl.yaml` accepts for the app.
	Accepted []Acceptance `json:"accepted,omitempty"`
	// Stops lists the rules that make the app fail `--fail-on harm`.
	//
	// These are the rules of the app's findings among Report.Stopping. Only Report.Accept sets it.
	Stops []string `json:"stops,omitempty"`
	// Settings lists the changed fields of the Application itself, except for its Helm values.
	Settings []Field `json:"settings,omitempty"`
	// Values lists the changed Helm values.
	Values []Field `json:"values,omitempty"`
	// Objects lists the objects that change.
	Objects []Object `json:"objects,omitempty"`
	// RetryStep is the command that makes Argo CD sync the app again. Run it if an object is still missing after you have run the
	// commands in `objects[].steps`.
	RetryStep finding.Advice `json:"retryStep,omitempty"`
	// Files lists the changed files that the app reads. It is present if `result` is `added`, `removed` or `changed`.
	Files []ChangedFile `json:"files,omitempty"`
	// Hooks lists the unchanged hooks that run again because the change starts a sync.
	Hooks []manifest.ID `json:"hooks,omitempty"`
	// Random is the number of fields that were not compared, because they differ each time the chart is rendered.
	Random int `json:"random,omitempty"`
	// Findings lists the findings about the app.
	Findings []finding.Finding `json:"findings,omitempty"`
	// Unchecked is the number of added and changed objects that the plugin could not fully validate. The API server might reject
	// these objects.
	Unchecked int `json:"unchecked,omitempty"`
	// Overrides is present if the change gives a platform app another chart version, and the app's `values.custom.yaml` has
	// overrides.
	Overrides *Overrides `json:"overrides,omitempty"`

	// Judged counts the added and changed objects by the reason why they were not checked.
	Judged syncrisk.Counts `json:"-"`
	// Unproven holds the changed files that only this entry could show, and for which it is no proof. Either the app fails on both
	// sides and no rendered app reads these files, or the app is only assumed and no known app reads them.
	Unproven []string `json:"-"`
	// Rendering says whether the app fails without the change too.
	Rendering Rendering `json:"-"`
	// MayNotExist is true if the app is only assumed to be deployed, so that its errors may not matter.
	MayNotExist bool `json:"-"`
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

// Overrides counts an app's overrides by how a chart upgrade affects them.
type Overrides struct {
	// Total is the number of overrides.
	Total int `json:"total"`
	// Affected is the number of overrides that have an error or a warning.
	Affected int `json:"affected"`
	// Unchecked is the number of other overrides that the plugin could not test with the new chart.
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
	// Change is one of `added`, `removed` and `changed`.
	Change manifest.Change `json:"change"`
	// Hook is true if the object is a hook.
	Hook bool `json:"hook,omitempty"`
	// RunsOnDeletion is true if the object is a hook that runs because the change deletes the Application. The `change` of this hook
	// is `added`.
	RunsOnDeletion bool `json:"runsOnDeletion,omitempty"`
	// Recreated is true if the sync deletes the object and creates it again.
	Recreated bool `json:"recreated,omitempty"`
	// Kept says why the object stays in the cluster, although the change removes it from the app's manifests.
	Kept string `json:"kept,omitempty"`
	// Fields lists the changed fields, except for the labels that contain the chart's version.
	Fields []Field `json:"fields,omitempty"`
	// Risks lists the risks of the change to this object.
	Risks []syncrisk.Risk `json:"risks,omitempty"`
	// Steps lists the commands that replace the object if the change modifies an immutable field. Run the commands after the change
	// is in git. If several objects of an app have steps, run them in the order of `objects`.
	Steps []finding.Advice `json:"steps,omitempty"`
	// Cost says what you lose by deleting the object and creating it again, such as uptime or data. It is present if the object must
	// be replaced, but has no `steps`.
	Cost string `json:"cost,omitempty"`
	// Hidden is true if `preview.hide` in `.apl.yaml` matches the object.
	Hidden bool `json:"hidden,omitempty"`

	// Manifest holds an added object as lines of YAML, if the request asks for that. It is meant for people only.
	Manifest []string `json:"-"`

	// MayRestart is true for a workload that the API server refuses, and that can restart once it is corrected.
	MayRestart bool `json:"-"`
}

// Field is a changed field of an object, or a changed Helm value.
type Field struct {
	// Path is the path of the field, or the key of the value.
	Path string `json:"path"`
	// NamedPath is the path with the names of list items in place of their indexes, such as `env[name=LEVEL].value`. It is omitted
	// if no item has a name.
	NamedPath string `json:"namedPath,omitempty"`
	// Object is the object that the value is part of. It is present for an `<app>-artifacts` release, whose values are a list of
	// objects.
	Object string `json:"object,omitempty"`
	// Before is the old value as JSON text, which can be shortened or masked. It is omitted if the change adds the field.
	Before string `json:"before,omitempty"`
	// After is the new value as JSON text, which can be shortened or masked. It is omitted if the change removes the field.
	After string `json:"after,omitempty"`
	// Lines lists the removed (`-`) and added (`+`) lines of a long text, list or map.
	Lines []string `json:"lines,omitempty"`
	// Diff holds the same change for people: with unchanged lines around it and their place, or a long line in full.
	Diff []string `json:"-"`
	// File is the file that sets the value.
	File string `json:"file,omitempty"`
	// Line is the line that sets the value in the working tree. For a removed value, it is the line in the base.
	Line int `json:"line,omitempty"`
	// Ignored is true if `ignoreDifferences` covers the field, so that the change does not start a sync.
	Ignored bool `json:"ignored,omitempty"`
	// NotSynced is true if a sync does not apply the change, because the field is ignored and the app has
	// `RespectIgnoreDifferences=true`.
	NotSynced bool `json:"notSynced,omitempty"`
	// IsHandedOver is true if the live value is meant to stay, as for the replicas that go to an autoscaler.
	IsHandedOver bool `json:"-"`
	// Hidden is true if `preview.hide` in `.apl.yaml` matches the field.
	Hidden bool `json:"hidden,omitempty"`
}

// ChangedFile is a file that the change adds, removes or edits. Only an edited text file has `lines` and `removedLines`.
type ChangedFile struct {
	// File is the path of the file.
	File string `json:"file"`
	// Change is one of `added`, `removed` and `changed`.
	Change manifest.Change `json:"change"`
	// Lines lists the new and edited lines, with their numbers in the working tree.
	Lines []LineRange `json:"lines,omitempty"`
	// RemovedLines lists the lines that the change deletes without a replacement, with their numbers in the base.
	RemovedLines []LineRange `json:"removedLines,omitempty"`
}

// LineRange is a range of lines in a file.
type LineRange struct {
	// From is the number of the first line, counted from 1.
	From int `json:"from"`
	// To is the number of the last line.
	To int `json:"to"`
}
