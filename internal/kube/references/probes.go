package references

import (
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/kube/workload"
	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// Probe is a probe that has the name of a port.
type Probe struct {
	// Kind is readinessProbe or startupProbe.
	Kind, Container, Port string
	// At is the field of the object that has the port's name.
	At values.Path
}

// UnresolvedProbes returns the probes that keep the pods of a workload from getting ready, because their own container has no port of
// that name. The kubelet discards the result of such a probe. So a liveness probe does no harm, and the pods of a Job still complete.
func UnresolvedProbes(o manifest.Object) (probes []Probe) {
	pod, _ := workload.PodOf(o)
	completes := o.ID.Kind == "Job" || o.ID.Kind == "CronJob"
	if !workload.HasWholePod(o.ID) || !pod.IsOwn() || completes {
		return nil
	}
	for _, list := range []string{"initContainers", "containers"} {
		for i, container := range kubefields.Nested[[]any](pod.Template, "spec", list) {
			at := pod.Field(values.PathOf("spec", list).Index(i))
			probes = append(probes, unresolvedProbesOf(container, at)...)
		}
	}
	return probes
}

func unresolvedProbesOf(container any, at values.Path) (probes []Probe) {
	for _, kind := range []string{"startupProbe", "readinessProbe"} {
		for _, action := range []string{"httpGet", "tcpSocket"} {
			name := kubefields.NestedString(container, kind, action, "port")
			hasName := func(port any) bool { return kubefields.NestedString(port, "name") == name }
			if name == "" || slices.ContainsFunc(kubefields.Nested[[]any](container, "ports"), hasName) {
				continue
			}
			probes = append(probes, Probe{
				Kind: kind, Container: kubefields.NestedString(container, "name"), Port: name, At: at.Key(kind).Key(action).Key("port"),
			})
		}
	}
	return probes
}
