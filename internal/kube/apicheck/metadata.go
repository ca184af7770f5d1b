package apicheck

import (
	"reflect"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/api/validate/content"
	apivalidation "k8s.io/apimachinery/pkg/api/validation"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/validation/field"
	"k8s.io/client-go/kubernetes/scheme"

	"github.com/kubectl-apl/kubectl-apl/internal/kube/dryrun"
	"github.com/kubectl-apl/kubectl-apl/internal/model/apitypes"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// admit sets the metadata that Argo CD and the API server add or replace. It is the same for each object, so that an
// update keeps it.
func admit(object metav1.Object, namespaced bool) {
	const longestPrefix = 58
	prefix := object.GetGenerateName()
	if object.GetName() == "" && prefix != "" {
		object.SetName(prefix[:min(len(prefix), longestPrefix)] + "bcdfg")
	}
	if !namespaced {
		object.SetNamespace("")
	} else if object.GetNamespace() == "" {
		object.SetNamespace(metav1.NamespaceDefault)
	}
	object.SetUID("00000000-0000-4000-8000-000000000000")
	object.SetResourceVersion("1")
	object.SetGeneration(1)
	object.SetCreationTimestamp(metav1.Time{})
	object.SetDeletionTimestamp(nil)
	object.SetDeletionGracePeriodSeconds(nil)
	object.SetManagedFields(nil)
}

// validateMetadata applies the rules that hold for all kinds.
func validateMetadata(object metav1.Object) field.ErrorList {
	name := func(name string, prefix bool) []string {
		if prefix {
			return content.IsPathSegmentPrefix(name)
		}
		return content.IsPathSegmentName(name)
	}
	return apivalidation.ValidateObjectMetaAccessor(object, object.GetNamespace() != "", name, field.NewPath("metadata"))
}

// refusedMetadata returns the fields of the API server's own metadata that an apply must not set.
func refusedMetadata(request dryrun.Request) []dryrun.Problem {
	var keys []string
	if request.ServerSide {
		keys = append(keys, "managedFields")
	}
	if request.Before != nil {
		keys = append(keys, "deletionGracePeriodSeconds", "deletionTimestamp")
	}
	var problems []dryrun.Problem
	for _, key := range keys {
		at := values.Path{}.Key("metadata").Key(key)
		value, _ := values.Lookup(request.Object, at)
		if value != nil && !reflect.DeepEqual(value, []any{}) {
			problems = append(problems, dryrun.Problem{At: at, Message: "only the API server sets this field", Next: "remove it"})
		}
	}
	return problems
}

// decodeMetadata decodes only the metadata of a manifest.
func decodeMetadata(manifest map[string]any) (*metav1.PartialObjectMetadata, []dryrun.Problem) {
	decoded := &metav1.PartialObjectMetadata{}
	problems := apitypes.Decode(map[string]any{"metadata": manifest["metadata"]}, decoded)
	return decoded, problems
}

// checkMetadata returns the problems that an object has whatever the schema of its kind.
func checkMetadata(manifest map[string]any) []dryrun.Problem {
	decoded, problems := decodeMetadata(manifest)
	if refuses(problems) {
		return problems
	}
	admit(decoded, true)
	errs := validateMetadata(decoded)
	if needsDefinition(kindOf(manifest).Group) {
		errs = apivalidation.ValidateObjectMetaAccessor(decoded, true, apivalidation.NameIsDNSSubdomain, field.NewPath("metadata"))
	}
	return slices.Concat(problems, describeAll(errs, manifest))
}

// needsDefinition reports whether the kinds of an API group are taken to come from CRDs, which allow only DNS subdomains as
// names. An aggregated API server has its own rules: that of OpenShift takes a group named "Team A", and a tag named "web:1".
func needsDefinition(group string) bool {
	aggregated := []string{
		"apiregistration.k8s.io", "authorization.openshift.io", "image.openshift.io", "oauth.openshift.io", "user.openshift.io",
	}
	return strings.Contains(group, ".") && !scheme.Scheme.IsGroupRegistered(group) && !slices.Contains(aggregated, group)
}

func refuses(problems []dryrun.Problem) bool { return dryrun.Result{Problems: problems}.Refused() }
