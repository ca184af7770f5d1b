// Package collect moves custom values from users to git by way of the cluster. Submit stores the values in a ConfigMap,
// called a submission. New plans the commit that copies submissions into the values repo. Package submission defines
// the ConfigMap's format, and package admission validates the values.
package collect

import (
	"context"

	corev1 "k8s.io/api/core/v1"

	"github.com/kubectl-apl/kubectl-apl/internal/check/admission"
	"github.com/kubectl-apl/kubectl-apl/internal/cluster"
	"github.com/kubectl-apl/kubectl-apl/internal/git/gitrepo"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/config"
	"github.com/kubectl-apl/kubectl-apl/internal/move/migrate"
	"github.com/kubectl-apl/kubectl-apl/internal/render/catalog"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/inventory"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/scan"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// APIVersion and Kind identify a Plan in JSON and YAML output.
const (
	APIVersion = "kubectl-apl/v1"
	Kind       = "CollectPlan"
)

// Action is what a plan does with a submission.
type Action string

// The actions of a Submission.
const (
	// Take means that the submitted text replaces the custom file.
	Take Action = "take"
	// Mark means that the submission only needs to be marked as collected: its text is in git, or is a duplicate.
	Mark Action = "mark"
	// Conflict means that the submitter may not have seen the current custom file.
	Conflict Action = "conflict"
	// Refused means that the submission cannot be collected. The findings give the reasons.
	Refused Action = "refused"
)

// Plan describes what `collect` does with each pending submission. A submission is a ConfigMap with a new `values.custom.yaml`
// for an app.
//
// Its exported fields contain no secrets.
type Plan struct {
	// APIVersion is always `kubectl-apl/v1`.
	APIVersion string `json:"apiVersion"`
	// Kind is always `CollectPlan`.
	Kind string `json:"kind"`
	// Submissions has one entry for each submission, sorted by app and ConfigMap name.
	Submissions []Submission `json:"submissions"`
	// Summary counts the submissions by their action.
	Summary Summary `json:"summary"`
	// Commit is the hash of the new commit, if the command made one.
	Commit string `json:"commit,omitempty"`
	// Git lists the reasons why the plugin has to run the `git` program to commit, such as git hooks, commit signing or filters.
	Git []string `json:"git,omitempty"`
	// Pushed describes the push. It is omitted if nothing was pushed.
	Pushed *migrate.Pushed `json:"pushed,omitempty"`

	repo Repo
	head string // the HEAD commit when the plan was made
}

// Submission is the plan for one submission.
type Submission struct {
	// App is the name of the app, as `namespace/releaseName`. It is empty if the submission does not specify an app.
	App string `json:"app"`
	// ConfigMap is the name of the submission's ConfigMap.
	//
	// It is in submission.Namespace.
	ConfigMap string `json:"configMap"`
	// By is the user that the submission gives as its author.
	By string `json:"by,omitempty"`
	// Action says what the command does with the submission. `take` means that the submitted file replaces the file in git. `mark`
	// means that the command only marks the ConfigMap as done, because the submitted file is already in git or duplicates another
	// submission.
	Action Action `json:"action"`
	// Reason explains the action.
	Reason string `json:"reason"`
	// File is the path of the app's `values.custom.yaml`.
	File string `json:"file,omitempty"`
	// Findings lists the findings about the submission.
	Findings []finding.Finding `json:"findings"`
	// Diff lists the differences between the file in git (`-`) and the submitted file (`+`). It shows the changed keys for the
	// action `take`, and the changed lines for the action `conflict`.
	//
	// Possible secrets are masked.
	Diff []string `json:"diff,omitempty"`
	// Marked is true once the command has written the commit's hash to an annotation of the submission's ConfigMap.
	Marked bool `json:"marked"`

	id     app.ID
	text   string
	base   string
	live   *corev1.ConfigMap
	inHead bool // HEAD already has the submitted text
}

// Summary counts the submissions of a plan by action.
type Summary struct {
	// Take is the number of submissions whose `action` is `take`.
	Take int `json:"take"`
	// Mark is the number of submissions whose `action` is `mark`.
	Mark int `json:"mark"`
	// Conflicts is the number of submissions whose `action` is `conflict`.
	Conflicts int `json:"conflicts"`
	// Refused is the number of submissions whose `action` is `refused`.
	Refused int `json:"refused"`
}

// Input holds the data and the dependencies of a plan.
type Input struct {
	// ConfigMaps lists the ConfigMaps with submission.Label in submission.Namespace, including collected ones.
	ConfigMaps []corev1.ConfigMap
	// Application returns the live Application with the given name, or an error that wraps cluster.ErrNotFound.
	Application func(ctx context.Context, name string) (*argocd.Application, error)
	Judge       *admission.Judge
	Catalog     *catalog.Catalog
	Repo        Repo
	// Reviewer checks each submission against the app's chart. It is nil if the command has no charts.
	Reviewer inventory.Reviewer
	// Config is the repo's .apl.yaml.
	Config *config.Config
	// Accept lists the apps whose custom file may be replaced by a submission without a base digest. It has no effect on a
	// submission with an outdated base.
	Accept []app.ID
	// WorkTree means that the files will be left uncommitted in the work tree (--no-commit).
	WorkTree bool
}

// Repo is the values repo. *gitrepo.Repo implements it.
type Repo interface {
	ReadFile(path string) (data []byte, found bool, err error)
	HeadFile(path string) (data []byte, found bool, err error)
	Head() (gitrepo.Head, error)
	Check(ctx context.Context, changes []gitrepo.Change, keep bool) error
	Delegates(ctx context.Context, changes []gitrepo.Change) ([]string, error)
	scan.History
}

// Cluster reads and writes the ConfigMaps of submissions. *cluster.Client implements it.
type Cluster interface {
	ConfigMap(ctx context.Context, namespace, name string) (*corev1.ConfigMap, error)
	ApplyConfigMap(ctx context.Context, object *corev1.ConfigMap, options cluster.WriteOptions) (live *corev1.ConfigMap, warnings []string, err error)
}

// Blocked reports whether any submission is refused or has a conflict.
func (p *Plan) Blocked() bool { return p.Summary.Conflicts+p.Summary.Refused > 0 }

// Changes returns the custom files that change.
func (p *Plan) Changes() []gitrepo.Change {
	var changes []gitrepo.Change
	for i := range p.Submissions {
		if s := &p.Submissions[i]; s.Action == Take {
			changes = append(changes, s.change())
		}
	}
	return changes
}

func (s *Submission) change() gitrepo.Change {
	return gitrepo.Change{Path: s.File, Data: []byte(s.text)}
}

func (p *Plan) count() {
	p.Summary = Summary{}
	counts := map[Action]*int{Take: &p.Summary.Take, Mark: &p.Summary.Mark, Conflict: &p.Summary.Conflicts, Refused: &p.Summary.Refused}
	for i := range p.Submissions {
		*counts[p.Submissions[i].Action]++
	}
}
