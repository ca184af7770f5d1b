package facts

import (
	"fmt"
	"slices"

	"k8s.io/apimachinery/pkg/util/version"

	"github.com/kubectl-apl/kubectl-apl/internal/kube/argotypes"
	"github.com/kubectl-apl/kubectl-apl/internal/kube/dryrun"
	"github.com/kubectl-apl/kubectl-apl/internal/model/apitypes"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argoversion"
	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
)

// This file is about versions of Argo CD and Kubernetes that are newer than this program.

// NewerVersions returns a sentence for each of Argo CD and Kubernetes whose version is newer than this program knows.
func (c Cluster) NewerVersions() (notes []string) {
	const newer = "%s %s is newer than %s, the latest version that this plugin knows, so unknown fields in %[1]s objects are not reported."
	if argoCD := c.ArgoVersion(); argoCD.IsNewerThanReference() {
		notes = append(notes, fmt.Sprintf(newer, "Argo CD", argoCD, argoversion.Reference))
	}
	if isNewerKubernetes(c.KubeVersion) {
		notes = append(notes, fmt.Sprintf(newer, "Kubernetes", c.KubeVersion, version.MajorMinor(1, apitypes.NewestMinor)))
	}
	return notes
}

func isNewerKubernetes(text string) bool {
	parsed, err := version.ParseGeneric(text)
	return err == nil && parsed.AtLeast(version.MajorMinor(1, apitypes.NewestMinor+1))
}

// withoutNewFields takes the unknown fields out of a result, if a newer version defines the object's kind. The object then counts as
// not checked.
func (c Cluster) withoutNewFields(request dryrun.Request, result dryrun.Result) dryrun.Result {
	isUnknownField := func(p dryrun.Problem) bool { return p.Type == dryrun.Dropped }
	if !slices.ContainsFunc(result.Problems, isUnknownField) {
		return result
	}
	isOfArgoCD := argotypes.Covers(kubefields.NestedString(request.Object, "apiVersion"), kubefields.NestedString(request.Object, "kind"))
	switch {
	case isOfArgoCD && c.ArgoVersion().IsNewerThanReference():
		result.Unchecked = "a newer Argo CD"
	case isNewerKubernetes(request.KubeVersion) && len(apitypes.Object(request.Object)) > 0:
		result.Unchecked = "a newer Kubernetes"
	default:
		return result
	}
	result.Problems = slices.DeleteFunc(slices.Clone(result.Problems), isUnknownField)
	return result
}
