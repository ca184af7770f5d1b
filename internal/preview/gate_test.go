package preview

import (
	"strings"
	"testing"

	"github.com/kubectl-apl/kubectl-apl/internal/check"
	"github.com/kubectl-apl/kubectl-apl/internal/kube/apicheck"
	"github.com/kubectl-apl/kubectl-apl/internal/model/config"
	"github.com/kubectl-apl/kubectl-apl/internal/model/helmversion"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/model/secret"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/result"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/source"
	"github.com/kubectl-apl/kubectl-apl/internal/test/fixture"
	"github.com/kubectl-apl/kubectl-apl/internal/test/previewtest"
)

// previewOf previews a change as the CI job does.
func previewOf(t *testing.T, base, change files) *result.Report {
	t.Helper()
	request := Request{Detector: secret.New(), Server: &apicheck.Server{}, Helm: helmversion.V4}
	request.SecretChecks = check.NewCustom(&config.Config{}, request.Detector, nil)
	report, err := Run(t.Context(), previewtest.Open(t, source.Options{}, base, change), request)
	fixture.Check(t, err)
	return report
}

// runGateCases holds each change to the values of --fail-on that stop it by default.
func runGateCases(t *testing.T, common files, cases map[string]harmCase) {
	t.Helper()
	for name, tc := range cases {
		t.Run(name, func(t *testing.T) {
			report := previewOf(t, previewtest.Join(common, tc.base), tc.change)
			if got := strings.Join(result.FailOn{result.Harm}.Found(report), " "); got != tc.want {
				t.Errorf("got %q, want %q: %+v", got, tc.want, report.Apps)
			}
		})
	}
}

func TestGreenMeansRendered(t *testing.T) {
	const unchecked = "objects-unchecked"
	template := previewtest.ConfigMap("web", `{{ required "a tag" .Values.image.tag }}-{{ .Values.size }}`)
	known := files{"apps.yaml": previewtest.App("web", "path: web")}
	edited := files{"web/templates/all.yaml": "# a remark\n" + template}
	common := previewtest.Join(previewtest.Chart("web", "{size: 1, image: {}}\n", template), files{"versions.yaml": "image: {tag: a}\n"})
	runGateCases(t, common, map[string]harmCase{
		"a known app fails as before":     {base: known, change: edited, want: unchecked},
		"a known app is repaired":         {base: known, change: files{"web/values.yaml": "{size: 1, image: {tag: a}}\n"}},
		"a template of an assumed app":    {change: edited, want: unchecked},
		"a value file of an assumed app":  {change: files{"web/values-prod.yaml": "size: 2\n"}, want: unchecked},
		"a layer that it lacks":           {change: files{"versions.yaml": "image: {tga: a}\n"}, want: unchecked},
		"a file of another program":       {change: files{"settings.yaml": "{image: a, services: []}\n"}},
		"another assumed release renders": {base: files{"web/values-prod.yaml": "image: {tag: a}\n"}, change: edited},
		"an assumed chart is removed": {
			change: files{"web/Chart.yaml": previewtest.Removed, "web/values.yaml": previewtest.Removed, "web/templates/all.yaml": previewtest.Removed},
		},
		"the base was skipped": {
			base:   files{"apps.yaml": previewtest.App("web", "path: plain, plugin: {name: a}"), "plain/a.yaml": previewtest.ConfigMap("a", "1")},
			change: known, want: "newly-failed",
		},
		"a template of Terraform": {change: files{"root.yaml": previewtest.App("root", "path: '${folder}'")}},
		"plugins turn Helm on": {
			base: previewtest.Join(previewtest.Chart("mail/charts/mail", "size: 1\n", previewtest.ConfigMap("mail", "{{ .Values.size }}")), files{
				"apps.yaml": previewtest.App("mail", "path: mail"), "mail/kustomization.yaml": "helmCharts: [{name: mail}]\n",
				"argocd-cm.yaml": "data:\n  kustomize.buildOptions: --enable-alpha-plugins\n",
			}),
			change: files{"mail/charts/mail/values.yaml": "size: 2\n"},
		},
	})
}

func TestPodsThatCannotStart(t *testing.T) {
	generator := func(mode string) string {
		return "resources: [web.yaml]\nconfigMapGenerator: [{name: settings, literals: [MODE=" + mode + "]}]\n"
	}
	reading := func(name, key string) files {
		return files{"web/web.yaml": webWith("env: [{name: A, valueFrom: {configMapKeyRef: {name: " + name + ", key: " + key + "}}}]")}
	}
	newHash := files{"web/kustomization.yaml": generator("slow")}
	runGateCases(t, previewtest.Join(plainApp(), files{"web/kustomization.yaml": generator("fast")}), map[string]harmCase{
		"a key that exists":        {change: reading("settings", "MODE")},
		"a missing key":            {change: reading("settings", "REGION"), want: "broken-reference"},
		"a name that git lacks":    {change: reading("cluster-facts", "REGION")},
		"a new hash":               {base: reading("settings", "MODE"), change: newHash},
		"a hash that is spelt out": {base: reading("settings-7kcm455446", "MODE"), change: newHash, want: "broken-reference"},
	})
}

