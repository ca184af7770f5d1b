package export

import (
	"fmt"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
)

// Profile names a set of kinds that are exported together.
type Profile string

// The profiles.
const (
	// Platform covers the platform's Argo CD objects and ApplicationInstances.
	Platform Profile = "platform"
	// Ichor covers the Ichor objects that define a Talos cluster.
	Ichor Profile = "ichor"
)

// Profiles lists the profiles, the default first.
func Profiles() []string { return []string{string(Platform), string(Ichor)} }

const (
	argoGroup  = "argoproj.io"
	ichorGroup = "ichor.maesh.dev"

	kindSet          = "ApplicationSet"
	kindTalosCluster = "TalosCluster"
	kindTalosMachine = "TalosMachine"
)

// Kind is an entry in the allow-list of exportable kinds.
type Kind struct {
	Group, Kind string
	Profile     Profile
	// wanted reports whether an object matches the selection. If it is nil, all objects match.
	wanted func(object, Selection) bool
	// skipReason returns why a selected object is skipped, or "" to export it. If it is nil, nothing is skipped.
	skipReason func(object) string
}

// Kinds returns the allow-list in the order in which objects are written: projects come before their Applications.
// Other kinds, in particular Secrets, are never read, so there is no deny-list to keep complete.
func Kinds() []Kind {
	return []Kind{
		{argoGroup, "AppProject", Platform, nil, skipProject},
		{argoGroup, argocd.Kind, Platform, named, skipApplication},
		{argoGroup, kindSet, Platform, nil, skipApplicationSet},
		{"apps.vworkspace.io", "ApplicationInstance", Platform, nil, skipTeamInstance}, // no Operation: applying reruns it
		{ichorGroup, kindTalosCluster, Ichor, isTalosCluster, nil},
		{ichorGroup, kindTalosMachine, Ichor, ofTalosCluster, skipTalosMachine},
		{ichorGroup, "TalosConfigPatch", Ichor, ofTalosCluster, nil},
		{ichorGroup, "TalosStorage", Ichor, ofTalosCluster, nil},
		{ichorGroup, "TalosEtcdBackup", Ichor, ofTalosCluster, nil},
	}
}

// String formats the kind as kubectl does: Kind.group.
func (k Kind) String() string { return k.Kind + "." + k.Group }

// matches reports whether the name refers to the kind. As in kubectl, case is ignored, and the name can be plural or
// include the group.
func (k Kind) matches(name string) bool {
	name, group, grouped := strings.Cut(strings.ToLower(name), ".")
	kind := strings.ToLower(k.Kind)
	return (!grouped || group == k.Group) && slices.Contains([]string{kind, kind + "s", kind + "es"}, name)
}

// ParseKinds returns the kinds of a profile that have the given names, or all if no name is given. They are in the
// order of the Kinds function.
func ParseKinds(profile Profile, names []string) ([]Kind, error) {
	if !slices.Contains(Profiles(), string(profile)) {
		return nil, fmt.Errorf("unknown profile %q; use one of %s", profile, strings.Join(Profiles(), ", "))
	}
	var own []Kind
	var known []string
	for _, k := range Kinds() {
		if k.Profile == profile {
			own, known = append(own, k), append(known, k.Kind)
		}
	}
	if len(names) == 0 {
		return own, nil
	}
	wanted := map[string]bool{}
	for _, name := range names {
		i := slices.IndexFunc(own, func(k Kind) bool { return k.matches(name) })
		if i < 0 {
			other := ""
			if i := slices.IndexFunc(Kinds(), func(k Kind) bool { return k.matches(name) }); i >= 0 {
				other = fmt.Sprintf("; %s is in profile %s", Kinds()[i].Kind, Kinds()[i].Profile)
			}
			return nil, fmt.Errorf("kind %q is not in profile %s; use one of %s%s",
				name, profile, strings.Join(known, ", "), other)
		}
		wanted[own[i].String()] = true
	}
	return slices.DeleteFunc(own, func(k Kind) bool { return !wanted[k.String()] }), nil
}

// skipApplication skips Applications that do not belong to the platform.
func skipApplication(o object) string {
	if class, why := o.app.Class(); class != argocd.Platform {
		return why
	}
	return ""
}

func skipProject(o object) string {
	if app.IsTeam(o.id.Name) {
		return "team project"
	}
	return ""
}

func skipApplicationSet(o object) string {
	made := kubefields.NestedMap(o.tree, "spec", "template", "spec")
	for _, name := range []string{o.id.Name, text(made, "project"), text(kubefields.NestedMap(made, "destination"), "namespace")} {
		if app.IsTeam(name) {
			return "generates Applications for " + name
		}
	}
	return ""
}

// named reports whether s.Apps selects the Application, by app ID or by name. An empty list selects all.
func named(o object, s Selection) bool {
	return len(s.Apps) == 0 || slices.Contains(s.Apps, o.id.Name) || slices.Contains(s.Apps, o.name())
}

func isTalosCluster(o object, s Selection) bool {
	return o.id.Name == s.TalosCluster && o.id.Namespace == s.Namespace
}

// ofTalosCluster reports whether o refers to the selected TalosCluster and is in the same namespace.
func ofTalosCluster(o object, s Selection) bool {
	return text(kubefields.NestedMap(o.tree, "spec", "clusterRef"), "name") == s.TalosCluster && o.id.Namespace == s.Namespace
}

// skipTalosMachine skips unapproved machines: Ichor discovered them, but no user declared them. See
// TalosMachineSpec.IsApproved in Ichor.
func skipTalosMachine(o object) string {
	if text(kubefields.NestedMap(o.tree, "spec"), "approvalState") != "approved" {
		return "not approved"
	}
	return ""
}

func skipTeamInstance(o object) string {
	if app.IsTeam(o.id.Namespace) {
		return "team instance"
	}
	return ""
}
