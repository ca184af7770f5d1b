package migrate

import (
	"cmp"
	"context"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/cluster/live"
	"github.com/kubectl-apl/kubectl-apl/internal/cluster/liveapps"
	"github.com/kubectl-apl/kubectl-apl/internal/cluster/preflight"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/concurrent"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/config"
	"github.com/kubectl-apl/kubectl-apl/internal/model/helmversion"
	"github.com/kubectl-apl/kubectl-apl/internal/model/release"
	"github.com/kubectl-apl/kubectl-apl/internal/model/secret"
	"github.com/kubectl-apl/kubectl-apl/internal/move/applied"
	"github.com/kubectl-apl/kubectl-apl/internal/move/publish"
	"github.com/kubectl-apl/kubectl-apl/internal/render/chart"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/inventory"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/scan"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/secretvalues"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// Managed reads the values that the platform computes for an app. Read also returns a name for their source, for use in
// messages. If the app has no such values, the error wraps fs.ErrNotExist.
type Managed interface {
	Read(id app.ID) (data []byte, name string, err error)
}

// Files reads the values repo. Paths are relative to its root.
type Files interface {
	publish.Files
	// ChangedSince returns those of the paths that differ between a revision and HEAD.
	ChangedSince(ctx context.Context, revision string, paths ...string) ([]string, error)
}

// Input holds the data and the dependencies of a plan.
type Input struct {
	// Applications lists all Applications of the cluster or of a recording.
	Applications []*argocd.Application
	Registry     *release.Registry
	Managed      Managed
	// Charts locates charts. If it is nil, no chart is loaded.
	Charts live.Charts
	// InGit tells which generated-looking texts git has already. If it is nil, git has none.
	InGit secretvalues.InGit
	// Capabilities describes the Kubernetes cluster to render for. It is nil if unknown.
	Capabilities *Capabilities
	// ArgoCD is the cluster's Argo CD version, or empty if unknown.
	ArgoCD string
	// DeployedArgoCD is the version that comes with the platform's charts. It is set only if ArgoCD is empty.
	DeployedArgoCD string
	// Releases reads Helm releases from the cluster. It is nil without a cluster.
	Releases live.Releases
	// Cluster holds the facts for the preflight checks. It is nil without a cluster.
	Cluster *preflight.Facts
	Repo    Files
	Config  *config.Config
	// Parts, if not nil, plans further changes for the same commit. It receives the apps' planned files by path.
	Parts func(ctx context.Context, written map[string][]byte) (Parts, error)
}

// DefaultRootApp is the Application that apl-operator creates for the folder of the Application files.
const DefaultRootApp = "gitops-ns-argocd"

// Options configure a migration.
type Options struct {
	// Apps selects apps by namespace/releaseName or by Application name. The default is all platform apps.
	Apps []string
	// Selected, if not nil, selects Applications by their labels.
	Selected func(labels map[string]string) bool
	// WithArtifacts also moves -artifacts releases as apps, or those of the named apps. It is implied once the repo has
	// the value files of such a release. It has no effect with Input.Parts, which writes their objects one by one.
	WithArtifacts bool
	// Exact adds custom values that cancel the keys that only the managed values set, unless an app accepts those keys.
	Exact bool
	// AcceptAll accepts the introduced keys of all apps. The Accept field does so only for the apps that it lists.
	AcceptAll bool
	Accept    []app.ID
	// KeepGoing commits the apps that are not blocked, even if others are.
	KeepGoing bool
	// WorkTree compares the files only with the work tree, and ignores HEAD (--no-commit).
	WorkTree bool
	// Verify selects how to check that the apps do not change. It defaults to VerifyValues.
	Verify Verify
	// Progress, if not nil, is called with the progress of each stage.
	Progress func(stage string, done, total int)
	// ValuesRepoURL and ValuesRevision override the URL and revision found in the live gitops Applications.
	ValuesRepoURL, ValuesRevision string
	RootApp                       string
	// Push means that the commit will be pushed. AcceptOperator allows pushing artifacts while apl-operator runs.
	Push, AcceptOperator bool
	// ListOverrides fills App.Overrides, at the cost of another search for secrets.
	ListOverrides bool
}

// New plans the migration and writes nothing. It chooses an action for every Application, and composes the files of
// those that migrate. It returns an error if it cannot plan at all: a requested app does not exist, the URL of the
// values repo is unknown or ambiguous, or the repo cannot be read.
func New(ctx context.Context, in Input, options Options) (*Plan, error) {
	options.Verify = cmp.Or(options.Verify, VerifyValues)
	if options.Verify == VerifyManifests && in.Capabilities == nil {
		return nil, ErrNoKubernetes
	}
	p := &planner{in: lockRepo(in), options: options, detector: secret.New()}
	p.applied, _ = in.Managed.(*applied.Platform)
	p.helm = cmp.Or(in.Config, &config.Config{}).Helm
	var err error
	if p.scanner, err = scan.New(in.Config, p.detector); err != nil {
		return nil, err
	}
	if err := p.selectApps(); err != nil {
		return nil, err
	}
	if err := p.chooseArtifacts(); err != nil {
		return nil, err
	}
	p.findConflicts()
	if p.renamed, err = inventory.RenamedApplications(in.Repo); err != nil {
		return nil, err
	}
	plan := &Plan{APIVersion: APIVersion, Kind: Kind, Helm: p.helm.Version(), RootApp: p.rootApp(), keepGoing: options.KeepGoing}
	plan.ManagedFrom = applied.Origin(p.applied)
	p.setProofInfo(plan)
	if p.anythingToMove() {
		if err := p.findValuesRepo(plan); err != nil {
			return nil, err
		}
	}
	decisions, err := p.planApps(ctx)
	if err != nil {
		return nil, err
	}
	if err := p.prove(ctx, decisions); err != nil {
		return nil, err
	}
	if err := p.warnOfDefinitions(ctx, decisions); err != nil {
		return nil, err
	}
	p.warnOfHelm(plan, decisions)
	for _, decided := range decisions {
		plan.Apps = append(plan.Apps, decided.App)
		if liveapps.IsOperator(decided.id) && p.named[decided.source] {
			plan.Findings = slices.Insert(plan.Findings, 0, finding.Finding{
				Rule: "operator-moved", Severity: finding.Warning, App: decided.App.App,
				Message: "migrating apl-operator stops its self-upgrades, which patch spec.source",
				Next:    "leave it out, or upgrade it in git from now on",
			})
		}
	}
	slices.SortFunc(plan.Apps, func(a, b App) int {
		// Reason breaks ties: Applications with the same name are in different namespaces, so their skip reasons
		// differ.
		return cmp.Or(app.Compare(a.id, b.id), cmp.Compare(a.Application, b.Application), cmp.Compare(a.Reason, b.Reason))
	})
	plan.Findings = append(plan.Findings, p.withoutApplication()...)
	plan.Findings = append(plan.Findings, p.unusedConfig(plan)...)
	plan.Findings = append(plan.Findings, p.artifactsNotice()...)
	if in.Parts != nil {
		if err := p.planParts(ctx, plan); err != nil {
			return nil, err
		}
	}
	p.preflight(ctx, plan, decisions)
	p.checkArtifactOwners(plan)
	plan.finish()
	return plan, nil
}

type planner struct {
	in       Input
	options  Options
	applied  *applied.Platform // nil when the managed values come from helmfile
	helm     helmversion.Major
	form     argocd.Form // the values repo and revision; ID is not set
	gitHost  []app.ID    // the apps that serve the values repo
	platform string      // the version in env/settings/otomi.yaml
	settings string      // the digest of the settings
	detector *secret.Detector

	locatedCharts concurrent.Cache[chart.Source, *chart.Located]
	loadedCharts  concurrent.Cache[chart.Source, *chart.Chart]

	scanner *scan.Scanner

	withArtifacts bool            // -artifacts releases move as apps
	asManifests   map[app.ID]bool // the -artifacts releases whose objects have a file each; set only with withArtifacts
	withSecret    map[app.ID]bool // the -artifacts releases that were skipped because they hold a Secret

	named   map[*argocd.Application]bool // the Applications in Options.Apps
	shared  map[app.ID][]string          // the names of the Applications that deploy each app
	remote  map[app.ID]bool              // the apps that an Application deploys to another cluster
	clashes map[app.ID]app.ID
	renamed map[string]string // files that are not named after their Application, by Application name
}

func (p *planner) progress(stage string, done, total int) {
	if p.options.Progress != nil {
		p.options.Progress(stage, done, total)
	}
}
