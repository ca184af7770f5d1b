package preview

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/kubectl-apl/kubectl-apl/internal/kube/apicheck"
	"github.com/kubectl-apl/kubectl-apl/internal/model/helmversion"
	"github.com/kubectl-apl/kubectl-apl/internal/model/secret"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/result"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/source"
	"github.com/kubectl-apl/kubectl-apl/internal/test/fixture"
	"github.com/kubectl-apl/kubectl-apl/internal/test/previewtest"
)

// scaledTemplate does not render without the value scaling.
const scaledTemplate = "{apiVersion: apps/v1, kind: Deployment, metadata: {name: '{{ .Release.Name }}'}, spec: {replicas: {{ .Values.scaling.replicas }}, " +
	"selector: {matchLabels: {app: web}}, template: {metadata: {labels: {app: web}}, spec: {containers: [{name: web, image: 'web:{{ .Values.tag }}'}]}}}}\n"

// drawnRepo is a chart with a healthy production, whose Application is in a file, in a parent chart or outside git.
type drawnRepo struct {
	files files
	// valueFile returns the path of the value file of an environment, from the folder of the chart.
	valueFile func(environment string) string
	// declare returns the files that give an environment its Application.
	declare func(environment string) files
}

func drawRepo(random *rand.Rand) drawnRepo {
	format := oneOf(random, "values-%s.yaml", "values/%s.yaml", "%s-values.yaml")
	repo := drawnRepo{valueFile: func(environment string) string { return fmt.Sprintf(format, environment) }}
	application := func(name, environment string) string {
		return previewtest.App(name, "path: web, helm: {valueFiles: ['"+repo.valueFile(environment)+"']}")
	}
	repo.declare = oneOf(random,
		func(environment string) files {
			return files{"apps/" + environment + ".yaml": application("web-"+environment, environment)}
		},
		func(environment string) files {
			parent := previewtest.Chart("parent", "{}", application("web-{{ .Values.stage }}", "{{ .Values.stage }}"))
			return previewtest.Join(parent, files{"parent/values-" + environment + ".yaml": "stage: " + environment})
		},
		func(string) files { return nil },
	)
	repo.files = previewtest.Join(previewtest.Chart("web", "tag: 1", scaledTemplate), repo.declare("prod"),
		files{"web/" + repo.valueFile("prod"): "scaling: {replicas: 2}"})
	return repo
}

// drawBroken returns the files of an app that does not render, or of an ApplicationSet that cannot be expanded.
func (r drawnRepo) drawBroken(random *rand.Rand, name string) files {
	set := func(generator, folder, valueFile string) files {
		return files{"sets/" + name + ".yaml": fmt.Sprintf(`{apiVersion: argoproj.io/v1alpha1, kind: ApplicationSet, metadata: {name: %s}, spec: {generators: [%s],
  template: {metadata: {name: '%[1]s-{{name}}'}, spec: {project: default, destination: {name: in-cluster, namespace: %[1]s}, sources: [
    {repoURL: %[3]q, path: %[4]q, helm: {valueFiles: [%[5]q]}}, {repoURL: 'https://git.example.test/tenants', ref: values}]}}}}`,
			name, generator, previewtest.URL, folder, valueFile)}
	}
	generator := oneOf(random,
		"{git: {repoURL: 'https://git.example.test/tenants', revision: main, directories: [{path: 'customers/*'}]}}",
		"{pullRequest: {github: {owner: team, repo: web}}}",
		"{plugin: {configMapRef: {name: tenants}}}",
	)
	valueFile := "web/" + r.valueFile(name)
	return oneOf(random,
		previewtest.Join(r.declare(name), files{valueFile: "tag: 0"}),
		previewtest.Join(r.declare(name), files{valueFile: "scaling: ["}),
		files{"apps/" + name + ".yaml": previewtest.App(name, "path: web, helm: {valueFiles: [missing.yaml]}")},
		files{"apps/" + name + ".yaml": previewtest.App(name, "path: gone")},
		set(generator, "web", "$values/{{name}}/values.yaml"),
		set(generator, "{{name}}", "$values/{{name}}/values.yaml"),
	)
}

