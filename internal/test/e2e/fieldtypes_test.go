//go:build e2e && long

package e2e

import (
	"context"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/util/wait"
	"sigs.k8s.io/yaml"

	"github.com/kubectl-apl/kubectl-apl/internal/kube/argotypes"
	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/internal/test/testcluster"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// crdField is one schema of a CRD. Its wrap returns a whole object with the value in its place, and nothing optional.
type crdField struct {
	schema   map[string]any
	at       values.Path
	required bool
	wrap     func(value any) map[string]any
}

// TestArgoFieldTypes gives each field of Argo CD's CRDs a value of each type, and null. The CRD decides which are
// refused, and the API server confirms that for a sample.
func TestArgoFieldTypes(t *testing.T) {
	inParallel(t)
	cluster := testcluster.Start(t)
	for _, kind := range []string{"Application", "ApplicationSet"} {
		crd, err := os.ReadFile(filepath.Join(os.Getenv("ARGOCD_ASSETS"), "crds", strings.ToLower(kind)+"-crd.yaml"))
		if err != nil {
			t.Fatalf("%v; run make test-e2e", err)
		}
		cluster.Install(t, crd)
		resource := schema.GroupVersionResource{Group: "argoproj.io", Version: "v1alpha1", Resource: strings.ToLower(kind) + "s"}
		client := cluster.Dynamic.Resource(resource).Namespace("default")
		create := func(object map[string]any) error {
			_, err := client.Create(t.Context(), &unstructured.Unstructured{Object: object}, metav1.CreateOptions{DryRun: []string{metav1.DryRunAll}})
			return err
		}
		spec := specOfCRD(t, kind, crd)
		// The test cluster starts with looser CRDs, and needs a moment to replace them.
		replaced := func(context.Context) (bool, error) {
			err := create(spec.wrap(map[string]any{"info": true, "templatePatch": true}))
			return err != nil && strings.Contains(err.Error(), "must be of type"), nil
		}
		if err := wait.PollUntilContextTimeout(t.Context(), 100*time.Millisecond, time.Minute, true, replaced); err != nil {
			t.Fatalf("wait for the CRD of %s: %v", kind, err)
		}
		all := spec.withDescendants()
		tried, confirmed := 0, 0
		for i, field := range all {
			for _, value := range []any{nil, "text", true, int64(3), 3.5, []any{}, map[string]any{}, smallestValue(field.schema)} {
				tried++
				object := field.wrap(value)
				problems := argotypes.Problems(object, true)
				refused := len(problems) > 0
				if refused != field.refuses(value) || refused && !problems[0].At.HasPrefix(field.at) {
					t.Errorf("%s with %s: %#v has the problems %v", kind, field.at, value, problems)
				}
				// Enums differ between versions of Argo CD, so only the API server knows them.
				if i%(len(all)/40) != 0 || field.schema["enum"] != nil {
					continue
				}
				confirmed++
				err := create(object)
				if refused != (err != nil) {
					t.Errorf("%s with %s: %#v has the problems %v, but the API server says %v", kind, field.at, value, problems, err)
				}
			}
		}
		t.Logf("%s: %d fields, %d objects, %d of them sent to the API server", kind, len(all), tried, confirmed)
	}
}

func specOfCRD(t *testing.T, kind string, text []byte) crdField {
	t.Helper()
	var crd map[string]any
	if err := yaml.Unmarshal(text, &crd); err != nil {
		t.Fatal(err)
	}
	version := kubefields.Nested[[]any](crd, "spec", "versions")[0]
	wrap := func(spec any) map[string]any {
		return map[string]any{"apiVersion": "argoproj.io/v1alpha1", "kind": kind, "metadata": map[string]any{"name": "probe"}, "spec": spec}
	}
	return crdField{kubefields.NestedMap(version, "schema", "openAPIV3Schema", "properties", "spec"), values.Path{{Key: "spec"}}, true, wrap}
}

func (f crdField) withDescendants() []crdField {
	all := []crdField{f}
	if items := kubefields.NestedMap(f.schema, "items"); items["type"] != nil {
		wrap := func(value any) map[string]any { return f.wrap([]any{value}) }
		all = append(all, crdField{items, f.at.Index(0), true, wrap}.withDescendants()...)
	}
	properties := kubefields.NestedMap(f.schema, "properties")
	if others := kubefields.NestedMap(f.schema, "additionalProperties"); others != nil {
		properties = map[string]any{"any": others}
	}
	for _, name := range slices.Sorted(maps.Keys(properties)) {
		wrap := func(value any) map[string]any {
			parent := smallestMap(f.schema)
			parent[name] = value
			return f.wrap(parent)
		}
		required := slices.Contains(kubefields.Nested[[]any](f.schema, "required"), any(name))
		all = append(all, crdField{kubefields.NestedMap(properties, name), f.at.Key(name), required, wrap}.withDescendants()...)
	}
	return all
}

func (f crdField) refuses(value any) bool {
	if value == nil {
		return f.required
	}
	want := kubefields.NestedString(f.schema, "type")
	intOrString := f.schema["x-kubernetes-int-or-string"] == true
	if want == "" && !intOrString {
		return false
	}
	switch value := value.(type) {
	case string:
		return want != "string" && !intOrString
	case int64:
		return want != "integer" && !intOrString
	case bool:
		return want != "boolean"
	case []any:
		return want != "array"
	case map[string]any:
		return want != "object" || len(value) < len(smallestMap(f.schema))
	}
	return true
}

func smallestValue(of map[string]any) any {
	switch of["type"] {
	case "object":
		return smallestMap(of)
	case "array":
		return []any{}
	case "boolean":
		return false
	case "integer":
		return int64(1)
	}
	return "text"
}

func smallestMap(of map[string]any) map[string]any {
	out := map[string]any{}
	for _, required := range kubefields.Nested[[]any](of, "required") {
		name, _ := required.(string)
		out[name] = smallestValue(kubefields.NestedMap(of, "properties", name))
	}
	return out
}
