package webhook

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"time"

	admissionv1 "k8s.io/api/admission/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/runtime"
	ctrladmission "sigs.k8s.io/controller-runtime/pkg/webhook/admission"

	"github.com/kubectl-apl/kubectl-apl/internal/check"
	"github.com/kubectl-apl/kubectl-apl/internal/check/admission"
	"github.com/kubectl-apl/kubectl-apl/internal/model/submission"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

type reviewFunc func(context.Context, *admissionv1.AdmissionRequest) (admission.Verdict, error)

func (f reviewFunc) review(ctx context.Context, request *admissionv1.AdmissionRequest) (admission.Verdict, error) {
	return f(ctx, request)
}

func TestHandler(t *testing.T) {
	const hidden = "hunter2"
	violation := admission.Verdict{Denied: []finding.Finding{{Rule: "schema", Message: "no number"}, {Rule: "schema", Message: "no text"}}}
	tests := map[string]struct {
		reason string
		review reviewFunc
		result string
		code   int32
		logged string
	}{
		"good": {"a good object leaves no line", func(context.Context, *admissionv1.AdmissionRequest) (admission.Verdict, error) {
			return admission.Verdict{}, nil
		}, resultAllowed, 0, ""},
		"violation": {"the line names each rule once", func(context.Context, *admissionv1.AdmissionRequest) (admission.Verdict, error) {
			return violation, nil
		}, resultDenied, http.StatusForbidden, `"rules":["schema"]`},
		"advice": {"a warning leaves no line", func(context.Context, *admissionv1.AdmissionRequest) (admission.Verdict, error) {
			return admission.Verdict{Warnings: []finding.Finding{{Rule: "schema", Message: "no draft"}}}, nil
		}, resultWarned, 0, ""},
		"unjudged": {"what a policy lets through is told (case D13)", func(context.Context, *admissionv1.AdmissionRequest) (admission.Verdict, error) {
			return admission.Verdict{Warnings: []finding.Finding{{Rule: check.RuleSchemaUnusable, Message: "it takes too long"}}}, nil
		}, resultWarned, 0, `"warnings":["schema-unusable"]`},
		"API error": {"a code of the API is passed on", func(context.Context, *admissionv1.AdmissionRequest) (admission.Verdict, error) {
			return admission.Verdict{}, fmt.Errorf("ask: %w", apierrors.NewBadRequest("no ConfigMap"))
		}, resultError, http.StatusBadRequest, "no ConfigMap"},
		"deadline": {"a reviewer that ran out of time is a timeout", func(context.Context, *admissionv1.AdmissionRequest) (admission.Verdict, error) {
			return admission.Verdict{}, context.DeadlineExceeded
		}, resultError, http.StatusGatewayTimeout, "deadline"},
		"other error": {"what has no code is internal", func(context.Context, *admissionv1.AdmissionRequest) (admission.Verdict, error) {
			return admission.Verdict{}, errors.New("broken")
		}, resultError, http.StatusInternalServerError, "broken"},
		"panic": {"a panic is answered, and what it said is nowhere", func(context.Context, *admissionv1.AdmissionRequest) (admission.Verdict, error) {
			panic("password " + hidden)
		}, resultError, http.StatusInternalServerError, "panic during validation"},
	}
	for name, test := range tests {
		t.Run(name, func(t *testing.T) {
			var log bytes.Buffer
			var observed []string
			h := &handler{test.review, ModeEnforce, slog.New(slog.NewJSONHandler(&log, nil)), func() time.Time { return time.Time{} },
				func(result string, _ time.Duration) { observed = append(observed, result) }}
			request := ctrladmission.Request{UID: "u1", Object: runtime.RawExtension{Raw: []byte(hidden)}}
			response := h.Handle(t.Context(), request)
			var code int32
			if response.Result != nil {
				code = response.Result.Code
			}
			if code != test.code || response.Allowed != (test.code == 0) || response.UID != "u1" || strings.Join(observed, ",") != test.result {
				t.Errorf("%s: code %d, allowed %t, uid %q, observed %q", test.reason, code, response.Allowed, response.UID, observed)
			}
			if !strings.Contains(log.String(), test.logged) || (test.logged == "") != (log.Len() == 0) || strings.Contains(log.String()+fmt.Sprint(response), hidden) {
				t.Errorf("%s: log:\n%s", test.reason, log.String())
			}
		})
	}
}

