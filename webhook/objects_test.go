package webhook

import (
	"context"
	"encoding/json"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	admissionv1 "k8s.io/api/admission/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
)

func TestReadApplication(t *testing.T) {
	const head = `{"apiVersion":"argoproj.io/v1alpha1","kind":"Application","metadata":{"name":"a"},`
	a, err := readApplication([]byte(head + `"Spec":{"project":"other"},"spec":{"n":9007199254740993,"f":1.0},"status":{"sync":"x"},"operation":{}}`))
	if err != nil {
		t.Fatal(err)
	}
	want := map[string]any{
		"apiVersion": "argoproj.io/v1alpha1", "kind": "Application", "metadata": map[string]any{"name": "a"},
		"spec": map[string]any{"n": json.Number("9007199254740993"), "f": json.Number("1.0")},
	}
	if diff := cmp.Diff(want, a.Object()); diff != "" {
		t.Errorf("each digit and the case of keys count, and status does not: -want +got:\n%s", diff)
	}
	if a, err = readApplication([]byte(`{"apiVersion":"argoproj.io/v1alpha1","kind":"Application","metadata":{"generateName":"a-"},"spec":{}}`)); err != nil || a.Name() != "a-" {
		t.Errorf("one whose name is to be made: %v, %v", a, err)
	}
	for reason, text := range map[string]string{
		"nothing": "", "half an object": head, "a list": `["` + planted + `"]`, "a number": "12345", "another kind": `{"kind":"` + "Pod" + `"}`,
		"no spec": head + `"data":"` + planted + `"}`, "a spec that is none": head + `"spec":"` + planted + `"}`,
	} {
		if _, err := readApplication([]byte(text)); err == nil || strings.Contains(err.Error(), planted) || strings.Contains(err.Error(), "12345") {
			t.Errorf("%s: %v", reason, err)
		}
	}
}

func TestReviewersLetOtherOperationsPass(t *testing.T) {
	for _, operation := range []admissionv1.Operation{admissionv1.Delete, admissionv1.Connect} {
		request := &admissionv1.AdmissionRequest{Operation: operation, OldObject: runtime.RawExtension{Raw: []byte("{}")}}
		for _, r := range []reviewer{applications{}, &submissions{}} {
			if verdict, err := r.review(t.Context(), request); err != nil || len(verdict.Denied)+len(verdict.Warnings) > 0 {
				t.Errorf("%T, %s: %v, %v", r, operation, verdict, err)
			}
		}
	}
}

// TestTrim holds that no value is in memory, and that what tells the chart and the app is.
func TestTrim(t *testing.T) {
	object := wiki()
	object.SetAnnotations(map[string]string{"kubectl.kubernetes.io/last-applied-configuration": planted, "kept": "yes"})
	helm := func() map[string]any {
		return map[string]any{"releaseName": "wiki", "valueFiles": []any{"a"}, "values": planted, "valuesObject": map[string]any{"a": planted},
			"parameters": []any{map[string]any{"value": planted}}, "fileParameters": []any{}}
	}
	spec := object.Object["spec"].(map[string]any)
	spec["source"].(map[string]any)["helm"] = helm()
	spec["sources"] = []any{map[string]any{"path": "charts/wiki", "helm": helm()}, map[string]any{"ref": "values"}}
	object.Object["status"], object.Object["operation"] = planted, planted
	for range 2 { // informers may do it again
		if _, err := trim(object); err != nil {
			t.Fatal(err)
		}
	}
	text, err := json.Marshal(object.Object)
	if err != nil || strings.Contains(string(text), planted) {
		t.Errorf("%v: a value is left in %s", err, text)
	}
	a, err := argocd.New(object.Object)
	if err != nil {
		t.Fatal(err)
	}
	if id, err := a.ID(); err != nil || id.String() != "docs/wiki" || a.Annotation("kept") != "yes" || !a.HasSources() {
		t.Errorf("the app is not known any more: %s, %v", id, err)
	}
}

// readerOf has one Application, or none.
type readerOf struct {
	client.Reader
	has *unstructured.Unstructured
}

func (r readerOf) Get(_ context.Context, key client.ObjectKey, out client.Object, _ ...client.GetOption) error {
	if r.has == nil {
		return apierrors.NewNotFound(schema.GroupResource{Resource: "applications"}, key.Name)
	}
	r.has.DeepCopyInto(out.(*unstructured.Unstructured))
	return nil
}

func TestLiveApplication(t *testing.T) {
	for reason, test := range map[string]struct {
		cached, server *unstructured.Unstructured
		found          bool
	}{
		"the cache has it":                     {wiki(), nil, true},
		"the cache has not heard of it yet":    {nil, wiki(), true},
		"there is none, which is no error yet": {nil, nil, false},
	} {
		a, err := liveApplication(t.Context(), readerOf{has: test.cached}, readerOf{has: test.server}, "docs-wiki")
		if err != nil || (a != nil) != test.found {
			t.Errorf("%s: %v, %v", reason, a, err)
		}
	}
}

// planted stands wherever an object can hold a value. No log may have it.
const planted = "planted-value"

// wiki is a platform app that is not moved yet.
func wiki() *unstructured.Unstructured {
	return &unstructured.Unstructured{Object: map[string]any{
		"apiVersion": "argoproj.io/v1alpha1", "kind": "Application",
		"metadata": map[string]any{"name": "docs-wiki", "namespace": "argocd", "labels": map[string]any{"otomi.io/app": "managed"}},
		"spec": map[string]any{
			"project": "default", "destination": map[string]any{"namespace": "docs", "server": "https://kubernetes.default.svc"},
			"source": map[string]any{"repoURL": "https://git.example.com/apl/core.git", "path": "charts/wiki", "targetRevision": "v1",
				"helm": map[string]any{"releaseName": "wiki", "values": "greeting: " + planted}},
		},
	}}
}
