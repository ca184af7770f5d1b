package livefields

import (
	"context"
	"errors"
	"maps"
	"slices"
	"strconv"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/lib/treediff"
	"github.com/kubectl-apl/kubectl-apl/internal/model/appspec"
	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/model/tree"
	"github.com/kubectl-apl/kubectl-apl/pkg/argocd"
	"github.com/kubectl-apl/kubectl-apl/pkg/cluster"
	"github.com/kubectl-apl/kubectl-apl/pkg/manifest"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// Removal is an object from whose manifest git has removed a field.
type Removal struct{ Before, After manifest.Object }

// Kept holds the fields of a live object that git has removed, and that a sync leaves because another manager owns them. Its
// names and paths are the user's text, but it shows no values.
type Kept struct {
	Object manifest.ID

	fields []field
	live   map[string]any
}

// KeptByHelm reads the objects of some removals. It returns the removed fields that Helm owns, and the objects that it has
// not read. The Application is the live one.
func (c *Checker) KeptByHelm(ctx context.Context, a *argocd.Application, removals []Removal) (kept []Kept, unread []Unread, err error) {
	app, err := c.forApp(a)
	if err != nil {
		return nil, nil, err
	}
	for _, r := range removals {
		o := app.inNamespace(r.After)
		if reason := app.whyUnread(o.ID); reason != "" {
			unread = append(unread, Unread{Object: o.ID, Reason: reason})
			continue
		}
		live, err := c.cluster.Live(ctx, o.Tree)
		switch {
		case errors.Is(err, cluster.ErrForbidden):
			unread = append(unread, Unread{Object: o.ID, Reason: mayNotGet})
		case errors.Is(err, cluster.ErrNotFound), errors.Is(err, cluster.ErrUnserved):
		case err != nil:
			return nil, nil, err
		default:
			compared := comparison{left: manifest.Left{ID: o.ID, Ignored: app.rules}, live: live, trusted: app.trusted}
			if fields := compared.removed(isHelm, r.Before.Tree, r.After.Tree); len(fields) > 0 {
				kept = append(kept, Kept{Object: o.ID, fields: fields, live: live})
			}
		}
	}
	return kept, unread, nil
}

func isHelm(m manager) bool { return m.name == appspec.HelmManager && m.operation == "Update" }

func isArgoCD(m manager) bool { return m.name == appspec.FieldManager && m.operation == "Apply" }

// removed returns the fields of the selected managers that only the later manifest lacks. It leaves out empty and ignored
// fields, the replicas, and those of a trusted manager.
func (c comparison) removed(selects func(manager) bool, before, after map[string]any) []field {
	var set fieldSet
	for _, m := range managersOf(c.live) {
		if selects(m) && !slices.Contains(c.trusted, m.name) {
			set = values.Merge(set, m.fields)
		}
	}
	compared, _ := c.left.Served(c.live, c.live)
	fields := removedFrom(set, versions{live: c.live, before: before, after: after}, field{})
	return slices.DeleteFunc(fields, func(f field) bool { return tree.IsEmpty(f.in(compared)) || IsReplicas(f.path) })
}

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

// KeptIn returns the fields that Helm or Argo CD has set, that the manifest lacks, and that the dry run has left. Helm also
// owns the defaults that an object got at its creation, so KeptIn removes the fields in another dry run, and sees which return.
func KeptIn(ctx context.Context, client Patcher, run DryRun) (Kept, error) {
	compared := comparison{left: run.Left, live: run.Live, trusted: run.Trusted}
	wasApplied := func(m manager) bool { return isHelm(m) || isArgoCD(m) }
	fields := compared.removed(wasApplied, withoutHelmMarks(run.Live), withSecretData(run.Desired))
	fields = slices.DeleteFunc(fields, func(f field) bool {
		return f.in(run.Applied) == nil || len(slices.DeleteFunc(ownersOf(run.Applied, f.path), compared.mayKeep)) == 0
	})
	kept := Kept{Object: run.Left.ID, live: run.Live}
	if len(fields) == 0 {
		return kept, nil
	}
	defaulted, err := client.PatchObject(ctx, run.Desired, removing(fields), cluster.WriteOptions{Manager: appspec.FieldManager, DryRun: true})
	if err != nil {
		return kept, err
	}
	kept.fields = slices.DeleteFunc(fields, func(f field) bool { return values.Equal(f.in(defaulted), f.in(run.Live)) })
	return kept, nil
}

// withoutHelmMarks returns a live object without what Helm adds to each manifest, and without its status.
func withoutHelmMarks(live map[string]any) map[string]any {
	out := manifest.Plain(live)
	metadata := kubefields.NestedMap(out, "metadata")
	maps.DeleteFunc(kubefields.NestedMap(metadata, "annotations"), func(key string, _ any) bool { return strings.HasPrefix(key, "meta.helm.sh/") })
	delete(kubefields.NestedMap(metadata, "labels"), "app.kubernetes.io/managed-by")
	return out
}

// withSecretData returns a manifest whose data also has the keys of its stringData, as the API server stores a Secret.
func withSecretData(desired map[string]any) map[string]any {
	texts := kubefields.NestedMap(desired, "stringData")
	if desired["kind"] != "Secret" || len(texts) == 0 {
		return desired
	}
	return values.Merge(desired, map[string]any{"data": texts})
}

// Fields returns the paths of the kept fields.
func (k Kept) Fields() (paths []treediff.Path) {
	for _, f := range k.fields {
		paths = append(paths, f.path)
	}
	return paths
}

// Managers returns the names of the managers that keep the fields.
func (k Kept) Managers() []string {
	var owners []manager
	for _, f := range k.fields {
		owners = append(owners, ownersOf(k.live, f.path)...)
	}
	return slices.DeleteFunc(namesOf(owners), IsArgoCD)
}

// Without returns a version of the object without the kept fields.
func (k Kept) Without(object map[string]any) map[string]any {
	for _, f := range k.fields {
		object = deleteFrom(object, f.elements).(map[string]any)
	}
	return object
}

// Command returns the kubectl command that removes the kept fields. It also drops Helm's entry from managedFields, so that the
// next removal arrives by itself.
func (k Kept) Command() string { return k.command(removing(k.fields)) }

// ReleaseCommand is like Command, but leaves a field that Argo CD owns too to the next sync. That is for a field which the
// API server refuses beside its successor, as value beside valueFrom.
func (k Kept) ReleaseCommand() string {
	isShared := func(f field) bool { return slices.ContainsFunc(ownersOf(k.live, f.path), isArgoCD) }
	return k.command(removing(slices.DeleteFunc(slices.Clone(k.fields), isShared)))
}

func (k Kept) command(patch []cluster.Operation) string {
	managers := managersOf(k.live)
	// If no entry is left, the next apply gives all fields to a manager named before-first-apply.
	if i := slices.IndexFunc(managers, isHelm); i >= 0 && len(managers) > 1 {
		entry := []string{"metadata", "managedFields", strconv.Itoa(i)}
		patch = append(patch, cluster.Test(appspec.HelmManager, append(entry, "manager")...), cluster.Remove(entry...))
	}
	if guard, isNeeded := k.guard(); isNeeded {
		patch = slices.Insert(patch, 0, guard)
	}
	words := []string{"kubectl patch", phrase.ShellQuote(phrase.Join(".", strings.ToLower(k.Object.Kind), k.Object.Group)), phrase.ShellQuote(k.Object.Name)}
	if k.Object.Namespace != "" {
		words = append(words, "-n", k.Object.Namespace)
	}
	return strings.Join(append(words, "--type json -p", phrase.ShellQuote(phrase.JSON(patch))), " ")
}

// guard returns a test that the object has not changed, and reports whether the patch needs one. Only a list item can get
// another pointer, and the command may be typed much later, or twice.
func (k Kept) guard() (cluster.Operation, bool) {
	isItem := func(element string) bool { return !strings.HasPrefix(element, "f:") }
	isNeeded := slices.ContainsFunc(k.fields, func(f field) bool { return slices.ContainsFunc(f.elements, isItem) })
	key := "generation" // A new status does not raise it, but not every kind has it.
	metadata := kubefields.NestedMap(k.live, "metadata")
	if metadata[key] == nil {
		key = "resourceVersion"
	}
	return cluster.Test(metadata[key], "metadata", key), isNeeded
}

// removing returns the operations that remove some fields. The last item of a list goes first, so that the others keep their
// indexes.
func removing(fields []field) (patch []cluster.Operation) {
	for _, f := range slices.Backward(fields) {
		patch = append(patch, cluster.Remove(f.pointer...))
	}
	return patch
}
