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
	Version string `json:"version,omitempty"`
	// Commit is the last commit that the controller pushed.
	Commit     string    `json:"commit,omitempty"`
	Subject    string    `json:"subject,omitempty"`
	CommitTime time.Time `json:"commitTime,omitzero"`
	// Reason is the code of the last round's result. The state of an older controller has none.
	Reason Reason `json:"reason,omitempty"`
	// Idle is set if the last round began while the controller was suspended. No commit is under way after that.
	Idle bool `json:"idle,omitempty"`
	// Error is why the last round failed.
	Error string `json:"error,omitempty"`
	// OperatorError is why the last finished round of apl-operator failed.
	OperatorError string `json:"operatorError,omitempty"`
	// Held has one finding for each app whose changes the controller holds back. It gives the cause and the fix.
	Held []finding.Finding `json:"held,omitempty"`
	// Conflicts has a finding for each followed override that holds back a change of the platform.
	Conflicts []finding.Finding `json:"conflicts,omitempty"`
	// Behind lists the apps for which Argo CD has not synced what apl-operator last wrote. It is empty if Error kept the
	// controller from planning: then nothing is known about any app.
	Behind []Lag `json:"behind,omitempty"`
	// Upgrade is the platform version that apl-operator last began to deploy.
	Upgrade Upgrade `json:"upgrade,omitzero"`
}

// Upgrade records for how long apps may be paused for a version of the platform. It is saved before the first pause, so
// that no restart of the controller extends a pause or begins it again.
type Upgrade struct {
	Tag string `json:"tag"`
	// Written is set once apl-operator has written the tag to an Application.
	Written bool      `json:"written,omitempty"`
	Until   time.Time `json:"until"`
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
