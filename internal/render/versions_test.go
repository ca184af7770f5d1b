package render_test

import (
	"maps"
	"strings"
	"testing"

	"github.com/kubectl-apl/kubectl-apl/internal/model/argoversion"
	"github.com/kubectl-apl/kubectl-apl/internal/model/helmversion"
	"github.com/kubectl-apl/kubectl-apl/internal/render"
)

// kustomizeDifference is a kustomization with a part of what Kustomize 5.8.1 and 5.8.3 make of it.
type kustomizeDifference struct {
	fields       string
	files        files
	older, newer string
}

func kustomizeDifferences() map[string]kustomizeDifference {
	const (
		claims = "{apiVersion: apps/v1, kind: StatefulSet, metadata: {name: db}, spec: {volumeClaimTemplates: [{metadata: {name: data}}]}}"
		secret = "apiVersion: v1\nkind: Secret\nmetadata: {name: s.a, namespace: shop}\ndata: {kept: YQ==}\nstringData: {plain: b}\n"
		merge  = "secretGenerator: [{name: s.a, namespace: shop, behavior: merge, envs: [e], files: [f], literals: [l=c]}]"
		job    = "apiVersion: batch/v1\nkind: CronJob\nmetadata: {name: j}\nspec:\n  jobTemplate:\n    spec:\n      template:\n        spec:\n" +
			"          volumes:\n          - name: v\n            image:\n              reference: nginx:1\n"
		split = "{source: {kind: Deployment, fieldPath: metadata.name}, targets: [{select: {kind: ConfigMap}, fieldPaths: [data.v.url], options: {delimiter: /}}]}"
	)
	embedded := strings.Replace(configMap, "one", `'{"url": "a/b"}'`, 1)
	withDigest := func(digest string) files {
		return files{"web/d.yaml": strings.Replace(deployment, "nginx:1", "nginx@"+digest, 1)}
	}
	const labelled, unlabelled = "- metadata: labels: team: shop name: data", "- metadata: name: data"
	const without, with = "data: e: ZA== f: Zg== kept: YQ== l: Yw== kind:", "data: e: ZA== f: Zg== kept: YQ== l: Yw== plain: Yg== kind:"
	const retag = "{resources: [d.yaml], images: [{name: nginx, newTag: '2'}]}"
	return map[string]kustomizeDifference{
		"labels of templates": {"{resources: [s.yaml], labels: [{pairs: {team: shop}, includeTemplates: true}]}", files{"web/s.yaml": claims}, labelled, unlabelled},
		"labels of selectors": {"{resources: [s.yaml], labels: [{pairs: {team: shop}, includeSelectors: true}]}", files{"web/s.yaml": claims}, labelled, labelled},
		"the new field": {"resources: [s.yaml]\nlabels:\n- pairs: {team: shop}\n  includeVolumeClaimTemplates: true", files{"web/s.yaml": claims},
			`web/kustomization.yaml:4: the kustomization has the field "includeVolumeClaimTemplates"`, labelled},
		"the new field, turned off": {"{resources: [s.yaml], labels: [{pairs: {team: shop}, includeVolumeClaimTemplates: false}]}", files{"web/s.yaml": claims},
			"the kustomization has the field", unlabelled},
		"the new field in a comment": {"resources: [a.yaml] # includeVolumeClaimTemplates", nil, "v: one", "v: one"},
		"a merged Secret":            {"{resources: [s.yaml], " + merge + "}", files{"web/s.yaml": secret, "web/e": "e=d", "web/f": "f"}, without, with},
		"a Secret that a component merges": {"{resources: [s.yaml], components: [c], namePrefix: p-}",
			files{"web/s.yaml": secret, "web/c/kustomization.yaml": "{kind: Component, " + merge + "}", "web/c/e": "e=d", "web/c/f": "f"}, without, with},
		"a digest of SHA-256":     {retag, withDigest("sha256:ab"), "image: nginx:2", "image: nginx:2"},
		"a digest of SHA-512":     {retag, withDigest("sha512:ab"), "image: nginx@sha512:ab", "image: nginx:2"},
		"a broken name of images": {"{resources: [d.yaml], images: [{name: '(', newTag: '2'}]}", nil, "crashes Kustomize", "image: nginx:1"},
		"two entries in one":      {"resources:\n- ../parts\n - ../../base", nil, "v: one", `:2: the path "../parts - ../../base" has ".." inside a name`},
		"a folder with two dots":  {"resources: [a..b]", files{"web/a..b/kustomization.yaml": "resources: []"}, "is not supported", "inside a name"},
		"an image volume":         {retag, files{"web/d.yaml": job}, "is not supported", "reference: nginx:2"},
		"an embedded delimiter": {"{resources: [a.yaml, d.yaml], replacements: [{path: r.yaml}]}", files{"web/a.yaml": embedded, "web/r.yaml": split},
			"is not supported", `"url":"d/b"`},
	}
}

