// Package gate holds the two types of package cause that released signatures name, so they cannot move.
package gate

import "github.com/kubectl-apl/kubectl-apl/internal/kube/dryrun"

// Gate holds the settings of a cause.Checker.
type Gate struct {
	Server dryrun.Server
	// Definitions finds the CRDs that an app does not render itself. It may be nil.
	Definitions dryrun.Definitions
	// KubeVersion is the version of the cluster, or "" if it is not known. Never pass one that is only assumed.
	KubeVersion string
	// OnlyChanged leaves the unchanged objects out of the counts of a change. They are judged only if the app's CRDs or
	// its labels of Pod Security change.
	OnlyChanged bool
}
