package assume_test

import (
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"github.com/google/go-cmp/cmp/cmpopts"

	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/graph"
	"github.com/kubectl-apl/kubectl-apl/internal/test/fixture"
	"github.com/kubectl-apl/kubectl-apl/internal/test/previewtest"
)

// ownerCase is a change, and the owners that are assumed for it. Each side of an owner lists its ConfigMaps.
type ownerCase struct {
	base, change files
	want         []guess
	// useless holds what was assumed in vain for a file, because it does not render.
	useless map[string]string
}

// sizes lists the ConfigMaps of a node as "name=size", or returns "fails".
func sizes(t *testing.T, n *graph.Node) string {
	t.Helper()
	texts, err := n.Objects(t.Context())
	if err != nil {
		return "fails"
	}
	objects, err := manifest.Objects(texts)
	fixture.Check(t, err)
	var list []string
	for _, object := range objects {
		list = append(list, object.ID.Name+"="+kubefields.NestedString(object.Tree, "data", "size"))
	}
	return strings.Join(list, " ")
}

func testOwners(t *testing.T, cases map[string]ownerCase) {
	for scenario, tc := range cases {
		t.Run(scenario, func(t *testing.T) {
			apps := graphOf(t, tc.base, tc.change)
			owners, failed := previewtest.Map(t, apps).Affected()
			owners = group.Where(owners, func(p *graph.Pair) bool { return p.Owner == nil })
			var got []guess
			for _, owner := range owners {
				got = append(got, guess{applies(owner.After), sizes(t, owner.Before), sizes(t, owner.After)})
			}
			if diff := cmp.Diff(tc.want, got); diff != "" {
				t.Errorf("owners (-want +got):\n%s", diff)
			}
			useless := map[string]string{}
			for file, err := range failed {
				useless[file], _, _ = strings.Cut(err.Error(), " cannot be rendered: ")
			}
			if diff := cmp.Diff(tc.useless, useless, cmpopts.EquateEmpty()); diff != "" {
				t.Errorf("useless guesses (-want +got):\n%s", diff)
			}
		})
	}
}

func TestOwnersOfManifests(t *testing.T) {
	loose := files{"loose/a.yaml": configMap("a", "1"), "loose/b.yaml": configMap("b", "1")}
	edit := files{"loose/a.yaml": configMap("a", "2")}
	testOwners(t, map[string]ownerCase{
		"a folder is rendered without its unchanged files": {
			base: loose, change: edit,
			want: []guess{{`the manifests in "loose"`, "a=1", "a=2"}},
		},
		"the files of a folder share one owner, whatever their names": {
			base: loose, change: join(edit, files{"loose/{c,d}.yaml": configMap("c", "1")}),
			want: []guess{{`the manifests in "loose"`, "a=1", "a=2 c=1"}},
		},
		"a removed folder has no objects": {
			base: loose, change: files{"loose/a.yaml": removed, "loose/b.yaml": removed},
			want: []guess{{`the manifests in "loose"`, "a=1 b=1", ""}},
		},
		"a manifest that the change breaks fails": {
			base: loose, change: files{"loose/a.yaml": configMap("a", "2") + "{"},
			want: []guess{{`the manifests in "loose"`, "a=1", "fails"}},
		},
		"a new manifest that does not render has no owner": {
			change:  files{"loose/a.json": `{"apiVersion": "v1", "kind": "ConfigMap"}`},
			useless: map[string]string{"loose/a.json": `the manifests in "loose"`},
		},
		"a file that a known app reads":       {base: join(loose, files{"app.yaml": app("web", "path: loose")}), change: edit},
		"a file that a known app passes over": {base: join(loose, files{"app.yaml": app("web", "path: loose, directory: {exclude: a.yaml}")}), change: edit},
		"a file that the kustomization of its folder passes over": {
			base: join(loose, files{"loose/kustomization.yaml": "resources: [b.yaml]"}), change: edit,
		},
		"a patch of an invalid kustomization": {
			base: join(loose, files{"kustomization.yaml": "patches: [loose/a.yaml]"}), change: edit,
			want: []guess{{`the manifests in "loose"`, "a=1", "a=2"}},
		},
		"a value file far from any chart": {change: files{"envs/values.yaml": "size: 1"}},
		"an ignored manifest":             {change: files{"examples/a.yaml": configMap("a", "1")}},
		"an encrypted manifest": {
			change: files{"loose/a.yaml": configMap("a", "ENC[AES256_GCM,data:YQ,iv:aXY=,tag:dGFn,type:str]") + "sops:\n  mac: ENC[AES256_GCM,data:bWFj,iv:aXY=,tag:dGFn,type:str]\n"},
		},
	})
}

