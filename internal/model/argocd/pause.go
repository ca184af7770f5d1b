package argocd

import "github.com/kubectl-apl/kubectl-apl/pkg/finding"

// OperatorApp is the name of the Application that deploys the operator.
const OperatorApp = "apl-operator-apl-operator"

// ResumeOperator returns the command that starts the operator again.
func ResumeOperator() finding.Advice {
	return finding.Command("kubectl scale deployment apl-operator -n apl-operator --replicas=1")
}

func scaleDown() finding.Advice {
	return finding.Command("kubectl scale deployment apl-operator -n apl-operator --replicas=0")
}

// PauseOperator returns the result of PauseCommands as one sentence for the user.
func PauseOperator(own *Application) finding.Advice {
	return finding.JoinAdvice(" (or Argo CD scales it up again), then ", PauseCommands(own)...)
}

// PauseCommands returns the commands that pause apl-operator, in order. Pass the Application that deploys the operator,
// or nil. If that Application self-heals, the first command disables its automated sync, because Argo CD would scale
// the Deployment up again within seconds. The operator re-enables automated sync when it resumes.
func PauseCommands(own *Application) []finding.Advice {
	if own == nil || !own.Automated() || !own.Heals() {
		return []finding.Advice{scaleDown()}
	}
	return []finding.Advice{EndAutomation(own.Namespace(), own.Name()), scaleDown()}
}
