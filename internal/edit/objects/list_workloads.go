package objects

import (
	"cmp"
	"context"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/edit/appedit"
	"github.com/kubectl-apl/kubectl-apl/internal/kube/workload"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/concurrent"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// ContainerList lists the containers of the selected apps.
//
// It has the form of a Kubernetes list, so that kubectl's printers take it. Secrets are masked.
type ContainerList struct {
	// APIVersion is always `kubectl-apl/v1`.
	APIVersion string `json:"apiVersion"`
	// Kind is always `ContainerList`.
	Kind string `json:"kind"`
	// Items has one entry for each container.
	Items []ListedContainer `json:"items"`
	// LeftOut lists the apps that the plugin could not render.
	LeftOut []LeftOutApp `json:"leftOut,omitempty"`
}

// ListedContainer is a container of a workload. A replica count, request or limit is omitted if the manifests do not set it.
type ListedContainer struct {
	// APIVersion is always `kubectl-apl/v1`.
	APIVersion string `json:"apiVersion"`
	// Kind is always `Container`.
	Kind string `json:"kind"`
	// App is the name of the app.
	App string `json:"app"`
	// Assumed is true if the app has no Application in git. In that case, the workload might not exist, or might have another name.
	Assumed bool `json:"assumed,omitempty"`
	// Namespace is the namespace of the workload.
	Namespace string `json:"namespace"`
	// Workload is the workload, as `kind/name`. You can pass this name to `kubectl apl set`.
	Workload string `json:"workload"`
	// Container is the name of the container.
	Container string `json:"container"`
	// Init is true for an init container.
	Init bool `json:"init"`
	workload.Scale
	// CPURequest is the CPU request, as a Kubernetes quantity.
	CPURequest string `json:"cpuRequest,omitempty"`
	// CPULimit is the CPU limit, as a Kubernetes quantity.
	CPULimit string `json:"cpuLimit,omitempty"`
	// MemoryRequest is the memory request, as a Kubernetes quantity.
	MemoryRequest string `json:"memoryRequest,omitempty"`
	// MemoryLimit is the memory limit, as a Kubernetes quantity.
	MemoryLimit string `json:"memoryLimit,omitempty"`
	// OtherResources has the requests and limits for resources other than CPU and memory, with keys such as
	// `limits.ephemeral-storage`.
	OtherResources map[string]string `json:"otherResources,omitempty"`
}

// WorkloadKey returns a text that the containers of one workload share, and no others.
func (item ListedContainer) WorkloadKey() string {
	return item.App + " " + item.Namespace + " " + item.Workload
}

// ListWorkloads renders apps, and lists the containers of their workloads. An app that does not render is named in LeftOut.
func ListWorkloads(ctx context.Context, repo appedit.Repo, refs []appedit.Ref) (*ContainerList, error) {
	f := newFinder(repo, "")
	refs = withApplications(f, refs)
	if err := f.render(ctx, refs); err != nil {
		return nil, err
	}
	items := make([][]ListedContainer, len(refs))
	leftOut := make([]*LeftOutApp, len(refs))
	err := concurrent.Each(ctx, refs, func(i int, ref appedit.Ref) {
		leftOut[i] = whyLeftOut(ctx, ref, f.apps[ref])
		if leftOut[i] == nil {
			items[i] = listContainers(ctx, f.apps[ref].rendered)
		}
	})
	if err != nil {
		return nil, err
	}
	list := &ContainerList{APIVersion: finding.APIVersion, Kind: "ContainerList", Items: []ListedContainer{}}
	for i, ref := range refs {
		if leftOut[i] != nil {
			list.LeftOut = append(list.LeftOut, *leftOut[i])
			continue
		}
		f.printWarnings(ref)
		list.Items = append(list.Items, items[i]...)
	}
	return list, nil
}

// withApplications returns the apps in refs that have an Application, and warns about each other one.
func withApplications(f *finder, refs []appedit.Ref) (kept []appedit.Ref) {
	deployed := f.repo.Deployed()
	for _, ref := range refs {
		if _, isPlatform := f.repo.PlatformFiles(); isPlatform && !slices.Contains(deployed, ref) {
			f.repo.Deps.Warn("%s has no Application file, so it has no workloads", ref.Name)
			continue
		}
		kept = append(kept, ref)
	}
	return kept
}

// listContainers returns the containers of an app, sorted by their workloads.
func listContainers(ctx context.Context, r *renderedApp) (items []ListedContainer) {
	workloads := r.objects(workload.Is)
	if len(workloads) == 0 {
		return nil
	}
	autoscalers := map[string][]manifest.Object{}
	for _, t := range r.objects(workload.IsAutoscaler) {
		autoscalers[t.namespace()] = append(autoscalers[t.namespace()], t.Object)
	}
	hidden := r.Hider(ctx)
	for _, t := range workloads {
		shared := ListedContainer{
			APIVersion: finding.APIVersion, Kind: "Container", App: r.Name, Assumed: r.Argo != nil && r.Argo.IsAssumed(),
			Namespace: hidden.Name(t.namespace()), Workload: hidden.Name(workload.NameOf(t.Object.ID)),
			Scale: workload.ScaleOf(t.Object, autoscalers[t.namespace()]),
		}
		pod, _ := workload.PodOf(t.Object)
		for _, container := range pod.Containers() {
			items = append(items, shared.with(container, hidden))
		}
	}
	slices.SortStableFunc(items, func(a, b ListedContainer) int {
		return cmp.Or(cmp.Compare(a.Workload, b.Workload), cmp.Compare(a.Namespace, b.Namespace))
	})
	return items
}

// with returns a copy of the item that has the name and the resources of a container.
func (item ListedContainer) with(container workload.Container, hidden appedit.Hider) ListedContainer {
	item.Container = hidden.Name(container.Name)
	item.Init = container.IsInit
	item.OtherResources = map[string]string{}
	for name, amount := range container.Amounts {
		shown := hidden.Text(amount)
		switch name {
		case "requests.cpu":
			item.CPURequest = shown
		case "limits.cpu":
			item.CPULimit = shown
		case "requests.memory":
			item.MemoryRequest = shown
		case "limits.memory":
			item.MemoryLimit = shown
		default:
			item.OtherResources[hidden.Name(name)] = shown
		}
	}
	return item
}
