// Package migrate plans the migration of a running platform to git. It turns live Applications with inline values into
// value files and Application files for a single commit. The caller supplies the cluster's data, the charts and the
// repo in Input.
//
// An app with an integer parameter is rendered with the planned values in both types, so --accept-introduced cannot accept a
// difference that the type causes. If the cluster's APIs are unknown, the renders are compared a second time, as if the
// cluster served every API that the templates ask for.
package migrate

import (
	"github.com/kubectl-apl/kubectl-apl/internal/git/gitrepo"
	"github.com/kubectl-apl/kubectl-apl/internal/move/backup"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/inventory"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// APIVersion and Kind identify a Plan in JSON and YAML output. Within a version, fields keep their names and meanings,
// but new fields may be added.
const (
	APIVersion = "kubectl-apl/v1"
	Kind       = "MigratePlan"
)

// Action is what a plan does with an Application.
type Action string

// The actions of an App.
const (
	// Migrate means that the app's files are written.
	Migrate Action = "migrate"
	// Unchanged means that the app's files are up to date, or that the live Application is already migrated.
	Unchanged Action = "unchanged"
	// Skipped means that the Application is not selected or is not eligible for migration.
	Skipped Action = "skipped"
	// Blocked means that the app is selected but cannot be migrated. Reason and Findings give the cause.
	Blocked Action = "blocked"
)

// Plan describes what `migrate` does with each Application, and why.
//
// Its exported fields contain no secrets.
type Plan struct {
	// APIVersion is always `kubectl-apl/v1`.
	APIVersion string `json:"apiVersion"`
	// Kind is always `MigratePlan`.
	Kind string `json:"kind"`
	// Helm is the version of the Helm library that parsed, merged and compared the values.
	Helm string `json:"helm"`
	// ManagedFrom says where the command got the platform's Helm releases and their managed values. It is `spec.source` if the
	// command read them from the Applications, or `helmfile` if helmfile computed them.
	ManagedFrom string `json:"managedFrom"`
	// Proof summarizes the verification, which compares each app before and after the move to git.
	Proof ProofInfo `json:"proof"`
	// ValuesRepo is the repository that the migrated Applications refer to as `$values`.
	ValuesRepo ValuesRepo `json:"valuesRepo"`
	// RootApp is the app of apps that syncs the Application files.
	RootApp RootApp `json:"rootApp"`
	// Apps has one entry for each Application, sorted by namespace, release name and Application name.
	Apps []App `json:"apps"`
	// Summary has the totals of the plan.
	Summary Summary `json:"summary"`
	// Parts holds the plans for artifacts and settings, which go into the same commit as the apps (--all).
	Parts
	// GitOps lists the Applications that sync the changed folders. It is present only with `--all`.
	//
	// That is, with Input.Parts.
	GitOps []GitOpsApp `json:"gitops,omitempty"`
	// Preflight lists the findings of the preflight checks of the cluster, most severe first. An error blocks the whole plan.
	Preflight []finding.Finding `json:"preflight"`
	// Findings lists the other findings that do not belong to an entry of `apps`.
	Findings []finding.Finding `json:"findings"`
	// Commit is the hash of the new commit. It is omitted after a dry run, with `--no-commit`, and if nothing has changed.
	Commit string `json:"commit,omitempty"`
	// Git lists the reasons why the plugin has to run the `git` program to commit, such as git hooks, commit signing or filters.
	Git []string `json:"git,omitempty"`
	// Pushed describes the push. It is present only with `--push`.
	Pushed *Pushed `json:"pushed,omitempty"`

	// Back lists the steps that roll back the move to git. It is empty if no app is moved.
	Back []finding.Advice `json:"back"`
	// Backup is the path of the file to which the command has backed up the live Applications.
	Backup string `json:"backup,omitempty"`

	keepGoing bool
}

// Held reports whether the plan must not be written. A failed preflight check always holds the plan. So does
// Plan.Blocked, unless Options.KeepGoing is set.
func (p *Plan) Held() bool { return p.Refused() || p.Blocked() && !p.keepGoing }

// Blocked reports whether an app is blocked, or one of the plans in Parts is refused.
func (p *Plan) Blocked() bool { return p.Summary.Blocked > 0 || p.PartRefused() }

// ValuesRepo is the git repository from which Argo CD reads the values files.
type ValuesRepo struct {
	// URL is the URL of the repository.
	URL string `json:"url"`
	// Revision is the git revision that the Applications track.
	Revision string `json:"revision"`
	// Source says whether the URL and the revision came from flags, from the Applications or from `env/settings/otomi.yaml`.
	Source string `json:"source"`
}

// RootApp is the Application that syncs the folder of Application files.
type RootApp struct {
	// Name is the name of the root app.
	Name string `json:"name"`
	// Live is true if the root app exists in the cluster.
	//
	// That is, in Input.Applications.
	Live bool `json:"live"`
	// Note explains what happens after the commit is pushed.
	Note string `json:"note"`
}

// App is the plan for one Application.
type App struct {
	// App is the name of the app, as `namespace/releaseName`. It is omitted if the Application does not deploy a Helm release.
	App string `json:"app,omitempty"`
	// Application is the name of the app's Argo CD Application.
	Application string `json:"application"`
	// Action says what the command does with the Application.
	Action Action `json:"action"`
	// Reason explains the action.
	Reason string `json:"reason"`
	// Custom lists the keys that the app's `values.custom.yaml` sets.
	Custom []string `json:"custom"`
	// Overrides holds the values of the paths in Custom. It is set only with Options.ListOverrides.
	Overrides []Override `json:"-"`
	// Introduced lists the keys that the move to git would add to the app's values.
	Introduced []Introduced `json:"introduced"`
	// Findings lists the findings about the app. An error blocks the app's move to git.
	Findings []finding.Finding `json:"findings"`
	// Files lists the app's files in the repository, including unchanged files. It is empty for a skipped app.
	Files []File `json:"files"`
	// Proof is the result of comparing the app before and after the move to git. It is omitted if there is nothing to compare.
	Proof *Proof `json:"proof,omitempty"`

	id           app.ID
	chartRelease bool              // a platform app that is not an -artifacts release
	scanned      bool              // the app's files were scanned for secrets
	accepted     []string          // the paths of the secrets that .apl.yaml accepts
	restored     []ProofDifference // how the custom file that stayed in git changes the live values
	changes      []gitrepo.Change
	backup       func() backup.Entry // set only if Action is Migrate
}

// Override is a custom value and the managed value that it overrides, both as JSON. A secret is shown as "***", and an
// unset value as "". Where the managed value is a raw value of the console, Managed says so in its place.
type Override struct{ Path, Managed, Custom string }

// Effect is how a plan handles an introduced key: a key that is in the managed values but not in the live values.
type Effect string

// The values of Effect.
const (
	// Blocks means that the key is not accepted, so the app is blocked.
	Blocks Effect = "blocks"
	// Accepted means that the key takes effect (--accept-introduced).
	Accepted Effect = "accepted"
	// Pinned means that the custom file restores the previous value, or that the key changes nothing (--exact).
	Pinned Effect = "pinned"
	// Inexpressible means that no custom value can undo the key (--exact).
	Inexpressible Effect = "inexpressible"
)

// Introduced is a key that the move to git would add to an app's values. For example, the platform computes `replicas: 2`, but
// the app in the cluster does not set `replicas`.
type Introduced struct {
	// Path is the key of the value.
	Path string `json:"path"`
	// Value is the platform's value as JSON text, or `***` for a secret.
	Value string `json:"value"`
	// Effect says how `migrate` handles the key. `blocks` means that the app is not moved. `accepted` means that you allowed the new
	// key with `--accept-introduced`. `pinned` means that you passed `--exact`, so the app keeps the chart's default, with an
	// override if necessary. `inexpressible` means that you passed `--exact`, but no override can cancel the key, usually because
	// the chart has no default for it.
	Effect Effect `json:"effect"`
}

// File is a file of an app.
type File struct {
	// Path is the path of the file, relative to the root of the values repo.
	Path string `json:"path"`
	// Change says what the plan does to the file.
	Change FileChange `json:"change"`
}

// FileChange is what happens to a file.
type FileChange string

// The kinds of FileChange.
const (
	Create FileChange = "create"
	Update FileChange = "update"
	Same   FileChange = "same"
)

// Summary has the totals of a plan.
type Summary struct {
	// Applications is the number of all Applications.
	Applications int `json:"applications"`
	// Releases is the number of Applications that are Helm releases of the platform.
	Releases int `json:"releases"`
	// Migrate is the number of apps whose `action` is `migrate`.
	Migrate int `json:"migrate"`
	// Unchanged is the number of apps whose `action` is `unchanged`.
	Unchanged int `json:"unchanged"`
	// Skipped is the number of apps whose `action` is `skipped`.
	Skipped int `json:"skipped"`
	// Blocked is the number of apps whose `action` is `blocked`.
	Blocked int `json:"blocked"`
	// WithCustom is the number of migrated and unchanged apps that have overrides.
	WithCustom int `json:"withCustom"`
	// Files is the number of files to write.
	Files int `json:"files"`
}

// Changes returns the files to write: value files, then the files of p.Parts, then Application files. The apps' files
// are in the order of Apps.
func (p *Plan) Changes() []gitrepo.Change {
	var valueFiles, applications []gitrepo.Change
	for _, a := range p.Apps {
		for _, c := range a.changes {
			if inventory.IsApplication(c.Path) {
				applications = append(applications, c)
			} else {
				valueFiles = append(valueFiles, c)
			}
		}
	}
	return append(append(valueFiles, p.Parts.changes()...), applications...)
}

// finish computes the totals and replaces nil lists with empty ones.
func (p *Plan) finish() {
	p.Summary.Applications = len(p.Apps)
	if p.Apps == nil {
		p.Apps = []App{}
	}
	if p.Findings == nil {
		p.Findings = []finding.Finding{}
	}
	if p.Preflight == nil {
		p.Preflight = []finding.Finding{}
	}
	p.Back = p.undoSteps()
	for i := range p.Apps {
		a := &p.Apps[i]
		if a.chartRelease {
			p.Summary.Releases++
		}
		switch a.Action {
		case Migrate:
			p.Summary.Migrate++
		case Unchanged:
			p.Summary.Unchanged++
		case Skipped:
			p.Summary.Skipped++
		case Blocked:
			p.Summary.Blocked++
		}
		if len(a.Custom) > 0 && a.Action != Blocked {
			p.Summary.WithCustom++
		}
		if a.Proof == nil {
			continue
		}
		switch a.Proof.Result {
		case Equal:
			p.Proof.Equal++
		case Differs:
			p.Proof.Differs++
		case Unproven:
			p.Proof.Unproven++
		}
	}
	p.Summary.Files = len(p.Changes())
}
