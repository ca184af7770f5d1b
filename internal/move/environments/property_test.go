package environments_test

import (
	"context"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"github.com/google/go-cmp/cmp/cmpopts"
	"k8s.io/apimachinery/pkg/util/validation"
	"pgregory.net/rapid"

	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/config"
	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/model/secret"
	"github.com/kubectl-apl/kubectl-apl/internal/move/environments"
	"github.com/kubectl-apl/kubectl-apl/internal/render/appset"
	"github.com/kubectl-apl/kubectl-apl/internal/render/chart"
	"github.com/kubectl-apl/kubectl-apl/internal/test/fixture"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

type object = map[string]any

// A repo's URL is host and its folder.
const (
	host         = "https://git.example.test/"
	password     = "otter-umbrella-83"
	defaultsFile = "defaults.yaml"
	cicdFile     = "apps/shop/cicd.yaml"
	appFile      = "t/tenants/shop/identity.yaml"
)

// release is what one reader says of an environment.
type release struct {
	Chart      environments.Reference
	ValueFiles []string
	Values     object
}

// TestChartsGenerateWhatValidateReads draws valid files, and may then spoil one value or folder. Unless validate reports
// that, the sets of config/charts generate exactly the environments that it read, and Argo CD can deploy them.
func TestChartsGenerateWhatValidateReads(t *testing.T) {
	sets := map[string]*chart.Chart{}
	for _, name := range []string{"ground", "flight"} {
		loaded, err := chart.NewFolder("../../../config/charts").Load(name)
		fixture.Check(t, err)
		sets[name] = loaded
	}
	dir, detector := t.TempDir(), secret.New()
	t.Chdir(dir)
	for name := range strings.FieldsSeq(`apps/shop/glidepath/base.yaml apps/shop/glidepath/envs/dev.yaml apps/shop/glidepath/envs/qa.release.yaml
		apps/gitops/.git/HEAD apps/gitops/east/base.yaml apps/gitops/west/base.yaml apps/gitops/east/prod/values.yaml
		apps/gitops/west/prod/release.yaml apps/gitops/{C}/prod/configmap/a.yaml apps/gitops/{C}/staging/configmap/a.yaml`) {
		put(t, strings.ReplaceAll(name, "{C}", "east"), "{}")
		put(t, strings.ReplaceAll(name, "{C}", "west"), "{}")
	}
	rapid.Check(t, func(rt *rapid.T) {
		files, spoiled := drawFiles(rt), rapid.IntRange(0, 3).Draw(rt, "spoiled") > 0
		for name, content := range files { // no map may be in two places
			files[name] = argocd.Copy(content)
		}
		if spoiled {
			spoil(rt, files)
		}
		fixture.Check(t, os.RemoveAll("t"))
		put(t, "t/tenants/shop/prod/values.yaml", "{}")
		for name, content := range files {
			put(t, name, phrase.JSON(content))
			rt.Logf("%s: %s", name, phrase.JSON(content))
		}
		fleet, err := environments.Read(environments.Inputs{Apps: "apps", Tenants: []string{"t"}, Defaults: defaultsFile})
		fixture.Check(t, err)
		result, err := fleet.Validate(t.Context(), environments.Renderer{Detector: detector}, &config.Config{}, nil)
		fixture.Check(t, err)
		if strings.Contains(phrase.JSON(result.Findings), password) {
			rt.Fatalf("a finding has the password: %v", result.Findings)
		}
		if found := slices.DeleteFunc(result.Findings, func(f finding.Finding) bool { return strings.Contains(f.File, "archive") }); len(found) > 0 {
			if !spoiled {
				rt.Fatalf("valid files are refused: %v", found)
			}
			return
		}
		want, got := map[string]release{}, map[string]release{}
		for _, e := range fleet.Existing() {
			read := release{Chart: e.Chart, Values: fleet.IdentityValues(e)}
			for _, unit := range result.Checked {
				if unit.App == e.ID() && unit.File != "" {
					read.ValueFiles = append(read.ValueFiles, unit.File)
				}
			}
			want[e.Application()] = read
		}
		for _, a := range slices.Concat(generate(rt, sets["ground"], files[cicdFile], files[appFile], files[defaultsFile]),
			generate(rt, sets["flight"], files[defaultsFile])) {
			got[a.Name()] = deployed(rt, a, files)
		}
		if diff := cmp.Diff(want, got, cmpopts.EquateEmpty()); diff != "" {
			rt.Fatalf("-validate +generated\n%s", diff)
		}
	})
}

func drawFiles(t *rapid.T) map[string]object {
	block := rapid.Custom(func(t *rapid.T) any {
		return rapid.SampledFrom([]any{
			nil, object{}, object{"targetRevision": "1.10"}, object{"path": "worker"}, object{"chart": "api", "path": nil},
			object{"repoURL": host + "own", "chart": "own", "targetRevision": "v3"}, object{"targetRevision": "", "repoURL": nil},
		}).Draw(t, "block")
	})
	maybe := func(m object, key string, value any) object {
		if rapid.Bool().Draw(t, "has "+key) {
			m[key] = value
		}
		return m
	}
	withChart := func(m object) object { return maybe(m, "chart", block.Draw(t, "chart")) }
	defaults := object{
		"defaultChart": object{"repoURL": host + "charts", "path": "web", "targetRevision": "v1"},
		"tenants":      maybe(object{"repoURL": host + "t"}, "revision", "main"),
		"applications": object{"project": "{app}", "prune": true},
		"deployRBAC": object{"enabled": rapid.Bool().Draw(t, "rbac"), "serviceAccount": "runner",
			"source": object{"repoURL": host + "cluster", "path": "deploy-rbac", "targetRevision": "HEAD"}},
	}
	maybe(maybe(defaults, "clusterName", "east"), "identityValues", rapid.Bool().Draw(t, "identityValues"))
	list := []any{withChart(object{"name": "dev", "tier": "ground"}), withChart(object{"name": "qa", "tier": "ground", "production": false})}
	files := map[string]object{defaultsFile: defaults, cicdFile: {"deploy": maybe(withChart(object{}), "environments", list)}, appFile: {}}
	files[rapid.SampledFrom([]string{cicdFile, appFile}).Draw(t, "named in")]["platformIdentity"] = object{"appName": "shop", "appRepoUrl": host + "apps/shop"}
	for _, dir := range []string{"prod", "staging", "archive/prod"} {
		identity := withChart(object{"appName": "shop", "env": filepath.Base(dir)})
		if maybe(identity, "gitopsRepoUrl", host+"apps/gitops"); identity["gitopsRepoUrl"] != nil {
			maybe(identity, "configMapGenerator", rapid.Bool().Draw(t, "generator"))
		}
		if maybe(identity, "cluster", "west"); defaults["clusterName"] == nil {
			identity["cluster"] = "west"
		}
		files["t/tenants/shop/"+dir+"/identity.yaml"] = identity
	}
	return files
}

// spoil gives one key an odd value, or one environment an odd folder.
func spoil(t *rapid.T, files map[string]object) {
	changes := map[string]func(any){}
	var visit func(at string, tree any)
	visit = func(at string, tree any) {
		list, _ := tree.([]any)
		for i, item := range list {
			visit(at+"."+phrase.JSON(i), item)
		}
		m := kubefields.NestedMap(tree)
		for key, value := range m {
			changes[at+"."+key] = func(odd any) { m[key] = odd }
			visit(at+"."+key, value)
		}
	}
	for name, content := range files {
		visit(name, content)
	}
	for _, dir := range []string{"shop/prod_eu", "shop/prod.old", "shop/.old", "Shop/prod", "shop/dev", "shop/" + strings.Repeat("e", 49)} {
		changes["~"+dir] = func(any) { files["t/tenants/"+dir+"/identity.yaml"] = object{"cluster": "west"} }
	}
	place := rapid.SampledFrom(slices.Sorted(maps.Keys(changes))).Draw(t, "place")
	text := "false"
	if strings.HasSuffix(strings.ToLower(place), "url") {
		text = "https://bot:" + password + "@git.example.test/apps/gitops"
	}
	odd := []any{text, nil, "", true, false, 0, 1.1, []any{}, []any{"a"}, object{}, object{"a": "b"}}
	changes[place](rapid.SampledFrom(odd).Draw(t, "value"))
}

func generate(t *rapid.T, set *chart.Chart, layers ...object) []*argocd.Application {
	rendering := chart.Rendering{Release: "sets", Namespace: "argocd", KubeVersion: "1.33.0"}
	for _, layer := range layers {
		rendering.Values = values.Merge(rendering.Values, layer)
	}
	documents, err := set.Render(t.Context(), rendering)
	if err != nil {
		t.Fatalf("validate passes, but the chart fails: %v", err)
	}
	manifest, err := values.DecodeObject("set", []byte(documents[0].Text))
	if err != nil {
		t.Fatal(err)
	}
	apps, err := appset.Generate(t.Context(), manifest, func(_ context.Context, url, _ string) (fs.FS, error) {
		return os.DirFS(strings.TrimPrefix(url, host)), nil
	})
	if err != nil {
		t.Fatalf("validate passes, but the set fails: %v", err)
	}
	return apps
}

// deployed returns what Argo CD would render for an Application, and fails if it could not.
func deployed(t *rapid.T, a *argocd.Application, files map[string]object) release {
	text := phrase.JSON(a.Object())
	sources, _, err := a.Sources()
	prune := a.Automation()["prune"]
	if err != nil || strings.Contains(text, password) || a.Project() == "" || len(a.Name()) > 53 ||
		len(validation.IsDNS1123Label(a.DestinationNamespace())) > 0 || !slices.Contains([]any{nil, true, false}, prune) {
		t.Fatalf("validate passes an Application that is invalid or has a password (%v): %s", err, text)
	}
	s, repo := sources[0], strings.TrimPrefix(sources[1].RepoURL, host)
	out := release{Chart: environments.Reference{"repoURL": s.RepoURL, "path": s.Path, "chart": s.Chart, "targetRevision": s.TargetRevision}}
	maps.DeleteFunc(out.Chart, func(_, value string) bool { return value == "" })
	helm := kubefields.NestedMap(kubefields.Nested[[]any](a.Object(), "spec", "sources")[0], "helm")
	out.Values = kubefields.NestedMap(helm, "valuesObject")
	for _, entry := range kubefields.Nested[[]any](helm, "valueFiles") {
		name := strings.Replace(entry.(string), "$app", repo, 1)
		if _, err := os.Stat(name); err == nil {
			out.ValueFiles = append(out.ValueFiles, name)
		}
	}
	hasFolder := slices.ContainsFunc(sources, func(s argocd.Source) bool {
		_, err := os.Stat(filepath.Join(strings.TrimPrefix(s.RepoURL, host), s.Path, "a.yaml"))
		return err == nil
	})
	identity := files["t/tenants/"+strings.Replace(a.Name(), "-", "/", 1)+"/identity.yaml"]
	if hasFolder != (identity["configMapGenerator"] == true) {
		t.Fatalf("the configmap folder is a source: %t, in %s", hasFolder, text)
	}
	return out
}

func put(t *testing.T, name, text string) {
	t.Helper()
	fixture.Check(t, os.MkdirAll(filepath.Dir(name), 0o755))
	fixture.Check(t, os.WriteFile(name, []byte(text), 0o644))
}
