// Package remove deletes the Application of a platform app, with or without its resources. It neither removes the
// Application file nor disables the app. The user must do both first, or the Application is recreated.
//
// A migrated Application is protected by the sync options Prune=false,Delete=false, so that a git revert cannot delete
// the platform. Deleting its file or its root app therefore leaves it in place. A removal takes these steps:
//
//  1. check: git, the platform settings, the root app and apl-operator would not recreate the Application.
//  2. prepare: remove the protection, and add the finalizer that makes Argo CD delete the resources. With
//     Options.Orphan, remove Argo CD's finalizers instead and keep the protection.
//  3. delete: delete the Application, with its uid and resourceVersion as preconditions.
//  4. wait: poll until the Application is gone. On a timeout, report what blocks the deletion.
//
// To complete an interrupted removal, run it again.
package remove

import (
	"context"
	"errors"

	"github.com/kubectl-apl/kubectl-apl/internal/cluster"
	"github.com/kubectl-apl/kubectl-apl/internal/cluster/liveapps"
	"github.com/kubectl-apl/kubectl-apl/internal/cluster/preflight"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// Cluster reads, patches and deletes Applications, and reads their resources. It returns the errors of package cluster.
type Cluster interface {
	liveapps.Lister
	Application(ctx context.Context, namespace, name string) (*argocd.Application, error)
	Patch(ctx context.Context, namespace, name string, patch []cluster.Operation, options cluster.WriteOptions) (*argocd.Application, error)
	DeleteApplication(ctx context.Context, a *argocd.Application, options cluster.WriteOptions) error
	Live(ctx context.Context, object map[string]any) (map[string]any, error)
	Operator(ctx context.Context) (cluster.Operator, error)
	Projects(ctx context.Context, namespace string) (cluster.Projects, error)
}

// Repo reads the values repo: its work tree, its HEAD, and its remote branch as last fetched.
type Repo interface {
	ReadFile(path string) (data []byte, found bool, err error)
	HeadFile(path string) (data []byte, found bool, err error)
	TrackedFiles(ctx context.Context, folder string) (files []string, known bool, err error)
}

// Gate reports whether an app is enabled in the platform. The why result names the source of the answer, for messages.
// The known result is false if the gate has no information about the app.
type Gate func(id app.ID) (on, known bool, why string)

// Input holds the dependencies of a plan.
type Input struct {
	Cluster Cluster
	Repo    Repo
	// Gates may be empty. The removal is blocked if any gate reports the app as enabled.
	Gates []Gate
	// Abandoned knows the apps that apl-operator has deleted or dropped, whatever Gates say. AlwaysInstalled counts only if no other
	// gate knows the app. Both can be nil.
	Abandoned, AlwaysInstalled Gate
	// Namespace is Argo CD's namespace. It must be argocd.Namespace.
	Namespace string
}

// Options configure a removal.
type Options struct {
	// App is namespace/releaseName or the name of the Application.
	App string
	// RootApp is the Application that syncs the Application files. It defaults to argocd.RootApp.
	RootApp string
	// Orphan keeps the Application's resources in the cluster.
	Orphan bool
	// AcceptOperator allows the removal even though apl-operator may recreate the Application.
	AcceptOperator bool
}

// ErrRefused means that a precondition failed and nothing was changed.
var ErrRefused = errors.New("the removal is blocked")

// APIVersion and Kind identify a Plan in JSON and YAML output.
const (
	APIVersion = "kubectl-apl/v1"
	Kind       = "RemovePlan"
)

// Action is what a plan does with the Application.
type Action string

// The actions of a Plan.
const (
	// Remove deletes the Application and its resources.
	Remove Action = "remove"
	// Orphan deletes the Application and keeps its resources.
	Orphan Action = "orphan"
	// Going means that the Application is already being deleted, so Carry only waits.
	Going Action = "going"
	// Gone means that the Application does not exist.
	Gone Action = "gone"
	// Refused means that a precondition failed. The findings give the reasons.
	Refused Action = "refused"
)

// Plan describes the removal of one Application.
//
// Plan.Carry performs the removal, and records the outcome here.
type Plan struct {
	// APIVersion is always `kubectl-apl/v1`.
	APIVersion string `json:"apiVersion"`
	// Kind is always `RemovePlan`.
	Kind string `json:"kind"`
	// App is the name of the app, as `namespace/releaseName`.
	App string `json:"app"`
	// Application is the name of the app's Argo CD Application.
	Application string `json:"application"`
	// Action says what the command does with the Application. `orphan` deletes the Application and keeps its resources. `going`
	// means that the Application is already being deleted, and `gone` means that it does not exist.
	Action Action `json:"action"`
	// Reason explains the action.
	Reason string `json:"reason"`
	// Resources counts the Application's resources by kind, as of Argo CD's last comparison with git.
	Resources []Count `json:"resources"`
	// Data lists the resources whose deletion loses data or deletes other objects.
	Data []Resource `json:"data"`
	// Steps lists the pending steps and the steps that this run completed.
	Steps []Step `json:"steps"`
	// Findings lists the problems and notes that the checks have found.
	Findings []finding.Finding `json:"findings"`
	// Left lists the resources that still exist after the Application was deleted, or after the command timed out.
	Left []Resource `json:"left"`
	// DryRun is present after a dry run. It is one of `client` and `server`.
	DryRun cluster.DryRun `json:"dryRun,omitempty"`

	in      Input
	options Options
	name    string
	id      app.ID // zero if only the Application's name is known
	live    *argocd.Application
	// rootAppErrors counts the errors that end once a parent has read and synced the removal of the Application file.
	rootAppErrors int
	// leftoverFolder is the result of LeftoverFolder.
	leftoverFolder string
}

// Count is the number of resources of one kind.
type Count struct {
	// Kind is the kind of the resources.
	Kind string `json:"kind"`
	// Count is the number of resources.
	Count int `json:"count"`
}

// Resource is an object that the Application deploys.
type Resource struct {
	// Kind is the kind of the object.
	Kind string `json:"kind"`
	// Namespace is the namespace of the object, if it has one.
	Namespace string `json:"namespace,omitempty"`
	// Name is the name of the object.
	Name string `json:"name"`
	// Note says why the object still exists. It is present only in the list `left`.
	Note string `json:"note,omitempty"`
}

// Step is one step of a removal.
type Step struct {
	// Name identifies the step.
	Name StepName `json:"name"`
	// Text describes the step.
	Text string `json:"text"`
	// Done is true if this run has completed the step, or if the step has passed a server-side dry run.
	Done bool `json:"done"`
}

// StepName identifies a step of a removal.
type StepName string

// The steps, in the order in which they run.
const (
	Prepare StepName = "prepare"
	Delete  StepName = "delete"
	Wait    StepName = "wait"
)

// Refused reports whether a finding blocks the removal.
func (p *Plan) Refused() bool { return preflight.Stops(p.Findings) }

// AwaitsRootApp reports whether the removal is blocked only because the root app has not yet read or synced the removal of the file.
func (p *Plan) AwaitsRootApp() bool {
	errorsFound := group.Where(p.Findings, func(f finding.Finding) bool { return f.Severity == finding.Error })
	return len(errorsFound) > 0 && len(errorsFound) == p.rootAppErrors
}

// LeftoverFolder returns the folder with the value files of an app that the platform no longer has, or "" if there is none. The files of
// a disabled app are no leftovers, because they apply again once it is enabled.
func (p *Plan) LeftoverFolder() string { return p.leftoverFolder }

// Writes reports whether Carry would change the cluster.
func (p *Plan) Writes() bool { return p.Action == Remove || p.Action == Orphan }

func (p *Plan) add(severity finding.Severity, rule, message string, next finding.Advice) {
	p.Findings = append(p.Findings, finding.Finding{Rule: rule, Severity: severity, App: p.App, Message: message, Next: next})
}

var _ Cluster = (*cluster.Client)(nil)
