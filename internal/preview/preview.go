package preview

import (
	"cmp"
	"context"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/check"
	"github.com/kubectl-apl/kubectl-apl/internal/check/syncrisk"
	"github.com/kubectl-apl/kubectl-apl/internal/cluster/facts"
	"github.com/kubectl-apl/kubectl-apl/internal/git/filelog"
	"github.com/kubectl-apl/kubectl-apl/internal/kube/dryrun"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/concurrent"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argoversion"
	"github.com/kubectl-apl/kubectl-apl/internal/model/helmversion"
	"github.com/kubectl-apl/kubectl-apl/internal/model/schema"
	"github.com/kubectl-apl/kubectl-apl/internal/model/secret"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/assume"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/changeset"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/graph"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/relations"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/rendered"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/result"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/secrets"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/settingschange"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/source"
	"github.com/kubectl-apl/kubectl-apl/internal/render/registry"
	"github.com/kubectl-apl/kubectl-apl/internal/render/runner"
)

type object = map[string]any

// Request selects the apps and the options for rendering them.
type Request struct {
	// Apps holds names of Applications, ApplicationSets or releases. If it is empty, all apps are compared.
	Apps []string
	// Assumed holds names of apps that are not known. They are compared besides the others, even if nothing seems to deploy them.
	Assumed []string
	// FetchFor holds the names of the apps that the question is about; see graph.FetchScope. If it is empty, all may fetch.
	FetchFor []string
	// Cluster holds what is known of the cluster apart from git. If that lacks the version of Argo CD, the report says
	// where an older one gives another result.
	Cluster  facts.Cluster
	Helm     helmversion.Major
	Schemas  *schema.Cache
	Detector *secret.Detector
	Progress concurrent.Progress
	// IsHelmAssumed is true if nothing says which Helm the Argo CD runs.
	IsHelmAssumed bool
	// IsPlatform is true in a values repo. The charts of its apps tell the version of Argo CD.
	IsPlatform bool
	// Manifests asks for the text of added objects. The search for secrets then has more to cover, and takes longer.
	Manifests bool
	// KeysChecked is true if the caller has checked that the charts read the new keys of the values.
	KeysChecked bool
	// SecretChecks has the exceptions for the values that reach a Secret. It is nil if the caller has looked for those itself.
	SecretChecks *check.Custom
	// IsRollback is true if the later side stands for the inline values that the apps go back to.
	IsRollback bool
	// MayDeclare is that of render.Loader.
	MayDeclare func(*argocd.Application) bool
	// Ignored reports whether the base's .apl.yaml keeps a file from being listed as unowned. The path starts at the
	// top of the work tree. It may be nil.
	Ignored func(path string) bool
	// Worker is the executable that runs Kustomize and Jsonnet; see runner.New.
	Worker string
	// Workers holds processes of Worker that are running, and that the caller closes. If it is nil, Run and Validate have their own.
	Workers *runner.Tools
	// Core is the clone of --helmfile, or nil.
	Core settingschange.Core
	// History returns the git log of the work tree, or nil. The log tells what an override's author saw. History may be nil.
	History func() *filelog.Log
	// Server judges the added and changed objects.
	Server dryrun.Server
	// Registries is asked whether the new images exist. If it is nil, they are not checked.
	Registries *registry.Images
	// LongNames gives apps of one name the longer ones of graph.UseLongNames.
	LongNames bool
	// Inspect is called with all pairs, once those that differ are rendered. It may be nil.
	Inspect func([]*graph.Pair)
	// Parsed lets several runs on one repo parse each manifest once. It may be nil.
	Parsed *graph.ParsedFiles

	// isNew selects the apps that Validate takes for new. It is nil in a preview of a change.
	isNew func(p *graph.Pair, changedProjects map[string]bool) bool
	// checksChange is true if Validate selects by the changed files.
	checksChange bool
	// mayCheckAssumed is true if Validate takes the assumed apps where it finds no other.
	mayCheckAssumed bool
	// checksParents is true if Validate also takes the Applications that an assumed chart renders.
	checksParents bool
	// followsProjects is true if isNew needs the names of the changed projects.
	followsProjects bool
	// described is called with the request as it has run, the map, all pairs, their descriptions and their CRDs. It is nil in a preview of a change.
	described func(Request, *assume.Map, []*graph.Pair, []*description, dryrun.Definitions)
	argoCD    argoversion.Version // the version of one comparison
	// laterArgoCD is the version that the change deploys. It is not known unless it differs from argoCD.
	laterArgoCD argoversion.Version
}

// Run compares the two sides of a repo. What cannot be read or rendered is part of the report, not an error.
func Run(ctx context.Context, repo *source.Repo, request Request) (*result.Report, error) {
	if request.Workers != nil {
		return runWith(ctx, repo, request, request.Workers)
	}
	workers := runner.New(request.Worker)
	defer workers.Close()
	return runWith(ctx, repo, request, workers)
}

func runWith(ctx context.Context, repo *source.Repo, request Request, workers *runner.Tools) (*result.Report, error) {
	if err := repo.Configure(request.Cluster.BuildOptions); err != nil {
		return nil, err
	}

	request.Parsed = cmp.Or(request.Parsed, &graph.ParsedFiles{})

	// 1. List the files that differ.
	changed := changeset.New(repo)
	if err := changed.CheckBase(repo.Base.Tree); err != nil {
		return nil, err
	}

	// 2. Add what apl-operator would write or delete.
	operated, err := followOperator(ctx, repo, changed, request.Core)
	if err != nil {
		return nil, err
	}

	compare := func(version argoversion.Version) (*result.Report, error) {
		request.argoCD = version
		return compareSides(ctx, repo, changed, operated, workers, request)
	}
	if version := request.Cluster.ArgoVersion(); version.IsKnown() {
		return compare(version)
	}
	return withAssumedVersion(compare)
}

