package synced

import (
	"regexp"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/mask"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/secret"
)

// diffFailed begins the ComparisonError whose result Argo CD caches (CompareAppState in controller/state.go).
const diffFailed = "Failed to compare desired state to live state: "

var (
	// dryRunFailed matches the error of gitops-engine for an object that the API server did not accept.
	dryRunFailed = regexp.MustCompile(`(?s)in dryrun mode for resource (\w+)/(\S+): (.*)`)
	// verdict matches the answers of validation and admission. Other errors, such as a webhook that is down, may pass.
	verdict = regexp.MustCompile(`is invalid|is forbidden|denied (the )?request|failed to create typed patch object`)
	// immutable matches the API server's words for a field that cannot change.
	immutable = regexp.MustCompile(`immutable|updates to statefulset spec|can be resized|less than (previous value|status\.capacity)`)
)

// Refusal is the reason why Argo CD's diff has failed.
type Refusal struct {
	// Kind and Name identify the object. They are empty if the error names none.
	Kind string `json:"kind,omitempty"`
	Name string `json:"name,omitempty"`
	// Message is masked and shortened.
	Message string `json:"message"`
	// Final is set if the API server has judged the object, so that asking again gives the same answer.
	Final bool `json:"final,omitempty"`
	// Immutable is set if the change is to a field that is fixed when the object is created.
	Immutable bool `json:"immutable,omitempty"`
}

// Failing returns the error of an Application's diff, and reports whether Argo CD shows one now.
func Failing(a *argocd.Application) (Refusal, bool) {
	for _, condition := range a.Reported().Errors {
		message, found := strings.CutPrefix(condition.Message, diffFailed)
		if !found {
			continue
		}
		refusal := Refusal{Final: verdict.MatchString(message), Immutable: immutable.MatchString(message)}
		if match := dryRunFailed.FindStringSubmatch(message); match != nil {
			refusal.Kind, refusal.Name, message = match[1], match[2], match[3]
		}
		refusal.Message = mask.WholeMessage(secret.New(), message)
		return refusal, true
	}
	return Refusal{}, false
}

// String returns the refusal as a clause.
func (r Refusal) String() string {
	if r.Kind == "" {
		return "Argo CD's diff fails: " + r.Message
	}
	return "the API server refuses " + r.Kind + " " + r.Name + ": " + r.Message
}
