// Package facts holds what is known of a cluster apart from git: from a recording, or from plain objects of -f.
package facts

import (
	"context"
	"io/fs"
	"path"
	"slices"
	"time"

	"github.com/kubectl-apl/kubectl-apl/internal/argo/appset"
	"github.com/kubectl-apl/kubectl-apl/internal/argo/project"
	"github.com/kubectl-apl/kubectl-apl/internal/kube/dryrun"
	"github.com/kubectl-apl/kubectl-apl/pkg/manifest"
)

// Cluster is what is known of the cluster that Argo CD runs in. The zero value knows nothing.
type Cluster struct {
	// Recording names the folder that most facts are from, or is empty. Time is zero for a recording of an older version.
	Recording string
	Time      time.Time
	// KubeVersion and ArgoCD are versions, and Namespace is that of Argo CD.
	KubeVersion, ArgoCD, Namespace string
	// APIVersions holds each served version and kind, as in apps/v1 and apps/v1/Deployment.
	APIVersions []string
	// Namespaces and Clusters are nil if they are not known.
	Namespaces []string
	Clusters   []appset.Cluster
	// Projects holds some AppProjects, or all if AllProjects is true.
	Projects    []project.Project
	AllProjects bool
	// GlobalProjects is true if a project can inherit rules from others.
	GlobalProjects bool
	// ServerSideDiff is true if Argo CD uses that for all apps.
	ServerSideDiff bool
	// BuildOptions is kustomize.buildOptions, or nil if that is not known.
	BuildOptions *string
	// Definitions holds the places that have CRDs, best first.
	Definitions []dryrun.Source
}

// Add adds the CRDs and AppProjects among some objects. They win over those that are known already.
func (c *Cluster) Add(objects []manifest.Object) {
	var definitions []*dryrun.Definition
	for _, o := range objects {
		if p, isProject := project.Of(o); isProject {
			c.Projects = slices.Insert(c.Projects, 0, p)
		}
		if o.ID.Kind == dryrun.DefinitionKind {
			definitions = append(definitions, &dryrun.Definition{Object: o.Tree})
		}
	}
	if definitions == nil {
		return
	}
	c.Definitions = slices.Insert(c.Definitions, 0, func(_ context.Context, group, kind string) []*dryrun.Definition {
		return slices.DeleteFunc(slices.Clone(definitions), func(d *dryrun.Definition) bool { return !dryrun.Defines(d.Object, group, kind) })
	})
}

// The files of a recording. The folder has one file for each API group, such as cert-manager.io.json.
const (
	FactsFile        = "apl-recording.json"
	ApplicationsFile = "applications.json"
	DefinitionsDir   = "crds"
)

// IsRecorded reports whether a file is part of a recording. Such a file is no manifest, although it has Applications.
func IsRecorded(files fs.FS, name string) bool {
	dir := path.Dir(name)
	switch base := path.Base(name); {
	case path.Base(dir) == DefinitionsDir && path.Ext(base) == ".json":
		dir = path.Dir(dir)
	case base != FactsFile && base != ApplicationsFile:
		return false
	}
	_, err := fs.Stat(files, path.Join(dir, FactsFile))
	return err == nil
}
