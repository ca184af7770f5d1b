package export

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/cluster"
	"github.com/kubectl-apl/kubectl-apl/internal/instances/api/apps"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// read returns all objects of the selected kinds in output order. It never returns a partial list of a kind.
func (p *planner) read(ctx context.Context) ([]object, error) {
	var out []object
	served := false
	for _, kind := range p.wanted.Kinds {
		list, err := p.list(ctx, kind)
		switch optional := kind.Kind == apps.Kind && !p.wanted.Named; {
		case optional && errors.Is(err, cluster.ErrUnserved): // most clusters lack this CRD
			continue
		case optional && errors.Is(err, cluster.ErrForbidden): // older RBAC roles do not grant this kind
			p.plan.Findings = append(p.plan.Findings, finding.Finding{Rule: ruleIncomplete, Severity: finding.Warning, Message: err.Error()})
			p.forbiddenKind = kind.Kind
			continue
		case errors.Is(err, cluster.ErrUnserved) && !p.wanted.Named:
			p.plan.NotServed = append(p.plan.NotServed, kind.String())
			continue
		case errors.Is(err, cluster.ErrUnserved):
			return nil, fmt.Errorf("%w; install its CRD, or omit it from --kinds", err)
		case err != nil:
			return nil, err
		}
		out, served = append(out, list...), true
	}
	if !served { // no selected kind is served: probably the wrong cluster
		return nil, fmt.Errorf("export %s: %w; check --context", strings.Join(p.plan.NotServed, ", "), cluster.ErrUnserved)
	}
	return out, nil
}

// namespace returns the namespace in which to list a kind, or "" for all namespaces.
func (p *planner) namespace(kind Kind) string {
	if kind.Profile == Ichor {
		return p.wanted.Namespace
	}
	if kind.Kind == apps.Kind {
		return ""
	}
	return p.in.ArgoCD
}

// list returns the objects of a kind, sorted by namespace and name.
func (p *planner) list(ctx context.Context, kind Kind) ([]object, error) {
	return p.listIn(ctx, kind, p.namespace(kind))
}

// listIn is like list for a namespace, or for all if that is "".
func (p *planner) listIn(ctx context.Context, kind Kind, namespace string) ([]object, error) {
	options := cluster.ListOptions{Namespace: namespace}
	if p.in.Progress != nil {
		options.Progress = func(done int) { p.in.Progress("reading "+kind.String(), done, 0) }
	}
	trees, err := p.in.Cluster.Objects(ctx, kind.Group, kind.Kind, options)
	if err != nil {
		return nil, err
	}
	out := make([]object, 0, len(trees))
	for _, tree := range trees {
		o, err := newObject(kind, tree)
		if err != nil {
			return nil, err
		}
		out = append(out, o)
	}
	slices.SortFunc(out, func(a, b object) int {
		return cmp.Or(strings.Compare(a.id.Namespace, b.id.Namespace), strings.Compare(a.id.Name, b.id.Name))
	})
	for i := 1; i < len(out); i++ {
		if out[i].id == out[i-1].id {
			return nil, fmt.Errorf("the list of %s contains %s twice; try again", kind, out[i].place())
		}
	}
	return out, nil
}

// selectTalosCluster finds the named TalosCluster, or else the only one. It does so only if an Ichor kind is selected.
func (p *planner) selectTalosCluster(ctx context.Context) error {
	if !slices.ContainsFunc(p.wanted.Kinds, func(k Kind) bool { return k.Profile == Ichor }) {
		return nil
	}
	kind := Kinds()[slices.IndexFunc(Kinds(), func(k Kind) bool { return k.Kind == kindTalosCluster })]
	clusters, err := p.list(ctx, kind)
	if errors.Is(err, cluster.ErrUnserved) && !p.wanted.Named && p.wanted.TalosCluster == "" {
		return nil // planner.read reports each unserved kind
	}
	if errors.Is(err, cluster.ErrForbidden) && p.wanted.Namespace == "" {
		return fmt.Errorf("%w; or pass --talos-cluster NAMESPACE/NAME", err)
	}
	if err != nil {
		return err
	}
	var names []string
	for _, c := range clusters {
		names = append(names, c.id.Namespace+"/"+c.id.Name)
	}
	if p.wanted.TalosCluster != "" {
		clusters = slices.DeleteFunc(clusters, func(c object) bool { return c.id.Name != p.wanted.TalosCluster })
	}
	switch {
	case len(clusters) == 1:
		p.wanted.TalosCluster, p.wanted.Namespace = clusters[0].id.Name, clusters[0].id.Namespace
		return nil
	case len(names) == 0:
		return errors.New("no TalosCluster found; check that --context is the cluster that runs Ichor")
	case len(clusters) == 0:
		return fmt.Errorf("no TalosCluster named %s; available: %s", p.wanted.TalosCluster, strings.Join(names, ", "))
	}
	return fmt.Errorf("multiple TalosClusters: %s; choose one with --talos-cluster", strings.Join(names, ", "))
}

// readTracking reads Argo CD's tracking settings. If they are forbidden or invalid, it warns and uses the defaults.
func (p *planner) readTracking(ctx context.Context, objects []object) error {
	declared, err := p.in.Cluster.DeclaredTracking(ctx, p.in.ArgoCD)
	switch {
	case errors.Is(err, cluster.ErrNotFound):
		return nil // Argo CD is not installed
	case errors.Is(err, cluster.ErrForbidden), errors.Is(err, cluster.ErrTracking):
		p.plan.Findings = append(p.plan.Findings, finding.Finding{Rule: RuleUnknown, Severity: finding.Warning,
			Message: "assuming Argo CD's default tracking annotation and label: " + err.Error()})
		declared = defaultTracking()
	case err != nil:
		return err
	}
	p.tracking.ArgoCD = &declared
	for _, o := range objects {
		if o.app != nil {
			p.tracking.Applications = append(p.tracking.Applications, o.id.Name)
		}
	}
	labelled := func(o object) bool {
		return text(kubefields.NestedMap(o.tree, "metadata", "labels"), declared.LabelKey) != ""
	}
	if p.tracking.Applications != nil || !slices.ContainsFunc(objects, labelled) {
		return nil
	}
	apps, err := p.in.Cluster.Objects(ctx, argoGroup, argocd.Kind, cluster.ListOptions{Namespace: p.in.ArgoCD})
	if errors.Is(err, cluster.ErrForbidden) || errors.Is(err, cluster.ErrUnserved) {
		return nil // with the Applications unknown, any instance label counts as tracking
	}
	p.tracking.Applications = []string{}
	for _, a := range apps {
		p.tracking.Applications = append(p.tracking.Applications, text(kubefields.NestedMap(a, "metadata"), "name"))
	}
	return err
}
