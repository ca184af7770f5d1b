// Package reconcile keeps a migrated values repo up to date with the platform. It plans the changes to managed values,
// Application files and artifacts as a single commit. It never changes a cluster. In custom values, it updates only followed
// and removed keys, and the copies of raw values. The caller supplies the platform's releases and values, and the repo, in Input.
package reconcile

import (
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/git/gitrepo"
	"github.com/kubectl-apl/kubectl-apl/internal/move/publish"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/inventory"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
)

// APIVersion and Kind identify a Plan in JSON and YAML output.
const (
	APIVersion = "kubectl-apl/v1"
	Kind       = "ReconcilePlan"
)

// Action is what a plan does with an app.
type Action string

// The actions of an App.
const (
	// Same means that the app's files are up to date.
	Same Action = "same"
	// Update means that some of the app's files change.
	Update Action = "update"
	// Add means that the app is enabled and gets an Application file.
	Add Action = "add"
	// Remove means that the app is disabled and its Application file is deleted. Its value files stay.
	Remove Action = "remove"
	// Blocked means that the app cannot be updated. The findings give the reasons. Its Application file still follows
	// Input.ValuesRepo, as does that of a Skipped app.
	Blocked Action = "blocked"
	// Skipped means that the app is left alone, for example because it is excluded or not migrated yet.
	Skipped Action = "skipped"
)

// Change is what happens to a file.
type Change string

// The kinds of Change.
const (
	CreateFile Change = "create"
	UpdateFile Change = "update"
	DeleteFile Change = "delete"
)

// Plan describes which files `reconcile` changes, and why.
//
// Its exported fields contain no secrets.
type Plan struct {
	// APIVersion is always `kubectl-apl/v1`.
	APIVersion string `json:"apiVersion"`
	// Kind is always `ReconcilePlan`.
	Kind string `json:"kind"`
	// Version is the version of the platform, which is also the revision of its charts. If it is empty, no chart is updated.
	Version string `json:"version"`
	// ManagedFrom says where the command got the platform's Helm releases and their managed values. It is `spec.source` if the
	// command read them from the Applications, or `helmfile` if helmfile computed them.
	ManagedFrom string `json:"managedFrom"`
	// Inputs lists the reasons why the apps' files in git are outdated, such as a new platform version or changed settings in
	// `env/`.
	Inputs []string `json:"inputs"`
	// Apps has one entry for each app, sorted by namespace and release name.
	Apps []App `json:"apps"`
	// Artifacts is the plan for the objects of the `<app>-artifacts` releases. It is omitted if the command did not check these
	// objects.
	Artifacts *publish.Plan `json:"artifacts,omitempty"`
	// Guard is present if the plan creates, updates or deletes the guard file, which ties the values repo to one cluster.
	Guard *File `json:"guard,omitempty"`
	// Findings lists the findings that do not belong to an entry of `apps`.
	Findings []finding.Finding `json:"findings"`
	// Summary counts the apps by their action.
	Summary Summary `json:"summary"`
	// Commit is the hash of the new commit, if the command made one.
	Commit string `json:"commit,omitempty"`
	// Git lists the reasons why the plugin has to run the `git` program to commit, such as git hooks, commit signing or filters.
	Git []string `json:"git,omitempty"`
	// Pushed is the name of the remote branch that the commit was pushed to, with `--push`.
	Pushed string `json:"pushed,omitempty"`

	keepGoing bool
	guard     []gitrepo.Change
	movedTo   string // the values repo, if an Application file follows it to another place
}

// App is the plan for one app.
type App struct {
	// App is the name of the app, as `namespace/releaseName`.
	App string `json:"app"`
	// Action says what the command does with the app.
	Action Action `json:"action"`
	// Reason explains the action.
	Reason string `json:"reason"`
	// Files lists the app's files that change.
	Files []File `json:"files"`
	// Findings lists the findings about the app.
	Findings []finding.Finding `json:"findings"`

	changes []gitrepo.Change
	inputs  []string
	objects []string // what changes in the objects of an -artifacts release

	isDeletedByOperator bool
}

