package handoff

import (
	"context"
	"fmt"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/cluster/liveapps"
	"github.com/kubectl-apl/kubectl-apl/internal/cluster/preflight"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/inventory"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// sourceField is the field with an Application's inline values. The value files in git replace them.
const sourceField = "spec.source"

func oneApp(ctx context.Context, p *Plan, rest string) (Object, error) {
	var known []app.ID
	if inventory.NeedsList(rest) {
		known = liveapps.Known(ctx, p.in, p.options.Namespace)
	}
	ids, err := inventory.IDs([]string{rest}, known)
	if err != nil {
		return Object{}, fmt.Errorf("component %s: %w", p.Component, err)
	}
	p.Component = "app/" + ids[0].String()
	return application(p.options.Namespace, ids[0].Name()), nil
}

// dropSource removes spec.source. Argo CD ignores the field while spec.sources is set, but would use it again if
// spec.sources were removed. It must be removed with a JSON patch: the API server would store "source: null", and the
// next server-side apply would fail.
func dropSource(p *Plan) (change, string) {
	c := change{keys: []string{"spec", "source"}}
	a, err := argocd.New(p.live)
	if err != nil {
		return c, "" // checkApp gets the same error and reports it
	}
	source, _ := lookup(p.live, c.keys)
	if _, moved := a.InNewForm(); moved && source == nil {
		return c, "spec.source is already removed"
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
		p.add(finding.Error, RuleNotPlatform, "ApplicationSet "+owner+" owns it and would revert the change",
			"change the template of the ApplicationSet")
	case class != argocd.Platform:
		p.add(finding.Error, RuleNotPlatform, "not a platform app: "+reason, "ask its owner to hand it off")
	case err != nil || "app/"+id.String() != p.Component:
		p.add(finding.Error, RuleNotPlatform, fmt.Sprintf("Application %s does not deploy %s", a.Name(), p.Component),
			"see "+finding.Command("kubectl apl status"))
	case a.Deleting():
		p.add(finding.Error, RuleDeleting, "the Application is being deleted", "find out what is deleting it")
	case !moved:
		p.add(finding.Error, RuleNotMoved, "the app does not read its values from git yet",
			"see the remaining steps: "+finding.Command("kubectl apl status", id.String()))
	}
	if p.Refused() {
		return nil
	}
	if a.AppliedSource() {
		p.add(finding.Warning, RuleNoted, "the last-applied annotation still contains the old source and values",
			finding.Advicef("remove it: %s",
				finding.Command("kubectl annotate", applications, a.Name(), "-n", a.Namespace(), argocd.LastApplied+"-")))
	}
	return p.checkOperator(ctx)
}

// checkOperator adds an error if apl-operator would revert the handoff. Every few minutes, the operator reapplies the
// whole Application with a forced server-side apply.
func (p *Plan) checkOperator(ctx context.Context) error {
	if !slices.ContainsFunc(p.Managers, func(m preflight.Writer) bool { return m.Name == preflight.OperatorManager }) {
		return nil
	}
	o, err := liveapps.ReadOperator(ctx, p.in, p.options.Namespace)
	if err != nil {
		return err
	}
	severity, next := finding.Error, "pause it: "+o.Pause+"; or pass --accept-operator"
	if p.options.AcceptOperator {
		severity, next = finding.Warning, ""
	}
	switch {
	case o.Active:
		p.add(severity, RuleOperator, o.Message("restores spec.source every five minutes"), next)
	case o.Found:
		p.add(finding.Warning, RuleOperator, "apl-operator is paused and will restore spec.source when resumed", "")
	default:
		for i := range p.Managers {
			if m := &p.Managers[i]; m.Name == preflight.OperatorManager {
				m.Again, m.Means = false, "apl-operator is no longer installed"
			}
		}
	}
	return nil
}
