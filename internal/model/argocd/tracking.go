package argocd

import (
	"fmt"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
)

// ObjectRef identifies a Kubernetes object of any kind.
type ObjectRef = layout.ObjectID

// Method is Argo CD's resource tracking method: application.resourceTrackingMethod in argocd-cm.
type Method string

// The tracking methods. With ByBoth, the annotation is authoritative and the label is informational.
const (
	ByAnnotation Method = "annotation"
	ByLabel      Method = "label"
	ByBoth       Method = "annotation+label"
)

// DefaultInstanceLabel is the key of the instance label if argocd-cm does not set one.
const DefaultInstanceLabel = "app.kubernetes.io/instance"

// ParseMethod parses a tracking method from argocd-cm. It returns an error for an unknown method.
func ParseMethod(text string) (Method, error) {
	m := Method(text)
	if !slices.Contains([]Method{ByAnnotation, ByLabel, ByBoth}, m) {
		return "", fmt.Errorf("unknown tracking method %q; use %s, %s or %s", text, ByAnnotation, ByLabel, ByBoth)
	}
	return m, nil
}

// DefaultMethod returns the default tracking method of an Argo CD version: ByLabel before 3.0, and ByAnnotation from
// 3.0 on. The second result is false if the version cannot be parsed.
func DefaultMethod(version string) (m Method, known bool) {
	later, known := IsVersion3(version)
	if later {
		return ByAnnotation, known
	}
	return ByLabel, known
}

// Tracking has the settings with which Argo CD maps objects to Applications.
type Tracking struct {
	// Method is the value of `application.resourceTrackingMethod` in `argocd-cm`.
	Method Method `json:"method"`
	// LabelKey is the key of the instance label.
	LabelKey string `json:"labelKey"`
	// InstallationID distinguishes Argo CD installations that share a cluster.
	InstallationID string `json:"installationID,omitempty"`
}

// Owner returns the name of the Application that tracks an object, like Argo CD's GetAppName. It returns "" if the
// object is untracked or belongs to another installation.
func (t Tracking) Owner(labels, annotations map[string]string) string {
	if t.Method == ByLabel {
		return labels[t.LabelKey]
	}
	if t.InstallationID != "" && annotations[installationID] != t.InstallationID {
		return ""
	}
	name, rest, ok := strings.Cut(annotations[TrackingID], ":")
	if !ok || !strings.Contains(rest, ":") {
		return "" // Argo CD also ignores a malformed ID
	}
	return name
}

// Owns reports whether the named Application tracks an object with these labels and annotations.
func (t Tracking) Owns(application string, labels, annotations map[string]string) bool {
	owner := t.Owner(labels, annotations)
	if t.Method == ByLabel {
		return LabelNames(owner, application)
	}
	return owner == application
}

// String returns the name of the label or annotation that is used for tracking.
func (t Tracking) String() string {
	if t.Method == ByLabel {
		return "label " + t.LabelKey
	}
	return "annotation " + TrackingID
}

// ProtectObject returns a SyncOptionsAnnotation value with its Prune and Delete options replaced by Prune=false and
// Delete=false. Unlike Application.Protection, it keeps all other options. The boolean is true if the value already had
// both options.
func ProtectObject(value string) (protected string, done bool) {
	var kept []string
	have := map[string]bool{}
	for option := range strings.SplitSeq(value, ",") {
		option = strings.TrimSpace(option)
		have[option] = true
		if key, _, _ := strings.Cut(option, "="); option != "" && key != "Prune" && key != "Delete" {
			kept = append(kept, option)
		}
	}
	return strings.Join(append(kept, protectPrune, protectDelete), ","), have[protectPrune] && have[protectDelete]
}
