package export

import (
	"context"
	"fmt"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/config"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/inventory"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/scan"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
)

// New reads the selected objects and plans their export. An object that cannot be exported is marked Refused and does
// not affect the others. New returns an error if a list is incomplete, a name matches nothing, or a file cannot be
// read.
func New(ctx context.Context, in Input, wanted Selection) (*Plan, error) {
	if in.Config == nil {
		in.Config = &config.Config{}
	}
	scanner, err := scan.New(in.Config, in.Detector)
	if err != nil {
		return nil, err
	}
	p := &planner{in: in, wanted: wanted, scanner: scanner, plan: &Plan{APIVersion: APIVersion, Kind: PlanKind, Objects: []*Object{}, Findings: []finding.Finding{}}}
	if err := p.selectTalosCluster(ctx); err != nil {
		return nil, err
	}
	objects, err := p.read(ctx)
	if err != nil {
		return nil, err
	}
	if err := p.readTracking(ctx, objects); err != nil {
		return nil, err
	}
	if err := p.resolveAppNames(objects); err != nil {
		return nil, err
	}
	if err := p.warnDeleted(objects); err != nil {
		return nil, err
	}
	objects = slices.DeleteFunc(objects, func(o object) bool { return o.kind.wanted != nil && !o.kind.wanted(o, p.wanted) })
	files := paths(objects)
	for i, o := range objects {
		if err := p.planObject(o, files[i]); err != nil {
			return nil, err
		}
	}
	if err := p.validate(ctx); err != nil {
		return nil, err
	}
	p.warnTracked(objects)
	if err := p.skipOtherNamespaces(ctx); err != nil {
		return nil, err
	}
	p.plan.count()
	if in.ArgoCD != argocd.Namespace && p.plan.Summary.Skipped == len(p.plan.Objects) &&
		slices.ContainsFunc(objects, func(o object) bool { return o.app != nil }) {
		return nil, fmt.Errorf("-n %s: nothing to export: only Applications in namespace %s are the platform's; leave out -n",
			in.ArgoCD, argocd.Namespace)
	}
	return p.plan, nil
}

type planner struct {
	in            Input
	wanted        Selection
	scanner       *scan.Scanner
	tracking      Tracking
	plan          *Plan
	forbiddenKind string // the kind that RBAC did not allow to be listed; its objects may still exist
}

// resolveAppNames replaces the short names in the selection. It returns an error if a name matches no Application.
func (p *planner) resolveAppNames(objects []object) error {
	var known []app.ID
	var applications []*argocd.Application
	for _, o := range objects {
		if o.app == nil {
			continue
		}
		applications = append(applications, o.app)
		if id, err := o.app.ID(); err == nil {
			known = append(known, id)
		}
	}
	names, err := inventory.ExpandLiveNames(p.wanted.Apps, applications)
	if err != nil {
		return err
	}
	p.wanted.Apps = names
	for _, name := range p.wanted.Apps {
		if !slices.ContainsFunc(objects, func(o object) bool { return o.app != nil && named(o, Selection{Apps: []string{name}}) }) {
			return fmt.Errorf("app %q has no Application in namespace %s%s", name, p.in.ArgoCD, inventory.NameHint(name, known))
		}
	}
	return nil
}

// paths returns the file path of each object. An Application named after its app goes in the Applications folder.
func paths(objects []object) []string {
	ids := make([]layout.ObjectID, len(objects))
	for i, o := range objects {
		ids[i] = o.id
	}
	out := make([]string, len(objects))
	for i, place := range layout.ObjectFiles(ids) {
		out[i] = place.Path()
		if a := objects[i].app; a != nil {
			if id, err := a.ID(); err == nil && id.Name() == a.Name() {
				out[i] = layout.ApplicationFile(id)
			}
		}
	}
	return out
}

