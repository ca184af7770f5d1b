package argocd

import "strings"

// The name of apl-operator's Application, and the commands that pause and resume its Deployment.
const (
	// OperatorApp is the name of the Application that deploys the operator.
	OperatorApp = "apl-operator-apl-operator"
	// ResumeOperator is the command that starts the operator again.
	ResumeOperator = "kubectl scale deployment apl-operator -n apl-operator --replicas=1"

	scaleDown = "kubectl scale deployment apl-operator -n apl-operator --replicas=0"
)

// PauseOperator returns the result of PauseCommands as one sentence for the user.
func PauseOperator(own *Application) string {
	return strings.Join(PauseCommands(own), " (or Argo CD scales it up again), then ")
}

// PauseCommands returns the commands that pause apl-operator, in order. Pass the Application that deploys the operator,
// or nil. If that Application self-heals, the first command disables its automated sync, because Argo CD would scale
// the Deployment up again within seconds. The operator re-enables automated sync when it resumes.
func PauseCommands(own *Application) []string {
	if own == nil || !own.Automated() || !own.Heals() {
		return []string{scaleDown}
	}
	return []string{EndAutomation(own.Namespace(), own.Name()), scaleDown}
}
