package apicheck

import (
	"context"
	"slices"
	"strings"

	"k8s.io/apiextensions-apiserver/pkg/apiserver/schema"
	"k8s.io/apiextensions-apiserver/pkg/apiserver/schema/defaulting"
	"k8s.io/apiextensions-apiserver/pkg/apiserver/schema/listtype"
	"k8s.io/apiextensions-apiserver/pkg/apiserver/schema/objectmeta"
	"k8s.io/apiextensions-apiserver/pkg/apiserver/schema/pruning"
	"k8s.io/apiextensions-apiserver/pkg/apiserver/validation"
	apivalidation "k8s.io/apimachinery/pkg/api/validation"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	runtimeschema "k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/util/validation/field"
	celconfig "k8s.io/apiserver/pkg/apis/cel"

	"github.com/kubectl-apl/kubectl-apl/internal/kube/argotypes"
	"github.com/kubectl-apl/kubectl-apl/internal/kube/dryrun"
	"github.com/kubectl-apl/kubectl-apl/internal/model/apitypes"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// custom checks an object of a kind that client-go does not know. If the repo has several CRDs for the kind, the
// cluster may have any of them, so the mildest result counts.
func (s *Server) custom(ctx context.Context, request dryrun.Request, gvk runtimeschema.GroupVersionKind) dryrun.Result {
	var definitions []*dryrun.Definition
	if request.Definitions != nil {
		definitions = request.Definitions.Find(ctx, gvk.Group, gvk.Kind)
	}
	if len(definitions) == 0 {
		problems := slices.Concat(checkMetadata(request.Object), argotypes.Problems(request.Object, request.IsArgoCDKnown))
		misplaced := inWrongGroup(request.Object, gvk)
		if misplaced == nil {
			misplaced = inBuiltInGroup(gvk)
		}
		problems = append(problems, misplaced...)
		if argotypes.Covers(gvk.GroupVersion().String(), gvk.Kind) {
			return dryrun.Result{Problems: append(problems, lacksNamespace(request)...)}
		}
		return dryrun.Result{Unchecked: noDefinition, Problems: slices.Concat(problems, outsideMetadata(request.Object, gvk))}
	}
	var mildest dryrun.Result
	for i, definition := range definitions {
		result := s.customBy(ctx, request, definition, gvk.Version)
		if i == 0 || milder(result, mildest) {
			mildest = result
		}
	}
	return mildest
}

func milder(a, b dryrun.Result) bool {
	if a.Refused() != b.Refused() {
		return b.Refused()
	}
	return len(a.Problems) < len(b.Problems)
}

func (s *Server) customBy(ctx context.Context, request dryrun.Request, definition *dryrun.Definition, version string) dryrun.Result {
	compiled, err := s.schema(definition, version)
	if err != nil {
		return dryrun.Result{Unchecked: unusableDefinition, Problems: checkMetadata(request.Object)}
	}
	if compiled.structural == nil {
		problem := dryrun.Problem{At: values.Path{}.Key("apiVersion"), Message: "the CRD does not serve this version"}
		if len(compiled.served) > 0 {
			problem.Next = finding.Prose("use " + strings.Join(compiled.served, " or "))
		}
		return dryrun.Result{Problems: []dryrun.Problem{problem}}
	}
	_, problems := decodeMetadata(request.Object)
	if refuses(problems) {
		return dryrun.Result{Problems: problems}
	}
	// A conversion webhook may rewrite the earlier object.
	if request.Before["apiVersion"] != request.Object["apiVersion"] {
		request.Before = nil
	}
	kind := &customKind{customSchema: compiled, ctx: ctx, serverSide: request.ServerSide}
	prepared := kind.prepare(request.Object)
	for _, path := range prepared.unknown[:min(len(prepared.unknown), maxErrors)] {
		at, _ := resolve(path, request.Object)
		if !request.ServerSide || !belowPreserved(compiled.structural, at) {
			problems = append(problems, apitypes.UnknownField(at))
		}
	}
	result := judge(kind, request, kind.validate(prepared, nil))
	result.Problems = append(problems, result.Problems...)
	if compiled.namespaced {
		result.Problems = append(result.Problems, lacksNamespace(request)...)
	}
	if kind.brokenRule {
		result.Unchecked = unusableDefinition
	}
	return result
}

// customKind implements validator, for one request.
type customKind struct {
	*customSchema
	ctx        context.Context
	serverSide bool
	// brokenRule is true if a CEL rule does not compile. A newer Kubernetes may know its functions.
	brokenRule bool
}

// customResource is an object as the API server validates it: pruned, and with its defaults.
type customResource struct {
	*unstructured.Unstructured
	unknown []string        // the paths of pruned fields
	errs    field.ErrorList // from decoding the metadata of embedded resources
}

func (k *customKind) create(manifest map[string]any) field.ErrorList {
	return k.validate(k.prepare(manifest), nil)
}

func (k *customKind) update(before, manifest map[string]any) field.ErrorList {
	live := k.prepare(before).Object
	if k.serverSide {
		manifest = keepDefaultedMaps(live, before, manifest)
	}
	return k.validate(k.prepare(manifest), live)
}

func (k *customKind) prepare(manifest map[string]any) customResource {
	resource := customResource{Unstructured: &unstructured.Unstructured{Object: copyObject(manifest)}}
	resource.unknown = pruning.PruneWithOptions(resource.Object, k.structural, true, schema.UnknownFieldPathOptions{TrackUnknownFieldPaths: true})
	// Server-side apply keeps nulls, which the schema then refuses.
	if !k.serverSide {
		defaulting.PruneNonNullableNullsWithoutDefaults(resource.Object, k.structural)
	}
	coerceErr, unknown := objectmeta.CoerceWithOptions(nil, resource.Object, k.structural, false, objectmeta.CoerceOptions{ReturnUnknownFieldPaths: true})
	resource.unknown = append(resource.unknown, unknown...)
	if coerceErr != nil {
		// The decoder's message can quote values.
		coerceErr.Detail = "wrong type or format"
		resource.errs = field.ErrorList{coerceErr}
	}
	metadata, _ := decodeMetadata(manifest)
	admit(metadata, k.namespaced)
	if err := objectmeta.SetObjectMeta(resource.Object, &metadata.ObjectMeta); err != nil {
		resource.errs = append(resource.errs, field.Invalid(field.NewPath("metadata"), nil, "wrong type or format"))
	}
	defaulting.Default(resource.Object, k.structural)
	if k.hasStatus {
		delete(resource.Object, "status")
	}
	return resource
}

// validate follows the API server's strategy for custom resources. The old object is nil for a creation. It is valid,
// so there are no errors that an update could carry over.
func (k *customKind) validate(resource customResource, old map[string]any) field.ErrorList {
	errs := slices.Concat(
		resource.errs,
		apivalidation.ValidateObjectMetaAccessor(resource, k.namespaced, apivalidation.NameIsDNSSubdomain, field.NewPath("metadata")),
		validation.ValidateCustomResource(nil, resource.Object, k.openAPI),
		objectmeta.Validate(k.ctx, nil, resource.Object, k.structural, false),
		listtype.ValidateListSetsAndMaps(nil, k.structural, resource.Object),
	)
	// CEL rules rely on a valid object.
	if len(errs) > 0 || k.rules() == nil {
		return errs
	}
	var oldObject any
	if old != nil {
		oldObject = old
	}
	errs, _ = k.rules().Validate(k.ctx, nil, k.structural, resource.Object, oldObject, celconfig.RuntimeCELCostBudget)
	count := len(errs)
	errs = slices.DeleteFunc(errs, func(err *field.Error) bool { return strings.HasPrefix(err.Detail, "rule compile") })
	k.brokenRule = k.brokenRule || len(errs) < count
	return errs
}
