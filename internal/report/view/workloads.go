package view

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/edit/objects"
	"github.com/kubectl-apl/kubectl-apl/internal/kube/workload"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/internal/report"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// Containers lists the containers of each workload. It only counts the apps that are left out: the caller names them.
func (v View) Containers(list *objects.ContainerList) *report.Report {
	workloads := report.Distinct(list.Items, objects.ListedContainer.WorkloadKey)
	apps := report.Distinct(list.Items, func(c objects.ListedContainer) string { return c.App })
	verdict := fmt.Sprintf("Found %s in %s of %s",
		finding.Count(len(list.Items), "container"), finding.Count(len(workloads), "workload"), finding.Count(len(apps), "app"))
	unlimited := group.Where(list.Items, func(c objects.ListedContainer) bool { return c.MemoryLimit == "" })
	if len(unlimited) > 0 {
		verdict += ". The memory limit is missing in " + finding.Count(len(unlimited), "container")
	}
	r := newReport(verdict+".", nil, v.ContainerTable(list))
	if assumed := group.Where(list.Items, func(c objects.ListedContainer) bool { return c.Assumed }); len(assumed) > 0 {
		names := report.Distinct(assumed, func(c objects.ListedContainer) string { return c.App })
		r.Outcome = "No Application in git deploys " + v.named("app", names) + ", so the listed workloads may differ from the cluster."
	}
	CountLeftOut(r, len(list.LeftOut))
	return r
}

// ContainerTable returns a row for each container. No cell is empty or has a space, and the memory limit is always the last
// one, so that grep and awk can select rows.
func (v View) ContainerTable(list *objects.ContainerList) report.Group {
	header := []string{"APP", "WORKLOAD", "CONTAINER", "REPLICAS"}
	if v.Wide {
		header = append(header, "NAMESPACE", "OTHER-RESOURCES")
	}
	table := report.Table("", append(header, "CPU-REQ", "CPU-LIMIT", "MEM-REQ", "MEM-LIMIT")...).With(report.Heading, report.Heading)
	for _, c := range list.Items {
		name := orDash(c.Container)
		if c.Init {
			name = "init:" + name
		}
		row := []string{c.App, c.Workload, name, replicasCell(c.Scale)}
		if v.Wide {
			row = append(row, c.Namespace, otherResourcesCell(c.OtherResources))
		}
		for _, amount := range []string{c.CPURequest, c.CPULimit, c.MemoryRequest, c.MemoryLimit} {
			row = append(row, cmp.Or(amount, "<none>"))
		}
		table.Row(row...)
	}
	return table
}

// replicasCell returns a plain number only if the manifest fixes it. It never returns <none>, which stands for a missing
// request or limit.
func replicasCell(scale workload.Scale) string {
	switch scale.Scaling {
	case workload.ScalingFixed:
		return fmt.Sprint(*scale.Replicas)
	case workload.ScalingAutoscaler:
		if scale.MinReplicas == nil || scale.MaxReplicas == nil {
			return "auto"
		}
		return fmt.Sprintf("auto:%d-%d", *scale.MinReplicas, *scale.MaxReplicas)
	case workload.ScalingNone:
		return "-"
	case workload.ScalingInvalid:
		return workload.InvalidAmount
	}
	return string(scale.Scaling)
}

// otherResourcesCell returns a text such as "limits.ephemeral-storage=1Gi,limits.example.com/gpu=1", or a dash.
func otherResourcesCell(amounts map[string]string) string {
	var entries []string
	for _, name := range slices.Sorted(maps.Keys(amounts)) {
		entries = append(entries, name+"="+amounts[name])
	}
	return orDash(strings.Join(entries, ","))
}

// CountLeftOut makes the number of apps that a list lacks its verdict, if there are any. The previous verdict becomes a detail.
func CountLeftOut(r *report.Report, apps int) {
	if apps == 0 {
		return
	}
	if len(r.Groups) > 0 { // Counts of zero would look like a result.
		r.AddDetails(r.Verdict)
	}
	r.Verdict = finding.Count(apps, "app") + " could not be listed."
	r.Failed = true
}
