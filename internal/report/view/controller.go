package view

import (
	"fmt"
	"slices"
	"time"

	"github.com/kubectl-apl/kubectl-apl/internal/cluster/controllerstatus"
	"github.com/kubectl-apl/kubectl-apl/internal/move/status"
	"github.com/kubectl-apl/kubectl-apl/internal/report"
)

// controllerLine says whether apl-controller runs, and names its last commit. It is "" if no cluster was read.
func controllerLine(c *controllerstatus.Summary) string {
	line := "apl-controller is running."
	switch {
	case c == nil:
		return ""
	case c.Is(controllerstatus.Unknown):
		return "Cannot tell whether apl-controller is running: " + c.Unknown
	case c.Is(controllerstatus.Absent) && c.Unknown != "":
		return "No apl-controller is running in namespace " + controllerstatus.Namespace + "; other namespaces could not be searched."
	case c.Is(controllerstatus.Absent):
		return "No apl-controller is running."
	case c.Is(controllerstatus.Stopped):
		line = "apl-controller has stopped."
	case c.Suspended:
		line = "apl-controller is suspended."
	}
	if c.Namespace != "" && c.Namespace != controllerstatus.Namespace {
		line += " It is in namespace " + c.Namespace + "."
	}
	if c.Commit == "" {
		return line + " It has made no commit yet."
	}
	return fmt.Sprintf("%s Last commit %.7s, %s: %s", line, c.Commit, c.CommitTime.UTC().Format(time.RFC3339), c.Subject)
}

// heldBack splits the waiting apps. It returns findings for those that the controller holds back, and lists the others.
func heldBack(s *status.Report, waiting []status.App) (held report.Group, others []status.App) {
	held.Title = "HELD BACK BY THE CONTROLLER"
	for _, a := range waiting {
		if f, ok := s.Controller.Holds(a.App); ok && a.Reason == string(controllerstatus.Held) {
			held.Findings = append(held.Findings, f)
		} else {
			others = append(others, a)
		}
	}
	return held, others
}

// needsController reports whether an app is migrated but apl-controller, which updates its files, is absent or stopped.
func needsController(s *status.Report) bool {
	return slices.ContainsFunc(s.Apps, isMoved) && (s.Controller.Is(controllerstatus.Absent) || s.Controller.Is(controllerstatus.Stopped))
}

func isMoved(a status.App) bool {
	return a.Stage == status.Adopted || a.Stage == status.Leftover || a.Stage == status.HandedOff
}
