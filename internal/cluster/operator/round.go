package operator

import (
	"context"
	"encoding/json"
	"errors"

	corev1 "k8s.io/api/core/v1"

	"github.com/kubectl-apl/kubectl-apl/internal/mask"
	"github.com/kubectl-apl/kubectl-apl/internal/model/secret"
	"github.com/kubectl-apl/kubectl-apl/pkg/cluster"
)

// The ConfigMap in which apl-operator records its rounds.
const (
	Namespace      = "apl-operator"
	StateConfigMap = "apl-operator-state"
)

// Round is what the operator says about its last round. It is zero if the operator has made none.
type Round struct {
	// Running is set during a round, which overwrites the result of the one before.
	Running bool
	// Error is the masked cause of a failure, or "" if the round did not fail.
	Error string
	// Unknown says why the ConfigMap could not be read.
	Unknown string
}

type configMapReader interface {
	ConfigMap(ctx context.Context, namespace, name string) (*corev1.ConfigMap, error)
}

// ReadRound reads the operator's last round.
func ReadRound(ctx context.Context, c configMapReader) Round {
	object, err := c.ConfigMap(ctx, Namespace, StateConfigMap)
	if errors.Is(err, cluster.ErrNotFound) {
		return Round{}
	}
	if err != nil {
		return Round{Unknown: err.Error()}
	}
	var state struct{ Status, ErrorMessage string }
	if json.Unmarshal([]byte(object.Data["state"]), &state) != nil {
		return Round{Unknown: "ConfigMap " + StateConfigMap + " in namespace " + Namespace + " has no valid state"}
	}
	round := Round{Running: state.Status == "in-progress"}
	if state.Status == "failed" {
		round.Error = mask.Message(secret.New(), state.ErrorMessage)
		if round.Error == "" {
			round.Error = "it gives no cause"
		}
	}
	return round
}
