package apicheck

import (
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/kube/dryrun"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// severalBootstraps finds a Cluster of CloudNativePG with more than one bootstrap method. Its CRD allows that, and the operator's
// webhook refuses it.
func severalBootstraps(o manifest.Object) []dryrun.Problem {
	if o.ID.Group != "postgresql.cnpg.io" || o.ID.Kind != "Cluster" {
		return nil
	}
	bootstrap := kubefields.NestedMap(o.Tree, "spec", "bootstrap")
	methods := group.Where([]string{"initdb", "recovery", "pg_basebackup"}, func(name string) bool { return bootstrap[name] != nil })
	if len(methods) < 2 {
		return nil
	}
	return []dryrun.Problem{{
		At: values.PathOf("spec", "bootstrap"), Message: "CloudNativePG takes one bootstrap method, but there are " + strings.Join(methods, " and "),
		Next: "remove the method that you are replacing; Helm and Kustomize merge the new one with it",
	}}
}
