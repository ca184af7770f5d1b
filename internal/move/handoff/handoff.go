// Package handoff hands a platform component over to git by setting or removing one field of one object. The controller
// that watches the field does the rest. Components lists the supported components.
//
// A plan names the field managers that would restore the old value, and includes an inverse patch to undo the handoff.
// The caller displays the plan, and stores the inverse patch in a file if it cannot be shown.
package handoff

import (
	"context"
	"errors"

	"github.com/kubectl-apl/kubectl-apl/internal/cluster"
	"github.com/kubectl-apl/kubectl-apl/internal/cluster/liveapps"
	"github.com/kubectl-apl/kubectl-apl/internal/cluster/preflight"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// Manager is the field manager for handoffs. No other command uses it, so its managedFields entry lists only one field.
const Manager = "kubectl-apl-handoff"

// Cluster is the cluster access that a handoff needs. *cluster.Client implements it.
type Cluster interface {
	liveapps.Lister
	Live(ctx context.Context, object map[string]any) (map[string]any, error)
	PatchObject(ctx context.Context, object map[string]any, patch []cluster.Operation, options cluster.WriteOptions) (map[string]any, error)
	ListMetadata(ctx context.Context, group, kind string) ([]cluster.Metadata, error)
	Application(ctx context.Context, namespace, name string) (*argocd.Application, error)
	ArgoCD(ctx context.Context, namespace string) (cluster.ArgoCD, error)
	Operator(ctx context.Context) (cluster.Operator, error)
}

// Options configures New.
type Options struct {
	// Component names the component to hand off, such as "apps" or "app/gitea/gitea". See Components.
	Component string
	// Namespace is the namespace of Argo CD. RootApp names the Application that syncs the Application files.
	Namespace, RootApp string
	// TalosCluster selects the TalosCluster for the cni component, as "name" or "namespace/name".
	TalosCluster string
	// AcceptOperator lets the handoff proceed even if apl-operator will restore the old value.
	AcceptOperator bool
}

var (
	// ErrUnknown is wrapped in the error for an unknown component. That error lists the valid components.
	ErrUnknown = errors.New("no such component")
	// ErrRefused is returned by Carry if the plan has errors. Nothing was written.
	ErrRefused = errors.New("the handoff is blocked")
	// ErrNoField means that the API server dropped the field, because the kind no longer defines it.
	ErrNoField = errors.New("the API server ignored the unknown field")
)

// Rule IDs of this package's findings.
const (
	RuleManager     = "handoff-manager"
	RuleOperator    = "handoff-operator"
	RuleNotMoved    = "handoff-not-moved"
	RuleNotPlatform = "handoff-not-platform"
	RuleDeleting    = "handoff-deleting"
	RuleNotRoot     = "handoff-not-root"
	RulePrunes      = "handoff-prunes"
	RuleNotCompared = "handoff-not-compared"
	RuleNoted       = "handoff-noted-source"
)

// APIVersion and Kind identify a Plan in JSON and YAML output.
const (
	APIVersion = "kubectl-apl/v1"
	Kind       = "HandoffPlan"
)

// Action is what a plan does.
type Action string

// Values of Action.
const (
	// Patch changes the field.
	Patch Action = "patch"
	// Done means that the component is already handed off.
	Done Action = "done"
	// Refused means that the plan has errors. See Plan.Findings.
	Refused Action = "refused"
)

// Plan describes the patch that puts one part of the platform under the control of git. The patch changes one field of one
// object. For an app, it removes the old `spec.source` from the Application.
type Plan struct {
	// APIVersion is always `kubectl-apl/v1`.
	APIVersion string `json:"apiVersion"`
	// Kind is always `HandoffPlan`.
	Kind string `json:"kind"`
	// Component is the part of the platform that is handed off, such as an app.
	Component string `json:"component"`
	// Object identifies the object to patch.
	Object Object `json:"object"`
	// Field is the path of the field to change, such as `spec.source`.
	Field string `json:"field"`
	// Action says what the command does with the object.
	Action Action `json:"action"`
	// Reason explains the action.
	Reason string `json:"reason"`
	// Patch is the JSON patch that changes the field.
	//
	// It contains no user values.
	Patch []cluster.Operation `json:"patch"`
	// Inverse says how to revert the patch.
	Inverse Inverse `json:"inverse"`
	// Managers lists the field managers that currently own the field.
	Managers []preflight.Writer `json:"managers"`
	// Findings lists the problems and notes that the checks have found.
	Findings []finding.Finding `json:"findings"`
	// Written is true if the command has patched the object.
	Written bool `json:"written"`
	// DryRun is present after a dry run. It is one of `client` and `server`.
	DryRun cluster.DryRun `json:"dryRun,omitempty"`

	in      Cluster
	options Options
	live    map[string]any
	change  change
}

// Object identifies the object to patch.
type Object struct {
	// Kind is the kind of the object.
	Kind string `json:"kind"`
	// Namespace is the namespace of the object.
	Namespace string `json:"namespace"`
	// Name is the name of the object.
	Name string `json:"name"`

	apiVersion, resource string
}

// Inverse describes the patch that restores the old value.
type Inverse struct {
	// Command is a kubectl command that applies the inverse patch. If the patch contains secrets or is too long to paste, the
	// command is present only after the patch was saved to a file.
	//
	// The caller saves the patch, and calls Plan.Kept.
	Command finding.Advice `json:"command,omitempty"`
	// File is the path of the file to which the inverse patch was saved.
	File string `json:"file,omitempty"`
	// Secret is true if the field's old value contains secrets.
	Secret bool `json:"secret"`

	patch []byte
}

func (p *Plan) add(severity finding.Severity, rule, message string, next finding.Advice) {
	p.Findings = append(p.Findings, finding.Finding{Rule: rule, Severity: severity, Path: p.Field, Message: message, Next: next})
}

// Refused reports whether the plan has errors.
func (p *Plan) Refused() bool { return finding.HasError(p.Findings) }

var _ Cluster = (*cluster.Client)(nil)
