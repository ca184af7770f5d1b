package syncrisk

import "github.com/kubectl-apl/kubectl-apl/internal/kube/dryrun"

// MaxReasons limits the reasons that are listed for one object, and the fields of each.
const MaxReasons = 5

// refusals finds what the API server does not take.
func refusals(c change) []Risk { return RefusalRisks(c.answer) }

// RefusalRisks returns a risk for each of the API server's reasons.
func RefusalRisks(answer dryrun.Answer) []Risk {
	immutable := risksByReason(Immutable, answer.Immutable)
	if answer.Corrects {
		for i := range immutable {
			immutable[i].await("if it exists in the cluster, although it is invalid in the base")
		}
	}
	risks := append(risksByReason(Refused, answer.Invalid), immutable...)
	for _, p := range answer.Conditional {
		kind := Immutable
		if isAboutVersion(p) {
			kind = Refused
		}
		risks = append(risks, risksByReason(kind, []dryrun.Problem{p})...)
	}
	return risks
}

func risksByReason(kind RiskKind, problems []dryrun.Problem) (risks []Risk) {
	positions := map[string]int{}
	for _, p := range problems {
		if _, isListed := positions[p.Message]; !isListed {
			positions[p.Message] = len(risks)
			risks = append(risks, Risk{Kind: kind, Reason: p.Message, Next: p.Next, Condition: p.Condition})
		}
		r := &risks[positions[p.Message]]
		r.Paths = append(r.Paths, p.At)
	}
	return risks[:min(len(risks), MaxReasons)]
}
