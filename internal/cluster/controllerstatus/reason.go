package controllerstatus

import (
	"github.com/kubectl-apl/kubectl-apl/internal/cluster/pause"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// Reason is a code that stands beside a message, for scripts. A released code never changes.
type Reason string

// The results of a round.
const (
	Succeeded        Reason = "Succeeded"
	Suspended        Reason = "Suspended"
	GitSecretInvalid Reason = "GitSecretInvalid"
	FetchFailed      Reason = "FetchFailed"
	ConfigInvalid    Reason = "ConfigInvalid"
	PushFailed       Reason = "PushFailed"
	ReconcileFailed  Reason = "ReconcileFailed"
	MoveFailed       Reason = "MoveFailed"
	PublishFailed    Reason = "PublishFailed"
	CollectFailed    Reason = "CollectFailed"
	StateUnreadable  Reason = "StateUnreadable"
	StateDamaged     Reason = "StateDamaged"
)

// The reasons why an app is behind, in the order of a change's way from apl-operator to the cluster.
const (
	Held         Reason = "Held"
	NotPushed    Reason = "NotPushed"
	FilesMissing Reason = "FilesMissing"
	RepoDiffers  Reason = "RepoDiffers"
	NotApplied   Reason = "NotApplied"
	Paused       Reason = "Paused"
	SyncFailing  Reason = "SyncFailing"
	Refused      Reason = "Refused"
	NotSynced    Reason = "NotSynced"
	Unconfirmed  Reason = "Unconfirmed"
)

// Lag explains why Argo CD has not yet synced apl-operator's latest update of an app.
type Lag struct {
	// App is the name of the app, as `namespace/releaseName`.
	App string `json:"app"`
	// Reason says where the update is stuck. It is one of `Held`, `NotPushed`, `FilesMissing`, `RepoDiffers`, `NotApplied`,
	// `Paused`, `SyncFailing`, `Refused`, `NotSynced` and `Unconfirmed`.
	Reason Reason `json:"reason"`
	// Message explains the reason in words.
	Message string `json:"message"`
	// Next says how to fix the problem. It is omitted if the Application's own status shows the cause.
	Next finding.Advice `json:"next,omitempty"`
	// Synced identifies what Argo CD had synced when the controller examined the app. It is present if another sync can solve the
	// problem.
	//
	// It is the result of SyncedOf. A reader that finds another result is ahead of the controller.
	Synced string `json:"synced,omitempty"`
}

// SyncedOf names the commit of the values and the revision of the chart that Argo CD last synced.
// The Application is nil if it does not exist.
func SyncedOf(a *argocd.Application) string {
	if a == nil {
		return "nothing"
	}
	deployed, ok := a.Deployed()
	if !ok || deployed.Commit == "" { // A sync from before the move read no commit.
		return "nothing"
	}
	return deployed.Commit + " with chart " + pause.ChartOf(deployed.Application).Revision
}
