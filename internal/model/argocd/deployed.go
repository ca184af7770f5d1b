package argocd

import (
	"maps"

	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
)

// Deployed is an Application as Argo CD last applied it.
type Deployed struct {
	// Application is the live Application with its sources replaced by those that were applied.
	Application *Application
	// Commit is the commit of the $values source that was applied, or empty if there was no such source.
	Commit string
}

// Deployed returns the state that Argo CD last applied. It returns false if nothing has been applied yet.
//
// For a Synced Application the state comes from status.sync. Otherwise status.sync describes the pending state, so
// Deployed uses the last entry of status.history, which Argo CD writes after each successful full sync
// (persistRevisionHistory). Revisions are matched to the sources recorded with them, which may differ from the current
// spec.
func (a *Application) Deployed() (Deployed, bool) {
	status := child(a.object, "status")
	sync := child(status, "sync")
	applied, sources := sync, child(sync, "comparedTo")
	if text(sync, "status") != "Synced" {
		history, _ := status["history"].([]any)
		if len(history) == 0 {
			return Deployed{}, false
		}
		applied, _ = history[len(history)-1].(map[string]any)
		sources = applied
	}
	spec := maps.Clone(a.spec())
	for _, key := range []string{"source", "sources"} {
		delete(spec, key)
		if !zero(sources[key]) {
			spec[key] = sources[key]
		}
	}
	object := maps.Clone(a.object)
	object["spec"] = spec
	out := Deployed{Application: &Application{File: a.File, Line: a.Line, object: object}}
	list, _, err := out.Application.sources()
	if err != nil || len(list) == 0 {
		return Deployed{}, false
	}
	revisions, _ := applied["revisions"].([]any)
	for i, s := range list {
		if s.Ref == layout.ValuesRef && i < len(revisions) {
			out.Commit, _ = revisions[i].(string)
		}
	}
	return out, true
}
