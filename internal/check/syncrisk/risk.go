package syncrisk

import (
	"github.com/kubectl-apl/kubectl-apl/internal/check/decision"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	ruletable "github.com/kubectl-apl/kubectl-apl/internal/model/rules"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// Risk is an effect of a change that a reviewer should see first.
type Risk struct {
	// Kind classifies the risk.
	Kind RiskKind `json:"kind"`
	// Detail describes the risk. For the kinds `refused`, `immutable` and `broken-reference`, it lists the affected fields.
	Detail string `json:"detail,omitempty"`
	// Reason is the cause of a risk of the kind `refused`, `immutable` or `broken-reference`.
	Reason string `json:"reason,omitempty"`
	// Next is advice on what to do next.
	Next finding.Advice `json:"next,omitempty"`
	// Condition says what must be true for the risk to occur, such as that someone syncs the app manually. It is omitted if the risk
	// is certain to occur.
	Condition string `json:"condition,omitempty"`
	// Paths holds the fields that the API server refuses. Once they are masked, they become the Detail.
	Paths []values.Path `json:"-"`
	// NewVersion is the tag that a replaced image gets, or the start of its digest if the tag stays. Show it only if the masked Detail has it.
	NewVersion string `json:"-"`
}

// RiskKind classifies a Risk.
type RiskKind string

// The kinds of risk, worst first.
const (
	DataLoss        RiskKind = "data-loss"
	OlderDatabase   RiskKind = "older-database"
	NewerDatabase   RiskKind = "newer-database"
	Refused         RiskKind = "refused"
	Immutable       RiskKind = "immutable"
	BrokenReference RiskKind = "broken-reference"
	PodSecurity     RiskKind = "pod-security"
	LimitRange      RiskKind = "limit-range"
	Conflict        RiskKind = "object-conflict"
	BreakingCRD     RiskKind = "breaking-crd"
	LeavesNodes     RiskKind = "leaves-nodes"
	Prune           RiskKind = "prune"
	Restart         RiskKind = "restart"
	Image           RiskKind = "image"
)

// RiskKinds returns all kinds, worst first. The table of rules has each under the same name, with its class.
func RiskKinds() []RiskKind {
	return []RiskKind{
		DataLoss, OlderDatabase, NewerDatabase, Refused, Immutable, BrokenReference, PodSecurity, LimitRange, Conflict, BreakingCRD, LeavesNodes,
		Prune, Restart, Image,
	}
}

// Finding returns the risk as a warning about an object. The rule is the name of the risk's kind. Mask the risk and the ID first.
func (r Risk) Finding(of manifest.ID) finding.Finding {
	f := finding.Finding{Severity: finding.Warning, Next: r.Next}
	f.Rule = string(r.Kind)
	rule, _ := ruletable.Lookup(f.Rule)
	f.Message = phrase.Join(", ", phrase.Join(": ", rule.Meaning, phrase.Named(of.Kind, of.Name), r.Detail, r.Reason), r.Condition)
	if r.Kind == DataLoss {
		f.Lost = decision.LostObject(of.Namespace, of.Kind, of.Name)
	}
	return f
}

// IsNotice reports whether a kind of risk stops no write.
func (k RiskKind) IsNotice() bool {
	rule, _ := ruletable.Lookup(string(k))
	return rule.WarningClass() == ruletable.Notice
}

// IsRefusal reports whether a kind of risk fails the sync, so that the API server's answer about the object has it too.
func (k RiskKind) IsRefusal() bool { return k == Refused || k == Immutable }

// NextSync is the condition of a change that starts no sync by itself.
const NextSync = "at the next sync"

func newRisk(kind RiskKind, detail, condition string) Risk {
	return Risk{Kind: kind, Detail: detail, Condition: condition}
}

// FailsSync reports whether the risk is a refusal that is certain, now or at the next sync.
func (r Risk) FailsSync() bool {
	isCertain := r.Condition == "" || r.Condition == NextSync
	return r.Kind.IsRefusal() && isCertain
}

// isLoss reports whether the risk is a deletion, with or without data.
func (r Risk) isLoss() bool { return r.Kind == DataLoss || r.Kind == Prune }

// await adds a condition to a risk.
func (r *Risk) await(condition string) { r.Condition = phrase.Join(", ", r.Condition, condition) }