// drawChange returns a change of a file that production renders, and reports whether it is harmful.
func (r drawnRepo) drawChange(random *rand.Rand) (change files, isHarmful bool) {
	own := "web/" + r.valueFile("prod")
	if random.IntN(2) == 0 {
		return oneOf(random,
			files{own: "scaling: {replicas: 3}"},
			files{"web/values.yaml": "tag: 2"},
			files{"web/templates/all.yaml": strings.Replace(scaledTemplate, "spec: {replicas", "spec: {minReadySeconds: 5, replicas", 1)},
		), false
	}
	return oneOf(random,
		files{own: "scaling: {replicas: -1}"},
		files{own: "tag: 2"},
		files{"web/templates/all.yaml": strings.ReplaceAll(scaledTemplate, "app: web", "app: shop")},
		files{"web/templates/all.yaml": scaledTemplate + "{{ end }}"},
	), true
}

func oneOf[T any](random *rand.Rand, choices ...T) T { return choices[random.IntN(len(choices))] }

func stoppedBy(t *testing.T, base, change files) []string {
	t.Helper()
	repo := previewtest.Open(t, source.Options{}, base, change)
	report, err := Run(t.Context(), repo, Request{Detector: secret.New(), Server: &apicheck.Server{}, Helm: helmversion.V4})
	fixture.Check(t, err)
	return slices.Sorted(slices.Values(result.FailOn{result.Harm}.Found(report)))
}

func TestBrokenAppsDoNotChangeTheResultForAHealthyOne(t *testing.T) {
	const draws = 60
	for seed := range uint64(draws) {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			random := rand.New(rand.NewPCG(seed, 0))
			repo := drawRepo(random)
			change, isHarmful := repo.drawChange(random)
			withBroken := repo.files
			for _, name := range []string{"sandbox", "lab"}[:1+random.IntN(2)] {
				withBroken = previewtest.Join(withBroken, repo.drawBroken(random, name))
			}
			for _, base := range []files{repo.files, withBroken} {
				if stops := stoppedBy(t, base, change); (len(stops) > 0) != isHarmful {
					t.Errorf("the change %q is stopped by %q, and harmful is %t; the base is\n%q", change, stops, isHarmful, base)
				}
			}
		})
	}
}

func TestEveryChangedFileIsRendered(t *testing.T) {
	environment := func(name string) string {
		return previewtest.App(name, "path: web, helm: {valueFiles: [values-"+name+".yaml]}")
	}
	common := previewtest.Join(previewtest.Chart("web", "tag: 1", scaledTemplate), files{
		"prod.yaml": environment("prod"), "web/values-prod.yaml": "scaling: {replicas: 2}", "web/values-sandbox.yaml": "tag: 0",
	})
	const invalid = "{apiVersion: v1, kind: ConfigMap, metadata: {name: Not_Valid}}"
	runHarmCases(t, common, map[string]harmCase{
		"the file of a known app that does not render": {
			base: files{"sandbox.yaml": environment("sandbox")}, change: files{"web/values-sandbox.yaml": "tag: 2"},
			want: "objects-unchecked preview-failed",
		},
		"the file of an assumed app that does not render": {change: files{"web/values-sandbox.yaml": "tag: 2"}, want: "objects-unchecked not-compared"},
		"the repair of an app": {
			base: files{"sandbox.yaml": environment("sandbox")}, change: files{"web/values-sandbox.yaml": "scaling: {replicas: 1}"}, want: "not-compared",
		},
		"a new value file that renders":   {change: files{"web/values-north.yaml": "scaling: {replicas: 1}"}, want: "not-compared"},
		"a new value file with a mistake": {change: files{"web/values-north.yaml": "scaling: {replicas: -1}"}, want: "refused not-compared"},
		"the input of a test":             {change: files{"test/testdata/a.yaml": invalid, "fixtures/b/c.yaml": invalid}},
	})
}
