// Package manifest parses rendered Kubernetes manifests and compares them object by object, as Argo CD does, with
// gitops-engine. It neither renders charts nor accesses a cluster.
package manifest

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"

	"github.com/kubectl-apl/kubectl-apl/internal/lib/limit"
)

// ErrObject is wrapped by the errors for documents that are not valid Kubernetes objects, or that are too large or too
// deeply nested to compare.
var ErrObject = errors.New("not a Kubernetes resource")

// Text is one rendered document.
type Text struct {
	// Source is the template that rendered the document.
	Source  string
	Content string
	// Namespace is the default for objects that specify none.
	Namespace string
}

// ID identifies a Kubernetes object.
//
// It omits the API version, so an object keeps its ID when its version changes.
type ID struct {
	// Group is the API group of the object. It is omitted for the core group.
	Group string `json:"group,omitempty"`
	// Kind is the kind of the object.
	Kind string `json:"kind"`
	// Namespace is the namespace of the object, if it has one.
	Namespace string `json:"namespace,omitempty"`
	// Name is the name of the object.
	Name string `json:"name"`
}

// String formats the ID like "Deployment.apps web/frontend".
func (id ID) String() string {
	kind, name := id.Kind, id.Name
	if id.Group != "" {
		kind += "." + id.Group
	}
	if id.Namespace != "" {
		name = id.Namespace + "/" + name
	}
	return kind + " " + name
}

// object is a parsed document, or an item of a list.
type object struct {
	id        ID
	source    string
	namespace string // the default, if the object specifies none
	tree      *unstructured.Unstructured
}

// parse parses a document and expands lists, as Argo CD does. The error never quotes the document.
func parse(t Text) ([]object, error) {
	trees, err := splitWithinLimits(t.Content)
	if errors.Is(err, limit.ErrLimit) {
		return nil, fmt.Errorf("%s: %w: %w", t.Source, ErrObject, err)
	}
	if err != nil {
		return nil, fmt.Errorf("%s: %w: invalid YAML", t.Source, ErrObject)
	}
	var out []object
	add := func(tree *unstructured.Unstructured) error {
		if tree.GetKind() == "" || tree.GetAPIVersion() == "" || tree.GetName() == "" && tree.GetGenerateName() == "" {
			return fmt.Errorf("%s: %w: missing apiVersion, kind or name", t.Source, ErrObject)
		}
		id := ID{tree.GroupVersionKind().Group, tree.GetKind(), tree.GetNamespace(), tree.GetName()}
		if id.Name == "" {
			id.Name = tree.GetGenerateName() + "*"
		}
		out = append(out, object{id, t.Source, t.Namespace, tree})
		return nil
	}
	for _, tree := range trees {
		if len(tree.Object) == 0 || isNullList(tree) {
			continue
		}
		if !tree.IsList() {
			if err := add(tree); err != nil {
				return nil, err
			}
			continue
		}
		if err := tree.EachListItem(func(item runtime.Object) error { return add(item.(*unstructured.Unstructured)) }); err != nil {
			return nil, fmt.Errorf("%s: %w: a list item is not an object", t.Source, ErrObject)
		}
	}
	return out, nil
}

// isNullList reports whether tree is a List with "items: null", which a template renders for an empty list. Argo CD
// skips it too.
func isNullList(tree *unstructured.Unstructured) bool {
	items, isList := tree.Object["items"]
	return isList && items == nil && strings.HasSuffix(tree.GetKind(), "List") && tree.Object["spec"] == nil && tree.Object["status"] == nil
}

// Any reports whether the documents contain at least one object. It parses the shortest first and stops at the first
// object, because a rendering often starts with a megabyte-sized CustomResourceDefinition. The error wraps ErrObject if
// a parsed document is not a Kubernetes object.
func Any(texts []Text) (bool, error) {
	texts = slices.SortedStableFunc(slices.Values(texts), func(a, b Text) int { return cmp.Compare(len(a.Content), len(b.Content)) })
	for _, t := range texts {
		objects, err := parse(t)
		if err != nil {
			return false, err
		}
		if len(objects) > 0 {
			return true, nil
		}
	}
	return false, nil
}
