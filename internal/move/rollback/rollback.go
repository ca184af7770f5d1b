// Package rollback restores the inline values of migrated Applications and removes their files from the values repo.
// The values come from a backup, or from the spec.source that apl-operator keeps writing. A rollback never deletes or
// creates an Application, and never causes Argo CD to do so.
//
// With Input.Await, the removal of the files is pushed first, and nothing has to be paused. Without it, the cluster is
// changed first, and the root app's auto-sync must stay off until the root app has read the commit.
//
// A migrated Application is synced by a root app and reads its values from git. It is restored in these steps, and it
// is safe to stop after any of them:
//
//  1. protect: set the sync options Prune=false,Delete=false if they are missing.
//  2. release: remove the root app's tracking annotations and label, provided that the protection is still set.
//     Pruning or deleting the root app no longer affects the Application.
//  3. inline: restore spec.source and the other fields of the backup, as their original field manager. Nothing is
//     redeployed, because Argo CD ignores spec.source while spec.sources exists.
//  4. switch: remove spec.sources, provided that it is unchanged. Only this step changes what Argo CD renders. The
//     same patch sets the allow-inline annotation, so that apl-webhook admits it.
//  5. unprotect: restore the sync options of the backup, and remove the allow-inline annotation.
//
// The pending steps are derived from the live Application, so an interrupted rollback can simply be run again.
package rollback

