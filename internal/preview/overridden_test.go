package preview

import (
	"fmt"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kubectl-apl/kubectl-apl/internal/kube/apicheck"
	"github.com/kubectl-apl/kubectl-apl/internal/model/secret"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/source"
	"github.com/kubectl-apl/kubectl-apl/internal/test/fixture"
	"github.com/kubectl-apl/kubectl-apl/internal/test/previewtest"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

type files = previewtest.Files

// editCase replaces texts in one file of a base. Its want holds the findings of the preview, without the notes of other rules.
type editCase struct {
	base  files
	file  string
	edits []string
	apps  []string
	want  []string
}

func runEditCases(t *testing.T, common files, cases map[string]editCase) {
	t.Helper()
	for name, tc := range cases {
		t.Run(name, func(t *testing.T) {
			base := previewtest.Join(common, tc.base)
			edited := strings.NewReplacer(tc.edits...).Replace(base[tc.file])
			if edited == base[tc.file] {
				t.Fatalf("the edits do not change %s", tc.file)
			}
			repo := previewtest.Open(t, source.Options{}, base, files{tc.file: edited})
			report, err := Run(t.Context(), repo, Request{Apps: tc.apps, Detector: secret.New(), Server: &apicheck.Server{}})
			fixture.Check(t, err)
			var got []string
			for _, a := range report.Apps {
				for _, f := range a.Findings {
					if f.Severity != finding.Info || f.Rule == ruleOverridden {
						got = append(got, fmt.Sprintf("%s %s %s:%d %s", f.Severity, f.App, f.File, f.Line, f.Message))
					}
				}
			}
			if diff := cmp.Diff(tc.want, got); diff != "" {
				t.Errorf("findings (-want +got):\n%s", diff)
			}
		})
	}
}

const tagAndSize = "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: '{{ .Release.Name }}'}\n" +
	"data: {tag: '{{ (.Values.image).tag }}', size: '{{ .Values.size }}'}\n"

func TestOverriddenValues(t *testing.T) {
	app := func(name, options string) string {
		return previewtest.App(name, "path: web, helm: {valueFiles: [/all.yaml, /"+name+".yaml], "+options+"}")
	}
	const (
		pinned    = "image: {tag: pinned}\n"
		parameter = "parameters: [{name: image.tag, value: pinned}]"
		override  = "helm:\n  " + parameter + "\n"
	)
	raise := []string{"old", "new"}
	common := previewtest.Join(previewtest.Chart("web", "image: {tag: old}\nsize: small\n", tagAndSize), files{
		"apps/dev.yaml": app("dev", ""), "all.yaml": "size: small\nimage: {tag: old}\n", "dev.yaml": pinned,
	})
	runEditCases(t, common, map[string]editCase{
		"a later file": {
			file: "all.yaml", edits: raise,
			want: []string{"warning dev all.yaml:2 image.tag has no effect: dev.yaml:1 overrides it"},
		},
		"a later file removes the map": {
			base: files{"dev.yaml": "image: null\n"}, file: "all.yaml", edits: raise,
			want: []string{"warning dev all.yaml:2 image.tag has no effect: dev.yaml:1 overrides it"},
		},
		"inline values": {
			base: files{"apps/dev.yaml": app("dev", "valuesObject: {image: {tag: inline}}")}, file: "dev.yaml", edits: []string{"pinned", "new"},
			want: []string{"warning dev dev.yaml:1 image.tag has no effect: helm.valuesObject in apps/dev.yaml:7 overrides it"},
		},
		"a parameter over a new key": {
			base: files{"apps/dev.yaml": app("dev", parameter), "dev.yaml": "{}\n"}, file: "dev.yaml", edits: []string{"{}", "image: {tag: new}"},
			want: []string{"warning dev dev.yaml:1 image.tag has no effect: helm.parameters in apps/dev.yaml:7 overrides it"},
		},
		"an override file, beside an edit that arrives": {
			base: files{"web/.argocd-source-dev.yaml": override, "dev.yaml": "{}\n"}, file: "all.yaml", edits: []string{"old", "new", "small", "large"},
			want: []string{"warning dev all.yaml:2 image.tag has no effect: helm.parameters in web/.argocd-source-dev.yaml:2 overrides it"},
		},
		"an override file replaces the parameters": {
			base: files{"web/.argocd-source.yaml": override, "apps/dev.yaml": app("dev", "parameters: [{name: size, value: old}]")},
			file: "apps/dev.yaml", edits: raise,
			want: []string{"warning dev apps/dev.yaml:7 helm.parameters has no effect: web/.argocd-source.yaml:2 overrides it"},
		},
		"valuesObject replaces values": {
			base: files{"apps/dev.yaml": app("dev", "values: 'size: old', valuesObject: {image: {tag: a}}")}, file: "apps/dev.yaml", edits: raise,
			want: []string{"warning dev apps/dev.yaml:7 helm.values has no effect: helm.valuesObject in apps/dev.yaml:7 overrides it"},
		},
		"a default of the chart": {
			file: "web/values.yaml", edits: raise,
			want: []string{"warning dev web/values.yaml:1 image.tag has no effect: dev.yaml:1 overrides it"},
		},
		"all apps override a shared file": {
			base: files{"apps/prod.yaml": app("prod", ""), "prod.yaml": pinned}, file: "all.yaml", edits: raise,
			want: []string{
				"warning dev all.yaml:2 image.tag has no effect: dev.yaml:1 overrides it",
				"warning prod all.yaml:2 image.tag has no effect: prod.yaml:1 overrides it",
			},
		},
		"another key of a shared file arrives": {
			base: files{"apps/prod.yaml": app("prod", ""), "prod.yaml": pinned}, file: "all.yaml", edits: []string{"old", "new", "small", "large"},
			want: []string{
				"info dev all.yaml:2 image.tag has no effect: dev.yaml:1 overrides it",
				"info prod all.yaml:2 image.tag has no effect: prod.yaml:1 overrides it",
			},
		},
		"a shared file reaches one chart of the app": {
			base: files{
				"apps/dev.yaml": previewtest.App("dev", "path: ."),
				"kustomization.yaml": "helmGlobals: {chartHome: .}\nhelmCharts:\n- {name: web, releaseName: a, valuesFile: all.yaml}\n" +
					"- {name: web, releaseName: b, valuesFile: all.yaml, valuesInline: {image: {tag: pinned}}}\n",
			},
			file: "all.yaml", edits: raise,
		},
		"valuesInline of a kustomization": {
			base: files{
				"apps/dev.yaml":      previewtest.App("dev", "path: ."),
				"kustomization.yaml": "helmGlobals: {chartHome: .}\nhelmCharts: [{name: web, valuesFile: all.yaml, valuesInline: {image: {tag: pinned}}}]\n",
			},
			file: "all.yaml", edits: raise,
			want: []string{"warning dev all.yaml:2 image.tag has no effect: valuesInline in kustomization.yaml:2 overrides it"},
		},
		"a shared file reaches one app":    {base: files{"apps/prod.yaml": app("prod", ""), "prod.yaml": "{}\n"}, file: "all.yaml", edits: raise},
		"the other app is not selected":    {base: files{"apps/prod.yaml": app("prod", ""), "prod.yaml": "{}\n"}, file: "all.yaml", edits: raise, apps: []string{"dev"}},
		"the edit arrives":                 {file: "dev.yaml", edits: []string{"pinned", "new"}},
		"the edit catches up":              {file: "all.yaml", edits: []string{"old", "pinned"}},
		"the edit removes the lower value": {file: "all.yaml", edits: []string{"image: {tag: old}", ""}},
	})
}

func TestOverriddenLines(t *testing.T) {
	const deployment = `apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  replicas: 2
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      containers:
      - name: main
        image: example.test/web:1.0
        env: [{name: LEVEL, value: info}]
`
	const (
		onBase = "resources: [../base]\n"
		images = "images: [{name: example.test/web, newTag: '2.0'}]\n"
		patch  = "apiVersion: apps/v1\nkind: Deployment\nmetadata: {name: web}\n" +
			"spec: {template: {spec: {containers: [{name: main, env: [{name: LEVEL, value: debug}]}]}}}\n"
		inBase, overlay = "base/kustomization.yaml", "dev/kustomization.yaml"
	)
	raise := []string{"1.0", "1.1"}
	common := files{
		"apps/dev.yaml": previewtest.App("dev", "path: dev"),
		"base/web.yaml": deployment, inBase: "resources: [web.yaml]\n", overlay: onBase + images,
	}
	runEditCases(t, common, map[string]editCase{
		"images": {
			file: "base/web.yaml", edits: raise,
			want: []string{"warning dev base/web.yaml:12 containers[name=main].image of Deployment web has no effect: dev/kustomization.yaml:2 overrides it"},
		},
		"replicas, with a prefix": {
			base: files{overlay: onBase + "namePrefix: dev-\nreplicas: [{name: web, count: 5}]\n"}, file: "base/web.yaml", edits: []string{"replicas: 2", "replicas: 3"},
			want: []string{"warning dev base/web.yaml:5 spec.replicas of Deployment dev-web has no effect: dev/kustomization.yaml:3 overrides it"},
		},
		"a patch": {
			base: files{overlay: onBase + "patches: [{path: patch.yaml}]\n", "dev/patch.yaml": patch}, file: "base/web.yaml", edits: []string{"info", "warn"},
			want: []string{"warning dev base/web.yaml:13 containers[name=main].env[name=LEVEL].value of Deployment web has no effect: dev/patch.yaml:4 overrides it"},
		},
		"images over the images of a base": {
			base: files{inBase: "resources: [web.yaml]\nimages: [{name: example.test/web, newTag: '1.0'}]\n"}, file: inBase, edits: raise,
			want: []string{"warning dev base/kustomization.yaml:2 containers[name=main].image of Deployment web has no effect: dev/kustomization.yaml:2 overrides it"},
		},
		"an override file over images": {
			base: files{"dev/.argocd-source-dev.yaml": "kustomize:\n  images: ['example.test/web:3.0']\n"}, file: overlay, edits: []string{"2.0", "2.1"},
			want: []string{"warning dev dev/kustomization.yaml:2 containers[name=main].image of Deployment web has no effect: dev/.argocd-source-dev.yaml:2 overrides it"},
		},
		"a literal": {
			base: files{
				inBase:  "configMapGenerator: [{name: web, literals: [LEVEL=info]}]\n",
				overlay: onBase + "generatorOptions: {disableNameSuffixHash: true}\nconfigMapGenerator: [{name: web, behavior: merge, literals: [LEVEL=debug]}]\n",
			},
			file: inBase, edits: []string{"info", "warn"},
			want: []string{"warning dev base/kustomization.yaml:1 data.LEVEL of ConfigMap web has no effect: dev/kustomization.yaml:3 overrides it"},
		},
		"the base reaches one app": {
			base: files{"apps/prod.yaml": previewtest.App("prod", "path: prod"), "prod/kustomization.yaml": onBase + "namespace: prod\n"},
			file: "base/web.yaml", edits: raise,
		},
		"the edit arrives":    {file: overlay, edits: []string{"2.0", "2.1"}},
		"the edit catches up": {file: "base/web.yaml", edits: []string{"1.0", "2.0"}},
		"a comment":           {file: "base/web.yaml", edits: []string{"web:1.0", "web:1.0 # See the overlays."}},
	})
}
