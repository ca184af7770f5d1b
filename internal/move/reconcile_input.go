package move

import (
	"context"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/check"
	"github.com/kubectl-apl/kubectl-apl/internal/cluster"
	"github.com/kubectl-apl/kubectl-apl/internal/cluster/liveapps"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/move/publish"
	"github.com/kubectl-apl/kubectl-apl/internal/move/reconcile"
	"github.com/kubectl-apl/kubectl-apl/internal/move/recording"
	"github.com/kubectl-apl/kubectl-apl/internal/render/valuesinput"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/clusterguard"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/inventory"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/settings"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
)

// planInput is the input of a plan, with the findings from reading it.
type planInput struct {
	reconcile.Input
	findings []finding.Finding
	gitHost  []app.ID // the apps that serve the values repo
	apps     []*argocd.Application
	// formerRepos holds the values repos that Application files name, and the flags do not. It is set only without apps.
	formerRepos []argocd.ValuesRepo
	recorded    *recording.Cluster // It is nil unless the input is a recording.
	round       liveapps.OperatorRound
	clusterUID  string // It is "" if the input does not tell.
	guard       guardState
}

func (in *planInput) liveApp(_ context.Context, id app.ID) *argocd.Application {
	a, _ := argocd.Find(in.apps, id.Name())
	return a
}

// managedFiles returns the values that the platform has computed for each of its apps, by the path of the app's managed file.
func (in *planInput) managedFiles() map[string][]byte {
	files := map[string][]byte{}
	for r := range in.Registry.All() {
		if text, _, err := in.Managed.Read(r.ID); err == nil { // The plan reports values that cannot be read.
			files[layout.ManagedFile(r.ID)] = text
		}
	}
	return files
}

// reconcileInput reads everything that the plan is made from.
func (r *run) reconcileInput(ctx context.Context, request ReconcileRequest) (in planInput, err error) {
	in.Repo = r.repo
	in.Config = r.config
	read := r.inputFromOperator
	if r.Helmfile != nil {
		read = r.inputFromHelmfile
	}
	apps, err := read(ctx, &in)
	if err != nil {
		return in, err
	}
	if in.recorded != nil {
		in.clusterUID = in.recorded.Facts.UID
	}
	in.guard, err = r.readGuard(in.clusterUID)
	if err != nil {
		return in, err
	}
	if err := in.guard.checkCluster(apps); err != nil {
		return in, err
	}
	if !request.SkipArtifacts {
		if err := r.reconcileArtifacts(ctx, request, &in.Input, apps); err != nil {
			return in, err
		}
	}
	if apps == nil {
		err = r.chooseValuesRepo(ctx, &in, request)
		return in, err
	}
	in.apps = apps
	in.findValuesRepo(apps, request)
	in.gitHost = inventory.RootGitHosts(apps, r.repo.ReadFile)
	in.Live = map[app.ID]bool{}
	names := map[string]bool{}
	for _, a := range apps {
		names[a.Name()] = true
		if id, err := a.ID(); err == nil {
			in.Live[id] = true
		}
	}
	for release := range in.Registry.All() {
		if names[release.ID.Name()] {
			in.Live[release.ID] = true
		}
	}
	return in, nil
}

// inputFromHelmfile needs no cluster. It returns the Applications of the snapshot, or nil without one.
func (r *run) inputFromHelmfile(ctx context.Context, in *planInput) (_ []*argocd.Application, err error) {
	in.Registry, in.Managed, err = r.Helmfile(ctx)
	if err != nil {
		return nil, err
	}
	gates, err := settings.Read(r.repo.ReadFile)
	if err != nil {
		return nil, err
	}
	in.Gate = gates.Gate
	if r.Snapshot == nil {
		return nil, nil
	}
	snapshot, err := r.Snapshot(ctx)
	in.recorded = snapshot.Recording
	return snapshot.Applications, err
}

// inputFromOperator reads the values that apl-operator has applied, and returns the Applications.
func (r *run) inputFromOperator(ctx context.Context, in *planInput) ([]*argocd.Application, error) {
	read := r.repo.HeadFile // the operator never sees a setting that is not committed
	if r.write.NoCommit {
		read = r.repo.ReadFile
	}
	gates, err := settings.ReadEnabledFlags(read)
	if err != nil {
		in.findings = append(in.findings, valuesinput.Unreadable(err, "fix the file; until then, no app counts as disabled"))
	} else {
		in.Gate = gates.Gate
		in.findings = append(in.findings, ignoredFlags(gates, read)...)
	}
	apps, operator, err := r.applicationsAndOperator(ctx, in)
	if err != nil {
		return nil, err
	}
	in.Registry, in.Managed, err = fromApplications(apps, operator)
	return apps, err
}

// ignoredFlags warns of each disabled app whose Application stays in git, because the platform may install it anyway.
func ignoredFlags(flags settings.EnabledFlags, read func(path string) ([]byte, bool, error)) (warnings []finding.Finding) {
	for _, gate := range settings.Gates() {
		warning, isIgnored := flags.IgnoredFlag(gate.ID)
		if !isIgnored {
			continue
		}
		if _, isInGit, _ := read(warning.File); isInGit { // The plan reports a file that cannot be read.
			warning.Rule = check.RuleOrphanApplication
			warnings = append(warnings, warning)
		}
	}
	return warnings
}

// applicationsAndOperator returns a nil operator for a snapshot that is not a recording.
func (r *run) applicationsAndOperator(ctx context.Context, in *planInput) ([]*argocd.Application, *cluster.Operator, error) {
	if r.Snapshot != nil {
		snapshot, err := r.Snapshot(ctx)
		if err != nil {
			return nil, nil, err
		}
		if snapshot.Recording == nil {
			return snapshot.Applications, nil, nil
		}
		in.recorded = snapshot.Recording
		return snapshot.Applications, &snapshot.Recording.Facts.Operator, nil
	}
	client, err := r.Cluster()
	if err != nil {
		return nil, nil, err
	}
	in.round = liveapps.ReadOperatorRound(ctx, client) // It comes first, so that the Applications have all writes of that round.
	apps, err := r.Applications(ctx, client)
	if err != nil {
		return nil, nil, err
	}
	in.clusterUID, err = client.NamespaceUID(ctx, clusterguard.Namespace)
	if err != nil {
		return nil, nil, err
	}
	operator, err := client.Operator(ctx)
	return apps, &operator, err
}

// reconcileArtifacts sets in.Artifacts or, if the releases in git cannot be rendered, lists them in in.Unseen.
func (r *run) reconcileArtifacts(ctx context.Context, request ReconcileRequest, in *reconcile.Input, live []*argocd.Application) error {
	adopted, err := publish.Adopted(r.repo, in.Registry)
	if err != nil {
		return err
	}
	var names []string
	for id := range adopted {
		names = append(names, id.String())
	}
	slices.Sort(names)
	switch {
	case request.AddArtifacts:
		names = nil
	case len(names) == 0 || !request.Objects.Available():
		in.Unseen = names
		return nil
	}
	planner := &objectPlanner{run: r, Objects: request.Objects, helm: request.Helm}
	for _, a := range live {
		if id, err := a.ID(); err == nil && !adopted[id] { // releases in git may differ from the live ones
			planner.live = append(planner.live, a)
		}
	}
	in.Artifacts, err = planner.plan(ctx, publish.Input{Registry: in.Registry}, names, in.Managed)
	return err
}
