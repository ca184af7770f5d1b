// Package state defines what apl-controller reports about itself in the cluster, and reads it for kubectl apl status.
package state

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubectl-apl/kubectl-apl/internal/kube"
	"github.com/kubectl-apl/kubectl-apl/pkg/cluster"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

const (
	// Namespace is where apl-controller is installed by default.
	Namespace = "apl-controller"
	// Name is the name of the controller's Lease and ConfigMap. It is also the author name in the controller's commits.
	Name = "apl-controller"

	key = "state.json"
	// grace allows for a change of leader, and for a clock that differs from the controller's.
	grace = time.Minute
)

// State is the result of the controller's last reconcile round. It omits the time of the round, so that a round without
// changes causes no write. It holds no secrets.
type State struct {
	Version string `json:"version,omitempty"`
	// Commit is the last commit that the controller pushed.
	Commit     string    `json:"commit,omitempty"`
	Subject    string    `json:"subject,omitempty"`
	CommitTime time.Time `json:"commitTime,omitzero"`
	// Error is why the last round failed.
	Error string `json:"error,omitempty"`
	// Held has one finding for each app whose changes the controller holds back. It gives the cause and the fix.
	Held []finding.Finding `json:"held,omitempty"`
}

// ConfigMap returns the state as an object for server-side apply.
func (s State) ConfigMap(namespace string) *corev1.ConfigMap {
	text, _ := json.MarshalIndent(s, "", "  ") // strings, numbers and a time always encode
	return &corev1.ConfigMap{
		TypeMeta:   metav1.TypeMeta{APIVersion: "v1", Kind: "ConfigMap"},
		ObjectMeta: metav1.ObjectMeta{Namespace: namespace, Name: Name},
		Data:       map[string]string{key: string(text)},
	}
}

// Load reads the state from its ConfigMap. The error wraps cluster.ErrNotFound if there is no such ConfigMap.
func Load(ctx context.Context, client *cluster.Client, namespace string) (s State, err error) {
	object, err := client.ConfigMap(ctx, namespace, Name)
	if err == nil && json.Unmarshal([]byte(object.Data[key]), &s) != nil {
		s = State{Error: fmt.Sprintf("ConfigMap %s in namespace %s is damaged; restart apl-controller", Name, namespace)}
	}
	return s, err
}

// Report is the state of a controller, and whether it is running.
type Report struct {
	State
	// Running is true if a replica has renewed the Lease recently.
	Running bool   `json:"running"`
	Leader  string `json:"leader,omitempty"`
}

// Read returns the report of the controller in a namespace, or nil if none has run there.
func Read(ctx context.Context, client *cluster.Client, namespace string, now time.Time) (*Report, error) {
	s, errState := Load(ctx, client, namespace)
	if errState != nil && !errors.Is(errState, cluster.ErrNotFound) {
		return nil, errState
	}
	lease, err := client.Live(ctx, map[string]any{"apiVersion": "coordination.k8s.io/v1", "kind": "Lease",
		"metadata": map[string]any{"namespace": namespace, "name": Name}})
	if err != nil && !errors.Is(err, cluster.ErrNotFound) {
		return nil, err
	}
	if errState != nil && lease == nil {
		return nil, nil
	}
	leader := kube.NestedString(lease, "spec", "holderIdentity")
	renewed, _ := time.Parse(time.RFC3339, kube.NestedString(lease, "spec", "renewTime")) // zero without a Lease
	if leader == "" || now.Sub(renewed) > grace {
		return &Report{State: s}, nil
	}
	return &Report{State: s, Running: true, Leader: leader}, nil
}
