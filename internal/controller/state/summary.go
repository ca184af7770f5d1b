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
	Stopped Presence = "stopped" // one has run, but none holds the Lease
	Absent  Presence = "absent"
	Unknown Presence = "unknown"
)

// Summary is what kubectl apl status shows of the controller. Its JSON fields are released with that command's.
type Summary struct {
	Presence Presence `json:"state"`
	Unknown  string   `json:"unknown,omitempty"` // why the state could not be read
	Leader   string   `json:"leader,omitempty"`
	State
}

// Summarize reads the controller in Namespace. Any error makes it Unknown, so that status can still show the apps.
func Summarize(ctx context.Context, client *cluster.Client, now time.Time) *Summary {
	report, err := Read(ctx, client, Namespace, now)
	switch {
	case err != nil:
		return &Summary{Presence: Unknown, Unknown: err.Error()}
	case report == nil:
		return &Summary{Presence: Absent}
	case !report.Running:
		report.Held = nil // people may have fixed these apps since
		return &Summary{Presence: Stopped, State: report.State}
	}
	return &Summary{Presence: Running, Leader: report.Leader, State: report.State}
}

// Is reports whether s has a presence. A nil Summary has none.
func (s *Summary) Is(p Presence) bool { return s != nil && s.Presence == p }

// Holds returns why the controller holds an app back, and whether it does. s may be nil.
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
