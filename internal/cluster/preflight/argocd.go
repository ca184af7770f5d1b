package preflight

import (
	"cmp"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/util/version"

	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argoversion"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// version checks that Argo CD supports spec.sources. Older versions drop that field, so the app would lose its values.
func (c *checker) version() {
	if c.Cluster == nil || c.Cluster.ArgoCD.Version == "" {
		return // reportUnchecked explains why the version is unknown
	}
	text := c.Cluster.ArgoCD.Version
	running, err := version.ParseGeneric(text)
	switch {
	case err != nil:
		c.add(finding.Warning, RuleVersion, "check that it is 2.6 or newer", "cannot parse Argo CD version %q", text)
	case running.LessThan(version.MajorMinor(2, 6)):
		c.add(finding.Error, RuleVersion, "upgrade Argo CD first", "Argo CD %s does not support spec.sources (added in 2.6)", text)
	}
}

// rootApp warns if the root app combines RespectIgnoreDifferences with ServerSideDiff. The first option makes the root
// app write back the stale status of its child Applications, and the server-side diff then fails. With both options,
// all six test runs stalled. No run stalled without RespectIgnoreDifferences, or when argocd-cm enabled comparing
// status. Newer versions of Argo CD do not stall.
func (c *checker) rootApp() {
	version := c.DeployedArgoCD
	if c.Cluster != nil {
		version = cmp.Or(c.Cluster.ArgoCD.Version, version)
	}
	if argoversion.IsKnownToHave(version, argoversion.SyncLeavesStatus) {
		return
	}
	root, live := argocd.Find(c.Applications, c.RootApp)
	will := "has"
	if !live {
		if root = c.sibling(); root == nil || !c.OperatorMakesIt {
			return
		}
		will = "will have"
	}
	if !root.HasSyncOption("RespectIgnoreDifferences=true") || !hasOption(root.Annotation(compareOptions), "ServerSideDiff=true") {
		return
	}
	next := c.stallRemedy()
	switch {
	case !c.Cluster.ShowsCompareOptions():
		c.add(finding.Warning, RuleRootStalls, next,
			"root app %s can stop syncing: it %s RespectIgnoreDifferences with ServerSideDiff (argocd-cm not checked)",
			c.RootApp, will)
	case !argocd.KeepsStatus(c.Cluster.ArgoCD.CompareOptions):
		c.add(finding.Warning, RuleRootStalls, next,
			"root app %s stops syncing while its apps sync: it %s RespectIgnoreDifferences with ServerSideDiff", c.RootApp, will)
	}
}

// ShowsCompareOptions reports whether argocd-cm was read. Otherwise a finding of RuleRootStalls rests on an assumption. f may be nil.
func (f *Facts) ShowsCompareOptions() bool {
	return f != nil && (f.ArgoCD.CompareOptions != "" || len(f.ArgoCD.Unknown) == 0)
}

const compareOptions = "argocd.argoproj.io/compare-options"

// sibling returns any gitops-ns-* Application, or nil. Its options show what apl-operator will give the root app.
func (c *checker) sibling() *argocd.Application {
	i := slices.IndexFunc(c.Applications, func(a *argocd.Application) bool {
		return a.Namespace() == argocd.Namespace && strings.HasPrefix(a.Name(), "gitops-ns-")
	})
	if i < 0 {
		return nil
	}
	return c.Applications[i]
}

func hasOption(list, option string) bool {
	return slices.ContainsFunc(strings.Split(list, ","), func(o string) bool { return strings.TrimSpace(o) == option })
}
