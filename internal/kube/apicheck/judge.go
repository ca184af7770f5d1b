package apicheck

import (
	"slices"

	"k8s.io/apimachinery/pkg/util/validation/field"

	"github.com/kubectl-apl/kubectl-apl/internal/kube/dryrun"
)

// validator has the rules of one kind. Its methods do not modify the manifests.
type validator interface {
	create(manifest map[string]any) field.ErrorList
	update(before, manifest map[string]any) field.ErrorList
}

// judge turns the errors of a request into problems. The caller has the errors of creating the object already.
func judge(kind validator, request dryrun.Request, onCreate field.ErrorList) dryrun.Result {
	errs := onCreate
	// An earlier manifest that is refused itself may never have been applied.
	if request.Before != nil && len(withoutGated(kind.create(request.Before))) == 0 {
		errs = kind.update(request.Before, request.Object)
	}
	var result dryrun.Result
	certain := withoutGated(errs)
	if len(certain) < len(errs) {
		result.Unchecked = featureGate
	}
	invalid := map[errorKey]bool{}
	for _, err := range onCreate {
		invalid[keyOf(err)] = true
	}
	// An update tolerates some of what a creation refuses, so the errors of both come first.
	refused := slices.DeleteFunc(slices.Clone(certain), func(err *field.Error) bool { return !invalid[keyOf(err)] })
	if len(refused) == 0 && len(certain) > 0 {
		refused = withoutGated(onCreate)
	}
	// It would not help to create an invalid object again, so none of its fields is called immutable.
	if len(refused) > 0 {
		result.Problems = describeAll(refused, request.Object)
		return result
	}
	search := newNarrowing(kind, request)
	for _, err := range certain {
		result.Problems = append(result.Problems, search.problems(err)...)
	}
	result.Problems = unique(result.Problems)
	return result
}

// errorKey identifies an error without its value, or the difference that its detail may show.
type errorKey struct {
	errorType     field.ErrorType
	field, detail string
}

func keyOf(err *field.Error) errorKey { return errorKey{err.Type, err.Field, firstLine(err.Detail)} }

// unique removes repeated problems: the API server validates parts of an update twice.
func unique(problems []dryrun.Problem) []dryrun.Problem {
	seen := map[[2]string]bool{}
	return slices.DeleteFunc(problems, func(p dryrun.Problem) bool {
		key := [2]string{p.At.String(), p.Message}
		repeated := seen[key]
		seen[key] = true
		return repeated
	})
}
