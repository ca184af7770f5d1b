// Package facts holds what is known of a cluster apart from git. A command gets it from Flags, from a recording, or from
// the cluster itself, and joins them with Or.
package facts

import (
	"cmp"
	"context"
	"fmt"
	"io/fs"
	"path"
	"slices"
	"time"

	"github.com/kubectl-apl/kubectl-apl/internal/kube/argoproject"
	"github.com/kubectl-apl/kubectl-apl/internal/kube/dryrun"
	"github.com/kubectl-apl/kubectl-apl/internal/kube/podsecurity"
	"github.com/kubectl-apl/kubectl-apl/internal/kube/resourcefilter"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argoversion"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/internal/model/release"
	"github.com/kubectl-apl/kubectl-apl/internal/render/helmtemplate"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// Cluster is what is known of the cluster that Argo CD runs in. The zero value knows nothing.
type Cluster struct {
	// KubeVersion and APIVersions are what Argo CD passes to Helm. An API is a version or a kind, as in apps/v1/Deployment.
	KubeVersion string
	APIVersions []string
	// Served holds all APIs of the cluster, or is nil. APIVersions can be the few that a flag names.
	Served []string
	// ArgoCD is the version of Argo CD, and Namespace is where it runs.
	ArgoCD, Namespace string

	// Recording names the folder that the facts below are from, or is empty. Time is zero for one of an older version.
	Recording string
	Time      time.Time
	// Applications holds those that are not in git, by the file or the recording that has them.
	Applications map[string][]*argocd.Application
	// Sets holds the ApplicationSets that are not in git, by the file that has them.
	Sets map[string][]manifest.Object
	// Namespaces and Clusters are nil if they are not known.
	Namespaces []string
	Clusters   []argocd.Cluster
	// PodSecurity holds the levels of the namespaces that enforce one.
	PodSecurity map[string]podsecurity.Level
	// Projects holds some AppProjects, or all if AllProjects is true.
	Projects    []argoproject.Project
	AllProjects bool
	// GlobalProjects is true if a project can inherit rules from others.
	GlobalProjects bool
	// ServerSideDiff is true if Argo CD uses that for all apps.
	ServerSideDiff bool
	// Filter holds the kinds that Argo CD leaves out, or is nil if they are not known.
	Filter *resourcefilter.Filter
	// BuildOptions is kustomize.buildOptions, or nil if that is not known.
	BuildOptions *string
	// APIServer is zero if it is not known.
	APIServer release.APIServer
	// Definitions holds the places that have CRDs, best first.
	Definitions []dryrun.Source
}

// Or completes the facts of flags, or of the cluster itself, with those of another source. Such facts have only versions
// and APIs, and win where both have one.
func (c Cluster) Or(other Cluster) Cluster {
	other.KubeVersion = cmp.Or(c.KubeVersion, other.KubeVersion)
	other.ArgoCD = cmp.Or(c.ArgoCD, other.ArgoCD)
	other.Namespace = cmp.Or(c.Namespace, other.Namespace)
	if len(c.APIVersions) > 0 {
		other.APIVersions = c.APIVersions
	}
	if c.Served != nil {
		other.Served = c.Served
	}
	return other
}

// RenderVersion returns the version of Kubernetes to render for: the known one, or else the one that is compiled in.
func (c Cluster) RenderVersion() string { return cmp.Or(c.KubeVersion, helmtemplate.Kubernetes) }

// ArgoVersion returns the version of Argo CD, which is the reference if it is not known.
func (c Cluster) ArgoVersion() argoversion.Version {
	version, _ := argoversion.Parse(c.ArgoCD) // An image can have a tag that is no version.
	return version
}

// Project returns the AppProject of a name, and reports whether it is known.
func (c Cluster) Project(name string) (argoproject.Project, bool) {
	i := slices.IndexFunc(c.Projects, func(p argoproject.Project) bool { return p.Name == name })
	if i < 0 {
		return argoproject.Project{}, false
	}
	return c.Projects[i], true
}

// Age returns a sentence about the recording, or "" without one.
func (c Cluster) Age(now time.Time) string {
	if c.Recording == "" {
		return ""
	}
	age := "of unknown age, and without CRDs, projects and namespaces"
	if !c.Time.IsZero() {
		const day = 24 * time.Hour
		age = fmt.Sprintf("made on %s, %s ago", c.Time.Format(time.DateOnly), finding.Count(int(max(now.Sub(c.Time), 0)/day), "day"))
	}
	return fmt.Sprintf("Facts about the cluster are from the recording %s, %s.", c.Recording, age)
}

// Add adds the CRDs and AppProjects among some objects. They win over those that are known already.
func (c *Cluster) Add(objects []manifest.Object) {
	var definitions []*dryrun.Definition
	for _, o := range objects {
		if p, isProject := argoproject.Of(o); isProject {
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