func (d kustomizeDifference) app(argoCD string) app {
	a := kustomized("", d.fields, d.files)
	a.argoCD = argoversion.MustParse(argoCD)
	return a
}

func TestKustomizeVersions(t *testing.T) {
	for name, d := range kustomizeDifferences() {
		for argoCD, want := range map[string]string{"3.4.3": d.older, "3.4.18": d.newer} {
			if got := built(t, d.app(argoCD)); !strings.Contains(got, want) {
				t.Errorf("%s, with Argo CD %s: got %q, want %q in it", name, argoCD, got, want)
			}
		}
	}
}

// outcome returns the result of an app, and its warnings about versions in brackets.
func outcome(t *testing.T, a app) string {
	t.Helper()
	source, _, err := a.load(t)
	if err != nil {
		t.Fatal(err)
	}
	_, _ = source.Render(t.Context(), render.Options{}) // The result has the error.
	return a.result(t) + " [" + strings.Join(source.VersionWarnings(), "; ") + "]"
}

func chartPrinting(expression string, more files) app {
	all := withChart(files{"web/templates/a.yaml": `{apiVersion: v1, kind: ConfigMap, metadata: {name: a}, data: {v: "{{ ` + expression + ` }}"}}`})
	maps.Copy(all, more)
	return app{files: all}
}

