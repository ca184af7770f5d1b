// Package bootstrap creates the Argo CD Applications that sync the values repo, and the objects that must exist first.
// It uses server-side apply, deletes nothing, and never changes the source of an existing Application.
//
// It creates the same Applications as apl-operator: gitops-global for cluster-scoped objects, gitops-ns-NAME for each
// namespace folder, and the root app for the Application files. An Application that is up to date is not written,
// regardless of its field managers, so a second run changes nothing.
package bootstrap

import (
	"context"
	"errors"

	"github.com/kubectl-apl/kubectl-apl/internal/cluster"
	"github.com/kubectl-apl/kubectl-apl/internal/cluster/preflight"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// Manager is the field manager used for server-side apply.
const Manager = cluster.FieldManager

// Cluster reads and applies objects of any kind. Its errors are those of package cluster.
type Cluster interface {
	Live(ctx context.Context, object map[string]any) (map[string]any, error)
	ServerSideApply(ctx context.Context, object map[string]any, options cluster.WriteOptions, force bool) (map[string]any, error)
}

// Repo reads the values repo at HEAD and at its remote-tracking branch.
type Repo interface {
	HeadFile(path string) (data []byte, found bool, err error)
	HeadFiles(ctx context.Context, folder string) ([]string, error)
	TrackedFiles(ctx context.Context, folder string) (files []string, known bool, err error)
}

// Input holds the cluster state and the dependencies that New needs.
type Input struct {
	// Applications lists the Applications in all namespaces. If the list is incomplete, Unseen gives the reason.
	Applications []*argocd.Application
	Unseen       string
	// Facts describes Argo CD and apl-operator in the cluster.
	Facts   preflight.Facts
	Cluster Cluster
	Repo    Repo
	// Namespace is the namespace of Argo CD.
	Namespace string
}

// Sync selects whether the Applications use automated sync.
type Sync string

// Values of Sync.
const (
	// SyncKeep keeps the sync mode of existing Applications and enables auto-sync for new ones.
	SyncKeep Sync = ""
	// SyncAuto enables auto-sync.
	SyncAuto Sync = "auto"
	// SyncManual disables auto-sync, so that the user can review the first sync.
	SyncManual Sync = "manual"
)

// Options configures New.
type Options struct {
	// RootApp names the Application that syncs the Application files. It defaults to argocd.RootApp.
	RootApp string
	Sync    Sync
	// ValuesRepoURL and ValuesRevision override the repo and revision of the live gitops Applications.
	ValuesRepoURL, ValuesRevision string
	// Force takes over fields that other field managers own.
	Force bool
	// AcceptOperator proceeds even though apl-operator is running and will revert the changes.
	AcceptOperator bool
	DryRun         cluster.DryRun
}

// ErrRefused is returned by Carry if the plan has errors. Nothing was written.
var ErrRefused = errors.New("the plan has errors")

// ErrRootApp is wrapped in the error for an invalid or reserved root app name.
var ErrRootApp = errors.New("invalid root app name")

// APIVersion and Kind identify a Plan in JSON and YAML output.
const (
	APIVersion = "kubectl-apl/v1"
	Kind       = "BootstrapPlan"
)

// Action is what a plan does with an object.
type Action string

// Values of Action.
const (
	// Create creates a missing object.
	Create Action = "create"
	// Change updates an object whose fields differ.
	Change Action = "change"
	// Unchanged means that the object is up to date.
	Unchanged Action = "unchanged"
	// Left means that bootstrap must not create or change the object. Object.Reason explains why.
	Left Action = "left"
)

// Plan lists the action for each object.
type Plan struct {
	APIVersion string     `json:"apiVersion"`
	Kind       string     `json:"kind"`
	ValuesRepo ValuesRepo `json:"valuesRepo"`
	RootApp    string     `json:"rootApp"`
	// Objects lists the objects in the order in which they are applied. The root app comes last, after its prerequisites.
	Objects  []Object          `json:"objects"`
	Findings []finding.Finding `json:"findings"`
	// DryRun is "client" or "server" for a dry run, and empty otherwise.
	DryRun cluster.DryRun `json:"dryRun,omitempty"`

	in                Input
	options           Options
	preflightFindings []finding.Finding // the result of preflight.Check
}

// ValuesRepo is the repo that the Applications read.
type ValuesRepo struct {
	URL      string `json:"url"`
	Revision string `json:"revision"`
	// Source describes where URL and Revision came from.
	Source string `json:"source"`
}

// Object is the plan for one Kubernetes object.
type Object struct {
	Kind      string `json:"kind"`
	Namespace string `json:"namespace,omitempty"`
	Name      string `json:"name"`
	// From is the folder that an Application syncs, or the file that another object was read or built from.
	From   string `json:"from,omitempty"`
	Action Action `json:"action"`
	Reason string `json:"reason"`
	// Changes lists the paths of the fields that differ.
	Changes []string `json:"changes,omitempty"`
	// Sync is SyncAuto or SyncManual. It is only set for Applications.
	Sync Sync `json:"sync,omitempty"`
	// Done is true if the object was applied, or if it passed a server-side dry run.
	Done bool `json:"done"`

	want     map[string]any
	app      *folderApp // nil unless the object is an Application
	takeOver bool       // force the apply, so that Manager takes over syncOptions from apl-operator
}

// Declared returns copies of the desired objects in apply order. It includes unchanged objects and omits those whose
// action is Left.
func (p *Plan) Declared() []map[string]any {
	var out []map[string]any
	for i := range p.Objects {
		if p.Objects[i].Action != Left {
			out = append(out, argocd.Copy(p.Objects[i].want))
		}
	}
	return out
}

// Refused reports whether the plan has errors. A refused plan cannot be applied.
func (p *Plan) Refused() bool { return preflight.Stops(p.Findings) }

// Pending returns the number of objects to create or change.
func (p *Plan) Pending() (n int) {
	for i := range p.Objects {
		if p.Objects[i].pending() {
			n++
		}
	}
	return n
}

func (o *Object) pending() bool { return o.Action == Create || o.Action == Change }

func (p *Plan) add(f finding.Finding) { p.Findings = append(p.Findings, f) }
