package status

import (
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/platform/applied"
	"github.com/kubectl-apl/kubectl-apl/internal/platform/operator"
	"github.com/kubectl-apl/kubectl-apl/pkg/argocd"
)

// evidence is what a stage is told by.
type evidence struct {
	live *argocd.Application // nil where the cluster has none
	root *argocd.Application // nil where there is no root app
	// file tells that the repo has the Application file, inGit that the root app has found it, as of its last comparison.
	file, inGit bool
	// operator says that apl-operator runs, or may.
	operator bool
}

// stageOf returns the stage of an app, and who has reverted it.
//
// An Application whose values come from the two files of the repo has been taken over by git. Beside spec.sources, Argo CD ignores spec.source;
// server-side apply leaves it there, and only the API server's record tells whether it is a leftover or was put back. That record has, for each
// field manager, which fields it owns and when it last changed any of them:
//
//   - an apply that changes nothing leaves no trace, so that an operator that goes on applying the same is not seen until a dropped source comes back;
//   - a source that is dropped leaves the record of its owner, and stands there anew, with a new time, once it is put back;
//   - so whoever owns spec.source and has written after the one who owns spec.sources has reverted it, or is about to go on doing so.
//
// What a running apl-operator writes there is neither: it is the input of reconcile.
//
// A manager that writes the status as well has a time that says nothing. Within one second, a leftover is assumed.
//
// An Application that the root app has once applied (its tracking id says so), and that is inline all the same, was written over as a whole.
func stageOf(e evidence) (stage Stage, by string) {
	if e.live == nil {
		return Written, ""
	}
	source := hasSource(e.live)
	_, moved := e.live.InNewForm()
	switch {
	case moved && source && (!e.operator || !applied.OperatorOwns(e.live)):
		if by = reverter(e.live); by != "" && by != operator.Manager {
			return Reverted, by
		}
		return Leftover, ""
	case moved && e.follows():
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

// follows tells that the root app applies what is pushed of the app.
func (e evidence) follows() bool {
	return e.root != nil && e.root.Automated() && e.root.Compared() && e.inGit
}

func hasSource(a *argocd.Application) bool {
	spec, _ := a.Object()["spec"].(map[string]any)
	return spec["source"] != nil
}

// reverter returns the manager of spec.source that has written last, if that was after git did: the owner of spec.sources, or where that is gone
// whoever applied the Application from git.
func reverter(a *argocd.Application) string {
	git := a.Writes("spec", "sources")
	if len(git) == 0 {
		git = slices.DeleteFunc(a.Writes("spec"), func(w argocd.Write) bool { return w.Name != argoManager })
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

// argoManager is the name under which Argo CD applies what an Application syncs (ArgoCDSSAManager).
const argoManager = "argocd-controller"