func TestVersionsOfArgoCD(t *testing.T) {
	const needsHelm4 = `[the chart "web" needs Helm 4, so it requires Argo CD 3.5 or later]`
	const needsHelm3 = `[the chart "web" needs Helm 3, so it fails in Argo CD 3.5 or later]`
	const external = `values.schema.json refers to the remote schema "https://schemas.example.test/v.json", which is not allowed in Argo CD 3.6.5 or later`
	const usedRef = `{"properties": {"v": {"$ref": "https://schemas.example.test/v.json"}}}`
	with := func(a app, source string) app {
		a.source = source
		return a
	}
	strict := chartPrinting("mustToYaml .Values.v", files{"web/two.yaml": "v: first\n---\nv: second\n"})
	durations := chartPrinting(`durationSeconds "1m"`, nil)
	guarded := chartPrinting(`if hasPrefix "v3" .Capabilities.HelmVersion.Version }}{{ fail "old" }}{{ end`, nil)
	old := chartPrinting(`if hasPrefix "v4" .Capabilities.HelmVersion.Version }}{{ fail "new" }}{{ end`, nil)
	onSeparator := chartPrinting(".Values.v", files{"web/one.yaml": "--- {v: first}\n"})
	inKustomization := kustomized("", "{helmGlobals: {chartHome: ..}, helmCharts: [{name: web}]}", strict.files)
	referring := chartPrinting(".Values.v", files{"web/values.schema.json": usedRef})
	disabled := chartPrinting(".Values.v", files{
		"web/Chart.yaml":  "{apiVersion: v2, name: web, version: 1.0.0, dependencies: [{name: sub, version: 1.0.0, condition: sub.enabled}]}",
		"web/values.yaml": "{v: default, sub: {enabled: false}}", "web/charts/sub/values.schema.json": usedRef,
		"web/charts/sub/Chart.yaml": "{apiVersion: v2, name: sub, version: 1.0.0}",
	})
	unused := chartPrinting(".Values.v", files{"web/values.schema.json": `{"$defs": {"v": {"$ref": "https://schemas.example.test/v.json"}}}`})
	anyFile := app{source: "directory: {disableExtensionFilter: true, include: '*.sealed'}", files: files{"web/a.sealed": configMap}}
	component := kustomized("components: [../parts], ignoreMissingComponents: true", "resources: [a.yaml]", nil)
	differences := kustomizeDifferences()

	for name, test := range map[string]struct {
		app app
		// argoCD is "" if it is not known. Helm follows from it.
		argoCD string
		want   string
	}{
		"a plain chart":                   {chartPrinting(".Values.v", nil), "", "a=default. []"},
		"a function of Helm 4":            {strict, "", "a=default. " + needsHelm4},
		"its values are read by Helm 4":   {with(strict, "helm: {valueFiles: [two.yaml]}"), "", "a=second. " + needsHelm4},
		"that function in a comment":      {chartPrinting("1", files{"web/templates/a.yaml": "# mustToYaml\n" + configMap}), "", "a=one. []"},
		"that function with Helm 3":       {strict, "3.4.3", ": function mustToYaml needs Helm 4, which comes with Argo CD 3.5 or later []"},
		"that function with Helm 4":       {strict, "3.5", "a=default. []"},
		"that function beside a mistake":  {chartPrinting(`required "v is missing" .Values.w | mustToYaml`, nil), "", `with the message "v is missing"`},
		"that function in helmCharts":     {inKustomization, "", "a=default. " + needsHelm4},
		"a chart that checks for Helm 4":  {guarded, "", "a=. []"},
		"a chart that checks for Helm 3":  {old, "", "a=. " + needsHelm3},
		"that chart with Helm 4":          {old, "3.5", "because the template rejects a value; run helm template for details []"},
		"values that only Helm 3 parses":  {with(onSeparator, "helm: {valueFiles: [one.yaml]}"), "", "a=first. " + needsHelm3},
		"a chart that neither renders":    {chartPrinting(`fail "never"`, nil), "", "because the template rejects a value; run helm template for details []"},
		"helm.version":                    {with(chartPrinting(".Capabilities.HelmVersion.Version | trunc 2", nil), "helm: {version: v4}"), "", "a=v4. [helm.version asks for Helm 4, so it requires Argo CD 3.5 or later]"},
		"helm.version with Helm 3":        {with(chartPrinting("1", nil), "helm: {version: v4}"), "3.4.3", "helm.version must be v3"},
		"durations":                       {durations, "", "which Helm has only in Argo CD 3.6 or later"},
		"durations with Helm 4.2":         {durations, "3.5.13", "function durationSeconds needs Helm 4.3, which comes with Argo CD 3.6 or later"},
		"durations with Helm 4.3":         {durations, "3.6.0", "a=60. []"},
		"an external schema":              {referring, "", "a=default. [chart web: " + external + "]"},
		"that schema without a patch":     {referring, "3.6", "a=default. [chart web: " + external + "]"},
		"that schema with an older Helm":  {referring, "3.6.4", "a=default. []"},
		"that schema with a newer Helm":   {referring, "3.6.7", external + "; set helm.skipSchemaValidation: true"},
		"that schema, skipped":            {with(referring, "helm: {skipSchemaValidation: true}"), "3.6.7", "a=default. []"},
		"that schema in a disabled chart": {disabled, "3.6.7", "a=default. []"},
		"an unused reference":             {unused, "3.6.7", "a=default. []"},
		"any extension":                   {anyFile, "", "a=one. [directory.disableExtensionFilter works only in Argo CD 3.6 or later]"},
		"any extension in 3.5":            {anyFile, "3.5.13", ". []"},
		"any extension in 3.6":            {anyFile, "3.6", "a=one. []"},
		"an empty component":              {component, "", "a=one. [ignoreMissingComponents skips parts, which has no kustomization, only in Argo CD 3.6 or later]"},
		"an empty component in 3.5":       {component, "3.5.13", "has no kustomization.yaml []"},
		"an empty component in 3.6":       {component, "3.6", "a=one. []"},
		"a field of Kustomize 5.8.3":      {differences["the new field"].app("3.4"), "", "db=. [Kustomize knows the field includeVolumeClaimTemplates only in Argo CD 3.4.18, 3.5.12, 3.6 or later]"},
		"a path that 5.8.3 refuses":       {differences["two entries in one"].app("3.4"), "3.4", "a=one. [the path "},
	} {
		t.Run(name, func(t *testing.T) {
			a := test.app
			a.argoCD, _ = argoversion.Parse(test.argoCD) // The empty text is no version.
			a.helm = helmversion.Of(a.argoCD)
			a.isHelmAssumed = test.argoCD == ""
			if got := outcome(t, a); !strings.Contains(got, test.want) {
				t.Errorf("got %q, want %q in it", got, test.want)
			}
		})
	}
}
