package preflight

import (
	"cmp"
	"maps"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/platform/operator"
	"github.com/kubectl-apl/kubectl-apl/pkg/argocd"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// owners says who has written spec.source, and so may write it again, summarised over all apps: one line for each field
// manager. Where managedFields were not recorded, the annotation that kubectl apply leaves tells of it alone.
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
				"list them: kubectl get applications.argoproj.io -n argocd -o yaml --show-managed-fields",
				"%s own spec.source of some apps", finding.Count(len(managers)-i, "more field manager"))
			return
		}
		if m.Name != OperatorManager || !c.AppsOnly { // what it writes there is the input of reconcile
			c.owner(m, apps[m])
		}
	}
}

// maxManagers bounds how many field managers have a line: a name can hold a version, or anything at all.
const maxManagers = 10

func (c *checker) owner(m argocd.Manager, apps []*argocd.Application) {
	var names []string
	for _, a := range apps {
		names = append(names, label(a))
	}
	k := kindOf(m, " (ignored while spec.sources is set)")
	severity, next := k.severity, k.next
	if m.Name == argoManager {
		if parents := c.parents(apps); parents != "" {
			next = "owned by " + parents + ": " + next
		}
	}
	operation := ""
	if m.Operation != "" {
		operation = " (" + m.Operation + ")"
	}
	c.add(severity, RuleSourceOwner, next, "%s%s owns spec.source of %s: %s", m.Name, operation, named(names), k.means)
}

// parents names the Applications that sync the given ones, from their tracking ids. The root app is none: it is to.
func (c *checker) parents(apps []*argocd.Application) string {
	var names []string
	for _, a := range apps {
		if name := a.TrackedBy(); name != "" && name != c.RootApp {
			names = append(names, name)
		}
	}
	return named(names)
}

// unowned counts the moving Applications of which nobody can tell who owns spec.source.
func (c *checker) unowned() (n int) {
	for _, a := range c.Moving {
		if !a.HasManagedFields() {
			n++
		}
	}
	return n
}

// kind is what a field manager stands for.
type kind struct {
	severity    finding.Severity
	means, next string
}

// argoManager is the name under which Argo CD applies what an Application syncs (ArgoCDSSAManager).
const argoManager = "argocd-controller"

// OperatorManager is the field manager of the platform's operator.
const OperatorManager = operator.Manager

// Writer says what the manager of a field will do with it.
type Writer struct {
	argocd.Manager
	// Again tells that it writes the field again, so that what others make of it does not last.
	Again bool `json:"again"`
	// Means says who that is and when it writes, Next what ends that; "" where nothing does.
	Means string `json:"means"`
	Next  string `json:"next,omitempty"`
}

// WriterOf tells what a manager will do with a field that it owns, by the names that programs give themselves.
func WriterOf(m argocd.Manager) Writer {
	k := kindOf(m, "")
	return Writer{Manager: m, Again: k.means != once, Means: k.means, Next: k.next}
}

// once is what is said of a manager that writes nothing again.
const once = "a one-time change"

// kindOf tells what a manager will do, by the names that programs give themselves. A program that writes again puts
// spec.source back; that is harmless as long as it leaves spec.sources alone, which an update of the whole object does not: keep
// says so, and is "" for another field.
func kindOf(m argocd.Manager, keep string) kind {
	image := keep
	if keep != "" {
		image += ", so image updates stop"
	}
	for _, known := range []struct {
		names []string
		kind  kind
	}{
		{[]string{OperatorManager}, kind{finding.Info, "apl-operator restores it on every run" + keep, ""}},
		{[]string{"kubectl-client-side-apply", "kubectl-last-applied"}, kind{finding.Warning,
			"the next kubectl apply restores it and drops fields removed from its file",
			"replace the applied file with the one in the values repo, or delete it"}},
		{[]string{"kubectl"}, kind{finding.Warning, "the next kubectl apply --server-side restores it" + keep,
			"replace the applied file with the one in the values repo, or delete it"}},
		{[]string{"kubectl-edit", "kubectl-patch", "kubectl-replace", "kubectl-create", "argocd-server", "argocd-application-controller", "kubectl-apl", "kubectl-apl-handoff"},
			kind{finding.Info, once, ""}},
		{[]string{argoManager}, kind{finding.Warning, "another Application restores it on its next sync" + keep,
			"remove it from that Application, or pass that Application as --root-app"}},
		{[]string{"argocd-applicationset-controller"},
			kind{finding.Warning, "an ApplicationSet regenerates it", "change its template"}},
		{[]string{"argocd-image-updater"}, kind{finding.Warning, "Argo CD Image Updater sets images in it" + image,
			"point it at values.custom.yaml (write-back-method: git), or remove its annotations"}},
		{[]string{"helm", "Helm"}, kind{finding.Warning, "the next helm upgrade restores it" + keep,
			"set helm.sh/resource-policy: keep, then remove it from that release"}},
		{[]string{"kustomize-controller", "helm-controller", "flux-client-side-apply"},
			kind{finding.Warning, "Flux restores it at each interval" + keep, "remove it from Flux without pruning it"}},
		{[]string{"Terraform", "terraform", "HashiCorp"}, kind{finding.Warning,
			"the next terraform apply restores it" + keep, "remove it from the state (terraform state rm)"}},
	} {
		if slices.Contains(known.names, m.Name) {
			return known.kind
		}
	}
	return kind{finding.Warning, "an unknown field manager may restore it" + keep,
		"check which program uses that name and whether it still runs"}
}
