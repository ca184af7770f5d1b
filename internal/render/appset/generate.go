// Package appset generates the Applications of an ApplicationSet, as the controller of Argo CD does.
package appset

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"regexp"
	"slices"

	"k8s.io/apimachinery/pkg/util/strategicpatch"
	"k8s.io/apimachinery/pkg/util/validation"

	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argoversion"
	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

type object = map[string]any

// Files returns the files of a git repository at a revision.
type Files func(ctx context.Context, url, revision string) (fs.FS, error)

// ErrUnsupported reports that a set needs a cluster, a service or a feature that Generate lacks, or exceeds a limit.
var ErrUnsupported = errors.New("not supported")

// DuplicateError reports that a set generates some names more than once. The controller neither creates, updates nor deletes an
// Application of such a name, and handles all others as usual (validateGeneratedApplications in Argo CD 3.2 and later).
type DuplicateError struct {
	// Duplicates holds all Applications of those names, and Valid the others. Both are sorted by name.
	Duplicates, Valid []*argocd.Application
}

func (e *DuplicateError) Error() string {
	const few = 3
	var names []string
	for _, a := range e.Duplicates {
		names = append(names, a.Name())
	}
	return "it generates " + phrase.List(slices.Compact(names), few) + " twice"
}

// generation holds the state of one call of Generate.
type generation struct {
	*renderer
	version  argoversion.Version
	spec     object
	clusters Clusters
	files    Files
	repos    map[[2]string]*repo // by URL and revision
	// assumesUnknown is true for GenerateUnknown.
	assumesUnknown bool
}

// Generate returns the Applications that the controller of Argo CD generates for a set with list, git, matrix and
// merge generators, sorted by name. An error that wraps neither ErrUnsupported nor an error of files means that the
// controller fails too. The set may be untrusted. Errors name files and Applications, and quote no other parameter.
func Generate(ctx context.Context, set map[string]any, files Files) ([]*argocd.Application, error) {
	return GenerateForClusters(ctx, argoversion.Version{}, set, files, nil)
}

// GenerateForClusters is like Generate for a version of Argo CD, and also runs cluster generators. Only those call clusters.
func GenerateForClusters(ctx context.Context, version argoversion.Version, set map[string]any, files Files, clusters Clusters) ([]*argocd.Application, error) {
	g := newGeneration(ctx, version, set, files, clusters)
	defer g.timer.Stop()
	var apps []*argocd.Application
	for i, item := range kubefields.Nested[[]any](g.spec, "generators") {
		list, err := g.parameters(item, nil, 0)
		if err = cmp.Or(err, checkCount(len(apps)+len(list))); err != nil {
			return nil, fmt.Errorf("spec.generators[%d]: %w", i, err)
		}
		template := g.templateFor(item)
		for _, params := range list {
			a, err := g.application(template, params, kubefields.NestedString(set, "metadata", "namespace"))
			if err != nil {
				return nil, err
			}
			apps = append(apps, a)
		}
	}
	slices.SortStableFunc(apps, func(a, b *argocd.Application) int { return cmp.Compare(a.Name(), b.Name()) })
	if err := checkNames(apps); err != nil {
		return nil, err
	}
	return apps, nil
}

// checkNames returns a DuplicateError if some of the sorted Applications of a set have the same name.
func checkNames(apps []*argocd.Application) error {
	found := &DuplicateError{}
	for _, same := range group.By(apps, (*argocd.Application).Name) {
		if len(same) > 1 {
			found.Duplicates = append(found.Duplicates, same...)
		} else {
			found.Valid = append(found.Valid, same...)
		}
	}
	if found.Duplicates == nil {
		return nil
	}
	return found
}

// newGeneration returns a generation whose timer runs. The caller must stop it.
func newGeneration(ctx context.Context, version argoversion.Version, set object, files Files, clusters Clusters) *generation {
	spec := kubefields.NestedMap(set, "spec")
	return &generation{renderer: newRenderer(ctx, version, spec), version: version, spec: spec, files: files, clusters: clusters, repos: map[[2]string]*repo{}}
}

// templateFor returns the template for an item of spec.generators.
func (g *generation) templateFor(item any) object {
	template := kubefields.NestedMap(g.spec, "template")
	for _, generator := range kubefields.NestedMap(item) {
		template = fill(kubefields.NestedMap(generator, "template"), template)
	}
	return template
}

