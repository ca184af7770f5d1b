package handoff

import (
	"context"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/cluster/liveapps"
	"github.com/kubectl-apl/kubectl-apl/internal/cluster/preflight"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
)

const applications = "applications.argoproj.io"

func application(namespace, name string) Object {
	return Object{Kind: argocd.Kind, Namespace: namespace, Name: name, apiVersion: argocd.APIVersion, resource: applications}
}

func rootApp(_ context.Context, p *Plan, _ string) (Object, error) {
	return application(p.options.Namespace, p.options.RootApp), nil
}

// automate enables auto-sync for the root app. If an automated policy exists but is disabled, it enables that policy.
// Otherwise it sets the policy that apl-operator uses.
func automate(p *Plan) (change, string) {
	root, err := argocd.New(p.live)
	if err != nil {
		return change{}, "" // checkRootApp gets the same error and reports it
	}
	keys := []string{"spec", "syncPolicy", "automated"}
	if root.Automated() {
		return change{keys: keys}, "the root app " + root.Name() + " already has auto-sync"
	}
	if _, off := root.Automation()["enabled"]; off {
		return change{keys: append(keys, "enabled"), value: true}, ""
	}
	return change{keys: keys, value: argocd.FolderApp{Destination: root.DestinationNamespace()}.Automation()}, ""
}

// checkRootApp checks that the root app's first automated sync is safe.
func checkRootApp(ctx context.Context, p *Plan) error {
	root, err := argocd.New(p.live)
	if err != nil {
		return err
	}
	if root.Deleting() {
		p.add(finding.Error, RuleDeleting, "the root app "+root.Name()+" is being deleted",
			"recreate it once it is gone: "+finding.Command("kubectl apl bootstrap"))
	}
	if !root.Syncs(layout.ApplicationsDir) {
		p.add(finding.Error, RuleNotRoot, "Application "+root.Name()+" does not sync the Application files",
			"set --root-app, or run "+finding.Command("kubectl apl bootstrap"))
	}
	if !root.Compared() {
		p.add(finding.Warning, RuleNotCompared, "cannot preview the sync: the root app has not been compared with git",
			finding.Advicef("see its conditions: %s",
				finding.Command("kubectl get", applications, root.Name(), "-n", root.Namespace(), "-o", "yaml")))
	}
	if err := p.checkPrune(ctx, root); err != nil {
		return err
	}
	facts, err := p.in.ArgoCD(ctx, p.options.Namespace)
	if err != nil {
		return err
	}
	for _, f := range preflight.Check(preflight.Input{Cluster: &preflight.Facts{ArgoCD: facts}, Applications: []*argocd.Application{root}, RootApp: root.Name()}) {
		if f.Rule == preflight.RuleRootStalls {
			p.Findings = append(p.Findings, f)
		}
	}
	o, err := liveapps.ReadOperator(ctx, p.in, p.options.Namespace)
	if class, _ := root.Class(); err == nil && o.Running() && class == argocd.GitOps {
		p.add(finding.Info, RuleOperator, o.Message("would revert an undo within five minutes"), "")
	}
	return err
}

// checkPrune adds an error if the first automated sync would prune objects that are no longer in git. It ignores
// protected Applications, which survive a prune.
func (p *Plan) checkPrune(ctx context.Context, root *argocd.Application) error {
	automated, _ := p.change.value.(map[string]any)
	if automated == nil {
		automated = root.Automation()
	}
	if prune, _ := automated["prune"].(bool); !prune {
		return nil
	}
	var lost []string
	for _, r := range root.Resources() {
		if !r.Gone {
			continue
		}
		if r.Kind == argocd.Kind && r.Namespace == p.options.Namespace {
			live, err := liveapps.Get(ctx, p.in, r.Namespace, r.Name)
			if err != nil {
				return err
			}
			if live == nil || live.Protected() {
				continue
			}
		}
		lost = append(lost, r.Kind+" "+r.Name)
	}
	if len(lost) == 0 {
		return nil
	}
	slices.Sort(lost)
	p.add(finding.Error, RulePrunes, "the first sync would prune: "+phrase.List(lost, 5),
		"restore their files and push, or sync the root app manually with pruning")
	return nil
}
