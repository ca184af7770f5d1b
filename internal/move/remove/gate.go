package remove

import (
	"github.com/kubectl-apl/kubectl-apl/internal/model/release"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
)

// FromRegistry returns a Gate that reports an app as enabled if the registry would install its release. An unlisted app
// is disabled. If the registry is empty, every app is unknown. Messages refer to the registry by the given name.
func FromRegistry(registry *release.Registry, name string) Gate {
	return func(id app.ID) (on, known bool, why string) {
		r, listed := registry.Get(id)
		switch {
		case registry.Len() == 0:
			return false, false, ""
		case !listed:
			return false, true, name + " does not list it"
		case r.Present():
			return true, true, name + " has it installed"
		}
		return false, true, name + " does not have it installed"
	}
}

// Committed returns a Gate for apps that are disabled in the work tree but still enabled in HEAD. It reports them as
// enabled, because the platform does not see uncommitted changes. It reports every other app as unknown.
func Committed(work, head Gate) Gate {
	return func(id app.ID) (on, known bool, why string) {
		if on, known, _ := work(id); on && known {
			return false, false, "" // the work tree's Gate already blocks the removal
		}
		on, known, why = head(id)
		if !on || !known {
			return false, false, ""
		}
		return true, true, why + " in HEAD"
	}
}
