// Package origin reports the file and line that set each effective value of an app, and the values that it overrides.
// It also applies --set to a custom file. It reads no files and validates nothing: internal/render/chart traces the values, and
// internal/check finds unknown keys.
package origin

import (
	"github.com/kubectl-apl/kubectl-apl/internal/render/chart"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// Kind is the kind of a Report in machine-readable output.
const Kind = "EffectiveValues"

// Layer is the kind of source that a value comes from.
type Layer string

// The layers, from lowest to highest precedence.
const (
	// Helm marks the empty maps that Helm creates for the values and globals of subcharts.
	Helm Layer = "helm"
	// Default is the values.yaml of the chart, or of one of its subcharts.
	Default Layer = "default"
	Managed Layer = "managed"
	Custom  Layer = "custom"
)

// Report lists the effective values of an app with their origins. Secrets are masked.
type Report struct {
	APIVersion string `json:"apiVersion"`
	Kind       string `json:"kind"`
	App        string `json:"app"`
	// Chart is the chart's name and version. It is "" if no chart was given; defaults are then missing.
	Chart string `json:"chart,omitempty"`
	// Values are the leaves that templates see, sorted by path.
	Values []Leaf `json:"values"`
	// Removed are the keys that a null has deleted.
	Removed []Leaf `json:"removed,omitempty"`
	// Removable are custom keys without effect: removing any one of them, or all, changes no value.
	Removable []Key `json:"removable,omitempty"`
	// Unknown are custom keys that the chart does not define.
	Unknown []Key `json:"unknown,omitempty"`
	// Change is the edit of the custom file, or nil. With an edit, Values holds the edited paths and their new values.
	Change *Change `json:"change,omitempty"`

	reader *reader
}

// Leaf is a scalar, a list or an empty map, with its origin.
type Leaf struct {
	At values.Path `json:"-"`
	// Shown is the leaf's path with secret keys masked. It may share memory with the At field. The Path field holds the
	// masked path as text.
	Shown values.Path `json:"-"`
	Path  string      `json:"path"`
	// Value is the effective value, or nil for a removed key.
	Value  any    `json:"value"`
	Origin Origin `json:"origin"`
	// Overrides are the values that this one overrides, highest precedence first.
	Overrides []Overridden `json:"overrides,omitempty"`

	entries []chart.Entry // the entries behind Origin and Overrides
}

// Origin is the layer, file and line that set a value.
type Origin struct {
	Layer Layer `json:"layer"`
	// Chart names the chart or subchart that a default belongs to.
	Chart string `json:"chart,omitempty"`
	File  string `json:"file,omitempty"`
	Line  int    `json:"line,omitempty"`
	// Path is the value's path within the file. It is set only if it differs from the leaf's path, as for subchart
	// defaults, globals and imports.
	Path string `json:"path,omitempty"`
}

// Overridden is a value that another one overrides.
type Overridden struct {
	Origin
	Value any `json:"value"`
}

// Key is a key of the custom file.
type Key struct {
	At   values.Path `json:"-"`
	Path string      `json:"path"`
	File string      `json:"file"`
	Line int         `json:"line"`
	// Reason explains why the key is removable, or suggests a correction for an unknown key.
	Reason string `json:"reason,omitempty"`
}

// Change describes an edit of the custom file.
type Change struct {
	File string `json:"file"`
	// Lines are the added and removed lines.
	Lines []Line `json:"lines"`
	// Findings are the results of validating the new file. Refused is true if they include an error.
	Findings []finding.Finding `json:"findings,omitempty"`
	Refused  bool              `json:"refused"`
	// Objects counts the objects that the app renders with the new file. It is nil if the app was not rendered.
	Objects *finding.Objects `json:"objects,omitempty"`
	// Written is true if the file was changed. Commit is the commit, if one was made.
	Written bool   `json:"written"`
	Commit  string `json:"commit,omitempty"`
}

// Line is an added or removed line of the custom file.
type Line struct {
	// Number counts from 1: in the new file, or in the old file if Gone is true.
	Number int    `json:"line"`
	Text   string `json:"text"`
	Gone   bool   `json:"gone,omitempty"`
}
