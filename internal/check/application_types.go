package check

import "github.com/kubectl-apl/kubectl-apl/internal/kube/argotypes"

// wrongTypes returns a finding for each value of the wrong type. The API server would reject the whole Application.
// Missing fields are left to the rules that can tell what to put there.
func (s *subject) wrongTypes() []placed {
	var out []placed
	for _, problem := range argotypes.WrongTypes(s.Object()) {
		out = append(out, errorAt(problem.At, RuleShape, problem.Message, problem.Next))
	}
	return out
}
