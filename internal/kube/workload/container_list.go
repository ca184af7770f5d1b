package workload

import (
	"fmt"
	"strconv"

	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
)

// InvalidAmount stands for a request or a limit that is no quantity.
const InvalidAmount = "<invalid>"

// Container is a container of a pod, with the resources that its manifest asks for.
type Container struct {
	Name   string
	IsInit bool
	// Amounts holds the requests and limits under the names that a ResourceQuota has for them, such as limits.memory.
	Amounts map[string]string
}

// Containers returns the containers of the pod, and then its init containers. It leaves out the helpers that an operator
// adds, unless the custom resource configures them.
func (p Pod) Containers() (containers []Container) {
	for _, list := range []string{"containers", "initContainers"} {
		for _, item := range kubefields.Nested[[]any](p.Template, "spec", list) {
			name := kubefields.NestedString(item, "name")
			containers = append(containers, Container{Name: name, IsInit: list == "initContainers", Amounts: amountsOf(item)})
		}
	}
	return containers
}

// amountsOf returns the requests and limits of a container. A null is left out, as it is when the object is applied.
func amountsOf(container any) map[string]string {
	amounts := map[string]string{}
	for _, bound := range []string{"requests", "limits"} {
		for name, amount := range kubefields.NestedMap(container, "resources", bound) {
			if amount != nil {
				amounts[bound+"."+name] = amountText(amount)
			}
		}
	}
	return amounts
}

// amountText returns a quantity as the manifest has it, or InvalidAmount.
func amountText(amount any) string {
	if _, isQuantity := kubefields.ParseQuantity(amount); !isQuantity {
		return InvalidAmount
	}
	if number, isFloat := amount.(float64); isFloat { // fmt would print a large number with an exponent.
		return strconv.FormatFloat(number, 'f', -1, 64)
	}
	return fmt.Sprint(amount)
}
