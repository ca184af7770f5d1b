package preflight

import (
	"cmp"
	"maps"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/cluster/liveapps"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/managedfields"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// owners reports each field manager that owns spec.source of a migrating app, because it may write that field again. If
// an app has no managedFields, the only evidence is the last-applied annotation of kubectl apply.
func (c *checker) owners() {
	apps := map[argocd.Manager][]*argocd.Application{}
	for _, a := range c.Moving {
		for _, m := range a.SourceOwners() {
			apps[m] = append(apps[m], a)
		}
	}
	managers := slices.SortedFunc(maps.Keys(apps), func(a, b argocd.Manager) int {
		return cmp.Or(cmp.Compare(len(apps[b]), len(apps[a])), cmp.Compare(a.Name, b.Name), cmp.Compare(a.Operation, b.Operation))
	})
	for i, m := range managers {
		if i == maxManagers {
			c.add(finding.Warning, RuleSourceOwner,
				"list them: "+finding.Command("kubectl get applications.argoproj.io -n argocd -o yaml --show-managed-fields"),
				"%s own spec.source of some apps", finding.Count(len(managers)-i, "more field manager"))
			return
		}
		if m.Name != OperatorManager || !c.AppsOnly { // reconcile needs the operator's spec.source
			c.owner(m, apps[m])
		}
	}
}

// maxManagers limits the number of field managers reported. Their names are arbitrary and can include versions.
const maxManagers = 10

func (c *checker) owner(m argocd.Manager, apps []*argocd.Application) {
	var names []string
	for _, a := range apps {
		names = append(names, label(a))
	}
	k := behaviorOf(m, " (ignored while spec.sources is set)")
	severity, next := k.severity, k.next
	if m.Name == managedfields.ArgoCDManager {
		if parents := c.parents(apps); parents != "" {
			next = finding.Prose("owned by "+parents+": ") + next
		}
	}
	operation := ""
	if m.Operation != "" {
		operation = " (" + m.Operation + ")"
	}
	c.add(severity, RuleSourceOwner, next, "%s%s owns spec.source of %s: %s", m.Name, operation, nameList(names), k.means)
}

// parents lists the Applications that track the given ones, according to their tracking IDs. It omits the root app.
func (c *checker) parents(apps []*argocd.Application) string {
	var names []string
	for _, a := range apps {
		if name := a.TrackedBy(); name != "" && name != c.RootApp {
			names = append(names, name)
		}
	}
	return nameList(names)
}

// withoutManagedFields counts the migrating Applications that have no managedFields.
func (c *checker) withoutManagedFields() (n int) {
	for _, a := range c.Moving {
		if !a.HasManagedFields() {
			n++
		}
	}
	return n
}

// behavior describes how a field manager treats a field that it owns, and how to stop it.
type behavior struct {
	severity finding.Severity
	means    string
	next     finding.Advice
}

// OperatorManager is the field manager of apl-operator.
const OperatorManager = liveapps.OperatorManager

// Writer describes a field manager and whether it will write a field again.
type Writer struct {
	argocd.Manager
	// Again is true if the field manager is expected to write the field again, which would revert changes by others.
	Again bool `json:"again"`
	// Means says which program uses this field manager name, and when the program writes the field.
	Means string `json:"means"`
	// Next says how to stop the program from writing the field.
	Next finding.Advice `json:"next,omitempty"`
}

// WriterOf describes a field manager, based on the names that well-known programs use. An unknown manager is assumed to
// write the field again.
func WriterOf(m argocd.Manager) Writer {
	k := behaviorOf(m, "")
	return Writer{Manager: m, Again: k.means != oneTimeChange, Means: k.means, Next: k.next}
}

// oneTimeChange is the description of a manager that does not write the field again.
const oneTimeChange = "a one-time change"

// behaviorOf looks up a field manager by name. The keep argument is a suffix for the message, and is omitted if the
// manager replaces the whole object. Callers pass it only for spec.source, to note that restoring that field is
// harmless while spec.sources is set.
func behaviorOf(m argocd.Manager, keep string) behavior {
	image := keep
	if keep != "" {
		image += ", so image updates stop"
	}
	for _, known := range []struct {
		names []string
		kind  behavior
	}{
		{[]string{OperatorManager}, behavior{finding.Info, "apl-operator restores it on every run" + keep, ""}},
		{[]string{"kubectl-client-side-apply", "kubectl-last-applied"}, behavior{finding.Warning,
			"the next kubectl apply restores it and drops fields removed from its file",
			"replace the applied file with the one in the values repo, or delete it"}},
		{[]string{"kubectl"}, behavior{finding.Warning, "the next kubectl apply --server-side restores it" + keep,
			"replace the applied file with the one in the values repo, or delete it"}},
		{[]string{"kubectl-edit", "kubectl-patch", "kubectl-replace", "kubectl-create", "argocd-server", "argocd-application-controller", "kubectl-apl", "kubectl-apl-handoff"},
			behavior{finding.Info, oneTimeChange, ""}},
		{[]string{managedfields.ArgoCDManager}, behavior{finding.Warning, "another Application restores it on its next sync" + keep,
			"remove it from that Application, or pass that Application as --root-app"}},
		{[]string{"argocd-applicationset-controller"},
			behavior{finding.Warning, "an ApplicationSet regenerates it", "change its template"}},
		{[]string{"argocd-image-updater"}, behavior{finding.Warning, "Argo CD Image Updater sets images in it" + image,
			"point it at values.custom.yaml (write-back-method: git), or remove its annotations"}},
		{[]string{"helm", "Helm"}, behavior{finding.Warning, "the next helm upgrade restores it" + keep,
			"set helm.sh/resource-policy: keep, then remove it from that release"}},
		{[]string{"kustomize-controller", "helm-controller", "flux-client-side-apply"},
			behavior{finding.Warning, "Flux restores it at each interval" + keep, "remove it from Flux without pruning it"}},
		{[]string{"Terraform", "terraform", "HashiCorp"}, behavior{finding.Warning,
			"the next terraform apply restores it" + keep, "remove it from the state (terraform state rm)"}},
	} {
		if slices.Contains(known.names, m.Name) {
			return known.kind
		}
	}
	return behavior{finding.Warning, "an unknown field manager may restore it" + keep,
		"check which program uses that name and whether it still runs"}
}
