package export

import (
	"context"
	"errors"
	"fmt"

	"github.com/kubectl-apl/kubectl-apl/internal/cluster"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// skipOtherNamespaces adds the Applications and sets outside Argo CD's namespace to the plan, as skipped. A project can allow
// them there, and an export without them must not look complete.
func (p *planner) skipOtherNamespaces(ctx context.Context) error {
	if len(p.wanted.Apps) > 0 {
		return nil
	}
	for _, kind := range p.wanted.Kinds {
		if kind.Kind != argocd.Kind && kind.Kind != kindSet {
			continue
		}
		all, err := p.listIn(ctx, kind, "")
		switch {
		case errors.Is(err, cluster.ErrUnserved): // The plan says so already.
		case errors.Is(err, cluster.ErrForbidden):
			message := fmt.Sprintf("only the namespace %s was read, because you may not list %ss in all", p.in.ArgoCD, kind.Kind)
			p.plan.Findings = append(p.plan.Findings, finding.Finding{Rule: ruleIncomplete, Severity: finding.Info, Message: message})
			return nil
		case err != nil:
			return err
		}
		for _, o := range all {
			if o.id.Namespace != p.in.ArgoCD {
				skipped := &Object{Object: o.place(), Action: Skipped, Reason: "outside Argo CD's namespace", Findings: []finding.Finding{}}
				p.plan.Objects = append(p.plan.Objects, skipped)
			}
		}
	}
	return nil
}
