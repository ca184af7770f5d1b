package state

import (
	"context"
	"time"

	"github.com/kubectl-apl/kubectl-apl/pkg/cluster"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// Presence says whether a controller runs.
type Presence string

// The values of Presence.
const (
	Running Presence = "running"
	Stopped Presence = "stopped" // a controller has run before, but none holds the Lease now
	Absent  Presence = "absent"
	Unknown Presence = "unknown"
)

// Summary is the controller's part of the output of kubectl apl status. Its JSON fields are part of that public output.
type Summary struct {
	Presence Presence `json:"state"`
	Unknown  string   `json:"unknown,omitempty"` // why the state could not be read
	Leader   string   `json:"leader,omitempty"`
	State
}

// Summarize reads the controller's state from its default namespace. On an error, Presence is Unknown, so that the
// status command can still show the apps.
func Summarize(ctx context.Context, client *cluster.Client, now time.Time) *Summary {
	report, err := Read(ctx, client, Namespace, now)
	switch {
	case err != nil:
		return &Summary{Presence: Unknown, Unknown: err.Error()}
	case report == nil:
		return &Summary{Presence: Absent}
	case !report.Running:
		report.Held = nil // the list may be out of date, because the controller has stopped
		return &Summary{Presence: Stopped, State: report.State}
	}
	return &Summary{Presence: Running, Leader: report.Leader, State: report.State}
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
