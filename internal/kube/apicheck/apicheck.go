// Package apicheck decides without a cluster whether an API server would take an object, by running the server's own
// decoding, defaulting and validation. It leaves out what depends on the cluster: admission, quotas, feature gates,
// and the addresses and ports that are in use.
//
// The code is large, so the webhook must not link it: the rules get it from their caller, as a dryrun.Server.
//
// The API server often says only that spec cannot change, so each changed field below spec is validated separately to name
// the immutable one. The messageExpression of a CEL rule is not evaluated, because its result can contain secret values.
package apicheck

import (
	"context"
	"slices"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/util/version"

	"github.com/kubectl-apl/kubectl-apl/internal/kube/dryrun"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/concurrent"
	"github.com/kubectl-apl/kubectl-apl/internal/model/apitypes"
	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// The reasons why an object is not fully checked.
const (
	noDefinition       = dryrun.NoDefinition
	unusableDefinition = "unusable CRD"
	noValidation       = dryrun.NoValidation
	featureGate        = "depends on a feature gate"
	failed             = "the check failed"
)

// Server implements dryrun.Server. The zero value is ready. It keeps the CRDs that it has compiled.
type Server struct {
	schemas concurrent.Cache[schemaKey, *customSchema]
}

// DryRun implements dryrun.Server.
func (s *Server) DryRun(ctx context.Context, request dryrun.Request) (result dryrun.Result) {
	// An API server recovers from a panic of this code too.
	defer func() {
		if recover() != nil {
			result = dryrun.Result{Unchecked: failed}
		}
	}()
	result = s.dispatch(ctx, request)
	if ctx.Err() != nil {
		// An interrupted CEL rule looks like a broken one.
		return dryrun.Result{Unchecked: failed}
	}
	result.Problems = append(result.Problems, refusedMetadata(request)...)
	gvk := kindOf(request.Object)
	o := manifest.Object{ID: manifest.ID{Group: gvk.Group, Kind: gvk.Kind}, Tree: request.Object}
	if !result.Refused() {
		result.Problems = slices.Concat(result.Problems, invalidOperatedPods(o), severalBootstraps(o))
	}
	if !result.Refused() {
		result.Problems = slices.Concat(result.Problems, unusableImages(o), tinyAmounts(o))
	}
	slices.SortStableFunc(result.Problems, func(a, b dryrun.Problem) int { return a.At.Compare(b.At) })
	return result
}

func (s *Server) dispatch(ctx context.Context, request dryrun.Request) dryrun.Result {
	gvk := kindOf(request.Object)
	typed, problems := apitypes.New(gvk, minorOf(request.KubeVersion))
	problems = append(problems, notServedYet(typed, request.KubeVersion)...)
	if len(problems) > 0 {
		return dryrun.Result{Problems: problems}
	}
	if gvk.Kind == dryrun.DefinitionKind && gvk.Group == "apiextensions.k8s.io" {
		// Its validation would link gRPC, and compile every CEL rule of every chart.
		return dryrun.Result{Unchecked: noValidation, Problems: checkMetadata(request.Object)}
	}
	request.Object = copyObject(request.Object)
	request.Before = copyObject(request.Before)
	// Argo CD replaces a namespace that is no string.
	metadata := kubefields.NestedMap(request.Object, "metadata")
	if kubefields.NestedString(metadata, "namespace") == "" {
		delete(metadata, "namespace")
	}
	if typed != nil {
		return builtIn(request, gvk, typed)
	}
	if _, isBuiltIn := strategyOf(gvk.GroupKind()); isBuiltIn {
		problem := dryrun.Problem{At: values.Path{}.Key("apiVersion"), Message: "the kind has no such version", Next: "kubectl api-resources lists the kinds and their versions"}
		return dryrun.Result{Problems: []dryrun.Problem{problem}}
	}
	return s.custom(ctx, request, gvk)
}

func kindOf(object map[string]any) schema.GroupVersionKind {
	return (&unstructured.Unstructured{Object: object}).GroupVersionKind()
}

// minorOf returns the minor version of Kubernetes, or the oldest supported one if it is not known.
func minorOf(kubeVersion string) int {
	parsed, err := version.ParseGeneric(kubeVersion)
	if err != nil {
		return apitypes.OldestMinor
	}
	return int(parsed.Minor())
}
