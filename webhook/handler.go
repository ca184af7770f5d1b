package webhook

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"log/slog"
	"net/http"
	"runtime/debug"
	"time"

	"github.com/go-logr/logr"
	admissionv1 "k8s.io/api/admission/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	ctrladmission "sigs.k8s.io/controller-runtime/pkg/webhook/admission"

	"github.com/kubectl-apl/kubectl-apl/internal/check/admission"
	"github.com/kubectl-apl/kubectl-apl/internal/model/submission"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// A request's deadline is the API server's timeout (?timeout=3s), minus a margin for sending the response.
const (
	defaultTimeout = 10 * time.Second // the API server's own default
	timeoutMargin  = 250 * time.Millisecond
)

// Request outcomes, as used in metrics and logs.
const (
	resultAllowed = "allowed"
	resultWarned  = "warned"
	resultDenied  = "denied"
	resultError   = "error"
)

// handler serves the admission requests for one resource. It calls the reviewer, builds the response, and records
// metrics and logs, which never include an object's values.
type handler struct {
	reviewer reviewer
	mode     Mode
	log      *slog.Logger
	now      func() time.Time
	observe  func(result string, took time.Duration)
}

// reviewHandler returns the HTTP handler for one resource, with a deadline per request and a gate on memory use.
func reviewHandler(r reviewer, mode Mode, o Options, resource string, m *metrics) http.Handler {
	logger := logr.FromSlogHandler(o.Log.Handler()).WithName(resource)
	webhook := &ctrladmission.Webhook{
		Handler:        &handler{reviewer: r, mode: mode, log: o.Log, now: o.Now, observe: m.observer(resource)},
		LogConstructor: func(logr.Logger, *ctrladmission.Request) logr.Logger { return logger },
	}
	return withDeadline(newGate(m.turnAway).wrap(webhook))
}

// Handle responds to one request. A panic in the reviewer fails only this request.
func (h *handler) Handle(ctx context.Context, request ctrladmission.Request) ctrladmission.Response {
	if request.UID == "" && request.Operation == "" && request.Object.Raw == nil { // controller-runtime does not reject an empty request
		h.observe(resultError, 0)
		return ctrladmission.Errored(http.StatusBadRequest, errors.New("the AdmissionReview has no request"))
	}
	start := h.now()
	verdict, err := h.review(ctx, &request.AdmissionRequest)
	var response *admissionv1.AdmissionResponse
	result := resultAllowed
	switch {
	case err != nil:
		result = resultError
		code, reason := status(err)
		response = failure(h.mode, code, reason, "cannot validate the request: "+err.Error())
	default:
		response = respond(h.mode, verdict)
		switch {
		case isProbe(&request.AdmissionRequest): // an expected denial, not a violation
		case len(verdict.Denied) > 0:
			result = resultDenied
		case len(verdict.Warnings) > 0:
			result = resultWarned
		}
	}
	took := h.now().Sub(start)
	h.observe(result, took)
	if result == resultDenied || result == resultError || verdict.Unjudged() {
		h.report(ctx, &request.AdmissionRequest, result, response.Allowed, verdict, err, took)
	}
	response.UID = request.UID
	return ctrladmission.Response{AdmissionResponse: *response}
}

// isProbe reports whether the request is the invalid dry run that "kubectl apl submit" sends to detect the webhook.
func isProbe(request *admissionv1.AdmissionRequest) bool {
	return request.DryRun != nil && *request.DryRun && bytes.Contains(request.Object.Raw, []byte(`"`+submission.ProbeKey+`":""`))
}

// review calls the reviewer. On a panic it logs only the type and stack, because the panic value may quote an object.
func (h *handler) review(ctx context.Context, request *admissionv1.AdmissionRequest) (verdict admission.Verdict, err error) {
	defer func() {
		if cause := recover(); cause != nil {
			h.log.ErrorContext(ctx, "panic during validation", "uid", request.UID, "type", fmt.Sprintf("%T", cause), "stack", string(debug.Stack()))
			verdict, err = admission.Verdict{}, errors.New("internal error; see the apl-webhook log")
		}
	}()
	return h.reviewer.review(ctx, request)
}

// report logs one line for a request that has violations, has failed, or was allowed without schema validation. It does
// so in every mode. The line names the rules and the object, but includes none of the object's content.
func (h *handler) report(ctx context.Context, request *admissionv1.AdmissionRequest, result string, allowed bool, verdict admission.Verdict,
	err error, took time.Duration,
) {
	attributes := []any{
		"uid", request.UID, "resource", request.Resource.Resource, "namespace", request.Namespace, "name", request.Name,
		"operation", request.Operation, "user", request.UserInfo.Username, "dryRun", request.DryRun != nil && *request.DryRun,
		"mode", h.mode, "verdict", result, "allowed", allowed, "rules", rules(verdict.Denied), "duration", took.String(),
	}
	if err != nil {
		h.log.ErrorContext(ctx, "cannot validate request", append(attributes, "error", err.Error())...)
		return
	}
	if result == resultWarned {
		h.log.WarnContext(ctx, "values admitted without schema validation", append(attributes, "warnings", rules(verdict.Warnings))...)
		return
	}
	h.log.InfoContext(ctx, "request violates rules", attributes...)
}

// rules returns the distinct rule ids of findings, in order of appearance.
func rules(findings []finding.Finding) []string {
	var list []string
	seen := map[string]bool{}
	for _, f := range findings {
		if !seen[f.Rule] {
			seen[f.Rule] = true
			list = append(list, f.Rule)
		}
	}
	return list
}

// status returns the code and reason of an API error, 504 for an exceeded deadline, and 500 for any other error.
func status(err error) (int32, metav1.StatusReason) {
	var api apierrors.APIStatus
	if errors.As(err, &api) && api.Status().Code >= http.StatusBadRequest {
		return api.Status().Code, api.Status().Reason
	}
	if errors.Is(err, context.DeadlineExceeded) {
		return http.StatusGatewayTimeout, metav1.StatusReasonTimeout
	}
	return http.StatusInternalServerError, metav1.StatusReasonInternalError
}

// withDeadline sets a deadline on each request's context, so that the reviewer responds before the API server gives up.
func withDeadline(next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		ctx, cancel := context.WithTimeout(r.Context(), deadline(r.URL.Query().Get("timeout")))
		defer cancel()
		next.ServeHTTP(w, r.WithContext(ctx))
	})
}

// deadline parses the timeout parameter and subtracts the margin. It uses defaultTimeout if the parameter is missing,
// invalid or above the API server's maximum of 30 seconds.
func deadline(param string) time.Duration {
	timeout, err := time.ParseDuration(param)
	if err != nil || timeout <= 0 || timeout > 30*time.Second {
		timeout = defaultTimeout
	}
	return timeout - min(timeoutMargin, timeout/4)
}