// planObject adds o to the plan and chooses its action. It returns an error only if a file cannot be read.
func (p *planner) planObject(o object, path string) error {
	out := &Object{Object: o.place(), Findings: []finding.Finding{}}
	p.plan.Objects = append(p.plan.Objects, out)
	switch out.Reason = p.skipReason(o); {
	case out.Reason == "":
	case len(p.wanted.Apps) > 0 && o.app != nil: // requested by name, so do not skip it silently
		out.refuse(finding.Finding{Rule: RuleObject, App: o.name(), Message: out.Reason,
			Next: "omit it, or print it with kubectl get"})
		return nil
	default:
		out.Action = Skipped
		return nil
	}
	tree := Declared(o.tree, p.tracking)
	body, err := encode(tree)
	if err != nil {
		out.refuse(finding.Finding{Rule: RuleObject, App: o.name(), Message: err.Error(),
			Next: "fix the resource in the cluster"})
		return nil //nolint:nilerr // reported as a finding; the other objects are still exported
	}
	if p.in.Files != nil {
		out.File = path
	}
	if found := p.checkInline(o, out.File, tree); len(found) > 0 {
		out.refuse(found...)
		return nil
	}
	p.scanSecrets(o, out, tree, body)
	if out.Action == Refused {
		return nil
	}
	out.tree, out.body = tree, body
	out.Findings = append(out.Findings, warnOfAppliedTokens(tree, out.File)...)
	if p.in.Files == nil {
		out.Action = Written
		return nil
	}
	return p.compareFile(o, out)
}

// skipReason returns why o is skipped, or "" to export it. An exclusion in .apl.yaml is one such reason.
func (p *planner) skipReason(o object) string {
	if why := o.skipReason(); why != "" || o.app == nil {
		return why
	}
	if id, err := o.app.ID(); err == nil {
		if reason, ok := p.in.Config.Excluded(id); ok {
			return "excluded by " + layout.ConfigFile + ": " + reason
		}
	}
	return ""
}

// refuse marks the object as refused and adds the findings as errors. The first finding becomes the Reason.
func (o *Object) refuse(found ...finding.Finding) {
	o.Action, o.Reason, o.tree, o.body = Refused, found[0].Message, nil, nil
	for _, f := range found {
		f.Severity = finding.Error
		o.Findings = append(o.Findings, f)
	}
}

// scanSecrets refuses an object that contains secrets. It runs for every target, even standard output, because the
// output may be stored anywhere. The exceptions in a repo's .apl.yaml apply only when exporting to that repo.
func (p *planner) scanSecrets(o object, out *Object, tree map[string]any, body []byte) {
	var found []finding.Finding
	if o.app != nil {
		id, err := o.app.ID()
		if err != nil {
			id = app.ID{} // the zero ID matches no exception in .apl.yaml
		}
		found = p.scanner.Object(id, out.File, tree)
	} else {
		id, _ := p.scanner.ReleaseOf(o.place())
		found = p.scanner.Artifact(id, o.place(), body)
	}
	var secrets []finding.Finding
	for _, f := range found {
		if f.App = o.name(); f.File == "" {
			f.File, f.Line, f.Column = out.File, 0, 0
		}
		if f.Severity != finding.Error {
			out.Findings = append(out.Findings, f)
			continue
		}
		if p.in.Repo == nil {
			f.Next = "reference a Secret instead, or print the resource with kubectl get"
		}
		secrets = append(secrets, f)
	}
	if len(secrets) > 0 {
		out.refuse(secrets...)
	}
}

// warnTracked warns about each object that Argo CD or Flux already manages. Applying an export of the object would
// conflict with that tool. For an object that is not exported, the warning points the user to the tool's source.
func (p *planner) warnTracked(objects []object) {
	for i, o := range objects {
		out := p.plan.Objects[i]
		by := p.tracking.By(o.tree, out.File)
		if by == "" || out.Action == Unchanged {
			continue
		}
		f := finding.Finding{Rule: RuleTracked, Severity: finding.Warning, App: o.name(), File: out.File,
			Message: by + " manages it and would conflict with the export",
			Next:    "remove it from that owner first, or do not apply the export"}
		if out.Action == Skipped || out.Action == Refused {
			f.Message, f.Next = "not exported, but "+by+" manages it", "look for it in that owner's source"
		}
		out.Findings = append(out.Findings, f)
	}
}
