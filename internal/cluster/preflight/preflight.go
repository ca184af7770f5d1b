// Package preflight checks that a cluster is ready for a migration plan as a whole. It looks for controllers that would
// revert the migration, Applications that sync the same files, and unsuitable Argo CD versions and settings. It does no
// I/O: the caller reads the cluster, and Check returns findings.
//
// The rules are based on the observed behavior of Argo CD, Kubernetes and apl-operator (docs/design/argocd.md), or on
// Argo CD's source code where a rule cites it.
package preflight

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/cluster"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/inventory"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
)

// Facts holds the state of Argo CD, apl-operator and the AppProjects in a cluster.
type Facts struct {
	ArgoCD   cluster.ArgoCD
	Operator cluster.Operator
	Projects cluster.Projects
	// UID identifies the cluster, as in package clusterguard. It is "" if it could not be read, and in the recordings of older versions.
	UID string `json:",omitempty"`
}

// Input holds the cluster state and the plan to check.
type Input struct {
	// Cluster is nil if no cluster was read.
	Cluster *Facts
	// DeployedArgoCD is the version that comes with the platform's charts, or "". It counts if the cluster shows none.
	DeployedArgoCD string
	// Applications lists all Applications that were read. Moving is the subset that the plan migrates.
	Applications, Moving []*argocd.Application
	// ValuesRepoURL and ValuesRevision identify the $values source of the migrated Applications.
	ValuesRepoURL, ValuesRevision string
	// RootApp names the Application that will sync the Application files. OperatorMakesIt is true if apl-operator will
	// create that Application after the push.
	RootApp         string
	OperatorMakesIt bool
	// Push is true if the commit will be pushed. AcceptOperator allows the push while apl-operator is running.
	Push, AcceptOperator bool
	// AppsOnly is true if the plan migrates no artifacts, so apl-operator can keep running.
	AppsOnly bool
}

// Rule IDs of this package's findings.
const (
	RuleUnknown       = "preflight-unknown"
	RuleOperator      = "operator-running"
	RulePaused        = "operator-paused"
	RuleNoOperator    = "operator-missing"
	RuleOperatorBlind = "operator-unknown"
	RuleVersion       = "argocd-version"
	RuleSourceOwner   = "source-owner"
	RuleOverlap       = "path-overlap"
	RuleValuesOverlap = "values-overlap"
	RuleRepo          = "values-repo-unknown"
	RuleRootStalls    = "root-app-stalls"
	RuleProject       = "project-forbids"
	RuleWindows       = "project-windows"
	RuleNewApp        = "push-makes-app"
)

// Check runs all checks and returns the findings, most severe first. An error finding blocks the whole plan: the caller
// must not write anything.
func Check(in Input) []finding.Finding {
	c := &checker{Input: in}
	c.operator()
	c.version()
	c.projects()
	c.overlaps()
	c.rootApp()
	c.valuesRepo()
	c.owners()
	c.newApp()
	c.reportUnchecked()
	slices.SortStableFunc(c.findings, func(a, b finding.Finding) int { return cmp.Compare(weight(a.Severity), weight(b.Severity)) })
	return c.findings
}

// Stops reports whether any of the findings is an error, which blocks the plan.
func Stops(findings []finding.Finding) bool {
	return finding.HasError(findings)
}

func weight(s finding.Severity) int {
	return slices.Index([]finding.Severity{finding.Error, finding.Warning, finding.Info}, s)
}

type checker struct {
	Input
	findings []finding.Finding
}

func (c *checker) add(severity finding.Severity, rule string, next finding.Advice, format string, args ...any) {
	c.findings = append(c.findings, finding.Finding{Rule: rule, Severity: severity, Message: fmt.Sprintf(format, args...), Next: next})
}

// reportUnchecked adds findings for the checks that could not run.
func (c *checker) reportUnchecked() {
	if c.Cluster == nil {
		what := "apl-operator, Argo CD's version, settings, repositories and AppProjects"
		next := finding.Prose("omit -f to read the cluster")
		if c.withoutManagedFields() == len(c.Moving) && len(c.Moving) > 0 {
			what += ", and who owns spec.source"
			next += "; or record with " + finding.Command("kubectl get applications.argoproj.io -A -o yaml --show-managed-fields")
		}
		c.add(finding.Info, RuleUnknown, next, "not checked without a cluster: %s", what)
		return
	}
	for _, why := range c.Cluster.ArgoCD.Unknown {
		c.add(finding.Warning, RuleUnknown, "", "not checked: %s", why)
	}
	if why := c.Cluster.Projects.Unknown; why != "" {
		c.add(finding.Warning, RuleUnknown, "", "cannot check whether AppProjects permit the values repo: %s", why)
	}
}

// maxNamed limits the number of apps listed in a message.
const maxNamed = 3

// nameList formats up to maxNamed sorted, unique names, followed by a count of the rest.
func nameList(names []string) string {
	return phrase.List(slices.Compact(slices.Sorted(slices.Values(names))), maxNamed)
}

// label returns the app ID of an Application, or its name if it has no ID.
func label(a *argocd.Application) string {
	if id, err := a.ID(); err == nil {
		return id.String()
	}
	return a.Name()
}

// files returns the paths of the Application files and value files that the plan writes.
func (c *checker) files() (applications, values []string) {
	for _, id := range inventory.OfApplications(c.Moving) {
		applications = append(applications, layout.ApplicationFile(id))
		values = append(values, layout.ManagedFile(id), layout.CustomFile(id))
	}
	return applications, values
}
