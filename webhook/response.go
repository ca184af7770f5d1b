package webhook

import (
	"net/http"
	"slices"
	"strings"

	admissionv1 "k8s.io/api/admission/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubectl-apl/kubectl-apl/internal/check/admission"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// Mode controls how the webhook responds to an Application that violates a rule, also in dry runs. For a gradual
// rollout, use audit, then warn, then enforce. Submissions are enforced in every mode.
type Mode string

// The modes.
const (
	ModeEnforce Mode = "enforce" // violations deny the request
	ModeWarn    Mode = "warn"    // violations are returned as warnings
	ModeAudit   Mode = "audit"   // violations appear only in the audit log, the log and the metrics
)

// Size limits of a response. If its warnings total more than maxWarnings runes, the API server truncates each to
// maxWarning and drops those that still do not fit (k8s.io/apiserver, pkg/endpoints/filters/warning.go). We count
// bytes, which is safe because a text never has more runes than bytes.
const (
	maxMessage  = 4096
	maxWarning  = 256
	maxWarnings = 4096
	maxWhole    = 3072 // warnings up to this total are not truncated; the rest is left for other webhooks
)

// auditViolations is the key of the audit annotation. The API server prefixes it with the webhook's name.
const auditViolations = "violations"

// respond converts a verdict to a response. A denial's message has at most maxMessage bytes.
func respond(mode Mode, verdict admission.Verdict) *admissionv1.AdmissionResponse {
	response := &admissionv1.AdmissionResponse{Allowed: true}
	switch {
	case mode == ModeAudit:
		if len(verdict.Denied) > 0 {
			response.AuditAnnotations = map[string]string{auditViolations: verdict.Message(maxMessage)}
		}
	case mode == ModeWarn:
		response.Warnings = warnings(verdict.Denied, verdict.Warnings)
	default:
		response.Warnings = warnings(verdict.Warnings)
		if len(verdict.Denied) > 0 {
			refuse(response, http.StatusForbidden, metav1.StatusReasonForbidden, verdict.Message(maxMessage))
		}
	}
	return response
}

// failure returns the response to a request that could not be validated. Only ModeEnforce denies it.
func failure(mode Mode, code int32, reason metav1.StatusReason, message string) *admissionv1.AdmissionResponse {
	response := &admissionv1.AdmissionResponse{Allowed: true}
	switch mode {
	case ModeAudit:
		response.AuditAnnotations = map[string]string{auditViolations: admission.Cut(message, maxMessage)}
	case ModeWarn:
		response.Warnings = []string{admission.Cut(finding.OneLine(message), maxWarning)}
	default:
		refuse(response, code, reason, admission.Cut(message, maxMessage))
	}
	return response
}

func refuse(response *admissionv1.AdmissionResponse, code int32, reason metav1.StatusReason, message string) {
	response.Allowed = false
	response.Result = &metav1.Status{Status: metav1.StatusFailure, Code: code, Reason: reason, Message: message}
}

// warnings formats each finding as one line. Whole lines are preferred, because they end with the suggested next step.
// If they do not fit, it returns as many truncated lines as the API server forwards, and notes any omission.
func warnings(lists ...[]finding.Finding) []string {
	const more = "more warnings omitted"
	list := slices.Concat(lists...)
	if whole, all := lines(list, maxWhole, maxWhole); all {
		return whole
	}
	some, all := lines(list, maxWarning, maxWarnings-len(more))
	if !all {
		some = append(some, more)
	}
	return some
}

// lines formats findings within two byte limits, one for each line and one for the total. It reports whether all fit.
func lines(list []finding.Finding, longest, most int) (out []string, all bool) {
	total := 0
	for _, f := range list {
		line := warning(f, longest)
		if total += len(line); total > most {
			return out, false
		}
		out = append(out, line)
	}
	return out, true
}

// warning formats a finding within a byte limit. It always keeps the rule ID at the end, because users and "kubectl apl
// submit" identify the finding by that ID.
func warning(f finding.Finding, longest int) string {
	line := admission.Line(f)
	if len(line) <= longest || f.Rule == "" {
		return admission.Cut(line, longest)
	}
	rule := " (" + f.Rule + ")"
	return admission.Cut(strings.TrimSuffix(line, rule), longest-len(rule)) + rule
}
