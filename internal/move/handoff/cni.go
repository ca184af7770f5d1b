package handoff

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/cluster"
)

// Names from Ichor's cluster API, ichor.maesh.dev/v1alpha1.
const (
	ichorGroup       = "ichor.maesh.dev"
	talosClusterKind = "TalosCluster"
	// automatic is the value of spec.cni.handover that Ichor's controller waits for.
	automatic = "automatic"
)

// talosCluster finds the object that Options.TalosCluster names. A bare name is searched for in all namespaces.
func talosCluster(ctx context.Context, p *Plan, _ string) (Object, error) {
	o := Object{Kind: talosClusterKind, apiVersion: ichorGroup + "/v1alpha1", resource: "talosclusters." + ichorGroup}
	namespace, name, both := strings.Cut(p.options.TalosCluster, "/")
	if both {
		o.Namespace, o.Name = namespace, name
		return o, nil
	}
	list, err := p.in.ListMetadata(ctx, ichorGroup, talosClusterKind)
	if errors.Is(err, cluster.ErrForbidden) {
		return Object{}, fmt.Errorf("%w; or pass --talos-cluster NAMESPACE/NAME", err)
	}
	if errors.Is(err, cluster.ErrUnserved) {
		return Object{}, fmt.Errorf("%w; check that --context is the cluster that runs Ichor", err)
	}
	if err != nil {
		return Object{}, err
	}
	var all, found []string
	for _, m := range list {
		all = append(all, m.Namespace+"/"+m.Name)
		if m.Name == p.options.TalosCluster {
			o.Namespace, o.Name = m.Namespace, m.Name
			found = append(found, m.Namespace+"/"+m.Name)
		}
	}
	slices.Sort(all)
	known := "none found"
	if len(all) > 0 {
		known = "available: " + strings.Join(all, ", ")
	}
	switch {
	case p.options.TalosCluster == "":
		return Object{}, fmt.Errorf("component cni needs --talos-cluster; %s", known)
	case len(found) == 0:
		return Object{}, fmt.Errorf("--talos-cluster %s: %w; %s", p.options.TalosCluster, cluster.ErrNotFound, known)
	case len(found) > 1:
		slices.Sort(found)
		return Object{}, fmt.Errorf("--talos-cluster %s is ambiguous; use one of %s",
			p.options.TalosCluster, strings.Join(found, ", "))
	}
	return o, nil
}

func automaticCNI(p *Plan) (change, string) {
	c := change{keys: []string{"spec", "cni", "handover"}, value: automatic}
	if value, _ := lookup(p.live, c.keys); value == automatic {
		return c, "spec.cni.handover is already automatic"
	}
	return c, ""
}
