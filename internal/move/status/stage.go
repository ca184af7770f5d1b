package status

import (
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/cluster/liveapps"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/managedfields"
	"github.com/kubectl-apl/kubectl-apl/internal/move/applied"
)

// evidence holds the facts that determine a stage.
type evidence struct {
	live *argocd.Application // nil if the cluster has no Application for the app
	root *argocd.Application // nil if there is no root app
	// file is true if the repo has the Application file. inGit is true if the root app's last comparison saw that file.
	file, inGit bool
	// operator is true if apl-operator is running or may be running.
	operator bool
	// sourceInUse is true if the operator is running, or is expected to run again.
	sourceInUse bool
}

// stageOf returns the stage of an app and, for Reverted, the field manager that reverted it.
//
// An Application that reads the repo's two value files is migrated. Argo CD ignores spec.source when spec.sources is
// set, but server-side apply does not remove it. Only managedFields shows whether spec.source is a leftover or was
// restored. It records each manager's fields, and when the manager last changed any of them:
//
//   - An apply that changes nothing is not recorded, so a repeated apply is invisible until it restores the source.
//   - Removing the source removes it from its manager's entry. Restoring it adds it again, with a new time.
//   - So a manager of spec.source that wrote after the manager of spec.sources has reverted the app.
//
// A spec.source that a running apl-operator writes is neither a leftover nor a revert: it is the input of reconcile.
// It stays so while the operator is paused, unless that is for a handover.
//
// Managers that also write status are ignored, as status updates move their time. Equal times count as a leftover.
//
// An inline Application with the root app's tracking ID was once applied from git, and then overwritten as a whole.
func stageOf(e evidence) (stage Stage, by string) {
	if e.live == nil {
		return Written, ""
	}
	source := hasSource(e.live)
	_, moved := e.live.InNewForm()
	isInput := e.sourceInUse && applied.OperatorOwns(e.live)
	switch {
	case moved && source && !isInput:
		if by = reverter(e.live); by != "" && by != liveapps.OperatorManager {
			return Reverted, by
		}
		return Leftover, ""
	case moved && e.rootSyncs():
		return HandedOff, ""
	case moved:
		return Adopted, ""
	case e.root != nil && e.live.TrackedBy() == e.root.Name() && source:
		return Reverted, reverter(e.live)
	case e.file || e.inGit:
		return Written, ""
	}
	return Inline, ""
}

// rootSyncs reports whether the root app automatically applies pushed changes of the Application file.
func (e evidence) rootSyncs() bool {
	return e.root != nil && e.root.Automated() && e.root.Compared() && e.inGit
}

func hasSource(a *argocd.Application) bool {
	spec, _ := a.Object()["spec"].(map[string]any)
	return spec["source"] != nil
}

// reverter returns the last manager to write spec.source after the Application was applied from git, or "". The time of
// that apply comes from the managers of spec.sources. If that field is gone, it comes from Argo CD's own entry in
// managedFields.
func reverter(a *argocd.Application) string {
	git := a.Writes("spec", "sources")
	if len(git) == 0 {
		git = slices.DeleteFunc(a.Writes("spec"), func(w argocd.Write) bool { return w.Name != managedfields.ArgoCDManager })
	}
	var last argocd.Write
	for _, w := range a.Writes("spec", "source") {
		older := func(g argocd.Write) bool { return g.Status || g.Manager == w.Manager || !w.At.After(g.At) }
		if !w.Status && w.At.After(last.At) && !slices.ContainsFunc(git, older) {
			last = w
		}
	}
	return last.Name
}
