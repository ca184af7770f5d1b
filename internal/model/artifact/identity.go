package artifact

import (
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// Identity holds the fields that identify an object.
type Identity struct {
	// ID has an empty Namespace if the object sets none, and an empty Name if Generated is true.
	ID layout.ObjectID
	// Version is the API version without the group, such as v1.
	Version string
	// Generated is true if the object has metadata.generateName and no metadata.name.
	Generated bool
}

// IdentityError is the error that Identify returns for an invalid object.
type IdentityError struct {
	// At is the path of the invalid or missing field.
	At      values.Path
	Message string
}

// Error returns the message.
func (e *IdentityError) Error() string { return e.Message }

func identityError(at, format string, args ...any) error {
	path := values.Path{}
	for key := range strings.SplitSeq(at, ".") {
		path = path.Key(key)
	}
	return &IdentityError{At: path, Message: fmt.Sprintf(format, args...)}
}

// Identify returns the identity of a decoded object, or an *IdentityError. It also rejects labels and annotations that
// are not strings: Argo CD cannot add its tracking metadata to such an object, and then syncs nothing in the folder.
func Identify(tree map[string]any) (id Identity, err error) {
	apiVersion, ok := tree["apiVersion"].(string)
	if !ok || apiVersion == "" {
		return id, identityError("apiVersion", "the object that begins here has no apiVersion")
	}
	if id.ID.Kind, ok = tree["kind"].(string); !ok || id.ID.Kind == "" {
		return id, identityError("kind", "the object that begins here has no kind")
	}
	id.Version = apiVersion
	if group, rest, ok := strings.Cut(apiVersion, "/"); ok {
		id.ID.Group, id.Version = group, rest
	}
	if id.Version == "" || strings.Contains(id.Version, "/") || id.Version != apiVersion && id.ID.Group == "" {
		return id, identityError("apiVersion", "the apiVersion of the %s that begins here is not of the form group/version", id.ID.Kind)
	}
	metadata, ok := tree["metadata"].(map[string]any)
	if !ok {
		return id, identityError("metadata", "the %s that begins here has no metadata", id.ID.Kind)
	}
	for _, f := range []struct {
		key string
		to  *string
	}{{"name", &id.ID.Name}, {"namespace", &id.ID.Namespace}} {
		value := metadata[f.key]
		if *f.to, ok = value.(string); !ok && value != nil {
			return id, identityError("metadata."+f.key, "metadata.%s of the %s that begins here is not a string; quote it", f.key, id.ID.Kind)
		}
	}
	prefix, ok := metadata["generateName"].(string)
	id.Generated = id.ID.Name == ""
	if id.Generated && (!ok || prefix == "") {
		return id, identityError("metadata.name", "the %s that begins here has no metadata.name", id.ID.Kind)
	}
	for _, field := range []string{"annotations", "labels"} {
		tags, _ := metadata[field].(map[string]any)
		for _, key := range slices.Sorted(maps.Keys(tags)) {
			if _, ok := tags[key].(string); ok || tags[key] == nil && field == "labels" { // the API server reads null as ""
				continue
			}
			return id, &IdentityError{At: values.Path{}.Key("metadata").Key(field).Key(key),
				Message: fmt.Sprintf("a value in metadata.%s of the %s that begins here is not a string; quote it", field, id.ID.Kind)}
		}
	}
	return id, nil
}

// OwnerOf is like Object.Owner, but takes a decoded object.
func OwnerOf(tree map[string]any) string {
	metadata, _ := tree["metadata"].(map[string]any)
	return owner(metadata)
}

// PlaceOf formats id as Object.Place does.
func PlaceOf(id layout.ObjectID) string {
	kind := GroupKind{id.Group, id.Kind}
	if id.Namespace == "" {
		return fmt.Sprintf("%s/%s", kind, id.Name)
	}
	return fmt.Sprintf("%s/%s/%s", kind, id.Namespace, id.Name)
}

// SecretData returns the sorted top-level keys under which a Secret holds data, or nil for other kinds. A field that
// Secrets do not define, such as binaryData, counts as data unless it is null or an empty map.
func SecretData(tree map[string]any) (keys []string) {
	if version, _ := tree["apiVersion"].(string); tree["kind"] != "Secret" || strings.Contains(version, "/") {
		return nil
	}
	for key, value := range tree {
		switch data := value.(type) {
		case nil:
		case map[string]any:
			if key != "metadata" && len(data) > 0 {
				keys = append(keys, key)
			}
		default:
			if !slices.Contains([]string{"apiVersion", "kind", "type", "immutable"}, key) {
				keys = append(keys, key)
			}
		}
	}
	slices.Sort(keys)
	return keys
}

// Definition returns the kind that a CustomResourceDefinition defines and whether it is namespaced.
func Definition(tree map[string]any) (kind GroupKind, namespaced bool, err error) {
	spec, _ := tree["spec"].(map[string]any)
	names, _ := spec["names"].(map[string]any)
	kind.Group, _ = spec["group"].(string)
	kind.Kind, _ = names["kind"].(string)
	scope, _ := spec["scope"].(string)
	if kind.Group == "" || kind.Kind == "" || scope != "Namespaced" && scope != "Cluster" {
		return kind, false, errors.New("spec.group, spec.names.kind and spec.scope (Namespaced or Cluster) are required")
	}
	return kind, scope == "Namespaced", nil
}
