package ideschema

import "github.com/kubectl-apl/kubectl-apl/pkg/finding"

// KeyList lists the keys that match a search.
//
// Secrets are masked.
type KeyList struct {
	// APIVersion is always `kubectl-apl/v1`.
	APIVersion string `json:"apiVersion"`
	// Kind is always `KeyList`.
	Kind string `json:"kind"`
	// Search is the text that you searched for.
	Search string `json:"search"`
	// Keys lists the matching keys, best match first.
	Keys []Key `json:"keys"`
	// Findings reports what could not be searched.
	Findings []finding.Finding `json:"findings,omitempty"`
	// NotSearched lists the apps that were not searched. It is present only outside the platform's values repo.
	NotSearched []LeftOut `json:"notSearched,omitempty"`
	// Searched counts the other apps.
	Searched int `json:"-"`
}

// LeftOut is an app that was not searched.
type LeftOut struct {
	// App is the name of the app.
	App string `json:"app"`
	// Reason says why the app was not searched. `no-chart` means that the app has no Helm chart. `not-loaded` means that the plugin
	// could not load the app's chart or manifests. `assumed` means that the plugin found the app's files, but no Application for
	// them.
	Reason string `json:"reason"`
}

// The reasons of a LeftOut.
const (
	NoChart   = "no-chart"
	NotLoaded = "not-loaded"
	Assumed   = "assumed"
)

// Key is a key that you can set in an app's values.
type Key struct {
	// App is the name of the app.
	App string `json:"app"`
	// Path is the key.
	Path string `json:"path"`
	// Type is the key's type in the chart's schema. If the schema has no type, it is the type of the key's value.
	Type string `json:"type"`
	// Default is the chart's default value, if the chart sets the key.
	Default *any `json:"default,omitempty"`
	// Managed is the platform's value, if the platform sets the key.
	Managed *any `json:"managed,omitempty"`
	// Custom is your override, if you have set the key.
	Custom *any `json:"custom,omitempty"`
	// Enum lists the values that the chart's schema allows, if the schema has an `enum`.
	Enum []any `json:"enum,omitempty"`
	// Description is the chart's description of the key.
	Description string `json:"description,omitempty"`

	match match
}

// setLayerValue sets Default, Managed or Custom, for the layer 0, 1 or 2.
func (k *Key) setLayerValue(layer int, value any) {
	switch layer {
	case 0:
		k.Default = &value
	case 1:
		k.Managed = &value
	case 2:
		k.Custom = &value
	}
}