func TestOwnersOfCharts(t *testing.T) {
	const withDefaults, withProd = `the chart in "Web_App" with its default values`, `the chart in "Web_App" with values-prod.yaml`
	web := join(chart("Web_App", "size: 1", configMap("{{ .Release.Name }}", "{{ .Values.size }}")), files{"Web_App/values-prod.yaml": "size: 8"})
	root := join(chart("apps", "size: 1", app("web", "path: web")+"---\n"+configMap("apps", "{{ .Values.size }}")), files{"web/a.yaml": configMap("a", "1")})
	testOwners(t, map[string]ownerCase{
		"a chart gets its defaults, and a release name that Helm takes": {
			base: web, change: files{"Web_App/values.yaml": "size: 2"},
			want: []guess{{withDefaults, "web-app=1", "web-app=2"}},
		},
		"a changed value file gets an owner of its own": {
			base: web, change: files{"Web_App/values.yaml": "size: 2", "Web_App/values-prod.yaml": "size: 9"},
			want: []guess{{withProd, "web-app=8", "web-app=9"}, {withDefaults, "web-app=1", "web-app=2"}},
		},
		"the values of a subchart belong to the top chart": {
			base: join(web, chart("Web_App/charts/db", "size: 1", configMap("db", "{{ .Values.size }}"))), change: files{"Web_App/charts/db/values.yaml": "size: 2"},
			want: []guess{{withDefaults, "db=1 web-app=1", "db=2 web-app=1"}, {withProd, "db=1 web-app=8", "db=2 web-app=8"}},
		},
		"a template that does not parse fails with any values": {
			base: web, change: files{"Web_App/templates/all.yaml": "{{ .Values.size }"},
			want: []guess{{withDefaults, "web-app=1", "fails"}, {withProd, "web-app=8", "fails"}},
		},
		"a value that the defaults lack is no failure, since the real app may have it": {
			base: web, change: files{"Web_App/templates/all.yaml": configMap("a", "{{ required `a host` .Values.host }}")},
			useless: map[string]string{"Web_App/templates/all.yaml": withDefaults},
		},
		"a document that is no object counts, also if the change leaves it alone": {
			base: join(web, files{"Web_App/crds/a.yaml": "kind: CustomResourceDefinition"}), change: files{"Web_App/values.yaml": "size: 2"},
			useless: map[string]string{"Web_App/values.yaml": withDefaults},
		},
		"a root chart is compared with its defaults already": {base: root, change: files{"apps/values.yaml": "size: 2"}},
		"a root chart is not compared with another value file yet": {
			base: join(root, files{"apps/values-prod.yaml": "size: 1"}), change: files{"apps/values-prod.yaml": "size: 2"},
			want: []guess{{`the chart in "apps" with values-prod.yaml`, "web= apps=1", "web= apps=2"}},
		},
		"a new value file is a new app": {
			base: web, change: files{"Web_App/values-north.yaml": "size: 2"},
			want: []guess{{`the chart in "Web_App" with values-north.yaml`, "", "web-app=2"}},
		},
		"the value file of an environment is compared already": {
			base:   join(root, chart("apps", "", "{{ if .Values.size }}\n"+app("web", "path: web")+"{{ end }}"), files{"apps/values-prod.yaml": "size: 1"}),
			change: files{"apps/values-prod.yaml": "size: 2"},
		},
	})
}

