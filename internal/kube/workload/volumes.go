package workload

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"

	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// Volume is a part of a workload from which each pod gets a claim.
type Volume struct {
	// Name tells the volumes of a workload apart. The claims of a StatefulSet begin with it.
	Name string
	// At is the part itself, and Size and Class are its fields. The object may lack any of them.
	At, Size, Class values.Path
	// Grows is true if a larger size reaches the existing claims.
	Grows bool
}

// Volumes returns the volumes of an object.
func Volumes(o manifest.Object) (volumes []Volume) {
	k, _ := kindOf(o)
	if k.claimTemplates != "" {
		for i := range kubefields.Nested[[]any](o.Tree, "spec", k.claimTemplates) {
			volumes = append(volumes, claimTemplate(o, inSpec(k.claimTemplates).Index(i), ""))
		}
	}
	if k.operator == nil {
		return volumes
	}
	storage := kubefields.NestedMap(o.Tree, "spec", k.operator.storage)
	isTemporary := storage["emptyDir"] != nil || storage["ephemeral"] != nil // Both win over the template.
	if storage["volumeClaimTemplate"] != nil && !isTemporary {
		at := inSpec(k.operator.storage).Key("volumeClaimTemplate")
		volumes = append(volumes, claimTemplate(o, at, k.workloadName(o)+k.operator.claimSuffix))
	}
	for _, name := range k.operator.resized {
		at := inSpec(name)
		grows := valueAt(o.Tree, at.Key("resizeInUseVolumes")) != false
		volumes = append(volumes, Volume{Name: name, At: at, Size: at.Key("size"), Class: at.Key("storageClass"), Grows: grows})
	}
	return volumes
}

func claimTemplate(o manifest.Object, at values.Path, defaultName string) Volume {
	name := kubefields.NestedString(valueAt(o.Tree, at), "metadata", "name")
	return Volume{
		Name: cmp.Or(name, defaultName), At: at,
		Size: slices.Concat(at, dotted("spec.resources.requests.storage")), Class: slices.Concat(at, dotted("spec.storageClassName")),
	}
}

// HasClaimTemplates reports whether an object is, or makes, a StatefulSet with templates for claims.
func HasClaimTemplates(o manifest.Object) bool {
	k, _ := kindOf(o)
	return k.controller == statefulSet && len(Volumes(o)) > 0
}

// Claims returns the names of the claims that an operator's StatefulSets make of a volume. It returns none if they are many.
func (v Volume) Claims(o manifest.Object) (names []string) {
	const most = 20
	count := func(field string) int {
		n, err := strconv.Atoi(fmt.Sprint(kubefields.Nested[any](o.Tree, "spec", field)))
		if err != nil {
			return 1
		}
		return min(max(n, 0), most+1)
	}
	k, _ := kindOf(o)
	shards, pods := max(count("shards"), 1), count(k.replicas)
	if k.controller != statefulSet || shards*pods > most {
		return nil
	}
	for shard := range shards {
		set := k.workloadName(o)
		if shard > 0 {
			set += fmt.Sprint("-shard-", shard)
		}
		for pod := range pods {
			names = append(names, fmt.Sprintf("%s-%s-%d", v.Name, set, pod))
		}
	}
	return names
}

// workloadName returns the name with which the pods of an object begin.
func (k kind) workloadName(o manifest.Object) string {
	if k.operator == nil {
		return o.ID.Name
	}
	return k.operator.prefix + o.ID.Name + k.operator.suffix
}
