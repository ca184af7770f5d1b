package argotypes_test

import (
	"encoding/json"
	"fmt"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kubectl-apl/kubectl-apl/internal/kube/argotypes"
	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/internal/test/fixture"
)

const header = "apiVersion: argoproj.io/v1alpha1\nmetadata: {name: web}\n"

func application(spec string) string {
	return header + "kind: Application\nspec: {project: default, destination: {}, " + spec + "}"
}

func set(generator, spec string) string {
	return header + "kind: ApplicationSet\nspec: {generators: [" + generator + "], template: {metadata: {}, spec: {project: default, destination: {}, " + spec + "}}}"
}

// TestArgoFieldTypes in internal/test/e2e holds every field to Argo CD's CRDs.
func TestProblems(t *testing.T) {
	for name, c := range map[string]struct {
		reason, object string
		want           []string
	}{
		"Templated": {"a set cannot template a boolean", set("", "source: {repoURL: u, helm: {skipCrds: '{{ .skip }}'}}"), []string{
			"spec.template.spec.source.helm.skipCrds: expected a boolean, but got a string; to template a field that is not a string, move it to spec.templatePatch and set goTemplate: true"}},
		"NoSet": {"an Application has no templatePatch", application("syncPolicy: '{{ .policy }}'"), []string{
			"spec.syncPolicy: expected a map, but got a string; fix the type"}},
		"Quotes": {"problems are sorted, and have no values", application("source: {repoURL: u, targetRevision: 1.10, directory: {recurse: 'true'}}, revisionHistoryLimit: '3'"), []string{
			"spec.revisionHistoryLimit: expected an integer, but got a string; remove the quotes",
			"spec.source.directory.recurse: expected a boolean, but got a string; remove the quotes",
			"spec.source.targetRevision: expected a string, but got a number; put it in quotes"}},
		"Nested": {"a generator in a matrix is checked", set("{matrix: {generators: [{clusters: {values: {a: 1}}}]}}", ""), []string{
			"spec.generators[0].matrix.generators[0].clusters.values.a: expected a string, but got a number; put it in quotes"}},
		"NestedTwice": {"the API server takes any matrix in a matrix", set("{matrix: {generators: [{matrix: 1}]}}", ""), nil},
		"Required": {"null is as good as absent", application("sources: [{path: a}, {repoURL: null}]"), []string{
			"spec.sources[0].repoURL: the field is required; set it to a string",
			"spec.sources[1].repoURL: the field is required; set it to a string"}},
		"Null":      {"the API server drops a field that is null", application("source: null, syncPolicy: {managedNamespaceMetadata: {labels: {a: null}}}"), nil},
		"NullItem":  {"but no item of a list", application("sources: [null]"), []string{"spec.sources[0]: expected a map, but got null; fix the type"}},
		"Unknown":   {"another Argo CD may have the field", application("future: 1, syncPolicy: {automated: {future: x}}"), nil},
		"OtherKind": {"only two kinds are known", header + "kind: AppProject\nspec: 1", nil},
		"OtherAPI":  {"other projects have Applications too", "apiVersion: app.k8s.io/v1beta1\nkind: Application\nspec: 1", nil},
	} {
		var got []string
		for _, p := range argotypes.Problems(fixture.Tree(t, c.object), false) {
			got = append(got, fmt.Sprintf("%s: %s; %s", p.At, p.Message, p.Next))
		}
		if diff := cmp.Diff(c.want, got); diff != "" {
			t.Errorf("%s: %s (-want +got):\n%s", name, c.reason, diff)
		}
	}
}

func TestUnknownFields(t *testing.T) {
	type counts struct{ IfAssumed, IfKnown int }
	for name, c := range map[string]struct {
		object string
		want   counts
	}{
		"a field of the set in its template": {set("", "syncPolicy: {preserveResourcesOnDeletion: true}"), counts{1, 1}},
		"one that resembles no other":        {application("source: {repoURL: u, branch: a}, syncPolicy: {serverSideApply: true}"), counts{0, 2}},
		"one of a generator":                 {set("{git: {repoURL: u, revision: a, branch: a}}", ""), counts{0, 1}},
		"a matrix in a matrix":               {set("{matrix: {generators: [{matrix: {a: b}}, {merge: {a: b}}]}}", ""), counts{}},
		"free values":                        {application("source: {repoURL: u, helm: {valuesObject: {a: b}}}") + "\nstatus: {a: b}", counts{}},
	} {
		object := fixture.Tree(t, c.object)
		fixture.Same(t, name, counts{len(argotypes.Problems(object, false)), len(argotypes.Problems(object, true))}, c.want)
	}
}

func TestNumbers(t *testing.T) {
	object := fixture.Tree(t, application(""))
	for number, want := range map[any]int{int64(3): 0, 3.0: 0, json.Number("3"): 0, json.Number("3.0"): 0, 3.5: 1, json.Number("3.5"): 1} {
		kubefields.NestedMap(object, "spec")["revisionHistoryLimit"] = number
		if got := argotypes.Problems(object, false); len(got) != want {
			t.Errorf("%T %v has the problems %v, want %d", number, number, got, want)
		}
	}
}

func TestWrongTypes(t *testing.T) {
	object := fixture.Tree(t, header+"kind: Application\nspec: {sources: [{}"+strings.Repeat(", 1", 500)+"]}")
	got := argotypes.WrongTypes(object)
	if len(got) != 100 || got[0].At.String() != "spec.sources[1]" {
		t.Errorf("got %v, want the first 100 numbers and no missing field", got)
	}
}
