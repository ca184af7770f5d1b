// Package facts holds what is known of a cluster apart from git: from a recording, or from plain objects of -f.
package facts

import (
	"github.com/kubectl-apl/kubectl-apl/internal/argo/project"
)

// Cluster is what is known of the cluster that Argo CD runs in. The zero value knows nothing.
type Cluster struct {
	// Namespaces is nil if they are not known.
	Namespaces []string
	// Projects holds some AppProjects, or all if AllProjects is true.
	Projects    []project.Project
	AllProjects bool
	// GlobalProjects is true if a project can inherit rules from others.
	GlobalProjects bool
	// ServerSideDiff is true if Argo CD uses that for all apps.
	ServerSideDiff bool
}
