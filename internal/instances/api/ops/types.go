// Package ops has the types of ops.vworkspace.io/v1alpha1. Their JSON is a public API that existing manifests use.
// +kubebuilder:object:generate=true
// +groupName=ops.vworkspace.io
// +versionName=v1alpha1
package ops

import (
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
)

// The names of the API.
const (
	Group      = "ops.vworkspace.io"
	APIVersion = Group + "/v1alpha1"
	Kind       = "Operation"
	// Finalizer is on an Operation, and on what it runs, from just before its start until its result is recorded.
	Finalizer = Group + "/finalizer"
)

// The types of Operation.
const (
	RunCommand = "RunCommand"
	Runbook    = "Runbook"
	Migration  = "Migration"
	Backup     = "Backup"
	Restore    = "Restore"
	Upgrade    = "Upgrade"
)

// The phases.
const (
	Pending   = "Pending"
	Running   = "Running"
	Succeeded = "Succeeded"
	Failed    = "Failed"
	Cancelled = "Cancelled"
)

// Operation is a job that runs once against an ApplicationInstance.
// +kubebuilder:object:root=true
// +kubebuilder:subresource:status
// +kubebuilder:resource:shortName=op
// +kubebuilder:printcolumn:name=Phase,type=string,JSONPath=`.status.phase`
// +kubebuilder:printcolumn:name=Type,type=string,JSONPath=`.spec.type`
// +kubebuilder:printcolumn:name=Target,type=string,JSONPath=`.spec.targetRef.name`
// +kubebuilder:printcolumn:name=Blocked,type=string,JSONPath=`.status.conditions[?(@.type=="Blocked")].status`
// +kubebuilder:printcolumn:name=Age,type=date,JSONPath=`.metadata.creationTimestamp`
type Operation struct {
	metav1.TypeMeta   `json:",inline"`
	metav1.ObjectMeta `json:"metadata,omitempty"`

	Spec   Spec   `json:"spec"`
	Status Status `json:"status,omitempty,omitzero"`
}

// Started reports whether the Operation has started, or is just about to.
func (o *Operation) Started() bool {
	return o.Status.StartedAt != nil || o.Finished() || slices.Contains(o.Finalizers, Finalizer)
}

// Finished reports whether the Operation has its result.
func (o *Operation) Finished() bool {
	return o.Status.Phase == Succeeded || o.Status.Phase == Failed || o.Status.Phase == Cancelled
}

// OperationList is a list of Operations.
// +kubebuilder:object:root=true
type OperationList struct {
	metav1.TypeMeta `json:",inline"`
	metav1.ListMeta `json:"metadata,omitempty"`
	Items           []Operation `json:"items"`
}

// Spec says what runs. targetRef, type and engine never change; parameters not after the start or an approval.
type Spec struct {
	TargetRef TargetRef `json:"targetRef"`
	// +kubebuilder:validation:Enum=RunCommand;Runbook;Migration;Backup;Restore;Upgrade
	Type string `json:"type"`
	// +kubebuilder:validation:Enum=job;workflow;helmHookJob;velero;volsync;helm
	Engine     string                `json:"engine"`
	Parameters *runtime.RawExtension `json:"parameters,omitempty"`
	Approvals  Approvals             `json:"approvals,omitempty,omitzero"`
}

// TargetRef is an ApplicationInstance of the same namespace.
type TargetRef struct {
	APIVersion string `json:"apiVersion"`
	Kind       string `json:"kind"`
	Name       string `json:"name"`
}

// Approvals hold an Operation back until someone who may approve it sets approvedBy to their own user name.
type Approvals struct {
	Required bool `json:"required,omitempty"`
	// Claim is stored, but not checked.
	Claim      string `json:"claim,omitempty"`
	ApprovedBy string `json:"approvedBy,omitempty"`
	ApprovedAt string `json:"approvedAt,omitempty"`
}

// Status has the conditions Accepted, Running, Succeeded, Failed and Blocked.
type Status struct {
	// +kubebuilder:validation:Enum=Pending;Running;Succeeded;Failed;Cancelled
	Phase      string       `json:"phase,omitempty"`
	StartedAt  *metav1.Time `json:"startedAt,omitempty"`
	FinishedAt *metav1.Time `json:"finishedAt,omitempty"`
	// +listType=map
	// +listMapKey=type
	Conditions []metav1.Condition `json:"conditions,omitempty"`
	// Outputs has jobName, workflowName, backupName or restoreName.
	Outputs map[string]string `json:"outputs,omitempty"`
	LogsRef *LogsRef          `json:"logsRef,omitempty"`
}

// LogsRef is the object that does the work.
type LogsRef struct {
	Kind      string `json:"kind"`
	Name      string `json:"name"`
	Namespace string `json:"namespace"`
}