// compareSides runs steps 3 to 11 of Run, which depend on the version of Argo CD, and returns the report.
func compareSides(ctx context.Context, repo *source.Repo, changed *changeset.Changes, operated *platform, workers *runner.Tools, request Request) (*result.Report, error) {
	// 3. Find the roots, and all that they own.
	empty := graph.New(repo, changed, request.loader(repo, workers), request.optionsWith(operated))
	if request.laterArgoCD.IsKnown() {
		empty.Work.Loader = request.afterUpgrade().loader(repo, workers)
	}
	apps, base, work := request.findForests(ctx, empty, request.isComparedUnnamed)
	if corrected, differs := request.withDeployedArgoCD(ctx, apps, base, work); differs {
		return compareSides(ctx, repo, changed, operated, workers, corrected)
	}

	// 4. Pair the two trees, and add the other apps of the map that read the changed files.
	// 5. List the changed files that are still unread.
	found := assume.NewMap(ctx, apps, base, work)
	pairs, unread, err := request.selectPairs(ctx, found)
	if err != nil {
		return nil, err
	}

	// 6. Render the selected pairs whose inputs differ, or whose new manifest is refused.
	answers := rendered.AskAboutDeclarations(ctx, request.Cluster.Server(request.Server, false), pairs)
	compared, others := splitPairs(pairs, answers)
	comparisons, assumptions := renderAll(ctx, compared, assume.FindAPIs(ctx, apps, pairs, compared), request.Progress)
	if err := ctx.Err(); err != nil { // An interrupted render is no failure of the app.
		return nil, err
	}
	if request.Inspect != nil {
		request.Inspect(pairs)
	}

	// 7. Work out what each sync refuses, deletes and risks.
	judge := request.judge(repo.Work.Tree, rendered.NewDefinitions(apps, pairs, compared), comparisons)
	var helms map[int]helmversion.Major
	if apps.Loader.IsHelmAssumed {
		helms = keepWorseHelm(ctx, judge, comparisons)
	}
	effects := rendered.Predict(ctx, judge, comparisons, answers)
	for i, major := range helms {
		assumptions[i] = append(assumptions[i], assumeHelm(major, effects[i]))
	}

	// 8. Find what the change breaks between objects and apps, and add the unchanged apps that are affected.
	problems := relations.Find(ctx, relations.Change{
		Apps: apps, Pairs: pairs, Compared: comparisons, Effects: effects, Judge: judge, IsValidation: request.isNew != nil,
	})
	hit, others := splitHit(others, problems)
	for _, p := range hit {
		comparisons = append(comparisons, rendered.Compare(ctx, p))
		assumptions = append(assumptions, nil)
		effects = append(effects, syncrisk.Assessment{})
	}
	relations.Apply(problems, comparisons, effects)

	// 9. Find what reaches a Secret.
	search := secrets.Search{Detector: request.Detector, ShowsManifests: request.Manifests, Answers: answers}
	maskers, contents := search.Run(ctx, comparisons, effects, others)

	// 10. Try the overrides on new charts, and the new keys.
	d := &describer{
		apps: apps, found: found, platform: operated, causes: newCauses(apps), answers: answers,
		detector: request.Detector, schemas: request.Schemas, checksKeys: !request.KeysChecked, history: request.History,
		secretChecks: request.SecretChecks, inChangedFiles: tokensOfBase(apps),
		isHelmAssumed: request.IsHelmAssumed, isRollback: request.IsRollback, isValidation: request.isNew != nil,
		unjudged: relations.Unjudged(problems), witnesses: newWitnesses(found, comparisons),
	}
	descriptions := make([]*description, len(comparisons))
	err = concurrent.EachReporting(ctx, request.Progress, "checking apps", comparisons, func(i int, c *rendered.Comparison) {
		descriptions[i] = d.start(c, maskers[i])
		descriptions[i].tryKeys(ctx, len(effects[i].Objects) > 0)
	})
	if err != nil {
		return nil, err
	}

	// 11. Describe each app without its secrets.
	err = concurrent.Each(ctx, descriptions, func(i int, c *description) { c.describe(ctx, assumptions[i], effects[i]) })
	if err != nil {
		return nil, err
	}
	reportUnreadKeys(descriptions)
	reportIdleTemplates(apps, descriptions)
	if d.checksKeys {
		reportOverridden(ctx, pairs, descriptions)
	}
	if request.described != nil {
		request.described(request, found, pairs, descriptions, judge.Definitions)
	}
	imageNotes := checkImages(ctx, request.Registries, descriptions)
	report := request.startReport(found, others, d.witnesses)
	report.Apps = append(report.Apps, entries(descriptions)...)
	if len(request.Apps) == 0 {
		report.Apps = append(report.Apps, unread...)
	}
	report.Notes = slices.Concat(request.versionNotes(), branchNotes(apps, pairs, descriptions), imageNotes)
	operated.addTo(report, pairs)
	excuseRootCharts(apps, report, pairs)
	reportClusters(apps, report, pairs, comparisons)
	secrets.HideInReport(report, contents)
	sortEntries(report)
	return report, nil
}

func sortEntries(report *result.Report) {
	slices.SortStableFunc(report.Apps, func(a, b result.App) int {
		return cmp.Or(cmp.Compare(a.Name, b.Name), cmp.Compare(a.File, b.File), cmp.Compare(a.Line, b.Line))
	})
}