// fill returns a generator's own template, with its empty fields taken from the set's template.
func fill(own, base object) object {
	out := object{}
	maps.Copy(out, own)
	for key, value := range base {
		inner, isMap := own[key].(object)
		switch {
		case isMap && key != "valuesObject": // Argo CD holds valuesObject as text, so it is not merged
			out[key] = fill(inner, kubefields.NestedMap(value))
		case slices.Contains([]string{"null", `""`, "false", "0", "[]"}, phrase.JSON(own[key])):
			out[key] = value
		}
	}
	return out
}

func (g *generation) application(template, params object, namespace string) (*argocd.Application, error) {
	app := argocd.Copy(template)
	if len(params) > 0 { // without parameters, the controller takes the template as it is
		rendered, err := g.tree(template, params, "spec.template")
		if err != nil {
			return nil, err
		}
		app = kubefields.NestedMap(rendered)
		if len(finalizers(app)) == 0 && !kubefields.Nested[bool](g.spec, "syncPolicy", "preserveResourcesOnDeletion") {
			app = values.Merge(app, object{"metadata": object{"finalizers": []any{argocd.ResourcesFinalizer}}})
		}
	} else if err := g.spend(size(app)); err != nil {
		return nil, err
	}
	app, err := g.patch(app, params)
	if err != nil {
		return nil, fmt.Errorf("spec.templatePatch: %w", err)
	}
	if name := kubefields.NestedString(app, "metadata", "name"); len(validation.IsDNS1123Subdomain(name)) > 0 {
		const longest = 80
		cause := fmt.Errorf("spec.template.metadata.name: %q is not a valid name", phrase.Cut(name, longest))
		return nil, finding.WithNext(cause, "use only lower-case letters, digits, dashes and dots")
	}
	fixed := object{"apiVersion": argocd.APIVersion, "kind": argocd.Kind, "metadata": object{"namespace": namespace}}
	return argocd.New(values.Merge(app, fixed))
}

func finalizers(app object) []any { return kubefields.Nested[[]any](app, "metadata", "finalizers") }

// patch applies templatePatch, a strategic merge patch that cannot change the project.
func (g *generation) patch(app, params object) (object, error) {
	text, err := g.expand(g.patchText, params)
	if err != nil || text == "" {
		return app, err
	}
	if _, err := decode[object](text); err != nil {
		return nil, err
	}
	patch, err := values.DecodeObject("", []byte(text)) // keeps numbers exact
	if err != nil || directive.MatchString(phrase.JSON(patch)) {
		return nil, fmt.Errorf("directives such as $patch, and unusual YAML, are %w", ErrUnsupported)
	}
	if added := finalizers(patch); added != nil { // the only list that is merged
		for _, name := range finalizers(app) {
			if !slices.ContainsFunc(added, func(other any) bool { return values.Equal(name, other) }) {
				added = append(added, name)
			}
		}
		kubefields.NestedMap(patch, "metadata")["finalizers"] = added
	}
	project := object{"spec": object{"project": kubefields.NestedString(app, "spec", "project")}}
	if app, err = strategicpatch.StrategicMergeMapPatchUsingLookupPatchMeta(app, patch, field("")); err != nil {
		return nil, errors.New("the controller cannot merge a map or list of valuesObject; set it in one place only")
	}
	return values.Merge(app, project), nil
}

var directive = regexp.MustCompile(`"\$(patch"|retainKeys"|setElementOrder/|deleteFromPrimitiveList/)`)

// field replaces Argo CD's Go types in a strategic merge. Those have no fields below valuesObject, so a merge fails there.
type field string

func (f field) Name() string { return string(f) }

func (f field) LookupPatchMetadataForStruct(key string) (strategicpatch.LookupPatchMeta, strategicpatch.PatchMeta, error) {
	if f == "valuesObject" {
		return nil, strategicpatch.PatchMeta{}, errors.ErrUnsupported
	}
	return field(key), strategicpatch.PatchMeta{}, nil
}

func (f field) LookupPatchMetadataForSlice(key string) (strategicpatch.LookupPatchMeta, strategicpatch.PatchMeta, error) {
	return f.LookupPatchMetadataForStruct(key)
}
