package preflight

import (
	"path"

	"github.com/kubectl-apl/kubectl-apl/internal/cluster"
	"github.com/kubectl-apl/kubectl-apl/internal/cluster/liveapps"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
)

// operatorEffect describes how a running operator interferes with a push. The operator periodically rebuilds every
// Application from the platform's values and force-applies it server-side (apl-core, src/cmd/apply-as-apps.ts).
const operatorEffect = "overwrites the Applications about every five minutes"

// operator checks whether a running apl-operator interferes. Apps can migrate, because the operator writes spec.source
// and git sets spec.sources. The -artifacts releases cannot: the operator would keep their old Applications syncing the
// same resources. Pushing their files therefore requires a paused operator or --accept-operator.
func (c *checker) operator() {
	if c.AppsOnly && (c.Cluster == nil || c.Cluster.Operator.Running()) {
		return
	}
	if c.Cluster == nil {
		if c.Push && !c.AcceptOperator {
			pause := liveapps.CheckOperator(cluster.Operator{}, c.Applications...).Pause
			c.add(finding.Warning, RuleOperatorBlind, "pause it before you push: "+pause+"; or omit -f to check the cluster",
				"cannot tell whether apl-operator is running without a cluster")
		}
		return
	}
	severity := finding.Info
	if c.Push {
		severity = finding.Error
		if c.AcceptOperator {
			severity = finding.Warning
		}
	}
	accept := ""
	if severity == finding.Error {
		accept = "; or pass --accept-operator"
	}
	switch o := liveapps.CheckOperator(c.Cluster.Operator, c.Applications...); {
	case o.Unknown != "" && c.AppsOnly:
		c.add(finding.Warning, RuleOperatorBlind, "ask an admin: only a running operator creates the root app and follows the console",
			"%s", o.Message(""))
	case o.Unknown != "":
		if severity == finding.Info {
			severity = finding.Warning // warn that the check could not run
		}
		c.add(severity, RuleOperatorBlind, "ask an admin to check, and pause it before you push: "+o.Pause.ForOthers()+finding.Prose(accept),
			"%s", o.Message(""))
	case o.Running():
		c.add(severity, RuleOperator, "pause it before you push: "+o.Pause+finding.Prose(accept), "%s", o.Message(operatorEffect))
	case o.Found && c.OperatorMakesIt && !c.rootIsLive():
		resume := "hand over all -artifacts Applications and resume it: "
		if c.AppsOnly {
			resume = "resume it: "
		}
		c.add(finding.Warning, RulePaused, "run "+finding.Command("kubectl apl bootstrap")+
			" after the push, or "+finding.Prose(resume)+argocd.ResumeOperator(),
			"apl-operator is paused and will not create the root app %s", c.RootApp)
	case o.Found:
		c.add(finding.Info, RulePaused, "resume it after the migration: "+argocd.ResumeOperator(), "apl-operator is paused")
	case c.OperatorMakesIt && !c.rootIsLive():
		c.add(finding.Warning, RuleNoOperator, "check --context, or create the root app with "+finding.Command("kubectl apl bootstrap"),
			"Deployment apl-operator/apl-operator not found, so %s will not be created", c.RootApp)
	}
}

func (c *checker) rootIsLive() bool {
	_, live := argocd.Find(c.Applications, c.RootApp)
	return live
}

// newApp reports that apl-operator will create gitops-ns-argocd after the push, because the plan writes to the argocd
// folder. The operator gives each folder in env/manifests/namespaces an Application with recurse, prune and self-heal.
func (c *checker) newApp() {
	const made = "gitops-ns-argocd"
	if _, live := argocd.Find(c.Applications, made); live || c.Cluster != nil && !c.Cluster.Operator.Found && c.Cluster.Operator.Unknown == "" {
		return
	}
	folder := path.Dir(layout.ApplicationsDir)
	also := ""
	if c.RootApp != made {
		also = "; the root app " + c.RootApp + " would sync the same path"
	}
	c.add(finding.Info, RuleNewApp, "review the other files in that folder, which are applied too",
		"folder %s is new: after the push, apl-operator creates Application %s to sync and prune it%s", folder, made, also)
}
