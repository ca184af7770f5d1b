package cluster_test

import (
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"k8s.io/client-go/rest"

	"github.com/kubectl-apl/kubectl-apl/internal/cluster"
)

// TestDenied holds that what a webhook denies is told as that, in whatever code the webhook answers: a conflict, or a patch that does
// not fit, would be tried again and again.
func TestDenied(t *testing.T) {
	for _, code := range []int{http.StatusBadRequest, http.StatusForbidden, http.StatusConflict, http.StatusUnprocessableEntity} {
		server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
			w.Header().Set("Content-Type", "application/json")
			w.WriteHeader(code)
			fmt.Fprintf(w, `{"kind":"Status","apiVersion":"v1","status":"Failure","code":%d,"message":"admission webhook \"guard.example.test\" denied the request: otter-umbrella-83"}`, code)
		}))
		client := connect(t, &rest.Config{Host: server.URL})
		_, err := client.Patch(t.Context(), "argocd", "web", []cluster.Operation{cluster.Remove("spec", "source")}, cluster.WriteOptions{Manager: "m"})
		if !errors.Is(err, cluster.ErrRefused) || !strings.Contains(err.Error(), "guard.example.test") || strings.Contains(err.Error(), "otter-umbrella-83") {
			t.Errorf("%d: got %v", code, err)
		}
		server.Close()
	}
}

// TestUnanswered holds that a webhook which is down is named: what client-go says of it is "unknown".
func TestUnanswered(t *testing.T) {
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		w.Header().Set("Content-Type", "application/json")
		w.WriteHeader(http.StatusInternalServerError)
		fmt.Fprint(w, `{"kind":"Status","apiVersion":"v1","status":"Failure","code":500,"reason":"InternalError",`+
			`"message":"Internal error occurred: failed calling webhook \"guard.example.test\": failed to call webhook: connection refused"}`)
	}))
	defer server.Close()
	client := connect(t, &rest.Config{Host: server.URL})
	_, err := client.Patch(t.Context(), "argocd", "web", []cluster.Operation{cluster.Remove("spec", "source")}, cluster.WriteOptions{Manager: "m"})
	if !errors.Is(err, cluster.ErrWebhook) || !strings.HasSuffix(err.Error(), "unavailable: guard.example.test") {
		t.Errorf("got %v", err)
	}
}

func TestPointer(t *testing.T) {
	if got, want := cluster.Pointer("metadata", "annotations", "argocd.argoproj.io/a~b"), "/metadata/annotations/argocd.argoproj.io~1a~0b"; got != want {
		t.Errorf("got %s, want %s", got, want)
	}
	for want, o := range map[string]cluster.Operation{
		`{"op":"test","path":"/a","value":null}`: cluster.Test(nil, "a"),
		`{"op":"remove","path":"/a"}`:            cluster.Remove("a"),
		`{"op":"add","path":"/a","value":1}`:     cluster.Add(1, "a"),
	} {
		if got, err := json.Marshal(o); err != nil || string(got) != want {
			t.Errorf("got %s, want %s: %v", got, want, err)
		}
	}
}
