package artifact

import (
	"errors"
	"fmt"

	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// CRDKind returns the group and kind of CustomResourceDefinition.
func CRDKind() GroupKind { return GroupKind{"apiextensions.k8s.io", "CustomResourceDefinition"} }

var errConflictingCRDs = errors.New("conflicting CustomResourceDefinitions")

// Define records the scope of the kind that a CustomResourceDefinition defines, and ignores other objects. It returns
// an error if the definition lacks a group, kind or scope, or conflicts with an earlier one.
func (s *Scopes) Define(o Object) error {
	if o.Kind() != CRDKind() {
		return nil
	}
	tree, err := values.DecodeObject("", o.Text)
	if err != nil {
		return fmt.Errorf("read CustomResourceDefinition %s: %w", o.ID.Name, err)
	}
	kind, namespaced, err := Definition(tree)
	if err != nil {
		return err
	}
	return s.DefineKind(kind, namespaced)
}

// DefineKind records the scope of a kind. It returns an error if an earlier definition has the other scope.
func (s *Scopes) DefineKind(kind GroupKind, namespaced bool) error {
	if before, ok := s.defined[kind]; ok && before != namespaced {
		return fmt.Errorf("%w: %s is both namespaced and cluster-scoped", errConflictingCRDs, kind)
	}
	s.defined[kind] = namespaced
	return nil
}
