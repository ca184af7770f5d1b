package state

import (
	"github.com/kubectl-apl/kubectl-apl/internal/tree"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// Lookup is tree.At.
func Lookup(root map[string]any, path values.Path) any { return tree.At(root, path) }

// Nested is tree.Nested.
func Nested(key values.Path, value any) map[string]any { return tree.Nested(key, value) }
