package status

import (
	"cmp"

	"github.com/kubectl-apl/kubectl-apl/internal/cluster/controllerstatus"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

const (
	ruleControllerStopped   = "controller-stopped"
	ruleControllerFailing   = "controller-failing"
	ruleControllerSuspended = "controller-suspended"
)

// controllerFindings reports a controller that has stopped or is suspended, or whose last round failed.
func (r *reporter) controllerFindings() (out []finding.Finding) {
	c := r.in.Controller
	if c.Is(controllerstatus.Stopped) {
		out = append(out, finding.Finding{Rule: ruleControllerStopped, Severity: finding.Warning,
			Message: "changes in the console and upgrades do not reach the moved apps",
			Next:    finding.Command("kubectl get pods -n", r.controllerNamespace())})
	}
	if c.Is(controllerstatus.Running) && c.Suspended {
		out = append(out, finding.Finding{Rule: ruleControllerSuspended, Severity: finding.Warning,
			Message: "changes in the console and upgrades do not reach the moved apps", Next: r.controllerNext()})
	}
	if c != nil && c.Error != "" {
		out = append(out, finding.Finding{Rule: ruleControllerFailing, Severity: finding.Warning,
			Message: "the last reconciliation of apl-controller failed: " + c.Error, Next: r.controllerLogCommand()})
	}
	return out
}

// held explains why the controller is not updating an app. It returns the zero reason if the app is not held back.
func (r *reporter) held(id app.ID) reason {
	f, ok := r.in.Controller.Holds(id.String())
	if !ok {
		return reason{}
	}
	return reason{controllerstatus.Held, phrase.Join(": ", "apl-controller holds it back", f.Path, f.Message), f.Next, true}
}

// cloneBehind returns the reason to show when reconcile would change files in the local clone. A running controller has
// usually pushed that change already.
func (r *reporter) cloneBehind(why string) reason {
	if r.in.Controller.Is(controllerstatus.Running) && !r.in.Controller.Suspended {
		return reason{codeGitBehind, why + "; apl-controller updates git, so pull", r.pullCommand(), true}
	}
	return reason{codeGitBehind, why, r.reconcileCommand(), true}
}

// chartBehind returns the reason to show when reconcile would change the chart of a live Application.
func (r *reporter) chartBehind(why string) reason {
	if r.in.Controller.Is(controllerstatus.Running) {
		return reason{codeGitBehind, why + "; waiting for apl-controller and the root app", r.controllerNext(), true}
	}
	return reason{codeGitBehind, why, r.reconcileCommand(), true}
}

// controllerNext returns the next step for a change that a running controller has not pushed.
func (r *reporter) controllerNext() finding.Advice {
	if r.in.Controller.Suspended {
		return finding.Command("kubectl apl controller resume")
	}
	return r.controllerLogCommand()
}

func (r *reporter) controllerLogCommand() finding.Advice {
	return finding.Command("kubectl logs", "deployment/"+controllerstatus.Name, "-n", r.controllerNamespace())
}

func (r *reporter) controllerNamespace() string {
	return cmp.Or(r.in.Controller.Namespace, controllerstatus.Namespace)
}
