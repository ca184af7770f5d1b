package status

import (
	"github.com/kubectl-apl/kubectl-apl/internal/cluster/controllerstatus"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// reason explains the state of an app, and gives the command to run next.
type reason struct {
	code controllerstatus.Reason
	why  string
	next finding.Advice
	// waits is true if the app needs manual action.
	waits bool
}

// The values of App.Reason, besides those that the controller gives to an app that is behind.
const (
	codeNotMoved         controllerstatus.Reason = "NotMoved"
	codeExcluded         controllerstatus.Reason = "Excluded"
	codeDisabled         controllerstatus.Reason = "Disabled"
	codeServesValuesRepo controllerstatus.Reason = "ServesValuesRepo"
	codeLeftoverSource   controllerstatus.Reason = "LeftoverSource"
	codeReverted         controllerstatus.Reason = "Reverted"
	codeAbandoned        controllerstatus.Reason = "Abandoned"
	codeOtherCluster     controllerstatus.Reason = "OtherCluster"
	codeNoApplication    controllerstatus.Reason = "NoApplication"

	codeFilesUnreadable  controllerstatus.Reason = "FilesUnreadable"
	codeOverrideConflict controllerstatus.Reason = "OverrideConflict"
	codeGitBehind        controllerstatus.Reason = "GitBehind"
	codeChartRepoDiffers controllerstatus.Reason = "ChartRepoDiffers"
	codeCloneBehind      controllerstatus.Reason = "CloneBehind"
	codeNotCommitted     controllerstatus.Reason = "NotCommitted"
	codeDrifted          controllerstatus.Reason = "Drifted"
	codeDriftUnknown     controllerstatus.Reason = "DriftUnknown"
	codeEditsHidden      controllerstatus.Reason = "EditsHidden"

	codeNoRootApp         controllerstatus.Reason = "NoRootApp"
	codeRootAppFailing    controllerstatus.Reason = "RootAppFailing"
	codePauseOverdue      controllerstatus.Reason = "PauseOverdue"
	codeSuspensionOverdue controllerstatus.Reason = "SuspensionOverdue"
	codeCompareFailing    controllerstatus.Reason = "CompareFailing"
	codeUnhealthy         controllerstatus.Reason = "Unhealthy"
	codeDeleting          controllerstatus.Reason = "Deleting"
)

// CodeAutoSyncOff is the App.Reason of an app whose pushed values wait for a sync by hand.
const CodeAutoSyncOff controllerstatus.Reason = "AutoSyncOff"
