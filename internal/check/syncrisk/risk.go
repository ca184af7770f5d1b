package syncrisk

import (
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// Risk is an effect of a change that a reviewer should see first.
type Risk struct {
	Kind   RiskKind `json:"kind"`
	Detail string   `json:"detail,omitempty"`
	// Reason is why the API server refuses the fields in Detail, and Next is advice.
	Reason string `json:"reason,omitempty"`
	Next   string `json:"next,omitempty"`
	// Condition is set if the effect depends on something that git does not show, such as a sync by hand.
	Condition string `json:"condition,omitempty"`
	// Paths holds the fields that the API server refuses. Once they are masked, they become the Detail.
	Paths []values.Path `json:"-"`
}

// RiskKind classifies a Risk.
type RiskKind string

// The kinds of risk, worst first.
const (
	DataLoss        RiskKind = "data-loss"
	Refused         RiskKind = "refused"
	Immutable       RiskKind = "immutable"
	BrokenReference RiskKind = "broken-reference"
	PodSecurity     RiskKind = "pod-security"
	BreakingCRD     RiskKind = "breaking-crd"
	LeavesNodes     RiskKind = "leaves-nodes"
	Prune           RiskKind = "prune"
	Restart         RiskKind = "restart"
	Image           RiskKind = "image"
)

// NextSync is the condition of a change that starts no sync by itself.
const NextSync = "at the next sync"

func newRisk(kind RiskKind, detail, condition string) Risk {
	return Risk{Kind: kind, Detail: detail, Condition: condition}
}

// FailsSync reports whether the risk is a refusal that is certain, now or at the next sync.
func (r Risk) FailsSync() bool {
	isCertain := r.Condition == "" || r.Condition == NextSync
	return (r.Kind == Refused || r.Kind == Immutable) && isCertain
}

// isLoss reports whether the risk is a deletion, with or without data.
func (r Risk) isLoss() bool { return r.Kind == DataLoss || r.Kind == Prune }

// await adds a condition to a risk.
func (r *Risk) await(condition string) { r.Condition = phrase.Join(", ", r.Condition, condition) }
