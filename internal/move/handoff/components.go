package handoff

import (
	"context"
	"fmt"
	"strings"
)

// component defines a handoff, which changes one field of one object.
type component struct {
	// name is the command argument, with placeholders in angle brackets. description is shown to the user.
	name, description string
	// object finds the object to patch. Its rest parameter is the part of the command's argument after the first slash.
	object func(ctx context.Context, p *Plan, rest string) (Object, error)
	// change returns the change for the live object. If no change is needed, the done result gives the reason.
	change func(p *Plan) (c change, done string)
	// check adds findings for anything that blocks the handoff.
	check func(ctx context.Context, p *Plan) error
}

// components returns the supported handoffs. To support another one, add a row.
func components() []component {
	return []component{
		{"apps", "turn on auto-sync for the root app (spec.syncPolicy.automated)", rootApp, automate, checkRootApp},
		{"app/<namespace>/<releaseName>", "remove the old inline source (spec.source)", oneApp, dropSource, checkApp},
		{"cni", "hand the TalosCluster's CNI to Argo CD (spec.cni.handover: automatic)", talosCluster, automaticCNI, noCheck},
	}
}

// Component is the name and description of a component that can be handed off.
type Component struct{ Name, What string }

// Components returns the supported components, for use in help text.
func Components() []Component {
	var out []Component
	for _, c := range components() {
		out = append(out, Component{c.name, c.description})
	}
	return out
}

// find returns the component that the argument names, and the part of the argument after the first slash.
func find(arg string) (component, string, error) {
	name, rest, more := strings.Cut(arg, "/")
	var known []string
	for _, c := range components() {
		own, _, takes := strings.Cut(c.name, "/")
		if own == name && takes == more && (!more || rest != "") {
			return c, rest, nil
		}
		known = append(known, c.name)
	}
	return component{}, "", fmt.Errorf("%w: %q; use one of %s", ErrUnknown, arg, strings.Join(known, ", "))
}