import (
	"context"
	"errors"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/cluster"
	"github.com/kubectl-apl/kubectl-apl/internal/git/commit"
	"github.com/kubectl-apl/kubectl-apl/internal/git/gitrepo"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/move/backup"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// Cluster reads and writes Applications. It returns the errors of package cluster.
type Cluster interface {
	Application(ctx context.Context, namespace, name string) (*argocd.Application, error)
	Patch(ctx context.Context, namespace, name string, patch []cluster.Operation, options cluster.WriteOptions) (*argocd.Application, error)
	Apply(ctx context.Context, object map[string]any, options cluster.WriteOptions) (*argocd.Application, error)
	InstanceLabel(ctx context.Context, namespace string) (string, error)
	Operator(ctx context.Context) (cluster.Operator, error)
}

// Repo reads and changes the values repo. It returns the errors of package gitrepo.
type Repo interface {
	ReadFile(path string) (data []byte, found bool, err error)
	HeadFile(path string) (data []byte, found bool, err error)
	commit.Repo
}

// Input holds the backup and the dependencies of a plan.
type Input struct {
	Entries []backup.Entry
	Cluster Cluster
	// Repo is the values repo. If it is nil, no files are removed.
	Repo Repo
	// Namespace is Argo CD's namespace.
	Namespace string
	// Live lists the Applications in Argo CD's namespace. Without a backup in Entries, each goes back to its spec.source.
	Live []*argocd.Application
	// Await, if set, is called after each push, and must block until the root app has read the commit and is not syncing
	// an older one. Setting it makes Carry push, which requires Repo to be a *gitrepo.Repo.
	Await func(ctx context.Context, rootApp string, pushed gitrepo.Pushed) error
}

// Options configure a rollback.
type Options struct {
	// Apps selects apps by namespace/releaseName or by Application name. If it is empty, all apps are rolled back.
	Apps []string
	// OnlyArtifacts leaves out the apps whose name does not end in -artifacts.
	OnlyArtifacts bool
	// RootApp overrides the root app recorded in the backup.
	RootApp string
	// Manager overrides the field manager that restores spec.source.
	Manager string
	// Force also rolls back apps that changed since the migration, and discards those changes.
	Force bool
	// Downgrade names the apps whose chart may be downgraded. Force alone does not allow a downgrade.
	Downgrade []string
	// AcceptOperator allows the rollback even though it is unknown whether apl-operator is running.
	AcceptOperator bool
	// WorkTree deletes the files in the work tree without committing (--no-commit).
	WorkTree bool
}

// ErrApp means that the backup lacks a requested app, or has no platform apps at all.
var ErrApp = errors.New("not found in the backup")

// ErrRefused means that a precondition failed for at least one app.
var ErrRefused = errors.New("apps are blocked")

// APIVersion and Kind identify a Plan in JSON and YAML output.
const (
	APIVersion = "kubectl-apl/v1"
	Kind       = "RollbackPlan"
)

// Action is what a plan does with an Application.
type Action string

// The actions of an App.
const (
	// Restore means that the Application has pending steps.
	Restore Action = "restore"
	// Restored means that the Application is inline again. Its files may still be in git.
	Restored Action = "restored"
	// Refused means that a precondition failed. The findings give the reasons.
	Refused Action = "refused"
)

// Plan describes the rollback of each selected Application. Its exported fields contain no Helm values.
type Plan struct {
	// APIVersion is always `kubectl-apl/v1`.
	APIVersion string `json:"apiVersion"`
	// Kind is always `RollbackPlan`.
	Kind string `json:"kind"`
	// RootApp is the Application that syncs the Application files.
	RootApp string `json:"rootApp"`
	// Apps has one entry for each Application, sorted by app.
	Apps []App `json:"apps"`
	// Files lists the files that the rollback removes from the values repo.
	Files []string `json:"files"`
	// Commit is the hash of the last commit that the rollback has made.
	Commit string `json:"commit,omitempty"`
	// Next lists the steps that are left for you to do.
	Next []finding.Advice `json:"next"`
	// DryRun is present after a dry run. It is one of `client` and `server`.
	DryRun cluster.DryRun `json:"dryRun,omitempty"`

	in      Input
	options Options
	label   string // the key of Argo CD's instance label
	changes []gitrepo.Change

	rootHasRead bool // the root app has read the commit that removes the Application files
}

// App is the plan for one Application.
type App struct {
	// App is the name of the app, as `namespace/releaseName`.
	App string `json:"app"`
	// Application is the name of the app's Argo CD Application.
	Application string `json:"application"`
	// Action says what the command does with the Application. `restore` means that steps are pending. `restored` means that the
	// values are back in the Application, although the app's files may still be in git. `refused` means that a precondition failed,
	// and `findings` gives the reason. `abandoned` is for an app that apl-operator no longer writes, so only its Application file is
	// removed. `disabled` is for a disabled app, which has only its values files left.
	Action Action `json:"action"`
	// Reason explains the action.
	Reason string `json:"reason"`
	// Manager is the field manager name under which the command restores the Application's `spec.source`.
	Manager string `json:"manager,omitempty"`
	// Steps lists the pending steps and the steps that this run completed.
	Steps []Step `json:"steps"`
	// Findings lists the findings about the app.
	Findings []finding.Finding `json:"findings"`

	id     app.ID
	entry  backup.Entry
	target target
	live   *argocd.Application // as last read
}

// Step is one write to an Application.
type Step struct {
	// Name identifies the step.
	Name StepName `json:"name"`
	// Text describes the step.
	Text string `json:"text"`
	// Done is true if this run has completed the step, or if the step has passed a server-side dry run.
	Done bool `json:"done"`
}

// StepName identifies a step of a rollback.
type StepName string

// The steps, in the order in which they run.
const (
	Protect   StepName = "protect"
	Release   StepName = "release"
	Inline    StepName = "inline"
	Switch    StepName = "switch"
	Unprotect StepName = "unprotect"
)

// Refused reports whether any app is refused. Carry then changes nothing.
func (p *Plan) Refused() bool {
	return slices.ContainsFunc(p.Apps, func(a App) bool { return a.Action == Refused })
}

// Pending returns the number of Applications that have pending steps.
func (p *Plan) Pending() (n int) {
	for i := range p.Apps {
		if p.Apps[i].Action == Restore {
			n++
		}
	}
	return n
}
