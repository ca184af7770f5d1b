package liveapps

import (
	"context"
	"encoding/json"
	"errors"
	"time"

	corev1 "k8s.io/api/core/v1"

	"github.com/kubectl-apl/kubectl-apl/internal/cluster"
	"github.com/kubectl-apl/kubectl-apl/internal/mask"
	"github.com/kubectl-apl/kubectl-apl/internal/model/secret"
)

// The ConfigMap in which apl-operator records its rounds.
const (
	Namespace      = "apl-operator"
	StateConfigMap = "apl-operator-state"
)

// OperatorRound is what the operator says about its last round. It is zero if the operator has made none.
type OperatorRound struct {
	// Running is set during a round, which overwrites the result of the one before.
	Running bool
	// Succeeded is the time, by the API server's clock, at which the round ended without an error. It is zero otherwise.
	Succeeded time.Time
	// Error is the masked cause of a failure, or "" if the round did not fail.
	Error string
	// Unknown says why the ConfigMap could not be read.
	Unknown string
}

type configMapReader interface {
	ConfigMap(ctx context.Context, namespace, name string) (*corev1.ConfigMap, error)
}

// ReadOperatorRound reads the operator's last round.
func ReadOperatorRound(ctx context.Context, c configMapReader) OperatorRound {
	object, err := c.ConfigMap(ctx, Namespace, StateConfigMap)
	if errors.Is(err, cluster.ErrNotFound) {
		return OperatorRound{}
	}
	if err != nil {
		return OperatorRound{Unknown: err.Error()}
	}
	var state struct{ Status, ErrorMessage string }
	if json.Unmarshal([]byte(object.Data["state"]), &state) != nil {
		return OperatorRound{Unknown: "ConfigMap " + StateConfigMap + " in namespace " + Namespace + " has no valid state"}
	}
	round := OperatorRound{Running: state.Status == "in-progress"}
	for _, write := range object.ManagedFields {
		if state.Status == "succeeded" && write.Time != nil && write.Time.After(round.Succeeded) {
			round.Succeeded = write.Time.Time
		}
	}
	if state.Status == "failed" {
		round.Error = mask.Message(secret.New(), state.ErrorMessage)
		if round.Error == "" {
			round.Error = "it gives no cause"
		}
	}
	return round
}
