package apicheck

import (
	"regexp"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/kube/dryrun"
	"github.com/kubectl-apl/kubectl-apl/internal/kube/workload"
	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// amountField matches the end of the path of an amount: in a pod, a claim, a volume, a quota or a LimitRange.
var amountField = regexp.MustCompile(`\.(resources\.(limits|requests)|capacity|hard|limits\[\d+\]\.\w+)(\.[\w-]+|\[".*"\])$|\.emptyDir\.sizeLimit$`)

// tinyAmounts finds the amounts of memory and storage that lack their unit, or have m for Mi. The API server takes them.
func tinyAmounts(o manifest.Object) (problems []dryrun.Problem) {
	isCore := o.ID.Group == "" && slices.Contains([]string{"PersistentVolumeClaim", "PersistentVolume", "ResourceQuota", "LimitRange"}, o.ID.Kind)
	if !isCore && !workload.Is(o.ID) {
		return nil
	}
	check := func(at values.Path, resource string, amount any) {
		if meant := kubefields.MeantAmount(resource, amount); meant != "" {
			problems = append(problems, dryrun.Problem{
				Type: dryrun.Suspect, At: at, Message: "this quantity is too small to work: no suffix means bytes, and m means thousandths of a byte",
				Next: finding.Prose("write " + meant + " if you mean that"), CannotBeMeant: true,
			})
		}
	}
	eachAmount(o.Tree["spec"], values.Path{}.Key("spec"), check)
	for _, volume := range workload.Volumes(o) {
		size, _ := values.Lookup(o.Tree, volume.Size)
		check(volume.Size, "storage", size)
	}
	return unique(problems)
}

// eachAmount visits the amounts of memory and storage below a node.
func eachAmount(node any, at values.Path, visit func(at values.Path, resource string, amount any)) {
	switch n := node.(type) {
	case map[string]any:
		for key, value := range n {
			eachAmount(value, at.Key(key), visit)
		}
	case []any:
		for i, item := range n {
			eachAmount(item, at.Index(i), visit)
		}
	default:
		if resource := at[len(at)-1].Key; kubefields.IsInBytes(resource) && amountField.MatchString(at.String()) {
			visit(at, resource, node)
		}
	}
}
