package references

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"

	"github.com/kubectl-apl/kubectl-apl/internal/kube/workload"
	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// TargetPort is the number of a port to which a Service sends.
type TargetPort struct {
	// Port is the Service's own port, and Target that of the pods.
	Port, Target string
	At           values.Path
	// IsDeclared is true if a container that the Service selects has the port.
	IsDeclared bool
}

// PortNumbers returns the ports that the containers of a workload declare, or those to which a Service sends.
func PortNumbers(o manifest.Object) (numbers []string) {
	pod, _ := workload.PodOf(o)
	for _, port := range inContainers(pod.Template, "*.ports.*.containerPort") {
		numbers = append(numbers, fmt.Sprint(port.value))
	}
	for _, port := range numericTargets(o) {
		numbers = append(numbers, port.Target)
	}
	return numbers
}

// TargetPorts returns the numeric ports of a Service that selects pods of some objects. It returns none if those declare no port.
func TargetPorts(service manifest.Object, objects []manifest.Object) []TargetPort {
	ports, selector := numericTargets(service), selected(service)
	if len(ports) == 0 || len(selector) == 0 {
		return nil
	}
	var declared []string
	for _, o := range objects {
		if workload.HasWholePod(o.ID) && podsOf(o).Has(selector[0]) {
			declared = append(declared, PortNumbers(o)...)
		}
	}
	if len(declared) == 0 {
		return nil
	}
	for i, port := range ports {
		ports[i].IsDeclared = slices.Contains(declared, port.Target)
	}
	return ports
}

func numericTargets(service manifest.Object) (ports []TargetPort) {
	if kindOf(service.ID) != Service {
		return nil
	}
	for _, item := range find(service.Tree, "spec.ports.*") {
		fields := kubefields.NestedMap(item.value)
		port := TargetPort{Port: fmt.Sprint(fields["port"]), At: item.at.Key("port")}
		if fields["targetPort"] != nil {
			port.Target, port.At = fmt.Sprint(fields["targetPort"]), item.at.Key("targetPort")
		}
		port.Target = cmp.Or(port.Target, port.Port)
		if _, err := strconv.Atoi(port.Target); err == nil {
			ports = append(ports, port)
		}
	}
	return ports
}
