package status

import (
	"github.com/kubectl-apl/kubectl-apl/internal/controller/state"
	"github.com/kubectl-apl/kubectl-apl/internal/text/phrase"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

const (
	ruleControllerStopped = "controller-stopped"
	ruleControllerFailing = "controller-failing"
)

// controllerFindings reports a controller that has stopped, or whose last round failed.
func (r *reporter) controllerFindings() (out []finding.Finding) {
	c := r.in.Controller
	if c.Is(state.Stopped) {
		out = append(out, finding.Finding{Rule: ruleControllerStopped, Severity: finding.Warning,
			Message: "changes in the console and upgrades do not reach the moved apps",
			Next:    "kubectl get pods -n " + state.Namespace + r.in.ClusterFlags})
	}
	if c != nil && c.Error != "" {
		out = append(out, finding.Finding{Rule: ruleControllerFailing, Severity: finding.Warning,
			Message: "the last round of apl-controller failed: " + c.Error, Next: r.controllerLogCommand()})
	}
	return out
}

// held explains why the controller is not updating an app. It returns the zero reason if the app is not held back.
func (r *reporter) held(id app.ID) reason {
	f, ok := r.in.Controller.Holds(id.String())
	if !ok {
		return reason{}
	}
	return reason{phrase.Join(": ", "apl-controller holds it back", f.Path, f.Message), f.Next, true}
}

// cloneBehind returns the reason to show when reconcile would change files in the local clone. A running controller has
// usually pushed that change already.
func (r *reporter) cloneBehind(why string) reason {
	if r.in.Controller.Is(state.Running) {
		return reason{why + "; apl-controller updates git, so pull", "git -C " + r.in.RepoDir + " pull", true}
	}
	return reason{why, r.reconcileCommand(), true}
}

// chartBehind returns the reason to show when reconcile would change the chart of a live Application.
func (r *reporter) chartBehind(why string) reason {
	if r.in.Controller.Is(state.Running) {
		return reason{why + "; waiting for apl-controller and the root app", r.controllerLogCommand(), true}
	}
	return reason{why, r.reconcileCommand(), true}
}

func (r *reporter) controllerLogCommand() string {
	return "kubectl logs deployment/" + state.Name + " -n " + state.Namespace + r.in.ClusterFlags
}
