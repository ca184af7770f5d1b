package livefields

import (
	"context"
	"maps"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/cluster"
	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/internal/model/managedfields"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/treediff"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// Kept holds fields of a live object that git has removed. Its names and paths are the user's text, but it shows no values.
type Kept struct {
	Object manifest.ID

	fields []field
	live   map[string]any
}

// removed returns the live fields that only the later manifest lacks. It leaves out the fields that Argo CD ignores.
func (c comparison) removed(before, after map[string]any) []field {
	owners := withStringDataOwner(managedfields.Of(c.live), before)
	object := field{live: c.live, before: withSecretData(before), after: withSecretData(after), owners: owners}
	compared, _ := c.left.Served(c.live, c.live)
	return slices.DeleteFunc(object.removed(), func(f field) bool { return f.in(compared) == nil })
}

// isHarmless reports whether nobody has to know that a removed field has stayed. That is so for the replicas, which a chart
// leaves out for an autoscaler, and for an empty map or list.
func (f field) isHarmless() bool { return IsReplicas(f.path) || values.IsEmpty(f.live) }

// Patcher patches live objects. cluster.Client implements it.
type Patcher interface {
	PatchObject(ctx context.Context, object map[string]any, patch []cluster.Operation, options cluster.WriteOptions) (map[string]any, error)
}

// DryRun is a server-side dry run of one object, as Argo CD's field manager.
type DryRun struct {
	Left manifest.Left
	// Trusted holds the managers whose fields Argo CD ignores.
	Trusted []string
	// Desired is the manifest, and Applied is what the API server makes of it and Live.
	Desired, Live, Applied map[string]any
}

// KeptIn returns the fields that Helm or Argo CD has set, that the manifest lacks, and that the dry run has left because
// another manager owns them.
func KeptIn(ctx context.Context, client Patcher, run DryRun) (Kept, error) {
	compared := comparison{left: run.Left, live: run.Live, trusted: run.Trusted}
	kept := Kept{Object: run.Left.ID, live: run.Live}
	for _, f := range compared.removed(withoutHelmMarks(run.Live), run.Desired) {
		wasApplied := len(thirdManagers(f.owners)) < len(f.owners)
		hasOtherOwner := len(slices.DeleteFunc(slices.Clone(f.owners), compared.mayKeep)) > 0
		isLeft := f.in(run.Applied) != nil && !f.isHarmless()
		if wasApplied && hasOtherOwner && isLeft {
			kept.fields = append(kept.fields, f)
		}
	}
	return kept.withoutDefaults(ctx, client)
}

// withoutDefaults removes the fields in a dry run, and leaves out those that the API server puts back. Helm 3 also owns the
// defaults that an object got at its creation, and a removed field can have had its default value.
func (k Kept) withoutDefaults(ctx context.Context, client Patcher) (Kept, error) {
	if len(k.fields) == 0 {
		return k, nil
	}
	defaulted, err := client.PatchObject(ctx, k.live, removing(k.fields), cluster.WriteOptions{Manager: managedfields.ArgoCDManager, DryRun: true})
	if err != nil {
		return k, err
	}
	k.fields = slices.DeleteFunc(slices.Clone(k.fields), func(f field) bool { return values.Equal(f.in(defaulted), f.live) })
	return k, nil
}

// withoutHelmMarks returns a live object without what Helm adds to each manifest, and without its status.
func withoutHelmMarks(live map[string]any) map[string]any {
	out := manifest.Plain(live)
	metadata := kubefields.NestedMap(out, "metadata")
	maps.DeleteFunc(kubefields.NestedMap(metadata, "annotations"), func(key string, _ any) bool { return strings.HasPrefix(key, "meta.helm.sh/") })
	delete(kubefields.NestedMap(metadata, "labels"), "app.kubernetes.io/managed-by")
	return out
}

// Fields returns the paths of the kept fields.
func (k Kept) Fields() (paths []treediff.Path) {
	for _, f := range k.fields {
		paths = append(paths, f.path)
	}
	return paths
}

// Managers returns the names of the managers that keep the fields, besides Argo CD.
func (k Kept) Managers() []string { return slices.DeleteFunc(namesOf(k.owners()), IsArgoCD) }

func (k Kept) owners() (owners []managedfields.Entry) {
	for _, f := range k.fields {
		owners = append(owners, f.owners...)
	}
	return owners
}

// Without returns a version of the object without the kept fields.
func (k Kept) Without(object map[string]any) map[string]any {
	for _, f := range k.fields {
		object = deleteFrom(object, f.elements).(map[string]any)
	}
	return object
}

// Command returns the kubectl command that removes the kept fields.
func (k Kept) Command() finding.Advice {
	patch := removing(k.fields)
	if guard, isNeeded := k.guard(); isNeeded {
		patch = slices.Insert(patch, 0, guard)
	}
	return finding.Command("kubectl patch "+k.arguments()+" --type json -p", phrase.JSON(patch))
}

// arguments returns the arguments of kubectl that select the object.
func (k Kept) arguments() string {
	resource := phrase.Join(".", strings.ToLower(k.Object.Kind), k.Object.Group)
	words := finding.ShellQuote(resource) + " " + finding.ShellQuote(k.Object.Name)
	if k.Object.Namespace != "" {
		words += " -n " + finding.ShellQuote(k.Object.Namespace)
	}
	return words
}

// guard returns a test that the object has not changed, and reports whether the patch needs one. Only a list item can get
// another pointer, and the command may be typed much later, or twice.
func (k Kept) guard() (cluster.Operation, bool) {
	key := "generation" // A new status does not raise it, but not every kind has it.
	metadata := kubefields.NestedMap(k.live, "metadata")
	if metadata[key] == nil {
		key = "resourceVersion"
	}
	return cluster.Test(metadata[key], "metadata", key), slices.ContainsFunc(k.fields, func(f field) bool { return f.isInList })
}

// removing returns the operations that remove some fields. The last item of a list goes first, so that the others keep their
// indexes.
func removing(fields []field) (patch []cluster.Operation) {
	for _, f := range slices.Backward(fields) {
		patch = append(patch, cluster.Remove(f.pointer...))
	}
	return patch
}
