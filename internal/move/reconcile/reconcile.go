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

// Plan describes which files change, and why. Its exported fields contain no secrets.
type Plan struct {
	APIVersion string `json:"apiVersion"`
	Kind       string `json:"kind"`
	// Version is the platform version, which is also the charts' revision. If it is empty, no chart is updated.
	Version string `json:"version"`
	// ManagedFrom is the source of the releases and managed values: "spec.source" or "helmfile".
	ManagedFrom string `json:"managedFrom"`
	// Inputs describes the inputs that changed since the outdated files were written.
	Inputs []string `json:"inputs"`
	// Apps is sorted by namespace and release name.
	Apps []App `json:"apps"`
	// Artifacts is the plan for the objects of -artifacts releases. It is nil if they were not checked.
	Artifacts *publish.Plan `json:"artifacts,omitempty"`
	// Guard is the change of the file that ties the values to one cluster. It is nil if that file stays as it is.
	Guard *File `json:"guard,omitempty"`
	// Findings holds the findings that belong to no entry of Apps.
	Findings []finding.Finding `json:"findings"`
	Summary  Summary           `json:"summary"`
	// Commit is the hash of the new commit, or empty if none was made.
	Commit string `json:"commit,omitempty"`
	// Git lists why the commit needs the git binary. It is empty if the binary is not needed.
	Git []string `json:"git,omitempty"`
	// Pushed is the remote branch that the commit was pushed to. It is empty without --push.
	Pushed string `json:"pushed,omitempty"`

	keepGoing bool
	guard     []gitrepo.Change
	movedTo   string // the values repo, if an Application file follows it to another place
}

// App is the plan for one app.
type App struct {
	// App is the app ID, namespace/releaseName.
	App      string            `json:"app"`
	Action   Action            `json:"action"`
	Reason   string            `json:"reason"`
	Files    []File            `json:"files"`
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
	Path   string `json:"path"`
	Change Change `json:"change"`
}

// Summary counts the apps of a plan by action.
type Summary struct {
	Same    int `json:"same"`
	Update  int `json:"update"`
	Add     int `json:"add"`
	Remove  int `json:"remove"`
	Blocked int `json:"blocked"`
	Skipped int `json:"skipped"`
	// Files counts the files that change.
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
