package manifest

import (
	"errors"

	"github.com/argoproj/argo-cd/gitops-engine/v3/pkg/diff"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubectl-apl/kubectl-apl/internal/model/syncrules"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// Object is a rendered object.
type Object struct {
	ID ID
	// Tree is the content of the object. Callers must not modify it.
	Tree map[string]any
	// Hook reports whether Argo CD creates the object only during a sync phase, or skips it.
	Hook bool
}

// Objects parses rendered documents. As in Argo CD, the last copy of a duplicated object wins. The error wraps
// ErrObject if a document is not a Kubernetes object.
func Objects(texts []Text) ([]Object, error) {
	parsed, err := parseAll(texts)
	if err != nil {
		return nil, err
	}
	var out []Object
	at := map[ID]int{}
	for _, o := range parsed {
		next := Object{ID: o.id, Tree: o.tree.Object, Hook: syncrules.IsHook(o.tree.Object) || !syncrules.Applied(o.tree.Object)}
		if i, twice := at[o.id]; twice {
			out[i] = next
			continue
		}
		at[o.id] = len(out)
		out = append(out, next)
	}
	return out, nil
}

// Left lists the fields to leave out when an object is compared with its live version. ID identifies the object.
type Left struct {
	ID ID
	// Noise holds the random fields of the rendering. Entries for other objects are skipped.
	Noise []Difference
	// Ignored holds the Application's ignoreDifferences rules.
	Ignored []*Ignore
}

// strip removes the random and the ignored fields from an object, possibly in place.
func (l Left) strip(object map[string]any) map[string]any {
	bare := l.ID
	bare.Namespace = "" // templates can omit the namespace
	for _, n := range l.Noise {
		if (n.Object == l.ID || n.Object == bare) && n.Change == Changed && len(n.Path) > 0 {
			n.blank(object)
		}
	}
	return without(l.Ignored, l.ID, object)
}

// Served returns the live object and the result of a server-side dry run, both normalized for comparison.
func (l Left) Served(applied, live map[string]any) (before, after map[string]any) {
	before, after = l.strip(Plain(live)), l.strip(Plain(applied))
	l.dropManagedFields(live, before, after)
	return before, after
}

// Applied returns the live object as it is now and as it would be after applying the rendered one. It predicts the
// result as Argo CD does for a client-side apply, from the last applied configuration and the defaults of the kind.
// Both results omit status, server-assigned metadata and tracking annotations, so they are equal if nothing would
// change.
//
// The error wraps ErrObject if the object cannot be compared.
func (l Left) Applied(rendered, live map[string]any) (before, after map[string]any, err error) {
	config, err := canonical(&unstructured.Unstructured{Object: withoutTracking(rendered)})
	if err != nil {
		return nil, nil, err
	}
	last, err := lastApplied(live)
	if err != nil {
		last = nil // treat an unparsable annotation as absent
	}
	current, err := canonical(&unstructured.Unstructured{Object: Plain(live)})
	if err != nil {
		return nil, nil, err
	}
	for _, o := range []*unstructured.Unstructured{config, current, last} {
		if o != nil {
			o.Object = l.strip(o.Object)
		}
	}
	l.dropManagedFields(live, current.Object, config.Object)
	if claims, ok, _ := unstructured.NestedFieldCopy(config.Object, "spec", "volumeClaimTemplates"); ok && last != nil && last.GetKind() == "StatefulSet" {
		// Without this copy, gitops-engine would treat the live fields of the claim templates as defaults.
		_ = unstructured.SetNestedField(last.Object, claims, "spec", "volumeClaimTemplates")
	}
	result, err := predict(last, config, current)
	if err != nil {
		return nil, nil, err
	}
	now, then := &unstructured.Unstructured{}, &unstructured.Unstructured{}
	if now.UnmarshalJSON(result.NormalizedLive) != nil || then.UnmarshalJSON(result.PredictedLive) != nil {
		return nil, nil, errNotComparable
	}
	dropRetainKeys(now.Object)
	dropRetainKeys(then.Object)
	then, err = normaliseAroundMisfits(then)
	if err != nil {
		return nil, nil, err
	}
	return Plain(now.Object), Plain(then.Object), nil
}

// predict works like gitops-engine's Diff, but ignores the annotation that selects another diff strategy.
func predict(last, config, live *unstructured.Unstructured) (result *diff.DiffResult, err error) {
	defer func() {
		if recover() != nil { // the engine panics on unexpected input
			result, err = nil, errNotComparable
		}
	}()
	if last != nil {
		if result, err = diff.ThreeWayDiff(last, config.DeepCopy(), live.DeepCopy()); err == nil {
			return result, nil
		}
	}
	if result, err = diff.TwoWayDiff(config.DeepCopy(), live.DeepCopy()); err != nil {
		return nil, errNotComparable
	}
	return result, nil
}

// lastApplied returns the configuration that Argo CD or kubectl last applied, or nil if it is not recorded. It prefers
// managedFields to the last-applied-configuration annotation, which goes stale after a switch to server-side apply.
func lastApplied(live map[string]any) (*unstructured.Unstructured, error) {
	if applied := appliedServerSide(live); applied != nil {
		return canonical(&unstructured.Unstructured{Object: withoutTracking(applied.Object)})
	}
	last, err := diff.GetLastAppliedConfigAnnotation(&unstructured.Unstructured{Object: live})
	switch {
	case err != nil:
		return nil, errors.New("cannot parse the last-applied-configuration annotation") // omit err: it can quote a secret
	case last == nil:
		return nil, nil //nolint:nilnil // the annotation is optional
	}
	return canonical(&unstructured.Unstructured{Object: withoutTracking(last.Object)})
}

// Plain returns a copy of object without status, server-assigned metadata and tracking annotations.
func Plain(object map[string]any) map[string]any {
	out := withoutTracking(object)
	delete(out, "status")
	if metadata, ok := out["metadata"].(map[string]any); ok {
		for _, key := range []string{"managedFields", "resourceVersion", "uid", "generation", "creationTimestamp", "selfLink"} {
			delete(metadata, key)
		}
	}
	return out
}

// withoutTracking returns a copy of object without Argo CD's tracking annotations and kubectl's last applied
// configuration.
func withoutTracking(object map[string]any) map[string]any {
	out := (&unstructured.Unstructured{Object: object}).DeepCopy().Object
	metadata, _ := out["metadata"].(map[string]any)
	annotations, _ := metadata["annotations"].(map[string]any)
	for _, key := range []string{"argocd.argoproj.io/tracking-id", "argocd.argoproj.io/installation-id", "kubectl.kubernetes.io/last-applied-configuration"} {
		delete(annotations, key)
	}
	if metadata != nil && len(annotations) == 0 {
		delete(metadata, "annotations")
	}
	return out
}

// SecretFields returns the paths of all data and stringData entries of a Secret, including the Secret templates that
// another object embeds.
func SecretFields(object map[string]any) []values.Path {
	var out []values.Path
	var walk func(v any, path values.Path)
	walk = func(v any, path values.Path) {
		switch x := v.(type) {
		case map[string]any:
			for key, item := range x {
				fields, isMap := item.(map[string]any)
				if isMap && x["kind"] == "Secret" && (key == "data" || key == "stringData") {
					for name := range fields {
						out = append(out, path.Key(key).Key(name))
					}
					continue
				}
				walk(item, path.Key(key))
			}
		case []any:
			for i, item := range x {
				walk(item, path.Index(i))
			}
		}
	}
	walk(object, nil)
	return out
}

// In returns a copy of the object in the given namespace. An empty namespace makes it cluster-scoped.
func (o Object) In(namespace string) Object {
	tree := (&unstructured.Unstructured{Object: o.Tree}).DeepCopy()
	tree.SetNamespace(namespace)
	o.ID.Namespace, o.Tree = namespace, tree.Object
	return o
}