// MayNeedPause reports whether the plan updates the app's Application file, which names its chart, together with its values.
func (a App) MayNeedPause() bool {
	isApplication := func(f File) bool { return strings.HasPrefix(f.Path, layout.ApplicationsDir+"/") }
	return a.Action == Update && len(a.Files) > 1 && slices.ContainsFunc(a.Files, isApplication)
}

// File is a file that changes.
type File struct {
	// Path is the path of the file, relative to the root of the values repo.
	Path string `json:"path"`
	// Change says what the plan does to the file.
	Change Change `json:"change"`
}

// Summary counts the apps of a plan by action.
type Summary struct {
	// Same is the number of apps whose `action` is `same`.
	Same int `json:"same"`
	// Update is the number of apps whose `action` is `update`.
	Update int `json:"update"`
	// Add is the number of apps whose `action` is `add`.
	Add int `json:"add"`
	// Remove is the number of apps whose `action` is `remove`.
	Remove int `json:"remove"`
	// Blocked is the number of apps whose `action` is `blocked`.
	Blocked int `json:"blocked"`
	// Skipped is the number of apps whose `action` is `skipped`.
	Skipped int `json:"skipped"`
	// Files is the number of files that change.
	Files int `json:"files"`
}

// Blocked reports whether an app is blocked, the artifacts are refused, or Findings has an error.
func (p *Plan) Blocked() bool {
	return p.Summary.Blocked > 0 || p.Artifacts != nil && p.Artifacts.Refused() || finding.HasError(p.Findings)
}

// Held reports whether the plan must not be written: it is Blocked, and Options.KeepGoing is not set.
func (p *Plan) Held() bool { return p.Blocked() && !p.keepGoing }

// Changes returns the file changes in this order: deleted Application files, value files, artifacts, written
// Application files, and the guard. It omits the artifacts if they are blocked.
func (p *Plan) Changes() []gitrepo.Change {
	var removed, values, applications []gitrepo.Change
	for i := range p.Apps {
		for _, c := range p.Apps[i].changes {
			switch {
			case c.Delete && inventory.IsApplication(c.Path):
				removed = append(removed, c)
			case inventory.IsApplication(c.Path):
				applications = append(applications, c)
			default:
				values = append(values, c)
			}
		}
	}
	if p.Artifacts != nil && !finding.HasError(p.Findings) {
		values = append(values, p.Artifacts.Changes()...)
	}
	return slices.Concat(removed, values, applications, p.guard)
}

// IsBehind reports whether git lacks something of the platform. A missing guard alone does not count.
func (p *Plan) IsBehind() bool {
	if p.Guard != nil && p.Guard.Change == CreateFile {
		return p.Summary.Files > 1
	}
	return p.Summary.Files > 0
}

// SetGuard adds a change of the guard to the plan.
func (p *Plan) SetGuard(kind Change, change gitrepo.Change) {
	p.Guard = &File{Path: change.Path, Change: kind}
	p.guard = []gitrepo.Change{change}
	p.Summary.Files = len(p.Changes())
}

// GuardAction returns what the plan does to the guard, in words for a commit's subject, or "".
func (p *Plan) GuardAction() string {
	if p.Guard == nil {
		return ""
	}
	return map[Change]string{
		CreateFile: "Guard the values against a reinstall", UpdateFile: "Take the values of a new cluster", DeleteFile: "Remove the guard, for a new cluster",
	}[p.Guard.Change]
}

func (p *Plan) finish() {
	if p.Apps == nil {
		p.Apps = []App{}
	}
	if p.Findings == nil {
		p.Findings = []finding.Finding{}
	}
	p.Inputs = p.changedInputs()
	counts := map[Action]*int{Same: &p.Summary.Same, Update: &p.Summary.Update, Add: &p.Summary.Add,
		Remove: &p.Summary.Remove, Blocked: &p.Summary.Blocked, Skipped: &p.Summary.Skipped}
	for i := range p.Apps {
		*counts[p.Apps[i].Action]++
	}
	p.Summary.Files = len(p.Changes())
}
