package settings

import (
	"errors"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
)

// ErrNoApps is returned for a values repo that has neither env/apps nor env/settings/apps.yaml.
var ErrNoApps = errors.New("the values repo has neither files in " + layout.AppsDir + " nor " + layout.AppsFile)

// Input holds the files and dependencies that NewPlan needs.
type Input struct {
	// Files lists every file under env/apps. Data is only needed for .yaml and .yml files that are directly in the folder
	// and are not secrets files (see SecretFile).
	Files []File
	// Read reads a file of the values repo.
	Read func(path string) (data []byte, found bool, err error)
	// Head reads a file from the HEAD commit. It is nil if the plan will not be committed.
	Head func(path string) (data []byte, found bool, err error)
	// Releases lists the platform's releases, without team releases. Nil means the releases listed by Gates.
	Releases []app.ID
	Secrets  Secrets
	// Exceptions lists the secrets that are allowed in env/settings/apps.yaml.
	Exceptions []Exception
}

// Exception is an entry of .apl.yaml that accepts a rule's findings at one path of apps.yaml. Line and Column give the
// entry's position in .apl.yaml.
type Exception struct {
	Path, Rule, Reason string
	Line, Column       int
}

// Side selects whether apps.yaml or env/apps wins if both were edited since the last migration.
type Side string

// Values of Side. With Neither, conflicts are errors.
const (
	Neither  Side = "none"
	EnvApps  Side = "env-apps"
	AppsYAML Side = "apps-yaml"
)

// Sides returns the values of Side, with the default first.
func Sides() []string { return []string{string(Neither), string(EnvApps), string(AppsYAML)} }

// Options configures NewPlan.
type Options struct {
	FlagsOnly     bool // migrate only the boolean flags
	RemoveEnvApps bool
	// PlatformReads is the user's confirmation that the platform reads apps.yaml. RemoveEnvApps requires it. The platform
	// version cannot replace this confirmation, because no version is known to read the file.
	PlatformReads bool
	Prefer        Side
}

// Effect is the change that a plan makes to apps.yaml.
type Effect string

// Values of Effect.
const (
	Create Effect = "create"
	Update Effect = "update"
	Same   Effect = "same"
	// Refused means that the plan has errors and writes nothing.
	Refused Effect = "refused"
)

// FlagValue is a boolean setting of an app.
type FlagValue struct {
	// Path is the key of the setting, relative to the app.
	Path string `json:"path"`
	// Value is the value of the setting.
	Value bool `json:"value"`
}

// App describes the settings of one app in `env/apps`.
type App struct {
	// Name is the name of the app in the platform's settings.
	Name string `json:"name"`
	// File is the path of the app's file in `env/apps`.
	File string `json:"file"`
	// Flags lists the app's boolean settings, such as `enabled`.
	Flags []FlagValue `json:"flags"`
	// Settings is the number of the app's values in `env/settings/apps.yaml`, including the boolean settings.
	Settings int `json:"settings"`
	// Raw lists the app's `_rawValues`, which are the overrides that were entered in the platform's web console. The command does
	// not copy them to `env/settings/apps.yaml`.
	Raw []Raw `json:"raw,omitempty"`
	// Dropped lists the settings that the command does not copy, because you passed `--flags-only`.
	Dropped []Dropped `json:"dropped,omitempty"`
	// Releases lists the Helm releases that use the app's settings.
	Releases []string `json:"releases"`
}

// Dropped is a setting that is not copied to `env/settings/apps.yaml`.
type Dropped struct {
	// Path is the key of the setting.
	Path string `json:"path"`
	// Value is the value of the setting, as text.
	Value string `json:"value"`
}

// Platform is the platform version recorded in the values repo.
type Platform struct {
	// Version is the version of the platform.
	Version string `json:"version,omitempty"`
	// SpecVersion is the version of the format of the platform's settings.
	SpecVersion string `json:"specVersion,omitempty"`
}

// APIVersion and Kind identify a Plan in JSON and YAML output.
const (
	APIVersion = "kubectl-apl/v1"
	Kind       = "SettingsPlan"
)

// Plan describes how the apps' settings in `env/apps` are merged into `env/settings/apps.yaml`.
type Plan struct {
	// APIVersion is always `kubectl-apl/v1`.
	APIVersion string `json:"apiVersion"`
	// Kind is always `SettingsPlan`.
	Kind string `json:"kind"`

	// File is the file into which the command merges the settings.
	File string `json:"file"`
	// Effect says what the command does to `env/settings/apps.yaml`.
	Effect Effect `json:"effect"`
	// Reason explains the effect.
	Reason string `json:"reason"`
	// Platform is the platform version that the values repo records.
	Platform Platform `json:"platform"`
	// Apps has one entry for each app in `env/apps`.
	Apps []App `json:"apps"`
	// Removed lists the files in `env/apps` that the command deletes.
	Removed []string `json:"removed"`
	// Findings lists the problems and notes that the checks have found.
	Findings []finding.Finding `json:"findings"`
	// Commit is the hash of the new commit, if the command made one.
	//
	// The caller sets it.
	Commit string `json:"commit,omitempty"`

	changes  []Change
	accepted []string
}

// Change is a file to write or delete.
type Change struct {
	Path   string
	Data   []byte
	Delete bool
}

// Changes returns the file changes, which must be applied together. It returns nil if the plan is refused.
func (p *Plan) Changes() []Change { return slices.Clone(p.changes) }

// Refused reports whether the plan has errors. A refused plan has no changes.
func (p *Plan) Refused() bool {
	return finding.HasError(p.Findings)
}
