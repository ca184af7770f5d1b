// Package status owns the question how far each app has come on its way into git, and what a person types next. It takes what was read of the
// cluster and the values repo, and returns a report that is fit to be seen. It reads nothing of the cluster itself, and changes nothing.
//
// What the stages are told by stands at stageOf.
package status

import (
	"context"

	"github.com/kubectl-apl/kubectl-apl/pkg/argocd"
	"github.com/kubectl-apl/kubectl-apl/pkg/cluster"
	"github.com/kubectl-apl/kubectl-apl/pkg/compare"
	"github.com/kubectl-apl/kubectl-apl/pkg/config"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/inventory"
	"github.com/kubectl-apl/kubectl-apl/pkg/secret"
)

// Stage is how far an app has come.
type Stage string

// The stages, in their order.
const (
	// Inline: its values stand in its Application, and git has no file of it.
	Inline Stage = "inline"
	// Written: the repo has its files, and the cluster has not taken them.
	Written Stage = "files written"
	// Adopted: it takes its values from git, but the root app would not apply a change of its Application file.
	Adopted Stage = "adopted"
	// Leftover: as HandedOff or Adopted, and the old spec.source still stands beside spec.sources.
	Leftover Stage = "leftover source"
	// HandedOff: git alone says what it is. A running apl-operator still writes spec.source, which Argo CD ignores.
	HandedOff Stage = "handed off"
	// Reverted: git had it, and somebody has put the old form back.
	Reverted Stage = "reverted"
)

// APIVersion and Kind name the shape of a Report in JSON and YAML.
const (
	APIVersion = "kubectl-apl/v1"
	Kind       = "StatusReport"
)

// Report tells of the apps of a platform.
type Report struct {
	APIVersion string `json:"apiVersion"`
	Kind       string `json:"kind"`
	// Apps are sorted by identity.
	Apps []App `json:"apps"`
	// Findings are about the platform as a whole.
	Findings []finding.Finding `json:"findings"`
	// Waiting is how many apps and findings want a person.
	Waiting int `json:"waiting"`
}

// App is the status of one app.
type App struct {
	App         string `json:"app"`
	Application string `json:"application"`
	Stage       Stage  `json:"stage"`
	// RevertedBy is the field manager that has put the old form back, "" where nobody knows.
	RevertedBy string `json:"revertedBy,omitempty"`
	// Managed and Custom count the keys of the two value files; nil where there is none, or no repo.
	Managed *int `json:"managedKeys"`
	Custom  *int `json:"customKeys"`
	// Drift is at how many paths the repo's values differ from those in the cluster; nil where that cannot be told.
	Drift *int `json:"drift"`
	// Sync and Health are as Argo CD reports them; "" where it has said nothing.
	Sync   string `json:"sync"`
	Health string `json:"health"`
	// Why says why the app stays where it is, Next the command to type; both are "" where nothing is left to do.
	Why  string `json:"why"`
	Next string `json:"next"`
	// Waits tells that it wants a person: a started move that does not go on by itself, or an app that does not run as it should.
	Waits bool `json:"waits"`
}

// Clone tells how far files have come on their way to the remote; gitrepo.Repo does.
type Clone interface {
	HeadFiles(ctx context.Context, folder string) ([]string, error)
	TrackedFiles(ctx context.Context, folder string) (files []string, known bool, err error)
	// Tracked is the remote's commit as it was last seen, "" where that is not known; merged tells that HEAD's history has it.
	Tracked(ctx context.Context) (commit string, merged bool, err error)
	HeadFile(path string) (data []byte, found bool, err error)
	FileAt(ctx context.Context, commit, path string) (data []byte, found bool, err error)
}

// Input is what a report is made of.
type Input struct {
	// Applications are those of Argo CD's namespace, the root app among them.
	Applications []*argocd.Application
	// Repo is the values repo; nil where none was looked at.
	Repo   *inventory.Repo
	Config *config.Config
	// Clone is the repo as a clone; nil where it is in no git repository.
	Clone Clone
	// Comparer tells the drift; nil where there is no repo.
	Comparer *compare.Comparer
	Detector *secret.Detector
	ArgoCD   cluster.ArgoCD
	Operator cluster.Operator
	// RootApp is the name of the root app, Namespace that of Argo CD.
	RootApp, Namespace string
	// Names are the apps that are wanted, as namespace/releaseName or app name; none means all.
	Names []string
	// ClusterFlags and RepoFlags end commands that ask the cluster and the repo, as " --context=x" and " --repo=y". RepoDir is the repo, as a word of a shell.
	ClusterFlags, RepoFlags, RepoDir string
	// Progress is told how many apps are looked at; nil is fine.
	Progress func(done, total int)
}
