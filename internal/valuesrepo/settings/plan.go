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

// FlagValue is the value of a flag. Path is relative to the app.
type FlagValue struct {
	Path  string `json:"path"`
	Value bool   `json:"value"`
}

// App summarizes the migration of one app in env/apps.
type App struct {
	Name     string      `json:"name"`
	File     string      `json:"file"`
	Flags    []FlagValue `json:"flags"`
	Settings int         `json:"settings"`          // number of values in apps.yaml, including flags
	Raw      []Raw       `json:"raw,omitempty"`     // _rawValues, which are not migrated
	Dropped  []Dropped   `json:"dropped,omitempty"` // settings that Options.FlagsOnly omits
	Releases []string    `json:"releases"`          // releases that read the app's settings
}

// Dropped is a setting that is omitted from apps.yaml.
type Dropped struct {
	Path  string `json:"path"`
	Value string `json:"value"`
}

// Platform is the platform version recorded in the values repo.
type Platform struct {
	Version     string `json:"version,omitempty"`
	SpecVersion string `json:"specVersion,omitempty"`
}

// APIVersion and Kind identify a Plan in JSON and YAML output.
const (
	APIVersion = "kubectl-apl/v1"
	Kind       = "SettingsPlan"
)

// Plan describes a migration of env/apps to apps.yaml.
type Plan struct {
	APIVersion string `json:"apiVersion"`
	Kind       string `json:"kind"`

	File     string            `json:"file"`
	Effect   Effect            `json:"effect"`
	Reason   string            `json:"reason"`
	Platform Platform          `json:"platform"`
	Apps     []App             `json:"apps"`
	Removed  []string          `json:"removed"` // files of env/apps to delete
	Findings []finding.Finding `json:"findings"`
	// Commit is the ID of the resulting commit. The caller sets it.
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
