package handoff

import (
	"context"
	"errors"
	"fmt"

	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/argocd"
	"github.com/kubectl-apl/kubectl-apl/pkg/cluster"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/preflight"
)

// sourceField is what git supersedes in an Application.
const sourceField = "spec.source"

func oneApp(_ context.Context, p *Plan, rest string) (Object, error) {
	id, err := app.Parse(rest)
	if err != nil {
		return Object{}, fmt.Errorf("component %s: %w", p.Component, err)
	}
	return application(p.options.Namespace, id.Name()), nil
}

// dropSource drops the source that Argo CD ignores beside spec.sources, and that would count again without them. By a patch: the API
// server would keep source: null, and the next server-side apply fail.
func dropSource(p *Plan) (change, string) {
	c := change{keys: []string{"spec", "source"}}
	a, err := argocd.New(p.live)
	if err != nil {
		return c, "" // check says so
	}
	source, _ := lookup(p.live, c.keys)
	if _, moved := a.InNewForm(); moved && source == nil {
		return c, "it has no spec.source: its values come from git alone"
	}
	return c, ""
}

func checkApp(ctx context.Context, p *Plan) error {
	a, err := argocd.New(p.live)
	if err != nil {
		return err
	}
	class, reason := a.Class()
	id, err := a.ID()
	owner, owned := a.Owner()
	_, moved := a.InNewForm()
	switch {
	case owned:
		p.add(finding.Error, RuleNotPlatform, "ApplicationSet "+owner+" owns it, and writes its own form again", "change the template of the ApplicationSet")
	case class != argocd.Platform:
		p.add(finding.Error, RuleNotPlatform, "it is no app of the platform: "+reason, "whoever owns it hands it off")
	case err != nil || "app/"+id.String() != p.Component:
		p.add(finding.Error, RuleNotPlatform, fmt.Sprintf("Application %s is another app than %s", a.Name(), p.Component), "see kubectl apl status")
	case a.Deleting():
		p.add(finding.Error, RuleDeleting, "the Application is being deleted", "see who deletes it")
	case !moved:
		p.add(finding.Error, RuleNotMoved, "it does not take its values from git yet: without spec.source it would have none", "see what is left to do: kubectl apl status "+id.String())
	}
	if p.Refused() {
		return nil
	}
	if a.AppliedSource() {
		p.add(finding.Warning, RuleNoted, "what kubectl apply noted in an annotation holds the old source too, values and all; it stays, since one field is handed off",
			fmt.Sprintf("drop it: kubectl annotate %s %s -n %s %s-", applications, a.Name(), a.Namespace(), argocd.LastApplied))
	}
	return p.operator(ctx)
}

// operator refuses what the platform's operator would revert within minutes: it applies the whole Application again, server-side and
// with force.
func (p *Plan) operator(ctx context.Context) error {
	if !p.owns(preflight.OperatorManager) {
		return nil
	}
	o, err := p.in.Operator(ctx)
	if err != nil {
		return err
	}
	own, err := p.in.Application(ctx, p.options.Namespace, argocd.OperatorApp)
	if err != nil && !errors.Is(err, cluster.ErrNotFound) {
		return err
	}
	const who = "field manager " + preflight.OperatorManager + " would revert it: "
	severity, next := finding.Error, "pause it: "+argocd.PauseOperator(own)+"; or go on with --accept-operator"
	if p.options.AcceptOperator {
		severity, next = finding.Warning, ""
	}
	switch {
	case o.Unknown != "":
		p.add(severity, RuleOperator, who+"nobody knows whether the platform's operator runs ("+o.Unknown+")", next)
	case o.Running():
		p.add(severity, RuleOperator, who+"the platform's operator runs, and puts spec.source back about every five minutes", next)
	case o.Found:
		p.add(finding.Warning, RuleOperator, who+"the platform's operator is paused, and puts spec.source back when it runs again", "")
	default:
		for i := range p.Managers {
			if m := &p.Managers[i]; m.Name == preflight.OperatorManager {
				m.Again, m.Means = false, "the platform's operator, which the cluster does not have any more"
			}
		}
	}
	return nil
}

func (p *Plan) owns(manager string) bool {
	for _, m := range p.Managers {
		if m.Name == manager {
			return true
		}
	}
	return false
}