// TestHandlerProbe holds that the question whether anybody judges is refused, as kubectl apl submit needs it, and counts as no violation.
func TestHandlerProbe(t *testing.T) {
	refusal := reviewFunc(func(context.Context, *admissionv1.AdmissionRequest) (admission.Verdict, error) {
		return admission.Verdict{Denied: []finding.Finding{{Rule: "submission", Message: "nobody reads the key"}}}, nil
	})
	for name, test := range map[string]struct {
		reason string
		dry    bool
		result string
	}{
		"dry run": {"the refusal is the answer", true, resultAllowed},
		"no dry":  {"what would be kept is a violation, whatever it holds", false, resultDenied},
	} {
		t.Run(name, func(t *testing.T) {
			var observed string
			h := &handler{refusal, ModeEnforce, slog.New(slog.DiscardHandler), time.Now, func(result string, _ time.Duration) { observed = result }}
			raw := []byte(`{"data":{"` + submission.ProbeKey + `":""}}`)
			response := h.Handle(t.Context(), ctrladmission.Request{DryRun: &test.dry, Object: runtime.RawExtension{Raw: raw}})
			if response.Allowed || observed != test.result {
				t.Errorf("%s: allowed %t, observed %q", test.reason, response.Allowed, observed)
			}
		})
	}
}

func TestDeadline(t *testing.T) {
	for said, want := range map[string]time.Duration{
		"3s": 2750 * time.Millisecond, "100ms": 75 * time.Millisecond, "": 9750 * time.Millisecond, "-1s": 9750 * time.Millisecond,
		"1h": 9750 * time.Millisecond, "soon": 9750 * time.Millisecond,
	} {
		if got := deadline(said); got != want {
			t.Errorf("timeout %q: %s, want %s", said, got, want)
		}
	}
	reached := false
	withDeadline(http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) {
		_, reached = r.Context().Deadline()
	})).ServeHTTP(httptest.NewRecorder(), httptest.NewRequestWithContext(t.Context(), http.MethodPost, "/validate/values?timeout=3s", nil))
	if !reached {
		t.Error("the context of a request has no deadline")
	}
}

func TestReviewWithoutRequest(t *testing.T) {
	h := &handler{applications{}, ModeWarn, slog.New(slog.DiscardHandler), time.Now, func(string, time.Duration) {}}
	request := httptest.NewRequestWithContext(t.Context(), http.MethodPost, "/applications",
		strings.NewReader(`{"apiVersion":"admission.k8s.io/v1","kind":"AdmissionReview"}`))
	request.Header.Set("Content-Type", "application/json")
	answer := httptest.NewRecorder()
	(&ctrladmission.Webhook{Handler: h}).ServeHTTP(answer, request)
	if body := answer.Body.String(); !strings.Contains(body, `"allowed":false`) || !strings.Contains(body, "has no request") {
		t.Errorf("got %s", body)
	}
}

// Only the dry run of Argo CD's server-side diff gets a warning in place of the refusal.
func TestArgoDiffIsWarned(t *testing.T) {
	const bad = `{"apiVersion":"argoproj.io/v1alpha1","kind":"Application",
		"metadata":{"name":"a-b","namespace":"argocd","labels":{"otomi.io/app":"managed"}},
		"spec":{"destination":{"namespace":"a"},"sources":[{"path":"b","helm":{"releaseName":"b","values":"c: d"}}]}}`
	for _, tc := range []struct {
		manager        string
		dryRun, denied bool
	}{{"argocd-controller", true, false}, {"argocd-controller", false, true}, {"kubectl", true, true}} {
		verdict, err := applications{}.review(t.Context(), &admissionv1.AdmissionRequest{
			Operation: admissionv1.Create, DryRun: &tc.dryRun, Object: runtime.RawExtension{Raw: []byte(bad)},
			Options: runtime.RawExtension{Raw: []byte(`{"fieldManager":"` + tc.manager + `"}`)},
		})
		if err != nil || len(verdict.Denied) > 0 != tc.denied || len(verdict.Warnings) == 0 {
			t.Errorf("%+v: got %+v, %v", tc, verdict, err)
		}
	}
}