func TestOwnersOfKustomizations(t *testing.T) {
	base := files{"cache/base/kustomization.yaml": "resources: [maps/a.yaml]", "cache/base/maps/a.yaml": configMap("a", "1")}
	overlay := files{"cache/dev/kustomization.yaml": "{resources: [../base], namePrefix: dev-}"}
	prod := files{"cache/eu/kustomization.yml": "bases:\r\n- ../base/\r\nnamePrefix: eu-\r\n", "clusters/prod/Kustomization": `{"resources":["../../cache/eu"]}`}
	edit := files{"cache/base/maps/a.yaml": configMap("a", "2")}
	testOwners(t, map[string]ownerCase{
		"the outermost kustomizations that include the file": {
			base: join(base, overlay, prod), change: edit,
			want: []guess{{`the kustomization in "cache/dev"`, "dev-a=1", "dev-a=2"}, {`the kustomization in "clusters/prod"`, "eu-a=1", "eu-a=2"}},
		},
		"a kustomization that its sibling copies into another namespace": {
			base: files{
				"sites/guide/kustomization.yaml": "{resources: [a.yaml], namespace: guide}", "sites/guide/a.yaml": configMap("a", "1"),
				"sites/guide-de/kustomization.yaml": "{resources: [../guide], namespace: guide-de, namePrefix: de-}",
			},
			change: files{"sites/guide/a.yaml": configMap("a", "2")},
			want:   []guess{{`the kustomization in "sites/guide"`, "a=1", "a=2"}, {`the kustomization in "sites/guide-de"`, "de-a=1", "de-a=2"}},
		},
		"a kustomization whose change each overlay overrides": {
			base: files{
				"guide/kustomization.yaml": "resources: [a.yaml]", "guide/a.yaml": configMap("a", "1"),
				"de/kustomization.yaml": "{resources: [../guide], patches: [{path: a.yaml}]}", "de/a.yaml": configMap("a", "5"),
			},
			change: files{"guide/a.yaml": configMap("a", "2")},
			want:   []guess{{`the kustomization in "de"`, "a=5", "a=5"}, {`the kustomization in "guide"`, "a=1", "a=2"}},
		},
		"a base is no app, even if each overlay overrides its change": {
			base:   join(base, files{"cache/dev/kustomization.yaml": "{resources: [../base], patches: [{path: a.yaml}]}", "cache/dev/a.yaml": configMap("a", "5")}),
			change: edit,
			want:   []guess{{`the kustomization in "cache/dev"`, "a=5", "a=5"}},
		},
		"an overlay that a change of its base breaks": {
			base:   join(base, files{"cache/dev/kustomization.yaml": "{resources: [../base], patches: [{path: a.yaml}]}", "cache/dev/a.yaml": configMap("a", "5")}),
			change: files{"cache/base/maps/a.yaml": configMap("b", "1")},
			want:   []guess{{`the kustomization in "cache/dev"`, "a=5", "fails"}},
		},
		"a component is shown by the overlay that uses it": {
			base: join(base, files{
				"cache/dev/kustomization.yaml": "{resources: [../base], components: [../../large]}",
				"large/kustomization.yaml":     "{apiVersion: kustomize.config.k8s.io/v1alpha1, kind: Component, patches: [{path: a.yaml}]}",
				"large/a.yaml":                 configMap("a", "8"),
			}),
			change: files{"large/a.yaml": configMap("a", "9")},
			want:   []guess{{`the kustomization in "cache/dev"`, "a=8", "a=9"}},
		},
		"a file outside the folder of its kustomization": {
			base: files{"dev/kustomization.yaml": "resources: [../maps/a.yaml]", "maps/a.yaml": configMap("a", "1")}, change: files{"maps/a.yaml": configMap("a", "2")},
			want: []guess{{`the kustomization in "dev"`, "a=1", "a=2"}},
		},
		"a comment and an ignored example include nothing": {
			base:   join(base, files{"cache/dev/kustomization.yaml": "resources: [] # ../base", "examples/kustomization.yaml": "resources: [../cache/base]"}),
			change: edit,
			want:   []guess{{`the kustomization in "cache/base"`, "a=1", "a=2"}},
		},
		"the nearest kustomization shows the change if no overlay builds": {
			base: join(base, files{"cache/dev/kustomization.yaml": "resources: [../base, gone.yaml]"}), change: edit,
			want: []guess{{`the kustomization in "cache/dev"`, "fails", "fails"}, {`the kustomization in "cache/base"`, "a=1", "a=2"}},
		},
		"a base that starts to include its overlay": {
			base: join(base, overlay), change: files{"cache/base/kustomization.yaml": "resources: [../dev]"},
			want: []guess{{`the kustomization in "cache/dev"`, "dev-a=1", "fails"}},
		},
		"a new base is shown only by the new overlay that builds on it": {
			change: join(base, overlay),
			want:   []guess{{`the kustomization in "cache/dev"`, "", "dev-a=1"}},
		},
		"an old base is shown beside its first overlay, since an Application may apply it": {
			base: base, change: join(overlay, edit),
			want: []guess{{`the kustomization in "cache/base"`, "a=1", "a=2"}, {`the kustomization in "cache/dev"`, "", "dev-a=2"}},
		},
		"a kustomization that the change breaks fails": {
			base: base, change: files{"cache/base/kustomization.yaml": "resources: [gone.yaml]"},
			want: []guess{{`the kustomization in "cache/base"`, "a=1", "fails"}},
		},
		"a new overlay that does not build fails": {change: overlay, want: []guess{{`the kustomization in "cache/dev"`, "", "fails"}}},
		"a component that nothing includes need not build": {
			change:  files{"large/kustomization.yaml": "{apiVersion: kustomize.config.k8s.io/v1alpha1, kind: Component, replicas: [{name: a, count: 2}]}"},
			useless: map[string]string{"large/kustomization.yaml": `the kustomization in "large"`},
		},
		"below an overlay that is not available, each change is shown once": {
			change: join(base, overlay, files{"all/kustomization.yaml": "resources: [../cache/dev, 'https://git.example.test/other.git//a']"}),
			want:   []guess{{`the kustomization in "all"`, "", "fails"}, {`the kustomization in "cache/dev"`, "", "dev-a=1"}},
		},
	})
}

