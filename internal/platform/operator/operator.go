// Package operator checks whether apl-operator can undo a change: it reapplies every Application about every five
// minutes. Each command decides how bad that is.
package operator

import (
	"context"
	"errors"

	"github.com/kubectl-apl/kubectl-apl/internal/argo/liveapps"
	"github.com/kubectl-apl/kubectl-apl/internal/text/phrase"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/argocd"
	"github.com/kubectl-apl/kubectl-apl/pkg/cluster"
)

// Manager is the field manager under which the operator applies Applications.
const Manager = "apl-operator"

// Is reports whether an app is the operator itself, which patches its own Application on every upgrade.
func Is(id app.ID) bool { return id == app.ID{Namespace: "apl-operator", Release: "apl-operator"} }

// State is the result of the check.
type State struct {
	cluster.Operator
	Active bool   // it runs, or that cannot be ruled out
	Pause  string // the commands that pause it
}

// Check works on a Deployment and Applications that were read before.
func Check(deployment cluster.Operator, applications ...*argocd.Application) State {
	var own *argocd.Application
	for _, a := range applications {
		if id, _ := a.ID(); a.Namespace() == argocd.Namespace && (Is(id) || a.Name() == argocd.OperatorApp) {
			own = a
		}
	}
	return State{deployment, deployment.Running() || deployment.Unknown != "", argocd.PauseOperator(own)}
}

type reader interface {
	liveapps.Getter
	Operator(ctx context.Context) (cluster.Operator, error)
}

// Read checks the cluster as it is now. namespace is that of Argo CD.
func Read(ctx context.Context, c reader, namespace string) (State, error) {
	deployment, err := c.Operator(ctx)
	s := Check(deployment)
	if err != nil || !s.Active {
		return s, err
	}
	own, err := liveapps.Get(ctx, c, namespace, argocd.OperatorApp)
	if s.Pause = argocd.PauseOperator(own); errors.Is(err, cluster.ErrForbidden) { // only the advice depends on it
		return s, nil
	}
	return s, err
}

// Message says why the operator counts as active. effect is what it does if it runs, and may be empty.
func (s State) Message(effect string) string {
	if s.Unknown != "" {
		return "cannot tell whether apl-operator is running: " + s.Unknown
	}
	return phrase.Join(" and ", "apl-operator is running", effect)
}
