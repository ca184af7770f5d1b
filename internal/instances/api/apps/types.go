// Package apps has the types of apps.vworkspace.io/v1alpha1. Their JSON is a public API that existing manifests use.
// +kubebuilder:object:generate=true
// +groupName=apps.vworkspace.io
// +versionName=v1alpha1
package apps

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
)

// The names of the API.
const (
	APIVersion = "apps.vworkspace.io/v1alpha1"
	Kind       = "ApplicationInstance"
	Finalizer  = "apps.vworkspace.io/finalizer"
	// OwnerLabel has the uid of the instance or Operation for which the controller created an object.
	OwnerLabel = "kubectl-apl/owner-uid"
)

// ApplicationInstance runs a Helm chart in its namespace or, as a placeholder, is only a target for Operations.
// +kubebuilder:object:root=true
// +kubebuilder:subresource:status
// +kubebuilder:resource:shortName=appinst
// +kubebuilder:printcolumn:name=Mode,type=string,JSONPath=`.spec.mode`
// +kubebuilder:printcolumn:name=Ready,type=string,JSONPath=`.status.conditions[?(@.type=="Ready")].status`
// +kubebuilder:printcolumn:name=Chart,type=string,JSONPath=`.spec.chart.name`
// +kubebuilder:printcolumn:name=Version,type=string,JSONPath=`.spec.chart.version`
// +kubebuilder:printcolumn:name=Age,type=date,JSONPath=`.metadata.creationTimestamp`
type ApplicationInstance struct {
	metav1.TypeMeta   `json:",inline"`
	metav1.ObjectMeta `json:"metadata,omitempty"`

	Spec   Spec   `json:"spec"`
	Status Status `json:"status,omitempty"`
}

// Placeholder reports whether the instance owns no release.
func (i *ApplicationInstance) Placeholder() bool { return i.Spec.Mode == "placeholder" }

// ApplicationInstanceList is a list of instances.
// +kubebuilder:object:root=true
type ApplicationInstanceList struct {
	metav1.TypeMeta `json:",inline"`
	metav1.ListMeta `json:"metadata,omitempty"`
	Items           []ApplicationInstance `json:"items"`
}

// Spec needs chart, release and values in mode managed. A placeholder has no chart and no values.
type Spec struct {
	// +kubebuilder:default=managed
	// +kubebuilder:validation:Enum=managed;placeholder;""
	Mode    string   `json:"mode,omitempty"`
	AppRef  AppRef   `json:"appRef"`
	Chart   *Chart   `json:"chart,omitempty"`
	Release *Release `json:"release,omitempty"`
	Values  *Values  `json:"values,omitempty"`
	// Integrations are stored, but not acted on.
	Integrations *runtime.RawExtension `json:"integrations,omitempty"`
}

// AppRef names the app in a catalog.
type AppRef struct {
	CatalogID string `json:"catalogId"`
}

// Chart is one version of a chart in a Helm repository or an OCI registry.
type Chart struct {
	// +kubebuilder:validation:Enum=oci;helm
	SourceType string `json:"sourceType"`
	// URL is the repository, without the chart's name.
	URL     string `json:"url"`
	Name    string `json:"name"`
	Version string `json:"version"`
}

// Release names a Helm release. In a spec, its namespace is the instance's own, and neither field can change.
type Release struct {
	Name      string `json:"name"`
	Namespace string `json:"namespace"`
}

// Values has the one field that source names.
type Values struct {
	// +kubebuilder:validation:Enum=inline;secretRef;configMapRef
	Source       string                `json:"source"`
	Inline       *runtime.RawExtension `json:"inline,omitempty"`
	SecretRef    *KeyRef               `json:"secretRef,omitempty"`
	ConfigMapRef *KeyRef               `json:"configMapRef,omitempty"`
}

// KeyRef is a key with YAML values, in an object of the instance's namespace.
type KeyRef struct {
	Name string `json:"name"`
	Key  string `json:"key"`
}

// Status has the conditions Ready, Reconciling, Degraded, Blocked and Deleting.
type Status struct {
	ObservedGeneration int64 `json:"observedGeneration,omitempty"`
	// +listType=map
	// +listMapKey=type
	Conditions []metav1.Condition `json:"conditions,omitempty"`
	// HelmReleaseRef is Flux's HelmRelease, or Argo CD's Application.
	HelmReleaseRef *Release `json:"helmReleaseRef,omitempty"`
	// LastAppliedChart is the chart that was last Ready.
	LastAppliedChart *Chart `json:"lastAppliedChart,omitempty"`
}
