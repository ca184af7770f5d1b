package preview

import "github.com/kubectl-apl/kubectl-apl/internal/kube/dryrun"

// maxReasons limits the reasons that are listed for one object, and the fields of each.
const maxReasons = 5

// refusals finds what the API server does not take.
func refusals(c objectChange) []risk { return refusalRisks(c.answer) }

// refusalRisks returns a risk for each of the API server's reasons.
func refusalRisks(answer dryrun.Answer) []risk {
	immutable := risksByReason(Immutable, answer.Immutable)
	if answer.Corrects {
		for i := range immutable {
			immutable[i].await("if it exists, though it is invalid in the base")
		}
	}
	return append(risksByReason(Refused, answer.Invalid), immutable...)
}

func risksByReason(kind RiskKind, problems []dryrun.Problem) (risks []risk) {
	positions := map[string]int{}
	for _, p := range problems {
		if _, isListed := positions[p.Message]; !isListed {
			positions[p.Message] = len(risks)
			risks = append(risks, risk{Risk: Risk{Kind: kind, Reason: p.Message, Next: p.Next}})
		}
		r := &risks[positions[p.Message]]
		r.paths = append(r.paths, p.At)
	}
	return risks[:min(len(risks), maxReasons)]
}
