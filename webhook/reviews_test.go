package webhook

import (
	"bytes"
	"encoding/json"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	admissionv1 "k8s.io/api/admission/v1"
	authenticationv1 "k8s.io/api/authentication/v1"
	"k8s.io/apimachinery/pkg/runtime"
)

// TestReviews sends what API servers send about Applications, also what the configuration keeps from the webhook: whoever changes that must not find
// out by a platform that stands still. A dry run is answered alike (case G5).
func TestReviews(t *testing.T) {
	options := DefaultOptions()
	options.Log, options.Now = slog.New(slog.DiscardHandler), time.Now
	server := httptest.NewServer(reviewHandler(applications{}, options.Mode, options, "applications", newMetrics()))
	defer server.Close()

	bad := files("C", "M")
	large := func(_, spec map[string]any) {
		spec["source"].(map[string]any)["helm"].(map[string]any)["values"] = strings.Repeat("a", 900_000)
	}
	touched := func(metadata, _ map[string]any) {
		metadata["labels"].(map[string]any)["team"] = "a"
		metadata["annotations"].(map[string]any)["example.com/seen"] = "yes"
	}
	for name, test := range map[string]struct {
		reason         string
		old, updated   []edit
		denied, warned string
	}{
		"status":           {"case G1: Argo CD writes through the same resource, however bad the spec is", []edit{bad}, []edit{bad, touched}, "", ""},
		"status, inline":   {"the same of one that is not moved", []edit{inline}, []edit{inline, touched}, "", ""},
		"large":            {"case G7: two objects with 900 kB of values", []edit{inline, large}, []edit{inline, large, inSpec("project", "other")}, "", "not migrated"},
		"generated":        {"case G9: its set is to be changed, whoever writes", []edit{generated}, []edit{generated, bad}, `change ApplicationSet "apps"`, ""},
		"generated inline": {"one that is not moved is not refused, and its set is named", []edit{generated, inline}, []edit{generated, inline, large}, "", `change ApplicationSet "apps"`},
		"nobody's":         {"without the platform's label and value files it is none of ours", []edit{label("x"), inline}, []edit{label("x"), inline, large}, "", ""},
	} {
		t.Run(name, func(t *testing.T) {
			old, updated := application("web", test.old...), application("web", test.updated...)
			old["status"], updated["status"] = map[string]any{"sync": map[string]any{"status": "OutOfSync"}}, map[string]any{"sync": map[string]any{"status": "Synced"}}
			updated["operation"] = map[string]any{"sync": map[string]any{}}
			var answers []*admissionv1.AdmissionResponse
			for _, dry := range []bool{true, false} {
				answers = append(answers, post(t, server, old, updated, dry))
			}
			if diff := cmp.Diff(answers[0], answers[1]); diff != "" {
				t.Errorf("a dry run is answered otherwise (-dry +meant)\n%s", diff)
			}
			got, warned := answers[1], strings.Join(answers[1].Warnings, "\n")
			if got.Allowed != (test.denied == "") || !strings.Contains(got.Result.Message, test.denied) || len(got.Result.Message) > maxMessage {
				t.Errorf("%s: allowed: %t, %q", test.reason, got.Allowed, got.Result.Message)
			}
			if (test.warned == "") != (warned == "") || !strings.Contains(warned, test.warned) {
				t.Errorf("%s: warned %q", test.reason, warned)
			}
		})
	}
}

// post sends the review of an update by the controller of ApplicationSets.
func post(t *testing.T, server *httptest.Server, old, updated map[string]any, dry bool) *admissionv1.AdmissionResponse {
	t.Helper()
	raw := func(object any) []byte {
		text, err := json.Marshal(object)
		if err != nil {
			t.Fatal(err)
		}
		return text
	}
	review := admissionv1.AdmissionReview{
		APIVersion: admissionv1.SchemeGroupVersion.String(), Kind: "AdmissionReview",
		Request: &admissionv1.AdmissionRequest{UID: "u1", Operation: admissionv1.Update, DryRun: &dry, Object: runtime.RawExtension{Raw: raw(updated)},
			OldObject: runtime.RawExtension{Raw: raw(old)}, UserInfo: authenticationv1.UserInfo{Username: "system:serviceaccount:argocd:argocd-applicationset-controller"}},
	}
	request, err := http.NewRequestWithContext(t.Context(), http.MethodPost, server.URL+pathApplications+"?timeout=30s", bytes.NewReader(raw(review)))
	if err != nil {
		t.Fatal(err)
	}
	request.Header.Set("Content-Type", "application/json")
	response, err := server.Client().Do(request)
	if err != nil {
		t.Fatal(err)
	}
	defer response.Body.Close()
	var answered admissionv1.AdmissionReview
	if err := json.NewDecoder(response.Body).Decode(&answered); err != nil || answered.Response == nil || answered.Response.UID != "u1" || answered.Response.Result == nil {
		t.Fatalf("%s: %v: %+v", response.Status, err, answered.Response)
	}
	return answered.Response
}
