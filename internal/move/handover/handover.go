// Package handover moves objects from the Applications of -artifacts releases to the Applications that sync the values
// repo. It writes no files, renders no charts, and deletes nothing but the old Applications.
//
// Argo CD records an object's owner in a tracking label or annotation, and deletes the object with that owner. If two
// Applications auto-sync the same object, it can be deleted and recreated (see docs/design/argocd.md). A handover
// avoids that with these steps, and it is safe to stop after any of them:
//
//  1. mark: set Prune=false,Delete=false on the objects that are not in git, such as plain Secrets and team objects.
//     They are neither adopted nor deleted.
//  2. hold: remove spec.syncPolicy.automated from the old Application, so that it cannot reclaim objects. This must
//     happen before the files are pushed, because the new Application can sync them within seconds.
//  3. adopt: once Argo CD has read the files, request a sync of the Application of each file's folder (the adopter).
//     Then wait until the adopter tracks each object.
//  4. release: remove the finalizer that would delete the old Application's resources with it.
//  5. delete: delete the old Application, unless it changed since it was read.
//
// Steps 4 and 5 start only when every object in the plan is adopted. The pending steps are derived from the cluster, so
// running it again completes an interrupted handover.
package handover

import (
	"context"
	"errors"
	"slices"
	"time"

	"github.com/kubectl-apl/kubectl-apl/internal/cluster"
	"github.com/kubectl-apl/kubectl-apl/internal/git/gitrepo"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/config"
	"github.com/kubectl-apl/kubectl-apl/internal/model/release"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// Cluster reads and writes Applications and the metadata of objects. It returns the errors of package cluster.
type Cluster interface {
	Application(ctx context.Context, namespace, name string) (*argocd.Application, error)
	Patch(ctx context.Context, namespace, name string, patch []cluster.Operation, options cluster.WriteOptions) (*argocd.Application, error)
	DeleteApplication(ctx context.Context, a *argocd.Application, options cluster.WriteOptions) error
	Metadata(ctx context.Context, ref argocd.ObjectRef) (cluster.Metadata, error)
	ListMetadata(ctx context.Context, group, kind string) ([]cluster.Metadata, error)
	PatchMetadata(ctx context.Context, ref argocd.ObjectRef, patch []cluster.Operation, options cluster.WriteOptions) (cluster.Metadata, error)
	Tracking(ctx context.Context, namespace string) (argocd.Tracking, error)
	Operator(ctx context.Context) (cluster.Operator, error)
}

// Repo reads the values repo. It returns the errors of package gitrepo.
type Repo interface {
	HeadFiles(ctx context.Context, dir string) ([]string, error)
	HeadFile(path string) (data []byte, found bool, err error)
	Unpushed(ctx context.Context, dir string) (paths []string, to gitrepo.Upstream, err error)
}

// Input holds the data and the dependencies of a plan.
type Input struct {
	// Applications lists all live Applications in Namespace.
	Applications []*argocd.Application
	Registry     *release.Registry
	Config       *config.Config
	Cluster      Cluster
	Repo         Repo
	// Namespace is Argo CD's namespace.
	Namespace string
}

// Options configure a handover.
type Options struct {
	// Apps selects apps by namespace/releaseName or by Application name. The default is all -artifacts releases.
	Apps []string
	// HoldOnly stops after the Hold step, which is the last step before the files are pushed.
	HoldOnly bool
	// Timeout limits the wait for adoption. Poll is the interval between two checks.
	Timeout, Poll time.Duration
	// Now returns the current time. Carry needs it to wait for adoption.
	Now func() time.Time
	// Progress, if not nil, is called during the wait with the number of adopted objects.
	Progress func(stage string, done, total int)
}

var (
	// ErrApp means that a requested app is not an -artifacts release.
	ErrApp = errors.New("not an -artifacts release")
	// ErrRefused means that a precondition of the next step failed. Earlier steps may have completed.
	ErrRefused = errors.New("the handover is blocked")
	// ErrNotAdopted means that an object was not adopted in time, so the old Application was not deleted.
	ErrNotAdopted = errors.New("not all resources were adopted")
)

// APIVersion and Kind identify a Plan in JSON and YAML output.
const (
	APIVersion = "kubectl-apl/v1"
	Kind       = "HandoverPlan"
)

// Action is what a plan does with an Application.
type Action string

// The actions of an App.
const (
	// HandOver means that the Application has pending steps.
	HandOver Action = "hand-over"
	// Done means that the old Application is gone, or is being deleted without its resources.
	Done Action = "done"
	// Skipped means that the repo's configuration excludes the app.
	Skipped Action = "skipped"
	// Refused means that a precondition failed. The findings give the reasons.
	Refused Action = "refused"
)

// Plan describes the handover of the `<app>-artifacts` Applications. In a handover, Argo CD starts to sync an Application's
// objects from files in git, and the old Application is deleted.
//
// It contains no data of any object.
type Plan struct {
	// APIVersion is always `kubectl-apl/v1`.
	APIVersion string `json:"apiVersion"`
	// Kind is always `HandoverPlan`.
	Kind string `json:"kind"`
	// Tracking says how Argo CD tracks resources. It is omitted if there is nothing to hand over.
	Tracking argocd.Tracking `json:"tracking,omitzero"`
	// Apps has one entry for each `<app>-artifacts` Application, sorted by app.
	Apps []App `json:"apps"`
	// Findings lists the findings about the whole plan. An error blocks the plan.
	Findings []finding.Finding `json:"findings"`
	// Next lists the steps that are left for you to do.
	Next []finding.Advice `json:"next"`
	// DryRun is present after a dry run. It is one of `client` and `server`.
	DryRun cluster.DryRun `json:"dryRun,omitempty"`

	in      Input
	options Options
	files   *filesInGit
	tracked map[string][]argocd.ObjectRef // the objects that each Application tracks in the cluster
}

// App is the plan for one Application.
type App struct {
	// App is the name of the app, as `namespace/releaseName`.
	App string `json:"app"`
	// Application is the name of the app's Argo CD Application.
	Application string `json:"application"`
	// Action says what the command does with the Application.
	Action Action `json:"action"`
	// Reason explains the action.
	Reason string `json:"reason"`
	// Objects lists the Application's objects, sorted by namespace, kind and name.
	Objects []Object `json:"objects"`
	// Steps lists the pending steps and the steps that this run completed.
	Steps []Step `json:"steps"`
	// Findings lists the findings about the app.
	Findings []finding.Finding `json:"findings"`

	id      app.ID
	live    *argocd.Application // as last read
	done    []Step
	pending []step
	// adoptBlockers holds errors that block the Adopt step but no earlier step: unpushed files or a missing adopter. The
	// Hold step must be able to run before the push, or the old and the new Application would both sync the objects.
	adoptBlockers []finding.Finding
}

// State is the progress of an object's handover.
type State string

// The states of an Object.
const (
	// Adopted means that the object is tracked by the Application that syncs its file.
	Adopted State = "adopted"
	// Waiting means that the object has a file but is not adopted yet.
	Waiting State = "waiting"
	// Kept means that the object has no file. It is protected, and stays when the old Application is deleted.
	Kept State = "kept"
	// Other means that the object has no file and that another Application tracks it.
	Other State = "other"
	// Gone means that the old Application lists the object, but it does not exist in the cluster.
	Gone State = "gone"
)

// Object is an object of an `<app>-artifacts` Application.
type Object struct {
	// Group is the API group of the object. It is omitted for the core group.
	Group string `json:"group,omitempty"`
	// Kind is the kind of the object.
	Kind string `json:"kind"`
	// Namespace is the namespace of the object, if it has one.
	Namespace string `json:"namespace,omitempty"`
	// Name is the name of the object.
	Name string `json:"name"`
	// State is the progress of the object's handover. `adopted` means that the object has a file in git, and is tracked by the
	// Application that syncs the file. `waiting` means that the object has a file, but is not yet tracked by that Application.
	// `kept` means that the object has no file, and stays in the cluster when the old Application is deleted. `other` means that the
	// object has no file, and is tracked by another Application. `gone` means that the object does not exist in the cluster.
	State State `json:"state"`
	// Owner is the Application that currently tracks the object.
	Owner string `json:"owner,omitempty"`
	// Adopter is the Application that should track the object after the handover.
	Adopter string `json:"adopter,omitempty"`
	// File is the path of the object's manifest in the values repo.
	File string `json:"file,omitempty"`
	// Why explains the state `waiting`, `kept` or `other`.
	Why string `json:"why,omitempty"`

	ref    argocd.ObjectRef
	meta   cluster.Metadata
	listed *argocd.ObjectRef // the entry in the adopter's status; nil until Argo CD has read the object's file
}

// String returns "Kind namespace/name".
func (o Object) String() string {
	if o.Namespace == "" {
		return o.Kind + " " + o.Name
	}
	return o.Kind + " " + o.Namespace + "/" + o.Name
}

// Step is one step of an Application's handover.
type Step struct {
	// Name identifies the step.
	Name StepName `json:"name"`
	// Text describes the step.
	Text string `json:"text"`
	// Done is true if this run has completed the step, or if the step has passed a server-side dry run.
	Done bool `json:"done"`
}

// StepName identifies a step of a handover.
type StepName string

// The steps, in the order in which they run.
const (
	Mark    StepName = "mark"
	Hold    StepName = "hold"
	Adopt   StepName = "adopt"
	Release StepName = "release"
	Delete  StepName = "delete"
)

// Refused reports whether the plan has an error or a refused app. Carry then changes nothing.
func (p *Plan) Refused() bool {
	return finding.HasError(p.Findings) || slices.ContainsFunc(p.Apps, func(a App) bool { return a.Action == Refused })
}

// Pending returns the number of Applications that have pending steps.
func (p *Plan) Pending() (n int) {
	for i := range p.Apps {
		if p.Apps[i].Action == HandOver {
			n++
		}
	}
	return n
}

// Begun reports whether this run has completed a step.
func (p *Plan) Begun() bool {
	return slices.ContainsFunc(p.Apps, func(a App) bool { return len(a.done) > 0 })
}
