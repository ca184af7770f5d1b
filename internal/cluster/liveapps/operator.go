package liveapps

import (
	"context"
	"errors"

	"github.com/kubectl-apl/kubectl-apl/internal/cluster"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// A running apl-operator reapplies every Application about every five minutes, which can undo a change. Each command
// decides whether that is an error or a warning.

// OperatorManager is the field manager under which the operator applies Applications.
const OperatorManager = "apl-operator"

// IsOperator reports whether an app is apl-operator itself. The operator patches its own Application on every upgrade.
func IsOperator(id app.ID) bool {
	return id == app.ID{Namespace: "apl-operator", Release: "apl-operator"}
}

// OperatorState is the result of the check.
type OperatorState struct {
	cluster.Operator
	Active bool           // the operator is running, or its state is unknown
	Pause  finding.Advice // the commands that pause the operator
}

// CheckOperator returns the operator's state from a Deployment and Applications that the caller has read.
func CheckOperator(deployment cluster.Operator, applications ...*argocd.Application) OperatorState {
	var own *argocd.Application
	for _, a := range applications {
		if id, _ := a.ID(); a.Namespace() == argocd.Namespace && (IsOperator(id) || a.Name() == argocd.OperatorApp) {
			own = a
		}
	}
	return OperatorState{deployment, deployment.Running() || deployment.Unknown != "", argocd.PauseOperator(own)}
}

type reader interface {
	Getter
	Operator(ctx context.Context) (cluster.Operator, error)
}

// ReadOperator returns the operator's current state in the cluster. namespace is Argo CD's namespace.
func ReadOperator(ctx context.Context, c reader, namespace string) (OperatorState, error) {
	deployment, err := c.Operator(ctx)
	s := CheckOperator(deployment)
	if err != nil || !s.Active {
		return s, err
	}
	own, err := Get(ctx, c, namespace, argocd.OperatorApp)
	// The operator's own Application only refines the pause commands, so a missing permission is not an error.
	if s.Pause = argocd.PauseOperator(own); errors.Is(err, cluster.ErrForbidden) {
		return s, nil
	}
	return s, err
}

// Message explains why the operator counts as active. effect describes the consequence, and may be empty.
func (s OperatorState) Message(effect string) string {
	if s.Unknown != "" {
		return "cannot tell whether apl-operator is running: " + s.Unknown
	}
	return phrase.Join(" and ", "apl-operator is running", effect)
}

// OperatorCommitSubject is the subject with which apl-operator writes defaults and upgrades back to the settings (apl-core,
// src/cmd/commit.ts). Its author tells nothing: that is the user name of the git Secret.
const OperatorCommitSubject = "updated values [ci skip]"
