package argocd

import (
	"slices"
	"strings"
)

// Reported is the status that Argo CD reports for an Application. Its messages may contain secrets from templates.
type Reported struct {
	// Sync is Synced, OutOfSync or Unknown. Health is a status such as Healthy, Progressing or Degraded. Both are empty
	// until Argo CD reports them.
	Sync, Health string
	// HealthMessage explains Health.
	HealthMessage string
	// Phase and Message describe the last sync. Phase is, for example, Succeeded, Failed or Running.
	Phase, Message string
	// Errors are the conditions whose type ends in "Error", which is how Argo CD identifies errors.
	Errors []Condition
}

// Condition is an entry of an Application's status.conditions.
type Condition struct{ Type, Message string }

// Reported returns the status that Argo CD reports for the Application.
func (a *Application) Reported() Reported {
	status := child(a.object, "status")
	health, operation := child(status, "health"), child(status, "operationState")
	out := Reported{
		Sync: text(child(status, "sync"), "status"), Health: text(health, "status"), HealthMessage: text(health, "message"),
		Phase: text(operation, "phase"), Message: text(operation, "message"),
	}
	conditions, _ := status["conditions"].([]any)
	for _, c := range conditions {
		condition, _ := c.(map[string]any)
		if kind := text(condition, "type"); strings.HasSuffix(kind, "Error") {
			out.Errors = append(out.Errors, Condition{kind, text(condition, "message")})
		}
	}
	return out
}

// RollbackHold returns why auto-sync skips an Application that is out of sync, and how to end that, or "". From 3.7 on, Argo CD with
// rollbackAware syncs no further commit after a rollback in its UI or CLI, until one has a trailer with the code of that rollback.
func (a *Application) RollbackHold() string {
	status := child(a.object, "status")
	conditions, _ := status["conditions"].([]any)
	isPaused := slices.ContainsFunc(conditions, func(c any) bool {
		condition, _ := c.(map[string]any)
		return text(condition, "type") == "AutoSyncPausedWarning"
	})
	if !isPaused || a.Syncing() || a.Reported().Sync != "OutOfSync" {
		return ""
	}
	hold := "Argo CD holds its auto-sync after a rollback (rollbackAware); sync it"
	if code := text(status, ResumeCodeField); code != "" {
		hold += ", or push a commit with the trailer Argocd-Resume: " + code
	}
	return hold
}

// ResumeCodeField is the field of an Application's status that RollbackHold reads, besides the conditions and the sync.
const ResumeCodeField = "autoSyncResumeCode"