func TestValuesWithoutEffect(t *testing.T) {
	app := func(options string) files {
		return files{"apps.yaml": previewtest.App("web", "path: web, helm: {valueFiles: [/all.txt, /prod.txt], "+options+"}")}
	}
	prod := func(values string) files { return files{"prod.txt": values} }
	template := previewtest.ConfigMap("web", `{{ .Values.size }}-{{ (.Values.image).tag | default "latest" }}`)
	common := previewtest.Join(previewtest.Chart("web", "{size: small, image: {tag: a}}\n", template), app(""), prod("size: large"), files{"all.txt": "{}"})
	renamed := previewtest.Chart("web", "{scale: small, image: {tag: a}}\n", strings.Replace(template, ".size", ".scale", 1))
	runGateCases(t, common, map[string]harmCase{
		"a key that the chart reads":    {change: prod("size: huge")},
		"a new key that it does not":    {change: prod("{size: large, image: {tga: b}}"), want: "key-without-effect"},
		"another value for such a key":  {base: prod("image: {tga: b}"), change: prod("image: {tga: c}"), want: "key-without-effect"},
		"another key beside it changes": {base: prod("image: {tga: b}"), change: prod("image: {tga: b, tag: a}")},
		"it goes":                       {base: prod("image: {tga: b}"), change: prod("{}")},
		"it holds an anchor":            {base: prod("{release: &a b, image: {tag: *a}}"), change: prod("{release: &a c, image: {tag: *a}}")},
		"the chart drops a key":         {change: renamed, want: "custom-without-effect"},
		"a later file wins":             {change: files{"all.txt": "size: huge"}, want: "change-overridden"},
		"a null in a value file":        {change: prod("{size: large, image: null}")},
		"a null in the Application":     {change: app("valuesObject: {image: null}"), want: "null-dropped"},
	})
}

func TestEntryWithoutEffect(t *testing.T) {
	tagging := func(image string) files {
		return files{"web/kustomization.yaml": "resources: [web.yaml]\nimages: [{name: " + image + ", newTag: '2'}]\n"}
	}
	runGateCases(t, previewtest.Join(plainApp(), files{"web/kustomization.yaml": "resources: [web.yaml]\n"}), map[string]harmCase{
		"the image of a container": {change: tagging("web")},
		"another image":            {change: tagging("shop"), want: "entry-unmatched"},
	})
}

func TestStepsOfARollingSync(t *testing.T) {
	set := func(syncPolicy string) files {
		return files{"set.yaml": `apiVersion: argoproj.io/v1alpha1
kind: ApplicationSet
metadata: {name: web}
spec:
  generators: [list: {elements: [env: dev, env: prod]}]
  strategy:
    type: RollingSync
    rollingSync: {steps: [matchExpressions: [{key: env, operator: In, values: [dev]}], matchExpressions: [{key: env, operator: In, values: [prod]}]]}
  template:
    metadata: {name: '{{env}}', labels: {env: '{{env}}'}}
    spec:
      project: default
      destination: {name: in-cluster, namespace: '{{env}}'}
      source: {repoURL: "` + previewtest.URL + `", path: '{{env}}'}
      syncPolicy: {` + syncPolicy + "}\n"}
	}
	web, old := webWith(""), previewtest.ConfigMap("old", "1")
	common := files{"dev/web.yaml": web, "dev/old.yaml": old, "prod/web.yaml": web, "prod/old.yaml": old}
	runGateCases(t, common, map[string]harmCase{
		"an object stays in the first step": {base: set(""), change: files{"dev/old.yaml": previewtest.Removed}, want: "rolling-sync-stalls"},
		"one stays in the last step":        {base: set(""), change: files{"prod/old.yaml": previewtest.Removed}},
		"the set prunes it":                 {base: set("automated: {prune: true}"), change: files{"dev/old.yaml": previewtest.Removed}},
	})
}

func TestValuesThatReachASecret(t *testing.T) {
	const (
		token    = "q8W7e6R5t4Zx9Lk2Mn3B"
		template = "{apiVersion: v1, kind: Secret, metadata: {name: a}, stringData: {a: '{{ .Values.hookId }}'}}\n---\n"
	)
	common := previewtest.Join(previewtest.Chart("web", "{hookId: a, build: a}\n", template+previewtest.ConfigMap("b", "{{ .Values.build }}")), files{
		"apps.yaml": previewtest.App("web", "path: web, helm: {valueFiles: [prod.yaml]}"), "web/prod.yaml": "{}\n",
	})
	hook := "hookId: " + token + "\n"
	runGateCases(t, common, map[string]harmCase{
		"a value file":    {change: files{"web/prod.yaml": hook}, want: "values-secret"},
		"the defaults":    {change: files{"web/values.yaml": hook + "build: a\n"}, want: "values-secret"},
		"inline values":   {change: files{"apps.yaml": previewtest.App("web", "path: web, helm: {valuesObject: {hookId: "+token+"}}")}, want: "values-secret"},
		"a plain word":    {change: files{"web/prod.yaml": "hookId: orders\n"}},
		"no Secret":       {change: files{"web/prod.yaml": "build: " + token + "\n"}},
		"one that is old": {base: files{"web/prod.yaml": hook}, change: files{"web/prod.yaml": hook + "build: b\n"}},
	})
}

func TestMaskOfAConfigurationFile(t *testing.T) {
	const password = "Zr7q2Lm9Xw4Tb6Vk"
	for line, isShown := range map[string]bool{"login {{ .Values.word }}": true, "login {{ b64enc .Values.word }}": false} {
		template := func(mode string) string {
			return "{apiVersion: v1, kind: Secret, metadata: {name: a}, stringData: {a: '{{ .Values.word }}'}}\n---\n" +
				"apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a}\ndata:\n  a.conf: |\n    " + line + "\n    verify " + mode + "\n"
		}
		base := previewtest.Join(previewtest.Chart("web", "word: old"+password+"\n", template("always")), files{"apps.yaml": previewtest.App("web", "path: web")})
		report := previewOf(t, base, previewtest.Chart("web", "word: "+password+"\n", template("never")))
		fixture.Same(t, "with "+line+", the other line is shown", strings.Contains(phrase.JSON(report), "verify never"), isShown)
		fixture.Conceals(t, report, password)
	}
}
