// Package controllerstatus defines what apl-controller reports about itself in the cluster, and reads it for kubectl apl status.
package controllerstatus

import (
	"context"
	"encoding/json"
	"fmt"
	"time"

	corev1 "k8s.io/api/core/v1"

	"github.com/kubectl-apl/kubectl-apl/internal/cluster"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

const (
	// Namespace is where apl-controller is installed by default.
	Namespace = "apl-controller"
	// Name is the name of the controller's Lease and ConfigMap. It is also the author name in the controller's commits.
	Name = "apl-controller"

	key = "state.json"
)

// State is the result of the controller's last reconcile round. It omits the time of the round, so that a round without
// changes causes no write. It holds no secrets.
type State struct {
	// Version is the version of the controller.
	Version string `json:"version,omitempty"`
	// Commit is the hash of the last commit that the controller pushed.
	Commit string `json:"commit,omitempty"`
	// Subject is the first line of the message of the last commit that the controller pushed.
	Subject string `json:"subject,omitempty"`
	// CommitTime is the time of the last commit that the controller pushed.
	CommitTime time.Time `json:"commitTime,omitzero"`
	// Reason is the result of the controller's last reconciliation. It is one of `Succeeded`, `Suspended`, `StateUnreadable`,
	// `StateDamaged`, `GitSecretInvalid`, `FetchFailed`, `ConfigInvalid`, `ReconcileFailed`, `PushFailed`, `MoveFailed`,
	// `PublishFailed` and `CollectFailed`. `ConfigInvalid` means that `.apl.yaml` is invalid. Older controllers do not report this
	// field.
	Reason Reason `json:"reason,omitempty"`
	// Idle is true once a suspended controller has finished the work that it had begun. From then on, no commit is in progress.
	//
	// It is set if the last round began while the controller was suspended.
	Idle bool `json:"idle,omitempty"`
	// Error says why the controller's last reconciliation failed.
	Error string `json:"error,omitempty"`
	// OperatorError says why apl-operator's last finished reconciliation failed.
	OperatorError string `json:"operatorError,omitempty"`
	// Held has one finding for each held app, with the cause and the fix. A held app keeps its old chart and values, because its
	// update fails a check.
	Held []finding.Finding `json:"held,omitempty"`
	// Conflicts has one finding for each override that follows the platform and conflicts with a change by the platform.
	Conflicts []finding.Finding `json:"conflicts,omitempty"`
	// Behind lists the apps for which Argo CD has not yet synced apl-operator's latest update. If an error stopped the controller
	// before it examined the apps, the list is omitted.
	Behind []Lag `json:"behind,omitempty"`
	// Upgrade describes the platform upgrade that apl-operator last began.
	Upgrade Upgrade `json:"upgrade,omitzero"`
}

// Upgrade describes a platform upgrade, during which the controller pauses apps.
//
// It is saved before the first pause, so that no restart of the controller extends a pause or begins it again.
type Upgrade struct {
	// Tag is the new version of the platform.
	Tag string `json:"tag"`
	// Written is true once apl-operator has written the new version to an Application.
	Written bool `json:"written,omitempty"`
	// Until is the time at which the pauses expire.
	Until time.Time `json:"until"`
}

// ConfigMap returns the state as an object for server-side apply.
func (s State) ConfigMap(namespace string) *corev1.ConfigMap {
	text, _ := json.MarshalIndent(s, "", "  ") // strings, numbers and a time always encode
	return &corev1.ConfigMap{
		APIVersion: "v1", Kind: "ConfigMap",
		Namespace: namespace, Name: Name,
		Data: map[string]string{key: string(text)},
	}
}

// Load reads the state from its ConfigMap. The error wraps cluster.ErrNotFound if there is no such ConfigMap.
func Load(ctx context.Context, client *cluster.Client, namespace string) (State, error) {
	object, err := client.ConfigMap(ctx, namespace, Name)
	if err != nil {
		return State{}, err
	}
	return decode(object), nil
}

func decode(object *corev1.ConfigMap) State {
	var s State
	text, found := object.Data[key] // Suspend can create the ConfigMap before the first round.
	if found && json.Unmarshal([]byte(text), &s) != nil {
		message := fmt.Sprintf("ConfigMap %s in namespace %s is damaged; restart apl-controller", Name, object.Namespace)
		return State{Reason: StateDamaged, Error: message}
	}
	return s
}
