package controllerstatus

import (
	"context"
	"errors"
	"slices"
	"time"

	"github.com/kubectl-apl/kubectl-apl/internal/cluster"
	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// grace allows for a change of leader, and for a clock that differs from the controller's.
const grace = time.Minute

// Presence says whether a controller runs.
type Presence string

// The values of Presence.
const (
	Running Presence = "running"
	Stopped Presence = "stopped" // a controller has run before, but none holds the Lease now
	Absent  Presence = "absent"
	Unknown Presence = "unknown"
)

// Summary is the state of apl-controller. Only the field `state` is always present.
//
// It is part of the public output of kubectl apl status.
type Summary struct {
	// Presence says whether the controller is running.
	Presence Presence `json:"state"`
	// Unknown says which part of the controller's state the command could not read, and why.
	//
	// With Absent, it says why other namespaces could not be searched.
	Unknown string `json:"unknown,omitempty"`
	// Leader is the replica that holds the controller's Lease.
	Leader string `json:"leader,omitempty"`
	// Namespace is the namespace that the controller runs in.
	Namespace string `json:"namespace,omitempty"`
	// Suspended is true if someone has suspended the controller.
	Suspended bool `json:"suspended,omitempty"`
	State
}

// Summarize finds the controller, and reads its state. If none runs in the default namespace, it looks for the Lease in
// all others. On an error, Presence is Unknown, so that the status command can still show the apps.
func Summarize(ctx context.Context, client *cluster.Client, now time.Time) *Summary {
	found := read(ctx, client, Namespace, now)
	if found.Is(Running) {
		return found
	}
	leases, err := client.Objects(ctx, "coordination.k8s.io", "Lease", cluster.ListOptions{})
	if err != nil && found.Is(Absent) {
		found.Unknown = err.Error()
	}
	for _, lease := range leases {
		namespace := kubefields.NestedString(lease, "metadata", "namespace")
		if kubefields.NestedString(lease, "metadata", "name") != Name || namespace == Namespace {
			continue
		}
		if leaderOf(lease, now) != "" {
			return read(ctx, client, namespace, now)
		}
		if found.Is(Absent) {
			found = read(ctx, client, namespace, now)
		}
	}
	return found
}

// read returns the summary of the controller in one namespace.
func read(ctx context.Context, client *cluster.Client, namespace string, now time.Time) *Summary {
	s := &Summary{Presence: Absent}
	object, err := client.ConfigMap(ctx, namespace, Name)
	switch {
	case err == nil:
		s = &Summary{Presence: Stopped, Namespace: namespace, Suspended: suspends(object), State: decode(object)}
	case !errors.Is(err, cluster.ErrNotFound):
		return &Summary{Presence: Unknown, Unknown: err.Error()}
	}
	lease, err := client.Live(ctx, map[string]any{"apiVersion": "coordination.k8s.io/v1", "kind": "Lease",
		"metadata": map[string]any{"namespace": namespace, "name": Name}})
	switch {
	case err == nil:
		s.Presence = Stopped
		s.Namespace = namespace
	case !errors.Is(err, cluster.ErrNotFound):
		return &Summary{Presence: Unknown, Unknown: err.Error()}
	}
	s.Leader = leaderOf(lease, now)
	if s.Leader != "" {
		s.Presence = Running
		return s
	}
	// The lists of a controller that has stopped may be out of date.
	s.Held = nil
	s.Conflicts = nil
	s.Behind = nil
	return s
}

// leaderOf returns the replica that has renewed a Lease recently, or "".
func leaderOf(lease map[string]any, now time.Time) string {
	renewed, err := time.Parse(time.RFC3339, kubefields.NestedString(lease, "spec", "renewTime"))
	if err != nil || now.Sub(renewed) > grace {
		return ""
	}
	return kubefields.NestedString(lease, "spec", "holderIdentity")
}

// Is reports whether s.Presence equals p. It returns false if s is nil.
func (s *Summary) Is(p Presence) bool { return s != nil && s.Presence == p }

// Holds reports whether the controller holds back an app's changes, and returns the reason. s may be nil.
func (s *Summary) Holds(app string) (finding.Finding, bool) {
	if s != nil {
		for _, f := range s.Held {
			if f.App == app {
				return f, true
			}
		}
	}
	return finding.Finding{}, false
}

// ConflictsOf returns the conflicts of an app's overrides. s may be nil.
func (s *Summary) ConflictsOf(app string) []finding.Finding {
	if s == nil {
		return nil
	}
	return slices.DeleteFunc(slices.Clone(s.Conflicts), func(f finding.Finding) bool { return f.App != app })
}

// Lag reports whether the controller counts an app as behind, and returns the reason. s may be nil.
func (s *Summary) Lag(app string) (Lag, bool) {
	if s != nil {
		for _, lag := range s.Behind {
			if lag.App == app {
				return lag, true
			}
		}
	}
	return Lag{}, false
}
