package argocd

import (
	"maps"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// Ignored is an entry of spec.ignoreDifferences: fields of objects that Argo CD does not compare.
type Ignored struct {
	// Group and Kind may be glob patterns. An empty Namespace or Name matches all.
	Group, Kind, Namespace, Name string
	// Pointers are JSON pointers (RFC 6901), and Expressions are jq path expressions.
	Pointers, Expressions []string
	// Managers lists the field managers whose fields are ignored.
	Managers []string
}

// Ignored returns the entries of spec.ignoreDifferences. It skips fields of the wrong type, which the API server
// rejects.
func (a *Application) Ignored() []Ignored {
	list, _ := a.spec()["ignoreDifferences"].([]any)
	out := make([]Ignored, 0, len(list))
	for _, entry := range list {
		e, _ := entry.(map[string]any)
		i := ignoredFields(e)
		i.Group, i.Kind, i.Namespace, i.Name = text(e, "group"), text(e, "kind"), text(e, "namespace"), text(e, "name")
		out = append(out, i)
	}
	return out
}

func ignoredFields(entry map[string]any) Ignored {
	texts := func(key string) []string { return kubefields.NestedStrings(entry, key) }
	return Ignored{Pointers: texts("jsonPointers"), Expressions: texts("jqPathExpressions"), Managers: texts("managedFieldsManagers")}
}

// IgnoredByAll returns the differences that the argocd-cm settings ignore for all Applications, sorted by key. Like
// Argo CD's GetResourceOverrides, it reads resource.customizations and
// resource.customizations.ignoreDifferences.<group>_<kind>. It also reads ignoreAggregatedRoles in
// resource.compareoptions. An error names the key whose value is invalid.
func IgnoredByAll(settings map[string]string) ([]Ignored, error) {
	const all = "resource.customizations"
	found := map[string]string{}
	if settings[all] != "" {
		whole, err := values.DecodeObject(all, []byte(settings[all]))
		if err != nil {
			return nil, err
		}
		for key, custom := range whole {
			entry, _ := custom.(map[string]any)
			found[key] = text(entry, "ignoreDifferences")
		}
	}
	for key, value := range settings {
		if kind, ok := strings.CutPrefix(key, all+".ignoreDifferences."); ok {
			found[strings.Replace(kind, "_", "/", 1)] = value
		}
	}
	var out []Ignored
	for _, key := range slices.Sorted(maps.Keys(found)) {
		entry, err := values.DecodeObject(all+" of "+key, []byte(found[key]))
		if err != nil {
			return nil, err
		}
		i := ignoredFields(entry)
		switch group, kind, grouped := strings.Cut(key, "/"); {
		case key == "all":
			i.Group, i.Kind = "*", "*"
		case grouped:
			i.Group, i.Kind = group, kind
		default:
			i.Kind = key
		}
		out = append(out, i)
	}
	const options = "resource.compareoptions"
	if settings[options] == "" {
		return out, nil
	}
	compare, err := values.DecodeObject(options, []byte(settings[options]))
	if err != nil {
		return nil, err
	}
	if yes, _ := compare["ignoreAggregatedRoles"].(bool); yes { // the cluster fills in the rules of aggregated roles
		out = append(out, Ignored{Group: "rbac.authorization.k8s.io", Kind: "ClusterRole", Expressions: []string{"select(.aggregationRule).rules"}})
	}
	return out, nil
}
