package argocd

import (
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// One of the options in resource.compareoptions of argocd-cm keeps the root app from stalling (docs/design/argocd.md).

const (
	// SettingsConfigMap holds the options under Key.
	SettingsConfigMap = "argocd-cm"
	// CompareOptionsKey is also the key of the options under configs.cm in the values of Argo CD's chart.
	CompareOptionsKey = "resource.compareoptions"
	// OwnApplication is the platform's Application for Argo CD itself.
	OwnApplication = "argocd-argocd"

	statusField = "ignoreResourceStatusField"
)

// KeepsStatus reports whether the options make Argo CD compare the status of Applications (see GetResourceOverrides in
// Argo CD). That holds if ignoreResourceStatusField is "none", a synonym of it, or "crd". Invalid options count as
// unset, and by default Argo CD ignores all status fields.
func KeepsStatus(options string) bool {
	tree, err := values.DecodeObject(CompareOptionsKey, []byte(options))
	if err != nil {
		return false
	}
	switch tree[statusField] {
	case "none", "off", "false", "crd", false:
		return true
	}
	return false
}

// WithStatus returns the options with ignoreResourceStatusField set to none.
func WithStatus(options string) map[string]any {
	tree, _ := values.DecodeObject(CompareOptionsKey, []byte(options)) // Argo CD also ignores options that do not parse.
	return values.Merge(tree, map[string]any{statusField: "none"})
}

// CompareOptionsText returns options as the ConfigMap holds them.
func CompareOptionsText(options map[string]any) string {
	text, _ := values.Marshal(options) // Decoded values always encode.
	return strings.TrimSpace(string(text))
}

// CompareOptionsOwner returns the platform's Application for Argo CD if it sets the options, and so would revert a patch of them. An
// Application that reads its values from git is assumed to. Otherwise Owner returns nil.
func CompareOptionsOwner(applications []*Application) *Application {
	own, found := Find(applications, OwnApplication)
	if !found || InlineCompareOptions(own) == "" && !own.HasSources() {
		return nil
	}
	return own
}

// InlineCompareOptions returns the options in the values that apl-operator has written to the Application for Argo CD.
func InlineCompareOptions(own *Application) string {
	text := kubefields.NestedString(own.Object(), "spec", "source", "helm", "values")
	managed, _ := values.DecodeObject("", []byte(text)) // Invalid values set no options.
	return kubefields.NestedString(managed, "configs", "cm", CompareOptionsKey)
}
