// Package status reports how far each app has been migrated to git, and which command to run next. The caller supplies
// the cluster's Applications and the values repo. The package does not access the cluster and changes nothing. Secrets
// in the report's messages are masked.
package status

import (
	"context"
	"time"

	"github.com/kubectl-apl/kubectl-apl/internal/check/compare"
	"github.com/kubectl-apl/kubectl-apl/internal/cluster"
	"github.com/kubectl-apl/kubectl-apl/internal/cluster/controllerstatus"
	"github.com/kubectl-apl/kubectl-apl/internal/cluster/liveapps"
	"github.com/kubectl-apl/kubectl-apl/internal/git/filelog"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/config"
	"github.com/kubectl-apl/kubectl-apl/internal/model/secret"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/inventory"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// Stage is the migration state of an app.
type Stage string

// The stages, in the order of a migration.
const (
	// Inline means that the values are in the Application, and git has no Application file for the app.
	Inline Stage = "inline"
	// Written means that the repo has the app's files, but the cluster does not use them yet.
	Written Stage = "files written"
	// Adopted means that the app reads its values from git, but the root app does not sync its Application file.
	Adopted Stage = "adopted"
	// Leftover means that the app reads its values from git, but its Application still has the old spec.source.
	Leftover Stage = "leftover source"
	// HandedOff means that git alone defines the app. A running apl-operator still writes spec.source, which Argo CD
	// ignores.
	HandedOff Stage = "handed off"
	// Reverted means that the app was migrated, and then its old spec.source was restored.
	Reverted Stage = "reverted"
)

// APIVersion and Kind identify the JSON and YAML format of a Report.
const (
	APIVersion = "kubectl-apl/v1"
	Kind       = "StatusReport"
)

// Report is the status of a platform's apps. With `--watch`, each report after the first contains only the apps that have
// changed.
type Report struct {
	// APIVersion is always `kubectl-apl/v1`.
	APIVersion string `json:"apiVersion"`
	// Kind is always `StatusReport`.
	Kind string `json:"kind"`
	// Apps has one entry for each app, sorted by name.
	Apps []App `json:"apps"`
	// Findings lists the findings about the platform as a whole, and about stale overrides.
	Findings []finding.Finding `json:"findings"`
	// Waiting is the number of apps and findings that need action from you.
	Waiting int `json:"waiting"`
	// Controller is the state of apl-controller. It is omitted if you read the Applications from files with `-f`.
	Controller *controllerstatus.Summary `json:"controller,omitempty"`
}

// App is the status of one app.
type App struct {
	// App is the name of the app, as `namespace/releaseName`.
	App string `json:"app"`
	// Application is the name of the app's Argo CD Application.
	Application string `json:"application"`
	// Stage says how far the app's move to git has progressed.
	Stage Stage `json:"stage"`
	// RevertedBy is the field manager that reverted the app's move to git by restoring the Application's old `spec.source`. It is
	// omitted if the field manager is unknown.
	RevertedBy string `json:"revertedBy,omitempty"`
	// Managed is the number of values in the app's `values.managed.yaml`. It is null if the file or the repository is missing.
	Managed *int `json:"managedKeys"`
	// Custom is the number of values in the app's `values.custom.yaml`. It is null if the file or the repository is missing.
	Custom *int `json:"customKeys"`
	// Drift is the number of values that differ between your clone and the cluster. It is null if the number is unknown.
	Drift *int `json:"drift"`
	// Sync is the sync status that Argo CD reports. It is empty if Argo CD has not reported one.
	Sync string `json:"sync"`
	// Health is the health status that Argo CD reports. It is empty if Argo CD has not reported one.
	Health string `json:"health"`
	// Reason is a code for the explanation in `why`, for use in scripts. If Argo CD has not synced apl-operator's latest update of
	// the app, the code can be one from `controller.behind[].reason`, such as `Held`. The other codes are `NotMoved`, `Excluded`,
	// `Disabled`, `Abandoned`, `OtherCluster`, `ServesValuesRepo`, `LeftoverSource`, `Reverted`, `NoApplication`, `FilesUnreadable`,
	// `OverrideConflict`, `GitBehind`, `ChartRepoDiffers`, `CloneBehind`, `NotCommitted`, `Drifted`, `DriftUnknown`, `EditsHidden`,
	// `FieldsKept`, `NoRootApp`, `RootAppFailing`, `AutoSyncOff`, `PauseOverdue`, `Suspended`, `SuspensionOverdue`,
	// `CompareFailing`, `Unhealthy` and `Deleting`.
	Reason string `json:"reason,omitempty"`
	// Why explains the app's state. It is empty if nothing is left to do.
	Why string `json:"why"`
	// Next is the command to run. It is empty if nothing is left to do.
	Next finding.Advice `json:"next"`
	// Waits is true if the app needs action from you, because its move to git has stalled or it is not running properly.
	Waits bool `json:"waits"`
	// NeedsPull is true if the only action that the app needs is a `git pull`, because your clone is behind its remote. In that
	// case, `waits` is also true, although the app itself can be healthy.
	NeedsPull bool `json:"needsPull,omitempty"`
}

// Clone reads the files of HEAD and of the remote-tracking branch. gitrepo.Repo implements it.
type Clone interface {
	// FileLog returns the history of the files. It may be nil.
	FileLog() *filelog.Log
	HeadFiles(ctx context.Context, folder string) ([]string, error)
	TrackedFiles(ctx context.Context, folder string) (files []string, known bool, err error)
	// Tracked returns the commit of the remote-tracking branch, or "" if it is unknown, and whether HEAD contains it.
	Tracked(ctx context.Context) (commit string, merged bool, err error)
	HeadFile(path string) (data []byte, found bool, err error)
	FileAt(ctx context.Context, commit, path string) (data []byte, found bool, err error)
}

// Input holds the cluster state and the repo that a report is built from.
type Input struct {
	// Applications are the Applications in Argo CD's namespace, including the root app.
	Applications []*argocd.Application
	// Repo is the values repo, or nil if none was read.
	Repo   *inventory.Repo
	Config *config.Config
	// Clone is the git clone of Repo, or nil if Repo is not in a git repository.
	Clone Clone
	// Comparer computes the drift. It is nil without a repo.
	Comparer *compare.Comparer
	Detector *secret.Detector
	ArgoCD   cluster.ArgoCD
	Operator cluster.Operator
	// OperatorRound is the result of apl-operator's last round. It is zero if no cluster was read.
	OperatorRound liveapps.OperatorRound
	// ClusterUID is as in preflight.Facts.
	ClusterUID string
	// Controller is the state of apl-controller, or nil if no cluster was read.
	Controller *controllerstatus.Summary
	// RootApp is the name of the root app, and Namespace is Argo CD's namespace.
	RootApp, Namespace string
	// Names selects apps by namespace/releaseName or by app name. An empty list selects all.
	Names []string
	// RepoDir is the path of the repo.
	RepoDir string
	// Now returns the current time. If it is nil, no pause counts as overdue.
	Now func() time.Time
	// Progress, if not nil, is called before each app is checked.
	Progress func(done, total int)
}
