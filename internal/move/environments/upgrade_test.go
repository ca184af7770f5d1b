package environments_test

import (
	"context"
	"fmt"
	"maps"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"github.com/google/go-cmp/cmp/cmpopts"

	"github.com/kubectl-apl/kubectl-apl/internal/check/cause"
	"github.com/kubectl-apl/kubectl-apl/internal/kube/apicheck"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/config"
	"github.com/kubectl-apl/kubectl-apl/internal/model/schema"
	"github.com/kubectl-apl/kubectl-apl/internal/model/secret"
	"github.com/kubectl-apl/kubectl-apl/internal/move/environments"
	"github.com/kubectl-apl/kubectl-apl/internal/render/chart"
	"github.com/kubectl-apl/kubectl-apl/internal/test/fixture"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

type files = map[string]string

const (
	prodRequest  = "t/tenants/shop/xr-requests/prod.yaml"
	prodIdentity = "t/tenants/shop/prod/identity.yaml"
	defaultChart = "defaultChart: {repoURL: " + host + "charts, path: web, targetRevision: v1}\n"
)

// pin returns a chart block as an entry of a flow map, or nothing for an empty revision.
func pin(revision string) string {
	if revision == "" {
		return ""
	}
	return ", chart: {targetRevision: " + revision + "}"
}

func cicd(app, dev, prod string) string {
	return fmt.Sprintf("deploy: {target: k8s-rollout%s, environments: [{name: dev, tier: ground%s}, {name: prod, tier: flight%s}]}\n", app, dev, prod)
}

func request(env, cluster, more string) string {
	return fmt.Sprintf("kind: ApplicationEnvironment\nspec: {appName: shop, env: %s, cluster: %s%s}\n", env, cluster, more)
}

func identity(more string) string { return "{appName: shop" + more + "}\n" }

// revisions serves the charts of newFleet, in any repo.
type revisions struct{}

func (revisions) Chart(_ context.Context, source chart.Source) (*chart.Chart, error) {
	return chart.NewFolder(filepath.Join("charts", source.Revision)).Load(source.Path)
}

func renderer() environments.Renderer {
	return environments.Renderer{
		Charts: revisions{}, Detector: secret.New(), Schemas: &schema.Cache{},
		KubeVersion: "1.33.0", Checker: cause.Checker{Server: &apicheck.Server{}},
	}
}

// newFleet reads cluster east, which runs shop/dev and shop/prod on v1, with the changed files. An empty text removes a file.
func newFleet(t *testing.T, changed files) *environments.Fleet {
	t.Helper()
	t.Chdir(t.TempDir())
	all := files{
		defaultsFile:                           "clusterName: east\n" + defaultChart,
		cicdFile:                               cicd("", "", ""),
		"apps/shop/glidepath/base.yaml":        "size: 2\n",
		appFile:                                "platformIdentity: {appName: shop, appRepoUrl: " + host + "shop}\n",
		prodRequest:                            request("prod", "east", ""),
		prodIdentity:                           identity(""),
		"t/tenants/shop/prod/values.yaml":      "size: 3\n",
		"charts/strict/web/values.schema.json": `{"properties": {"size": {"maximum": 2}}}`,
	}
	for revision, key := range map[string]string{"v1": "size", "v2": "size", "strict": "size", "renamed": "count"} {
		dir := "charts/" + revision + "/web/"
		all[dir+"Chart.yaml"] = "{apiVersion: v2, name: web, version: 1.0.0}\n"
		all[dir+"values.yaml"] = key + ": 1\n"
		all[dir+"templates/a.yaml"] = "{apiVersion: v1, kind: ConfigMap, metadata: {name: a}, data: {a: {{ quote .Values." + key + " }} }}\n"
	}
	maps.Copy(all, changed)
	for name, text := range all {
		if text != "" {
			put(t, name, text)
		}
	}
	fleet, err := environments.Read(environments.Inputs{Apps: "apps", Tenants: []string{"t"}, Defaults: defaultsFile})
	fixture.Check(t, err)
	return fleet
}

// verdicts returns the severity, the rule and the app of each finding, sorted.
func verdicts(found []finding.Finding) (list []string) {
	for _, f := range found {
		list = append(list, fmt.Sprint(f.Severity, " ", f.Rule, " ", f.App))
	}
	slices.Sort(list)
	return list
}

func TestFinish(t *testing.T) {
	v2 := pin("v2")
	canary := files{prodRequest: request("prod", "east", v2), prodIdentity: identity(v2)}
	with := func(more files) files {
		out := maps.Clone(canary)
		maps.Copy(out, more)
		return out
	}
	const (
		westRequest = "t/tenants/shop/xr-requests/west.yaml"
		newsFile    = "t/tenants/news/identity.yaml"
		news        = "platformIdentity: {appName: news, appRepoUrl: " + host + "news-service.git}\n"
	)
	for name, tc := range map[string]struct {
		reason   string
		files    files
		live     string
		unpinned []string
		want     []string
	}{
		"Ground":  {reason: "a canary gets the new default", files: files{cicdFile: cicd("", v2, "")}, unpinned: []string{cicdFile}},
		"Request": {reason: "a Flight canary is pinned in its request", files: canary, unpinned: []string{prodRequest}},
		"Synced": {reason: "chart sync would bring back a pin that stayed in cicd.yaml",
			files: with(files{cicdFile: cicd("", "", v2)}), unpinned: []string{cicdFile, prodRequest}},
		"NotSynced": {reason: "a pin that only cicd.yaml has never ran",
			files: files{cicdFile: cicd("", "", v2)}, unpinned: []string{cicdFile}, want: []string{"warning upgrade-unproven shop/prod"}},
		"SameRepo": {reason: "a pin may repeat the default's repo",
			files: files{cicdFile: cicd("", ", chart: {repoURL: "+host+"charts, targetRevision: v2}", "")}, unpinned: []string{cicdFile}},
		"OwnRepo": {reason: "the revision of another repo only has the same name",
			files: files{cicdFile: cicd(", chart: {repoURL: "+host+"own, path: web, targetRevision: v1}", v2, "")}},
		"OtherCluster": {reason: "the default of west has not moved",
			files: files{westRequest: request("eu", "west", v2)}, want: []string{"info upgrade-pin-kept shop/eu"}},
		"GroundOnOtherCluster": {reason: "cicd.yaml can name the cluster too",
			files: files{cicdFile: cicd("", ", cluster: west"+v2, "")}, want: []string{"info upgrade-pin-kept shop/dev"}},
		"BothClusters": {reason: "each cluster has its own request",
			files: with(files{westRequest: request("prod", "west", v2)}), unpinned: []string{prodRequest}},
		"DeclaredForBoth": {reason: "west still needs the pin of cicd.yaml",
			files: with(files{westRequest: request("prod", "west", v2), cicdFile: cicd("", "", v2)}), want: []string{"warning upgrade-pin-kept shop/prod"}},
		"NoClusterName": {reason: "the identity.yaml files tell the cluster",
			files:    with(files{defaultsFile: defaultChart, westRequest: request("eu", "west", v2)}),
			unpinned: []string{prodRequest}, want: []string{"info upgrade-pin-kept shop/eu"}},
		"UnknownCluster": {reason: "the defaults could be those of either cluster",
			files: with(files{defaultsFile: defaultChart, westRequest: request("eu", "west", ""), "t/tenants/shop/eu/identity.yaml": identity("")}),
			want:  []string{"error upgrade-pin-kept shop/prod"}},
		"AppPin": {reason: "the canary would go back to its app's revision",
			files: files{cicdFile: cicd(pin("v1"), v2, "")}, want: []string{"warning upgrade-pin-kept shop/dev"}},
		"WholeApp": {reason: "an app's pin is named once",
			files: with(files{cicdFile: cicd(v2, "", "")}), want: []string{"warning upgrade-pin-kept shop"}},
		"Disagreement": {reason: "chart sync would move the environment to v1",
			files: with(files{cicdFile: cicd("", "", pin("v1"))}), want: []string{"warning upgrade-pin-kept shop/prod"}},
		"NoRequest": {reason: "the pin is in a repo that was not passed",
			files: with(files{prodRequest: ""}), want: []string{"warning upgrade-pin-kept shop/prod"}},
		"NoIdentity": {reason: "the environment can be in a repo that was not passed",
			files: files{prodIdentity: ""}, want: []string{"warning upgrade-unproven shop/prod"}},
		"NoClone": {reason: "the new chart can break the app", files: files{newsFile: news}, want: []string{"error upgrade-unproven news"}},
		"CloneWithoutFile": {reason: "an app without cicd.yaml must not stop every upgrade",
			files: files{newsFile: news, "apps/news-service/.git/HEAD": "main"}, want: []string{"warning upgrade-unproven news"}},
		"OnlyFlight": {reason: "an app that names no repo may have none",
			files: files{"t/tenants/news/prod/identity.yaml": "appName: news\n"}, want: []string{"warning upgrade-unproven news"}},
		"OnlyLive": {reason: "only the cluster knows an app whose identity is in its own repo",
			live: `{apiVersion: argoproj.io/v1alpha1, kind: Application, metadata: {name: blog-dev, labels: {kubectl-apl/tier: ground}},
  spec: {sources: [{repoURL: "` + host + `charts", path: web, targetRevision: v1}]}}`, want: []string{"warning upgrade-unproven blog-dev"}},
	} {
		t.Run(name, func(t *testing.T) {
			u := environments.Upgrade{To: "v2", Finish: true}
			if tc.live != "" {
				_, err := argocd.Read("live", strings.NewReader(tc.live), func(a *argocd.Application) error {
					u.Live = append(u.Live, a)
					return nil
				})
				fixture.Check(t, err)
			}
			plan, err := newFleet(t, tc.files).Upgrade(t.Context(), renderer(), u)
			fixture.Check(t, err)
			if diff := cmp.Diff(tc.want, verdicts(plan.Findings)); diff != "" {
				t.Fatalf("%s (-want +got)\n%s%v", tc.reason, diff, plan.Findings)
			}
			var unpinned []string
			for _, change := range plan.Changes[1:] {
				unpinned = append(unpinned, filepath.ToSlash(change.File))
				if strings.Contains(string(change.After), "v2") {
					t.Errorf("%s keeps the pin:\n%s", change.File, change.After)
				}
			}
			if diff := cmp.Diff(tc.unpinned, unpinned, cmpopts.EquateEmpty()); diff != "" {
				t.Errorf("%s (-want +got)\n%s", tc.reason, diff)
			}
		})
	}
}

// TestCommandsAgree holds chart upgrade and chart set to validate. On files that validate passes, each refuses
// a change exactly if validate refuses its result. Only an upgrade fetches charts, so chart set changes only the repo.
func TestCommandsAgree(t *testing.T) {
	type command func(*testing.T, *environments.Fleet, config.Config) (*environments.Plan, error)
	upgrade := func(u environments.Upgrade) command {
		return func(t *testing.T, f *environments.Fleet, settings config.Config) (*environments.Plan, error) {
			u.Settings = settings
			return f.Upgrade(t.Context(), renderer(), u)
		}
	}
	setRepo := func(target, repo string) command {
		return func(_ *testing.T, f *environments.Fleet, _ config.Config) (*environments.Plan, error) {
			return f.Set(target, environments.Reference{"repoURL": host + repo, "path": "web", "targetRevision": "v1"}, environments.Cluster{})
		}
	}
	project := func(name, repos string) string {
		return fmt.Sprintf("{apiVersion: argoproj.io/v1alpha1, kind: AppProject, metadata: {name: %s}, spec: {sourceRepos: [%q]}}\n", name, host+repos)
	}
	onlyAllowed := files{"t/project.yaml": project("shop", "allowed")}
	renamed := pin("renamed")
	for name, tc := range map[string]struct {
		reason  string
		files   files
		rules   []config.Rule
		run     command
		refused bool
		want    string // one of the plan's findings, or "" for none
	}{
		"Harmless": {reason: "nothing changes", run: upgrade(environments.Upgrade{To: "v2"})},
		"RenamedKey": {reason: "the default chart must know each key",
			run: upgrade(environments.Upgrade{To: "renamed"}), refused: true, want: "error unknown-key shop/dev"},
		"RenamedKeyAccepted": {reason: ".apl.yaml sets the severity for both",
			rules: []config.Rule{{Rule: "unknown-key", Severity: finding.Warning}},
			run:   upgrade(environments.Upgrade{To: "renamed"}), want: "warning unknown-key shop/dev"},
		"RenamedKeyOnCanary": {reason: "a pinned chart only warns",
			run: upgrade(environments.Upgrade{To: "renamed", Canaries: []string{"shop/prod"}}), want: "warning unknown-key shop/prod"},
		"RenamedKeyOnFinish": {reason: "the canary's chart becomes the default",
			files: files{cicdFile: cicd("", renamed, ""), "t/tenants/shop/prod/values.yaml": ""},
			run:   upgrade(environments.Upgrade{To: "renamed", Finish: true}), refused: true, want: "error unknown-key shop/dev"},
		"RenamedKeyOnPin": {reason: "a pin that equals the default counts as the default",
			files: files{"apps/shop/glidepath/base.yaml": "", prodRequest: request("prod", "east", renamed), prodIdentity: identity(renamed)},
			run:   upgrade(environments.Upgrade{To: "renamed"}), refused: true, want: "error unknown-key shop/prod"},
		"Schema": {reason: "the new schema rejects a value",
			run: upgrade(environments.Upgrade{To: "strict"}), refused: true, want: "error upgrade-unproven shop/prod"},
		"RequestedPath": {reason: "a requested environment needs its chart at the new revision",
			files: files{"t/tenants/shop/xr-requests/new.yaml": request("new", "east", ", chart: {path: job}"),
				"charts/v1/job/Chart.yaml": "{apiVersion: v2, name: job, version: 1.0.0}\n"},
			run: upgrade(environments.Upgrade{To: "v2"}), refused: true, want: "error chart-missing shop/new"},
		"AllowedRepo": {reason: "the project lists the repo", files: onlyAllowed, run: setRepo("shop/dev", "allowed")},
		"DeniedRepo": {reason: "Argo CD would stop syncing", files: onlyAllowed,
			run: setRepo("shop/dev", "own"), refused: true, want: "error chart-repo-denied shop/dev"},
		"DeniedForApp": {reason: "the environments inherit the repo", files: onlyAllowed,
			run: setRepo("shop", "own"), refused: true, want: "error chart-repo-denied shop/prod"},
		"DeniedInRequest": {reason: "a pending chart counts", files: onlyAllowed,
			run: setRepo("shop/prod", "own"), refused: true, want: "error chart-repo-denied shop/prod"},
		"DeniedAfterUnset": {reason: "without its pin, the environment gets its app's repo",
			files: files{"t/project.yaml": project("shop", "allowed"), cicdFile: "deploy:\n  chart: {repoURL: " + host + "own, path: web, targetRevision: v1}\n" +
				"  environments: [{name: dev, tier: ground, chart: {repoURL: " + host + "allowed, path: web, targetRevision: v1}}]\n"},
			run: func(_ *testing.T, f *environments.Fleet, _ config.Config) (*environments.Plan, error) {
				return f.Set("shop/dev", nil, environments.Cluster{})
			}, refused: true, want: "error chart-repo-denied shop/dev"},
		"ProjectOfDefaults": {reason: "the defaults name the project",
			files: files{defaultsFile: "applications: {project: 'team-{app}'}\n" + defaultChart,
				"t/a.yaml": project("shop", "own"), "t/b.yaml": project("team-shop", "allowed")},
			run: setRepo("shop/dev", "own"), refused: true, want: "error chart-repo-denied shop/dev"},
		"ProjectOfOtherApp": {reason: "the only project can be another app's",
			files: files{"t/project.yaml": project("news", "allowed"), "t/tenants/news/identity.yaml": "platformIdentity: {appName: news}\n"},
			run:   setRepo("shop/dev", "own"), want: "warning chart-repo-denied shop/dev"},
	} {
		t.Run(name, func(t *testing.T) {
			settings := config.Config{Rules: tc.rules}
			validate := func(f *environments.Fleet) []finding.Finding {
				result, err := f.Validate(t.Context(), renderer(), &settings, &schema.Cache{})
				fixture.Check(t, err)
				return result.Findings
			}
			fleet := newFleet(t, tc.files)
			if found := validate(fleet); finding.HasError(found) {
				t.Fatalf("validate fails before the change: %v", found)
			}
			plan, err := tc.run(t, fleet, settings)
			fixture.Check(t, err)
			edited := map[string][]byte{}
			for _, change := range plan.Changes {
				edited[change.File] = change.After
			}
			after, err := fleet.With(edited)
			fixture.Check(t, err)
			if found := validate(after); finding.HasError(found) != tc.refused || plan.Refused() != tc.refused {
				t.Errorf("%s: want refused %t\ncommand: %v\nvalidate: %v", tc.reason, tc.refused, plan.Findings, found)
			}
			got := verdicts(plan.Findings)
			if len(got)+len(tc.want) > 0 && !slices.Contains(got, tc.want) {
				t.Errorf("%s: want %q among %q", tc.reason, tc.want, got)
			}
		})
	}
}
