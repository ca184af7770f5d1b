package references

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/kube/workload"
	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
)

// coreGroup stands for the API group without a name. Several implementations of the Gateway API accept this word for it too.
const coreGroup = "core"

// usualGroups returns the API group of each kind that a reference can name together with a group.
func usualGroups() map[string]string {
	return map[string]string{
		secret: coreGroup, configMap: coreGroup, Service: coreGroup,
		"Deployment": "apps", "StatefulSet": "apps", "DaemonSet": "apps", "Rollout": "argoproj.io",
		gateway: gatewayGroup, "Issuer": certManagerGroup, "ClusterIssuer": certManagerGroup,
	}
}

// usualGroup returns the API group that has the kind of a target, or "" if that is unknown.
func (t Target) usualGroup() string { return usualGroups()[t.Kind] }

// GroupAdvice says which API group a reference to the target has to name.
func (t Target) GroupAdvice() string {
	if t.usualGroup() == coreGroup {
		return `change the group to ""`
	}
	return "change the group to " + phrase.Quote(t.usualGroup())
}

// MayNameOtherKind reports whether the group of a reference can be that of another project's kind with the same name, such as the
// StatefulSet of apps.kruise.io. The group of a CRD has a dot, and no version.
func (r Reference) MayNameOtherKind() bool {
	canHaveCRDs := strings.Contains(r.OtherGroup, ".") && !strings.Contains(r.OtherGroup, "/")
	return canHaveCRDs && !slices.Contains(slices.Collect(maps.Values(usualGroups())), r.OtherGroup)
}

// otherGroup returns the API group that the fields of a row name, or "" if that is the usual one of the target.
func (r row) otherGroup(fields object, t Target) string {
	if r.group == nil || t.usualGroup() == "" {
		return ""
	}
	if named := r.group(fields); named != t.usualGroup() {
		return named
	}
	return ""
}

func groupOfWorkload(fields object) string {
	return cmp.Or(workload.GroupOfTarget(fields), coreGroup)
}

// groupOfVerticalTarget follows the VerticalPodAutoscaler, which finds the workloads of Kubernetes by their kind alone.
func groupOfVerticalTarget(fields object) string {
	if fields["kind"] != "Rollout" {
		return ""
	}
	return groupOfWorkload(fields)
}

// groupInGatewayAPI tells an empty group, which is the core group, from a missing one.
func groupInGatewayAPI(fields object) string {
	group, isNamed := fields["group"].(string)
	if !isNamed {
		return ""
	}
	return cmp.Or(group, coreGroup)
}

func groupOfIssuer(fields object) string { return kubefields.NestedString(fields, "group") }
