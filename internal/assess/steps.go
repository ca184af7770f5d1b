package assess

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"k8s.io/apimachinery/pkg/api/resource"

	"github.com/kubectl-apl/kubectl-apl/internal/kube"
	"github.com/kubectl-apl/kubectl-apl/internal/kube/dryrun"
	"github.com/kubectl-apl/kubectl-apl/internal/text/phrase"
)

// IsSurelyImmutable reports whether the sync will fail on an immutable field, without a condition.
func (r Risk) IsSurelyImmutable() bool { return r.Kind == Immutable && r.Condition == "" }

// Steps returns the commands that get a change of an immutable field into the cluster, once git has it. It returns none for
// an object that holds data, since deleting that is no routine.
func (o Object) Steps() (commands []string) {
	if !slices.ContainsFunc(o.Risks, Risk.IsSurelyImmutable) || dryrun.HoldsData(o.ID) {
		return nil
	}
	namespace := ""
	if o.ID.Namespace != "" {
		namespace = " -n " + phrase.ShellQuote(o.ID.Namespace)
	}
	remove := "kubectl delete " + phrase.Join(".", strings.ToLower(o.ID.Kind), o.ID.Group) + namespace + " " + phrase.ShellQuote(o.ID.Name)
	if o.ID.Kind != "StatefulSet" || o.ID.Group != "apps" {
		return []string{remove}
	}
	for _, template := range kube.Nested[[]any](o.After, "spec", "volumeClaimTemplates") {
		if claims := o.claimsToResize(template); claims != nil {
			patch := phrase.JSON(object{"spec": object{"resources": object{"requests": object{"storage": sizeOf(template)}}}})
			commands = append(commands, "kubectl patch pvc"+namespace+" "+strings.Join(claims, " ")+" -p "+phrase.ShellQuote(patch))
		}
	}
	// Without --cascade=orphan, the pods would stop, and a retention policy could delete the claims.
	return append(commands, remove+" --cascade=orphan")
}

func sizeOf(template any) any {
	return kube.Nested[any](template, "spec", "resources", "requests", "storage")
}

// quantity returns zero for a value that is none.
func quantity(value any) resource.Quantity {
	q, _ := resource.ParseQuantity(fmt.Sprint(value))
	return q
}

// claimsToResize returns the claims that a StatefulSet has made from a template, if that grows. A claim cannot shrink.
func (o Object) claimsToResize(template any) (claims []string) {
	name := kube.NestedString(template, "metadata", "name")
	wanted := quantity(sizeOf(template))
	isSmaller := func(old any) bool {
		return kube.NestedString(old, "metadata", "name") == name && wanted.Cmp(quantity(sizeOf(old))) > 0
	}
	if !slices.ContainsFunc(kube.Nested[[]any](o.Before, "spec", "volumeClaimTemplates"), isSmaller) {
		return nil
	}
	const most = 100
	number := func(fallback string, keys ...string) int {
		n, _ := strconv.Atoi(cmp.Or(strings.TrimSuffix(phrase.JSON(kube.Nested[any](o.Before, keys...)), "null"), fallback)) // The API server has taken it.
		return n
	}
	first := number("0", "spec", "ordinals", "start")
	for i := range min(number("1", "spec", "replicas"), most) {
		claims = append(claims, phrase.ShellQuote(fmt.Sprintf("%s-%s-%d", name, o.ID.Name, first+i)))
	}
	return claims
}
