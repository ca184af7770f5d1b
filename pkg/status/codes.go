package status

import "github.com/kubectl-apl/kubectl-apl/internal/controller/state"

// reason explains the state of an app, and gives the command to run next.
type reason struct {
	code      state.Reason
	why, next string
	// waits is true if the app needs manual action.
	waits bool
}

// The values of App.Reason, besides those that the controller gives to an app that is behind.
const (
	codeNotMoved         state.Reason = "NotMoved"
	codeExcluded         state.Reason = "Excluded"
	codeDisabled         state.Reason = "Disabled"
	codeServesValuesRepo state.Reason = "ServesValuesRepo"
	codeLeftoverSource   state.Reason = "LeftoverSource"
	codeReverted         state.Reason = "Reverted"
	codeNoApplication    state.Reason = "NoApplication"

	codeFilesUnreadable  state.Reason = "FilesUnreadable"
	codeOverrideConflict state.Reason = "OverrideConflict"
	codeGitBehind        state.Reason = "GitBehind"
	codeChartRepoDiffers state.Reason = "ChartRepoDiffers"
	codeCloneBehind      state.Reason = "CloneBehind"
	codeNotCommitted     state.Reason = "NotCommitted"
	codeDrifted          state.Reason = "Drifted"
	codeDriftUnknown     state.Reason = "DriftUnknown"
	codeEditsHidden      state.Reason = "EditsHidden"

	codeNoRootApp         state.Reason = "NoRootApp"
	codeRootAppFailing    state.Reason = "RootAppFailing"
	codeAutoSyncOff       state.Reason = "AutoSyncOff"
	codePauseOverdue      state.Reason = "PauseOverdue"
	codeSuspensionOverdue state.Reason = "SuspensionOverdue"
	codeCompareFailing    state.Reason = "CompareFailing"
	codeUnhealthy         state.Reason = "Unhealthy"
	codeDeleting          state.Reason = "Deleting"
)
