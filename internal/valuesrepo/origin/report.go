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
	// APIVersion is always `kubectl-apl/v1`.
	APIVersion string `json:"apiVersion"`
	// Kind is always `EffectiveValues`.
	Kind string `json:"kind"`
	// App is the name of the app.
	App string `json:"app"`
	// Chart is the name and version of the app's chart. If the chart is not available, this field and the chart's default values are
	// omitted.
	Chart string `json:"chart,omitempty"`
	// Values lists the values that the chart's templates receive, sorted by path. After an edit, the list has only the edited keys
	// with their new values.
	Values []Leaf `json:"values"`
	// Removed lists the keys that Helm removes because they are set to `null`.
	Removed []Leaf `json:"removed,omitempty"`
	// Removable lists the keys in `values.custom.yaml` that have no effect. You can remove any or all of these keys without changing
	// a value.
	Removable []Key `json:"removable,omitempty"`
	// Unknown lists the keys in `values.custom.yaml` that the chart does not define.
	Unknown []Key `json:"unknown,omitempty"`
	// Change describes the change to the values file. It is present only after an edit.
	Change *Change `json:"change,omitempty"`

	reader *reader
}

// Leaf is one Helm value with its origin. The value is a scalar, a list or an empty map.
type Leaf struct {
	At values.Path `json:"-"`
	// Shown is the leaf's path with secret keys masked. It may share memory with the At field. The Path field holds the
	// masked path as text.
	Shown values.Path `json:"-"`
	// Path is the key of the value.
	Path string `json:"path"`
	// Value is the effective value. It is null for a removed key.
	Value any `json:"value"`
	// Origin says where the value is set.
	Origin Origin `json:"origin"`
	// Overrides lists the other values for the same key that this value overrides, highest precedence first.
	Overrides []Overridden `json:"overrides,omitempty"`

	entries []chart.Entry // the entries behind Origin and Overrides
}

// Origin says where a value is set.
type Origin struct {
	// Layer is the type of source that sets the value. `default` is the chart's defaults, `managed` is the platform's values, and
	// `custom` is your overrides. `helm` is an empty map that Helm creates for a subchart.
	Layer Layer `json:"layer"`
	// Chart is the chart or subchart that a default value belongs to.
	Chart string `json:"chart,omitempty"`
	// File is the file that sets the value.
	File string `json:"file,omitempty"`
	// Line is the line that sets the value.
	Line int `json:"line,omitempty"`
	// Path is the value's key in `file`. It is present only if the templates see the value under another key, as with subchart
	// defaults, globals and imported values.
	Path string `json:"path,omitempty"`
}

// Overridden is a value that another value overrides.
type Overridden struct {
	Origin
	// Value is the overridden value.
	Value any `json:"value"`
}

// Key is a key in an app's `values.custom.yaml`.
type Key struct {
	At values.Path `json:"-"`
	// Path is the key.
	Path string `json:"path"`
	// File is the file that sets the key.
	File string `json:"file"`
	// Line is the line that sets the key.
	Line int `json:"line"`
	// Reason explains why the key has no effect, or suggests a correction for an unknown key.
	Reason string `json:"reason,omitempty"`
}

// Change describes an edit of a values file.
type Change struct {
	// File is the path of the edited file.
	File string `json:"file"`
	// Lines lists the added and removed lines.
	Lines []Line `json:"lines"`
	// Findings lists the results of validating the edited file.
	Findings []finding.Finding `json:"findings,omitempty"`
	// Refused is true if the edit is rejected because `findings` contains an error.
	Refused bool `json:"refused"`
	// Objects counts the validated objects that the app renders after the edit. It is omitted if the app was not rendered.
	Objects *finding.Objects `json:"objects,omitempty"`
	// Written is true if the command has changed the file.
	Written bool `json:"written"`
	// Commit is the hash of the new commit, if the command made one.
	Commit string `json:"commit,omitempty"`
}

// Line is a line that an edit adds or removes.
type Line struct {
	// Number is the line number, counted from 1. An added line has its number in the new file, and a removed line has its number in
	// the old file.
	Number int `json:"line"`
	// Text is the content of the line.
	Text string `json:"text"`
	// Gone is true for a removed line.
	Gone bool `json:"gone,omitempty"`
}