func TestOwnersOfPrograms(t *testing.T) {
	program := func(name, size string) files {
		return files{"program/map.jsonnet": `{apiVersion: "v1", kind: "ConfigMap", metadata: {name: ` + name + `}, data: {size: ` + size + `}}`}
	}
	testOwners(t, map[string]ownerCase{
		"an external variable gets a stand-in": {
			base: program(`std.extVar("stageName")`, `"1"`), change: program(`std.extVar("stageName")`, `"2"`),
			want: []guess{{`the manifests in "program", with a placeholder for each external variable (stageName)`, "stagename=1", "stagename=2"}},
		},
		"a library belongs to the nearest folder with a program": {
			base: join(program(`"a"`, `import "lib/size.libsonnet"`), files{"program/lib/size.libsonnet": `"1"`}), change: files{"program/lib/size.libsonnet": `"2"`},
			want: []guess{{`the manifests in "program"`, "a=1", "a=2"}},
		},
		"a program that fails may only lack an argument": {
			base: program(`"a"`, `"1"`), change: program(`"a"`, `error "no size"`),
			useless: map[string]string{"program/map.jsonnet": `the manifests in "program"`},
		},
		"a root program is compared already": {
			base: files{"apps/all.jsonnet": rootProgram(`"shop"`)}, change: files{"apps/all.jsonnet": rootProgram(`"store"`)},
		},
		"a library without a program above it": {change: files{"lib/size.libsonnet": `"2"`}},
	})
}
