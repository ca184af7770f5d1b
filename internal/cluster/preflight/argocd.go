package preflight

import (
	"slices"
	"strconv"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argoversion"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// firstMinor is the first minor version of Argo CD 2 that supports spec.sources with $ref value files.
const firstMinor = 6

// version checks that Argo CD supports spec.sources. Older versions drop that field, so the app would lose its values.
func (c *checker) version() {
	if c.Cluster == nil || c.Cluster.ArgoCD.Version == "" {
		return // reportUnchecked explains why the version is unknown
	}
	version := c.Cluster.ArgoCD.Version
	major, minor, ok := parseVersion(version)
	switch {
	case !ok:
		c.add(finding.Warning, RuleVersion, "check that it is 2.6 or newer", "cannot parse Argo CD version %q", version)
	case major < 2 || major == 2 && minor < firstMinor:
		c.add(finding.Error, RuleVersion, "upgrade Argo CD first", "Argo CD %s does not support spec.sources (added in 2.6)",
			version)
	}
}

// parseVersion returns the major and minor numbers of a version such as v3.2.11 or 2.6.0-rc1.
func parseVersion(text string) (major, minor int, ok bool) {
	first, rest, _ := strings.Cut(strings.TrimPrefix(text, "v"), ".")
	second, _, _ := strings.Cut(rest, ".")
	major, err := strconv.Atoi(first)
	if err != nil {
		return 0, 0, false
	}
	minor, err = strconv.Atoi(second)
	return major, minor, err == nil
}

// rootApp warns if the root app combines RespectIgnoreDifferences with ServerSideDiff. The first option makes the root
// app write back the stale status of its child Applications, and the server-side diff then fails. With both options,
// all six test runs stalled. No run stalled without RespectIgnoreDifferences, or when argocd-cm enabled comparing
// status. Newer versions of Argo CD do not stall.
func (c *checker) rootApp() {
	if c.Cluster != nil && argoversion.IsKnownToHave(c.Cluster.ArgoCD.Version, argoversion.SyncLeavesStatus) {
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
