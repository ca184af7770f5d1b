package cluster

import (
	"context"
	"encoding/json"
	"fmt"
	"net/http"
	"slices"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

type objectName struct{ apiVersion, kind, namespace, name string }

// requestFor returns a request for the object, in the object's own apiVersion. The error wraps ErrUnserved if the
// server does not serve the kind in that version.
func (c *Client) requestFor(ctx context.Context, verb string, object map[string]any) (objectRequest, error) {
	n := nameOf(object)
	version, err := schema.ParseGroupVersion(n.apiVersion)
	if err != nil || n.kind == "" || n.name == "" {
		return objectRequest{}, fmt.Errorf("%s %s %s: missing apiVersion, kind or name", verb, n.kind, n.name)
	}
	found, err := c.discover(ctx)
	if err != nil {
		return objectRequest{}, err
	}
	list := found.lists[version]
	if list == nil {
		list = &metav1.APIResourceList{}
	}
	at := slices.IndexFunc(list.APIResources, func(r metav1.APIResource) bool { return r.Kind == n.kind && !strings.Contains(r.Name, "/") })
	if at < 0 {
		return objectRequest{}, fmt.Errorf("find kind %s in version %s: %w", kindName(version.Group, n.kind), version.Version, ErrUnserved)
	}
	k := mapping{version.WithResource(list.APIResources[at].Name), list.APIResources[at].Namespaced}
	switch {
	case k.namespaced && n.namespace == "":
		return objectRequest{}, fmt.Errorf("%s %s %s: a namespace is required", verb, n.kind, n.name)
	case !k.namespaced && verb == "get":
		n.namespace = "" // an Application's status can list a namespace for a cluster-scoped object
	case !k.namespaced && n.namespace != "":
		return objectRequest{}, fmt.Errorf("%s %s %s: a cluster-scoped resource cannot have a namespace", verb, n.kind, n.name)
	}
	return objectRequest{c.argoproj.Get().AbsPath(k.path(n.namespace), n.name), k.call(verb, n.namespace, n.name)}, nil
}

func nameOf(object map[string]any) objectName {
	text := func(m map[string]any, key string) string { s, _ := m[key].(string); return s }
	metadata, _ := object["metadata"].(map[string]any)
	return objectName{text(object, "apiVersion"), text(object, "kind"), text(metadata, "namespace"), text(metadata, "name")}
}

// Live reads the live object that has the given object's apiVersion, kind, namespace and name. Numbers are json.Number.
// The error can wrap ErrNotFound, ErrUnserved, ErrForbidden or ErrUnreachable.
func (c *Client) Live(ctx context.Context, object map[string]any) (map[string]any, error) {
	at, err := c.requestFor(ctx, "get", object)
	if err != nil {
		return nil, err
	}
	body, err := c.get(ctx, at)
	if err != nil {
		return nil, err
	}
	return decodeTree(at.what, body)
}

func decodeTree(what call, body []byte) (tree map[string]any, err error) {
	if err := values.DecodeJSON(body, &tree); err != nil || tree == nil {
		return nil, fmt.Errorf("%s: the response is not an object", what)
	}
	return tree, nil
}

// Conflict is a field that another manager has set to a different value.
type Conflict struct {
	Manager string `json:"manager"`
	Field   string `json:"field"`
}

// ConflictError reports that ServerSideApply wrote nothing because other managers own some of the fields.
type ConflictError struct {
	what call
	// Conflicts are sorted by manager and field.
	Conflicts []Conflict
}

// Error lists the managers and fields, without values.
func (e *ConflictError) Error() string {
	var list []string
	for _, c := range e.Conflicts {
		list = append(list, c.Field+" is managed by "+c.Manager)
	}
	return fmt.Sprintf("%s: conflict: %s", e.what, strings.Join(list, ", "))
}

// ServerSideApply creates or updates an object of any kind with server-side apply, and returns the result. With force,
// it takes over conflicting fields. Without force, it returns a *ConflictError for them. The error wraps ErrNotFound if
// the namespace does not exist. Other errors are as for Live and Patch.
func (c *Client) ServerSideApply(ctx context.Context, object map[string]any, options WriteOptions, force bool) (map[string]any, error) {
	at, err := c.requestFor(ctx, "patch", object)
	if err != nil {
		return nil, err
	}
	answer, err := c.patch(ctx, at, object, options, force)
	if err == nil {
		return decodeTree(at.what, answer.body)
	}
	var s metav1.Status
	if json.Unmarshal(answer.body, &s) == nil && s.Details != nil {
		switch {
		case s.Code == http.StatusConflict && len(conflicts(s)) > 0:
			return nil, &ConflictError{what: at.what, Conflicts: conflicts(s)}
		case s.Code == http.StatusNotFound && s.Details.Kind == "namespaces":
			return nil, fmt.Errorf("%s: namespace %w", at.what, ErrNotFound)
		}
	}
	return nil, err
}

// conflicts extracts the managers and fields from a Status. Each message reads: conflict with "NAME" using VERSION.
func conflicts(s metav1.Status) []Conflict {
	var out []Conflict
	for _, cause := range s.Details.Causes {
		if cause.Type != metav1.CauseTypeFieldManagerConflict {
			continue
		}
		manager := cause.Message
		if _, rest, ok := strings.Cut(manager, `"`); ok {
			manager, _, _ = strings.Cut(rest, `"`)
		}
		out = append(out, Conflict{Manager: manager, Field: strings.TrimPrefix(cause.Field, ".")})
	}
	slices.SortFunc(out, func(a, b Conflict) int {
		return strings.Compare(a.Manager+"\x00"+a.Field, b.Manager+"\x00"+b.Field)
	})
	return out
}
